/** Chooses between the current building and all. It stands beside the title of every view that can show both. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { common } from "../ui/words.ts";
import { withQuery } from "./address.ts";
import { manages, usePerson } from "./person.ts";

interface Props {
  /** Which buildings count. Default: those that the person manages. */
  belongs?: typeof manages;
  /** For a view that can show only one building: the view that shows all instead. */
  otherPath?: string | undefined;
}

export function ScopeSwitch({ belongs = manages, otherPath }: Props): VNode | null {
  const { path, query } = useLocation();
  const { me, building, buildings } = usePerson();
  if (!building || buildings.filter(({ id }) => belongs(me, id)).length < 2) return null;
  const isAll = Boolean(query.everywhere) && !otherPath;
  // Filters stay, except those that name something of one building.
  const { cursor, unit, transfer, everywhere, ...filters } = query;
  const choices = [
    [withQuery(path, filters), building.name, !isAll],
    [
      withQuery(otherPath ?? path, { ...(!otherPath && filters), everywhere: "1" }),
      common.everywhere,
      isAll,
    ],
  ] as const;
  return (
    <div class="btn-group align-self-center d-print-none">
      {choices.map(([href, text, isCurrent]) => (
        <a
          key={href}
          href={href}
          class={`btn btn-sm btn-secondary ${isCurrent ? "active" : ""}`}
          aria-current={isCurrent}
        >
          {text}
        </a>
      ))}
    </div>
  );
}
