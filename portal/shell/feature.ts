/**
 * The types with which a feature declares its views and menu entries to the app. A view's code is loaded when the view
 * is opened.
 */
import type { LucideIcon } from "lucide-preact";
import type { ComponentType } from "preact";
import type { Path, ResponseBody } from "../api/api.ts";
import type { Person } from "./person.ts";

type RecordPath = {
  [P in Path<"get"> & `${string}/{id}`]: ResponseBody<"get", P> extends {
    buildingId: string | null;
  }
    ? P
    : never;
}[Path<"get"> & `${string}/{id}`];

export interface View {
  /**
   * The URL pattern without `/app`, such as `/tickets/:id`. The view receives the parameters as props. The first match
   * wins, so list fixed paths before those with parameters.
   */
  path: string;
  load: () => Promise<{ default: ComponentType<never> }>;
  /** Whether the view needs a current building. A user without a building is asked to join one instead. */
  needsBuilding?: true;
  /**
   * The API route of the record that `:id` refers to. When staff open the view, the app switches to that record's
   * building. A `:buildingId` in the path has the same effect.
   */
  recordRoute?: RecordPath;
}

export interface MenuEntry {
  /** The URL of the entry's view, without `/app`. */
  path: string;
  icon: LucideIcon;
  /** Returns the entry's label. With `tabOrder`, it must fit the phone's tab bar, so use at most 12 letters. */
  text: () => string;
  group: "top" | "office" | "home" | "provider" | "me";
  /** Returns whether this user sees the entry. By default, everybody does. */
  isVisible?: (person: Person) => boolean;
  /** The entry's position in the phone's tab bar. The four visible entries with the lowest numbers appear there. */
  tabOrder?: number;
  unread?: keyof ResponseBody<"get", "/unread">;
}

export interface Feature {
  views: readonly View[];
  menu?: readonly MenuEntry[];
}
