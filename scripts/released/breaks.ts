/**
 * Finds the changes to public interfaces that would break an application written for the last release. Additions
 * don't count as breaking changes.
 */
import { compareEventSchemas, type Difference, formatValue } from "./compatibility.ts";
import { findSchemaBreaks } from "./schema-breaks.ts";
import type { Surface, SurfaceEntry } from "./surface.ts";

/**
 * Compares the public interfaces of a release with the current ones.
 * @returns one line for each breaking change, such as "route GET /api/v1/tickets: it was removed"
 */
export const findSurfaceBreaks = (released: Surface, current: Surface): string[] =>
  Object.entries(released).flatMap(([name, releasedEntry]) => {
    const currentEntry = current[name];
    const reasons = currentEntry
      ? findEntryBreaks(releasedEntry, currentEntry)
      : ["it was removed"];
    return reasons.map((reason) => `${name}: ${reason}`);
  });

function findEntryBreaks(released: SurfaceEntry, current: SurfaceEntry): string[] {
  const formatDifferences = (part: string, differences: Difference[] = []): string[] =>
    differences.map(({ path, reason }) => `${part} ${path || "/"}: ${reason}`);
  const { takes, gives, exchanges, fixed = {}, has = {}, columns = [] } = released;
  return [
    ...formatDifferences(
      "takes",
      takes && findSchemaBreaks("takes", takes, current.takes ?? {}),
    ),
    ...formatDifferences(
      "gives",
      gives && findSchemaBreaks("gives", gives, current.gives ?? {}),
    ),
    ...formatDifferences(
      "body",
      exchanges && compareEventSchemas(exchanges, current.exchanges ?? {}, ""),
    ),
    ...Object.entries(fixed).flatMap(([name, value]) => {
      const [before, after] = [formatValue(value), formatValue(current.fixed?.[name])];
      return before === after ? [] : `${name} changed from ${before} to ${after}`;
    }),
    ...Object.entries(has).flatMap(([name, members]) =>
      members
        .filter((member) => !current.has?.[name]?.includes(member))
        .map((member) => `${member} is no longer among its ${name}`),
    ),
    ...columns.flatMap((column, index) =>
      current.columns?.[index] === column
        ? []
        : `column ${index + 1} is no longer ${column}`,
    ),
  ];
}
