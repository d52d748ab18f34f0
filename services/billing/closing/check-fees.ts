/** Compares the invoices of the open days with the plans: what is not issued, and what is issued wrongly. */
import type { Db } from "mongodb";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { sumOf } from "../bank-files/credit.ts";
import { without } from "../house-fees/calendar.ts";
import { type Comparison, compareRun } from "../house-fees/compare-run.ts";
import { checkPayers } from "../house-fees/differences.ts";
import { listPeriods } from "../house-fees/open-periods.ts";
import { pricePeriod } from "../house-fees/plan.ts";
import { loadReplaced, plans, runs, standingIn } from "../house-fees/repository.ts";
import type { Standing } from "../house-fees/unit-history.ts";
import { occupancyOf } from "../house-fees/units.ts";
import type { Asking } from "../invoices/load-settings.ts";
import { invoices } from "../invoices/repository.ts";
import { type Calendar, dayIn } from "../ledger/calendar.ts";
import { readCalendar } from "../ledger/periods.ts";
import type { PeriodCheck } from "./contract.ts";

export type FeeCheck = Pick<
  PeriodCheck,
  "unchargedFees" | "mispricedFees" | "feeCorrections"
>;
type Uncharged = PeriodCheck["unchargedFees"];

/** @returns null if the plan can't be charged, as when a flat lacks its area */
function tryToCompare(...what: Parameters<typeof compareRun>): Comparison | null {
  try {
    return compareRun(...what);
  } catch (error) {
    if (isAppError(error)) return null;
    throw error;
  }
}

function sumMissing(
  compared: Comparison | null,
  issued: readonly Standing[],
): Pick<Uncharged[number], "amount" | "withoutPayer"> {
  if (!compared) return { amount: null };
  const { missing, open, openDays, priceOf } = compared;
  const covered = Map.groupBy(issued, ({ unitId }) => unitId);
  const unowed = open
    .flatMap((unit) =>
      (openDays.get(unit.unitId) ?? [])
        .flatMap((days) =>
          without(days, covered.get(unit.unitId)?.map(({ period }) => period) ?? []),
        )
        .map((days) => ({ unit, amount: priceOf(unit.unitId, days) })),
    )
    .filter(({ amount }) => amount > 0);
  return {
    amount: sumOf(missing) + sumOf(unowed),
    ...(unowed.length > 0 && {
      withoutPayer: [...new Set(unowed.map(({ unit }) => unit))],
    }),
  };
}

async function findDraftedImports(
  db: Db,
  buildingId: string,
  { timeZone }: Calendar,
  until: string,
): Promise<Uncharged> {
  const drafted = await invoices(db).distinct("runId", { buildingId, status: "draft" });
  const withDrafts = await runs(db)
    .find({ _id: { $in: drafted.flatMap((id) => id ?? []) } })
    .toArray();
  return withDrafts
    .filter(({ imported }) => imported)
    .filter(({ createdAt }) => dayIn(createdAt, timeZone) <= until)
    .map(({ _id, period }) => ({
      planId: null,
      name: null,
      period,
      runId: _id,
      amount: null,
    }));
}

const isIssued = ({ number }: Standing): boolean => number !== null;

/** Call this outside a transaction. */
export async function checkFees(
  { db, call }: Asking,
  buildingId: string,
  until: string,
): Promise<FeeCheck> {
  const calendar = await readCalendar(db, buildingId);
  const unchargedFees = await findDraftedImports(db, buildingId, calendar, until);
  const mispricedFees: FeeCheck["mispricedFees"] = [];
  const all = await plans(db).find({ buildingId }).toArray();
  if (all.length === 0) return { unchargedFees, mispricedFees, feeCorrections: 0 };
  const occupancy = await occupancyOf(call, db, buildingId, calendar.timeZone);
  const hasOpenDay = ({ period: { from, to } }: Standing): boolean =>
    from <= until && to > (calendar.closedUntil ?? "");
  let feeCorrections = 0;
  for (const plan of all) {
    const { _id: planId, name } = plan;
    const units = occupancy.unitsFor(plan.payer);
    const due = listPeriods(plan, calendar, until);
    // A plan may have been ended after its later periods were issued.
    const recent = listPeriods({ ...plan, to: null }, calendar, until);
    for (const period of new Set([...due, ...recent])) {
      const run = await runs(db).findOne({ planId, period });
      const issued = (await standingIn(invoices(db), run)).filter(isIssued);
      feeCorrections += checkPayers(
        pricePeriod(plan, period, units, issued),
        issued.filter(hasOpenDay),
      ).filter(({ isWrong }) => isWrong).length;
      if (!due.includes(period)) continue;
      const replaced = await loadReplaced(invoices(db), run);
      const compared = tryToCompare({ plan, period, units }, issued, replaced);
      const missing = sumMissing(compared, issued);
      if (missing.amount !== 0)
        unchargedFees.push({ planId, name, period, runId: run?._id ?? null, ...missing });
      if (compared?.mispriced.length)
        mispricedFees.push({ planId, name, period, invoices: compared.mispriced.length });
    }
  }
  return { unchargedFees, mispricedFees, feeCorrections };
}
