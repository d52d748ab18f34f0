/** Finds the fees of the open days for which no invoice is issued. */
import { isAppError } from "#shared/domain/app-error-regenerator";
import { dayBefore, periodOf, prorated, spanOf, without } from "../fees/calendar.ts";
import {
  chargesOf,
  type PlanDoc,
  parsePeriod,
  type Standing,
  type UnitFacts,
} from "../fees/plan.ts";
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

/** The amount is null if the plan can't be charged, as when a flat lacks its area. */
function sumMissing(
  plan: PlanDoc,
  period: string,
  units: readonly UnitFacts[],
  issued: readonly Standing[],
): Pick<Uncharged[number], "amount" | "withoutPayer"> {
  try {
    const { missing, open, span, prices } = chargesOf(plan, period, units, issued);
    const whole = parsePeriod(plan, period);
    const covered = Map.groupBy(
      [...missing, ...issued.map(({ unitId, period: days }) => ({ unitId, days }))],
      ({ unitId }) => unitId,
    );
    const unowed = open
      .flatMap((unit) =>
        without(span, covered.get(unit.unitId)?.map(({ days }) => days) ?? []).map(
          (days) => ({
            unit,
            amount: prorated(prices.get(unit.unitId) ?? 0, whole, days),
          }),
        ),
      )
      .filter(({ amount }) => amount > 0);
    return {
      amount: sumOf(missing) + sumOf(unowed),
      ...(unowed.length > 0 && {
        withoutPayer: [...new Set(unowed.map(({ unit }) => unit))],
      }),
    };
  } catch (error) {
    if (isAppError(error)) return { amount: null };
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
  const drafted = await invoices(db).distinct("runId", { buildingId, status: "draft" });
  const withDrafts = await runs(db)
    .find({ _id: { $in: drafted.flatMap((id) => id ?? []) } })
    .toArray();
  const found: Uncharged = withDrafts
    .filter(({ imported }) => imported)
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
      const run = await runs(db).findOne({ planId, period });
      const issued = (await standingIn(invoices(db), run)).filter(
        ({ number }) => number !== null,
      );
      const missing = sumMissing(plan, period, units, issued);
      if (missing.amount !== 0)
        found.push({ planId, name, period, runId: run?._id ?? null, ...missing });
    }
  }
  return found;
}
