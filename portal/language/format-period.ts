/** A range of days. `from` is its first day and `to` is its last, both written like `2027-03-01`. */
export interface Period {
  from: string;
  to: string;
}

const DAY_MS = 86_400_000;

/** Formats a period of whole months with the months' names ("March 2027"), and any other period as a range of dates. */
export function formatPeriod({ from, to }: Period, locale: string): string {
  const [first, last] = [new Date(from), new Date(to)];
  const isWholeMonths =
    first.getUTCDate() === 1 && new Date(last.getTime() + DAY_MS).getUTCDate() === 1;
  return new Intl.DateTimeFormat(locale, {
    ...(isWholeMonths ? { month: "long", year: "numeric" } : { dateStyle: "medium" }),
    timeZone: "UTC",
  }).formatRange(first, last);
}
