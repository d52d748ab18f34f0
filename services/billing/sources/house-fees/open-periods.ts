import type { Calendar } from "../../books/ledger/calendar.ts";
import { dayBefore, dayToPeriod, periodToSpan } from "./calendar.ts";
import type { PlanDoc } from "./plan.ts";

/** Limits the number of periods to check when a plan began long before the books were first closed. */
const MAX_PERIODS = 24;

/**
 * Returns the plan's latest periods up to the day `until`, oldest first. Periods for which the books are completely
 * closed are left out.
 */
export function listPeriods(
  { interval, from, to }: PlanDoc,
  { closedUntil }: Calendar,
  until: string,
): string[] {
  const periods: string[] = [];
  let day = to !== null && to < until ? to : until;
  while (day >= from && day > (closedUntil ?? "") && periods.length < MAX_PERIODS) {
    const period = dayToPeriod(interval, day);
    periods.unshift(period);
    day = dayBefore(periodToSpan(interval, period)?.from ?? from);
  }
  return periods;
}
