/** Finds what a program of an earlier release would miss. Additions are no breaks. */
import { compare, type Difference, shown } from "./compatibility.ts";
import { HARMLESS } from "./harmless.ts";
import type { Offer, Surface } from "./offer.ts";
import { schemaBreaks } from "./schema-breaks.ts";

/** @returns one line for each break, which begins with the offer's name */
export const surfaceBreaks = (
  released: Surface,
  today: Surface,
  harmless = HARMLESS,
): string[] =>
  Object.entries(released)
    .flatMap(([name, old]) => {
      const now = today[name];
      const reasons = now ? offerBreaks(old, now) : ["it was removed"];
      return reasons.map((reason) => `${name}: ${reason}`);
    })
    .filter((line) => !Object.hasOwn(harmless, line));

function offerBreaks(old: Offer, now: Offer): string[] {
  const told = (part: string, differences: Difference[] = []): string[] =>
    differences.map(({ path, reason }) => `${part} ${path || "/"}: ${reason}`);
  const { takes, gives, exchanges, fixed = {}, has = {}, columns = [] } = old;
  return [
    ...told("takes", takes && schemaBreaks("takes", takes, now.takes ?? {})),
    ...told("gives", gives && schemaBreaks("gives", gives, now.gives ?? {})),
    ...told("body", exchanges && compare(exchanges, now.exchanges ?? {}, "")),
    ...Object.entries(fixed).flatMap(([name, value]) => {
      const [before, after] = [shown(value), shown(now.fixed?.[name])];
      return before === after ? [] : `${name} changed from ${before} to ${after}`;
    }),
    ...Object.entries(has).flatMap(([name, members]) =>
      members
        .filter((member) => !now.has?.[name]?.includes(member))
        .map((member) => `${member} is no longer among its ${name}`),
    ),
    ...columns.flatMap((column, index) =>
      now.columns?.[index] === column ? [] : `column ${index + 1} is no longer ${column}`,
    ),
  ];
}
