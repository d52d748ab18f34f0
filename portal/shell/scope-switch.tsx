/**
 * A switch between the current building and all buildings. A user with several buildings sees it next to a view's
 * title.
 */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { common } from "../ui/words.ts";
import { withQuery } from "./address.ts";
import { manages, usePerson } from "./person.ts";

interface Props {
  /** Decides which of the user's buildings count. The default is those that the user manages. */
  isIncluded?: typeof manages;
  /** The path of another view that shows all buildings. Set it if the current view can show only one building. */
  allBuildingsPath?: string | undefined;
}

export function ScopeSwitch({
  isIncluded = manages,
  allBuildingsPath,
}: Props): VNode | null {
  const { path, query } = useLocation();
  const { me, building, buildings } = usePerson();
  if (!building || buildings.filter(({ id }) => isIncluded(me, id)).length < 2)
    return null;
  const isAll = Boolean(query.everywhere) && !allBuildingsPath;
  // Keep the URL's filters, except those that refer to something in a single building.
  const { cursor, unit, transfer, everywhere, ...filters } = query;
  const choices = [
    [withQuery(path, filters), building.name, !isAll],
    [
      withQuery(allBuildingsPath ?? path, {
        ...(!allBuildingsPath && filters),
        everywhere: "1",
      }),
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
