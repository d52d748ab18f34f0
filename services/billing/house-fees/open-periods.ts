import type { Calendar } from "../ledger/calendar.ts";
import { dayBefore, periodOf, spanOf } from "./calendar.ts";
import type { PlanDoc } from "./plan.ts";

/** Bounds the work for a plan that began long before the first close. */
const MAX_PERIODS = 24;

/** The plan's last periods that have an open day up to `until`. */
export function listPeriods(
  { interval, from, to }: PlanDoc,
  { closedUntil }: Calendar,
  until: string,
): string[] {
  const periods: string[] = [];
  let day = to !== null && to < until ? to : until;
  while (day >= from && day > (closedUntil ?? "") && periods.length < MAX_PERIODS) {
    const period = periodOf(interval, day);
    periods.unshift(period);
    day = dayBefore(spanOf(interval, period)?.from ?? from);
  }
  return periods;
}
