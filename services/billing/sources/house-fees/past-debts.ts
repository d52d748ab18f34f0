/**
 * Loads what was charged for a unit in the past. This is needed only for the few units whose list of owners and tenants
 * doesn't settle who pays.
 */
import type { Db } from "mongodb";
import { items } from "../../books/payers/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { periodToSpan, type Span } from "./calendar.ts";
import type { InvoiceAddressee } from "./identity.ts";
import type { PlanDoc } from "./plan.ts";
import { plans, runs } from "./repository.ts";

/** Something that a unit's payer was charged: a fee, an imported charge or an opening balance. */
export interface PastDebt extends InvoiceAddressee {
  accountId: string;
  days: Span;
  /** When the debt was created, as an ISO timestamp. */
  recordedAt: string;
  /** When the invoice was cancelled by credit notes, as an ISO timestamp. */
  voidAt?: string;
  /**
   * These two fields are set only for a recurring fee. `payer` says whether its fee plan charges owners or tenants.
   * `nextChargeAt` is when the plan first created invoices for days after this fee's last day.
   */
  payer?: PlanDoc["payer"];
  nextChargeAt?: string | undefined;
}

/**
 * Loads the issued invoices and the opening balances of the given units.
 * @param unitIdByAccount the payer accounts whose opening balances count, each with the id of its only unit
 * @returns the debts by unit id, sorted by their first day
 */
export async function loadPastDebts(
  db: Db,
  buildingId: string,
  unitIds: readonly string[],
  unitIdByAccount: ReadonlyMap<string, string>,
): Promise<Map<string, PastDebt[]>> {
  if (unitIds.length === 0) return new Map();
  const projection = {
    unitId: 1,
    payerId: 1,
    accountId: 1,
    "buyer.name": 1,
    period: 1,
    runId: 1,
    status: 1,
    createdAt: 1,
    updatedAt: 1,
  };
  const [issuedInvoices, openings, allPlans, allRuns] = await Promise.all([
    invoices(db)
      .find(
        { unitId: { $in: unitIds }, kind: "invoice", number: { $ne: null } },
        { projection },
      )
      .toArray(),
    items(db)
      .find({
        accountId: { $in: [...unitIdByAccount.keys()] },
        kind: "opening",
        takenBack: 0,
      })
      .toArray(),
    plans(db).find({ buildingId }).toArray(),
    runs(db)
      .find({ buildingId }, { projection: { planId: 1, period: 1, createdAt: 1 } })
      .toArray(),
  ]);
  const runInfoById = new Map(
    allPlans.flatMap(({ _id, payer, interval }) =>
      allRuns
        .filter(({ planId }) => planId === _id)
        .map((run, _, planRuns) => {
          const laterRuns = planRuns.filter(({ period }) => period > run.period);
          const [nextChargeAt] = laterRuns
            .map((laterRun) => laterRun.createdAt.toISOString())
            .sort();
          const lastDay = periodToSpan(interval, run.period)?.to;
          return [run._id, { payer, lastDay, nextChargeAt }] as const;
        }),
    ),
  );
  const debts = [
    ...issuedInvoices.map(({ accountId = "", unitId = "", ...invoice }) => {
      const {
        payerId,
        buyer,
        period,
        runId = "",
        status,
        createdAt,
        updatedAt,
      } = invoice;
      const recordedAt = createdAt.toISOString();
      const days = period ?? {
        from: recordedAt.slice(0, 10),
        to: recordedAt.slice(0, 10),
      };
      const run = runInfoById.get(runId);
      return {
        unitId,
        payerId,
        accountId,
        buyer,
        days,
        recordedAt,
        ...(status === "void" && { voidAt: updatedAt.toISOString() }),
        ...(run && {
          payer: run.payer,
          nextChargeAt: days.to === run.lastDay ? run.nextChargeAt : recordedAt,
        }),
      };
    }),
    ...openings.map(({ accountId, day, createdAt }) => ({
      unitId: unitIdByAccount.get(accountId) ?? "",
      payerId: null,
      accountId,
      buyer: { name: "" },
      days: { from: day, to: day },
      recordedAt: createdAt.toISOString(),
    })),
  ].sort((a, b) => a.days.from.localeCompare(b.days.from));
  return Map.groupBy(debts, ({ unitId }) => unitId);
}
