/** What a folder of the portal tells the shell. Its views are loaded when they are opened. */
import type { LucideIcon } from "lucide-preact";
import type { ComponentType } from "preact";
import type { Answer, Path } from "../api/api.ts";
import type { Person } from "./person.ts";

type RecordPath = {
  [P in Path<"get"> & `${string}/{id}`]: Answer<"get", P> extends {
    buildingId: string | null;
  }
    ? P
    : never;
}[Path<"get"> & `${string}/{id}`];

export interface View {
  /** Below /app: `/tickets/:id`. The view gets the parameters as props. Fixed paths come before those with parameters. */
  path: string;
  load: () => Promise<{ default: ComponentType<never> }>;
  /** Needs a building; whoever has none is asked to join one. */
  inBuilding?: true;
  /** The route of the record that `:id` names. Staff are taken to its building, as they are to a `:buildingId`. */
  record?: RecordPath;
}

export interface MenuEntry {
  /** Below /app. */
  path: string;
  icon: LucideIcon;
  /** At most 12 letters for those with `tab`. */
  text: () => string;
  group: "top" | "office" | "home" | "provider" | "me";
  /** Whether it is offered to that person. Default: to everybody. */
  isFor?: (person: Person) => boolean;
  /** Wants a place in a phone's bar. The four lowest numbers get one. */
  tab?: number;
  unread?: keyof Answer<"get", "/unread">;
}

export interface Feature {
  views: readonly View[];
  menu?: readonly MenuEntry[];
}
