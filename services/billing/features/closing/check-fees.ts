/**
 * Before an accounting period is closed, this check compares its invoices with the fee plans. It finds fees that have
 * not been invoiced, and invoices with a wrong amount or payer.
 */
import type { Db } from "mongodb";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { type Calendar, toLocalDay } from "../../books/ledger/calendar.ts";
import { readCalendar } from "../../books/ledger/periods.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import type { LoadContext } from "../../documents/invoices/load-settings.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { subtractSpans } from "../../sources/house-fees/calendar.ts";
import { checkPayers } from "../../sources/house-fees/check-invoices.ts";
import { compareRun, type RunComparison } from "../../sources/house-fees/compare-run.ts";
import { listPeriods } from "../../sources/house-fees/open-periods.ts";
import { pricePeriod } from "../../sources/house-fees/plan.ts";
import {
  loadActiveInvoices,
  loadReplacedInvoices,
  plans,
  runs,
} from "../../sources/house-fees/repository.ts";
import type { FeeInvoice } from "../../sources/house-fees/unit-history.ts";
import { loadOccupancy } from "../../sources/house-fees/units.ts";
import type { PeriodCheck } from "./contract.ts";

export type FeeCheck = Pick<
  PeriodCheck,
  "unchargedFees" | "mispricedFees" | "laterFees" | "feeCorrections"
>;
type UnchargedFees = PeriodCheck["unchargedFees"];

/**
 * Compares a period's invoices with its fee plan.
 * @returns null if the plan's fees can't be calculated, for example because a unit has no area
 */
function tryToCompare(...args: Parameters<typeof compareRun>): RunComparison | null {
  try {
    return compareRun(...args);
  } catch (error) {
    if (isAppError(error)) return null;
    throw error;
  }
}

function sumMissing(
  comparison: RunComparison | null,
  issuedInvoices: readonly FeeInvoice[],
): Pick<UnchargedFees[number], "amount" | "withoutPayer"> {
  if (!comparison) return { amount: null };
  const {
    missingCharges,
    open: unitsWithoutPayer,
    daysWithoutPayer,
    priceDays,
  } = comparison;
  const invoicesByUnit = Map.groupBy(issuedInvoices, ({ unitId }) => unitId);
  const feesWithoutPayer = unitsWithoutPayer
    .flatMap((unit) =>
      (daysWithoutPayer.get(unit.unitId) ?? [])
        .flatMap((days) =>
          subtractSpans(
            days,
            invoicesByUnit.get(unit.unitId)?.map(({ period }) => period) ?? [],
          ),
        )
        .map((days) => ({ unit, amount: priceDays(unit.unitId, days) })),
    )
    .filter(({ amount }) => amount > 0);
  return {
    amount: sumAmounts(missingCharges) + sumAmounts(feesWithoutPayer),
    ...(feesWithoutPayer.length > 0 && {
      withoutPayer: [...new Set(feesWithoutPayer.map(({ unit }) => unit))],
    }),
  };
}

async function findDraftedImports(
  db: Db,
  buildingId: string,
  { timeZone }: Calendar,
  until: string,
): Promise<UnchargedFees> {
  const draftRunIds = await invoices(db).distinct("runId", {
    buildingId,
    status: "draft",
  });
  const draftRuns = await runs(db)
    .find({ _id: { $in: draftRunIds.flatMap((id) => id ?? []) } })
    .toArray();
  return draftRuns
    .filter(({ imported }) => imported)
    .filter(({ createdAt }) => toLocalDay(createdAt, timeZone) <= until)
    .map(({ _id, period }) => ({
      planId: null,
      name: null,
      period,
      runId: _id,
      amount: null,
    }));
}

const isIssued = ({ number }: FeeInvoice): boolean => number !== null;

/**
 * Finds the fees up to the day `until` that are not issued, or that were issued after that day, or with a wrong amount
 * or payer. Call it outside a transaction, because it calls another service.
 */
export async function checkFees(
  { db, call }: LoadContext,
  buildingId: string,
  until: string,
): Promise<FeeCheck> {
  const calendar = await readCalendar(db, buildingId);
  const unchargedFees = await findDraftedImports(db, buildingId, calendar, until);
  const mispricedFees: FeeCheck["mispricedFees"] = [];
  const chargePlans = await plans(db).find({ buildingId }).toArray();
  if (chargePlans.length === 0)
    return { unchargedFees, mispricedFees, feeCorrections: 0 };
  const occupancy = await loadOccupancy(call, db, buildingId, calendar.timeZone);
  const coversUnclosedDay = ({ period: { from, to } }: FeeInvoice): boolean =>
    from <= until && to > (calendar.closedUntil ?? "");
  const isBookedLater = (invoice: FeeInvoice): boolean =>
    coversUnclosedDay(invoice) &&
    !!invoice.issuedAt &&
    toLocalDay(invoice.issuedAt, calendar.timeZone) > until;
  const laterFees: FeeCheck["mispricedFees"] = [];
  let feeCorrections = 0;
  for (const plan of chargePlans) {
    const { _id: planId, name } = plan;
    const units = occupancy.listUnits(plan.payer);
    const duePeriods = listPeriods(plan, calendar, until);
    // Also check the periods after the plan's end, because the end may have been set after those periods were invoiced.
    const recentPeriods = listPeriods({ ...plan, to: null }, calendar, until);
    for (const period of new Set([...duePeriods, ...recentPeriods])) {
      const run = await runs(db).findOne({ planId, period });
      const issuedInvoices = (await loadActiveInvoices(invoices(db), run)).filter(
        isIssued,
      );
      feeCorrections += checkPayers(
        pricePeriod(plan, period, units, issuedInvoices),
        issuedInvoices.filter(coversUnclosedDay),
      ).filter(({ isWrong }) => isWrong).length;
      if (!duePeriods.includes(period)) continue;
      const replacedInvoices = await loadReplacedInvoices(invoices(db), run);
      const comparison = tryToCompare(
        { plan, period, units },
        issuedInvoices,
        replacedInvoices,
      );
      const missingFees = sumMissing(comparison, issuedInvoices);
      if (missingFees.amount !== 0)
        unchargedFees.push({
          planId,
          name,
          period,
          runId: run?._id ?? null,
          ...missingFees,
        });
      const count = ({ length }: readonly unknown[] = []) =>
        length > 0 ? [{ planId, name, period, invoices: length }] : [];
      mispricedFees.push(...count(comparison?.mispricedInvoices));
      laterFees.push(...count(issuedInvoices.filter(isBookedLater)));
    }
  }
  return { unchargedFees, mispricedFees, laterFees, feeCorrections };
}
