/** Finds the fees of the open days for which no invoice is issued. */
import { isAppError } from "#shared/domain/app-error-regenerator";
import { dayBefore, periodOf, spanOf } from "../fees/calendar.ts";
import { chargesOf, type PlanDoc, type Standing, type UnitFacts } from "../fees/plan.ts";
import { plans, runs, standingIn } from "../fees/repository.ts";
import { occupancyOf } from "../fees/units.ts";
import type { Asking } from "../invoicing/house.ts";
import { invoices } from "../invoicing/repository.ts";
import { sumOf } from "../statements/credit.ts";
import { type Calendar, dayIn } from "./calendar.ts";
import { type PeriodCheck, readCalendar } from "./repository.ts";

type Uncharged = PeriodCheck["unchargedFees"];

/** Bounds the work for a plan that began long before the first close. */
const MAX_PERIODS = 24;

/** The plan's last periods that have an open day up to `until`. */
function listPeriods(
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

/** @returns null if the plan can't be charged, as when a flat lacks its area, or nobody is known to pay */
function sumMissing(
  plan: PlanDoc,
  period: string,
  units: readonly UnitFacts[],
  issued: readonly Standing[],
): number | null {
  try {
    const { missing, open } = chargesOf(plan, period, units, issued);
    return missing.length + issued.length === 0 && open.length > 0
      ? null
      : sumOf(missing);
  } catch (error) {
    if (isAppError(error)) return null;
    throw error;
  }
}

/** Call this outside a transaction. */
export async function findUncharged(
  { db, call }: Asking,
  buildingId: string,
  until: string,
): Promise<Uncharged> {
  const calendar = await readCalendar(db, buildingId);
  const all = await runs(db).find({ buildingId }).toArray();
  const drafted = await invoices(db).distinct("runId", { buildingId, status: "draft" });
  const found: Uncharged = all
    .filter(({ _id, imported }) => imported && drafted.includes(_id))
    .filter(({ createdAt }) => dayIn(createdAt, calendar.timeZone) <= until)
    .map(({ _id, period }) => ({
      planId: null,
      name: null,
      period,
      runId: _id,
      amount: null,
    }));
  const due = await plans(db)
    .find({ buildingId, from: { $lte: until } })
    .toArray();
  if (due.length === 0) return found;
  const occupancy = await occupancyOf(call, db, buildingId, calendar.timeZone);
  for (const plan of due) {
    const { _id: planId, name } = plan;
    const units = occupancy.unitsFor(plan.payer);
    for (const period of listPeriods(plan, calendar, until)) {
      const run =
        all.find((one) => one.planId === planId && one.period === period) ?? null;
      const issued = (await standingIn(invoices(db), run)).filter(
        ({ number }) => number !== null,
      );
      const amount = sumMissing(plan, period, units, issued);
      if (amount !== 0)
        found.push({ planId, name, period, runId: run?._id ?? null, amount });
    }
  }
  return found;
}
