/** Days (`2027-03-01`) and periods (`2027-03`, `2027-Q1`, `2027`), as the API names them. */
import type { ChargePlan } from "../api/api.ts";
import { day } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { daysLater, firstOfMonth, partsOf } from "../language/period.ts";

export { daysLater, firstOfMonth };

type Interval = ChargePlan["interval"];
const MONTHS = { month: 1, quarter: 3, year: 12 };

export const endOfLastMonth = (today: string): string =>
  daysLater(firstOfMonth(today), -1);

function periodOf(interval: Interval, of: string): string {
  const [year, month] = partsOf(of);
  if (interval === "quarter") return `${year}-Q${Math.ceil(month / 3)}`;
  return interval === "year" ? String(year) : of.slice(0, 7);
}

const AHEAD = 2;
const BACK = 24;

/** The plan's period that is nearest to today, and those around it, the latest first. */
export function periodsOf(
  { interval, from, to }: ChargePlan,
  today: string,
): { current: string; all: string[] } {
  const begun = today < from ? from : today;
  const nearest = to !== null && to < begun ? to : begun;
  const all = Array.from({ length: AHEAD + 1 + BACK }, (_, at) =>
    periodOf(interval, firstOfMonth(nearest, (AHEAD - at) * MONTHS[interval])),
  ).filter(
    (one) =>
      one >= periodOf(interval, from) && (to === null || one <= periodOf(interval, to)),
  );
  return { current: periodOf(interval, nearest), all };
}

function countMonthsBefore(period: string): number {
  const [year, part = "1"] = period.split("-");
  return (
    Number(year) * 12 +
    (part.startsWith("Q") ? (Number(part.slice(1)) - 1) * 3 : Number(part) - 1)
  );
}

/** The one that begins last. */
export const findLatestPeriod = (periods: readonly string[]): string | undefined =>
  [...periods].sort((a, b) => countMonthsBefore(b) - countMonthsBefore(a))[0];

export function periodName(period: string): string {
  const [year = "", part, date] = period.split("-");
  if (date) return day(period);
  if (!part) return year;
  if (part.startsWith("Q")) return `${part} ${year}`;
  return new Date(`${period}-01`).toLocaleDateString(locale(), {
    month: "long",
    year: "numeric",
    timeZone: "UTC",
  });
}
