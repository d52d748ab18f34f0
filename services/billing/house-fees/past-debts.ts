/** What some units' payers have been charged, for the few units whose records leave open who pays. */
import type { Db } from "mongodb";
import { invoices } from "../invoices/repository.ts";
import { items } from "../payers/repository.ts";
import { type Span, spanOf } from "./calendar.ts";
import type { Addressed } from "./identity.ts";
import type { PlanDoc } from "./plan.ts";
import { plans, runs } from "./repository.ts";

/** A fee, an imported charge or an opening balance. */
export interface PastDebt extends Addressed {
  accountId: string;
  days: Span;
  /** When it was written. */
  at: string;
  /** When it was credited in full. */
  voidAt?: string;
  /** Of a fee: whom its plan charges, and when that plan first charged a later day. */
  payer?: PlanDoc["payer"];
  followedAt?: string | undefined;
}

/** @param soleUnits the unit of each account whose opening balance counts @returns by unit, in the order of their days */
export async function loadPastDebts(
  db: Db,
  buildingId: string,
  unitIds: readonly string[],
  soleUnits: ReadonlyMap<string, string>,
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
  const [issued, openings, allPlans, allRuns] = await Promise.all([
    invoices(db)
      .find(
        { unitId: { $in: unitIds }, kind: "invoice", number: { $ne: null } },
        { projection },
      )
      .toArray(),
    items(db)
      .find({ accountId: { $in: [...soleUnits.keys()] }, kind: "opening", takenBack: 0 })
      .toArray(),
    plans(db).find({ buildingId }).toArray(),
    runs(db)
      .find({ buildingId }, { projection: { planId: 1, period: 1, createdAt: 1 } })
      .toArray(),
  ]);
  const byRun = new Map(
    allPlans.flatMap(({ _id, payer, interval }) =>
      allRuns
        .filter(({ planId }) => planId === _id)
        .map((run, _, own) => {
          const later = own.filter(({ period }) => period > run.period);
          const [followedAt] = later.map((one) => one.createdAt.toISOString()).sort();
          const lastDay = spanOf(interval, run.period)?.to;
          return [run._id, { payer, lastDay, followedAt }] as const;
        }),
    ),
  );
  const debts = [
    ...issued.map(({ accountId = "", unitId = "", ...invoice }) => {
      const {
        payerId,
        buyer,
        period,
        runId = "",
        status,
        createdAt,
        updatedAt,
      } = invoice;
      const at = createdAt.toISOString();
      const days = period ?? { from: at.slice(0, 10), to: at.slice(0, 10) };
      const run = byRun.get(runId);
      return {
        unitId,
        payerId,
        accountId,
        buyer,
        days,
        at,
        ...(status === "void" && { voidAt: updatedAt.toISOString() }),
        ...(run && {
          payer: run.payer,
          followedAt: days.to === run.lastDay ? run.followedAt : at,
        }),
      };
    }),
    ...openings.map(({ accountId, day, createdAt }) => ({
      unitId: soleUnits.get(accountId) ?? "",
      payerId: null,
      accountId,
      buyer: { name: "" },
      days: { from: day, to: day },
      at: createdAt.toISOString(),
    })),
  ].sort((a, b) => a.days.from.localeCompare(b.days.from));
  return Map.groupBy(debts, ({ unitId }) => unitId);
}
