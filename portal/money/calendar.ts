/** Helpers for days (`2027-03-01`) and charging periods (`2027-03`, `2027-Q1`, `2027`) in the API's notation. */
import type { ChargePlan } from "../api/api.ts";
import { formatDay } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { addDays, firstOfMonth, splitDay } from "../language/period.ts";

export { addDays as daysLater, firstOfMonth };

type Interval = ChargePlan["interval"];
const MONTHS_PER_INTERVAL = { month: 1, quarter: 3, year: 12 };

export const endOfLastMonth = (today: string): string => addDays(firstOfMonth(today), -1);

function toPeriod(interval: Interval, date: string): string {
  const [year, month] = splitDay(date);
  if (interval === "quarter") return `${year}-Q${Math.ceil(month / 3)}`;
  return interval === "year" ? String(year) : date.slice(0, 7);
}

const FUTURE_PERIODS = 2;
const PAST_PERIODS = 24;

/**
 * Returns the periods of a fee plan that the user can choose from, the latest first. `current` is the plan's period
 * that is nearest to today. The list has up to 2 periods after it, and up to 24 before it.
 */
export function listPeriods(
  { interval, from, to }: ChargePlan,
  today: string,
): { current: string; periods: string[] } {
  const notBeforeStart = today < from ? from : today;
  const nearestDay = to !== null && to < notBeforeStart ? to : notBeforeStart;
  const periods = Array.from({ length: FUTURE_PERIODS + 1 + PAST_PERIODS }, (_, index) =>
    toPeriod(
      interval,
      firstOfMonth(nearestDay, (FUTURE_PERIODS - index) * MONTHS_PER_INTERVAL[interval]),
    ),
  ).filter(
    (period) =>
      period >= toPeriod(interval, from) &&
      (to === null || period <= toPeriod(interval, to)),
  );
  return { current: toPeriod(interval, nearestDay), periods };
}

function countMonthsBefore(period: string): number {
  const [year, part = "1"] = period.split("-");
  return (
    Number(year) * 12 +
    (part.startsWith("Q") ? (Number(part.slice(1)) - 1) * 3 : Number(part) - 1)
  );
}

/** Returns the period that begins last. */
export const findLatestPeriod = (periods: readonly string[]): string | undefined =>
  [...periods].sort((a, b) => countMonthsBefore(b) - countMonthsBefore(a))[0];

export function formatPeriodName(period: string): string {
  const [year = "", part, date] = period.split("-");
  if (date) return formatDay(period);
  if (!part) return year;
  if (part.startsWith("Q")) return `${part} ${year}`;
  return new Date(`${period}-01`).toLocaleDateString(locale(), {
    month: "long",
    year: "numeric",
    timeZone: "UTC",
  });
}
