/**
 * Sums up the money of a manager's buildings. Each query covers all buildings, or all of one time zone, so the number of
 * commands doesn't grow with the number of buildings.
 */
import type { Db } from "mongodb";
import { toLocalDate, toLocalDay } from "#shared/days";
import { countByBuilding } from "#shared/mongo/count-by-building";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import type { Calendar } from "../../books/ledger/calendar.ts";
import { readCalendars } from "../../books/ledger/periods.ts";
import { statements, transfers } from "../../documents/bank-files/repository.ts";
import { refunds } from "../../documents/card-payments/repository.ts";
import { billingSettings, invoices } from "../../documents/invoices/repository.ts";
import { OVERPAID_FILTER } from "../../documents/invoices/search.ts";
import { listPeriods } from "../../sources/house-fees/open-periods.ts";
import { plans, runs } from "../../sources/house-fees/repository.ts";
import { jobBills } from "../../sources/job-bills/repository.ts";
import { countFailedPayouts } from "../../sources/payouts/due.ts";
import { earnings } from "../../sources/payouts/repository.ts";
import { AGES, type MoneyOverview } from "./contract.ts";
import {
  aggregateDebts,
  CHARGED,
  classifyAge,
  INVOICE_ROW,
  ISSUED_NOT_VOID,
  matchMonths,
  RECEIVED,
} from "./receivables.ts";

const OVERVIEW_MONTHS = 6;

interface Building extends Calendar {
  id: string;
}
interface DebtSum {
  _id: { buildingId: string; currency: string; dueAt: Date };
  open: number;
}
interface MonthSum {
  _id: { buildingId: string; currency: string; month: string };
  charged: number;
  received: number;
}
interface DraftRun {
  runId: string;
  buildingId: string;
}

/** Returns the overviews in the order of `buildingIds`. */
export async function loadOverviews(
  db: Db,
  buildingIds: string[],
  now: Date,
): Promise<MoneyOverview[]> {
  const settings = await billingSettings(db)
    .find({ _id: { $in: buildingIds } })
    .toArray();
  const buildings = await readCalendars(db, buildingIds, settings);
  const draftRuns = await loadDraftRuns(db, buildingIds);
  const [currencies, uncharged, getTasks] = await Promise.all([
    sumCurrencies(db, buildings, now),
    findUnchargedPeriods(db, buildings, draftRuns, now),
    countTasks(db, buildingIds, now),
  ]);
  return buildings.map(({ id, closedUntil }) => ({
    currencies: currencies.get(id) ?? [],
    uncharged: uncharged.get(id) ?? [],
    ...getTasks(id),
    draftRuns: draftRuns.filter(({ buildingId }) => buildingId === id).length,
    closedUntil,
  }));
}

const loadDraftRuns = (db: Db, $in: string[]): Promise<DraftRun[]> =>
  invoices(db)
    .aggregate<DraftRun>([
      { $match: { buildingId: { $in }, status: "draft" } },
      { $group: { _id: { buildingId: "$buildingId", runId: "$runId" } } },
      { $replaceWith: "$_id" },
      { $match: { runId: { $exists: true } } },
    ])
    .toArray();

/** Counts what waits for a manager, and returns a function that gives a building's counts. */
async function countTasks(db: Db, ids: string[], now: Date) {
  const hasDebt = { overpaid: { $gt: 0 } };
  const countTransfers = await countByBuilding(transfers(db), ids, { status: "open" });
  const countRefunds = await countByBuilding(refunds(db), ids, { status: "failed" });
  const countOverpaid = await countByBuilding(invoices(db), ids, OVERPAID_FILTER);
  const countPayouts = await countFailedPayouts(db, ids, now);
  const countBills = await countByBuilding(jobBills(db), ids, { status: "open" });
  const countEarningDebts = await countByBuilding(earnings(db), ids, hasDebt);
  const countBillDebts = await countByBuilding(jobBills(db), ids, hasDebt);
  const countUploads = await countByBuilding(statements(db), ids, { uploadAgain: true });
  return (id: string) => ({
    openTransfers: countTransfers(id),
    failedRefunds: countRefunds(id),
    overpaidInvoices: countOverpaid(id),
    failedPayouts: countPayouts(id),
    openBills: countBills(id),
    providerDebts: countEarningDebts(id) + countBillDebts(id),
    uploadAgain: countUploads(id) > 0,
  });
}

/** Returns each building's arrears and monthly totals. */
async function sumCurrencies(
  db: Db,
  buildings: readonly Building[],
  now: Date,
): Promise<Map<string, MoneyOverview["currencies"]>> {
  const currencies = new Map<string, MoneyOverview["currencies"]>();
  for (const [zone, group] of Map.groupBy(buildings, ({ timeZone }) => timeZone)) {
    const ids = group.map(({ id }) => id);
    const firstMonth = toLocalDate(now, zone)
      .toPlainYearMonth()
      .subtract({ months: OVERVIEW_MONTHS - 1 });
    const months = Array.from({ length: OVERVIEW_MONTHS }, (_, index) =>
      firstMonth.add({ months: index }).toString(),
    );
    const [debts, sums] = await readSnapshot(db, (db) =>
      Promise.all([sumDebts(db, ids, zone), sumMonths(db, ids, `${firstMonth}`, zone)]),
    );
    for (const id of ids) {
      const isOwn = ({ _id }: DebtSum | MonthSum): boolean => _id.buildingId === id;
      currencies.set(
        id,
        viewCurrencies(debts.filter(isOwn), sums.filter(isOwn), months, now),
      );
    }
  }
  return currencies;
}

function viewCurrencies(
  debts: readonly DebtSum[],
  sums: readonly MonthSum[],
  months: readonly string[],
  now: Date,
): MoneyOverview["currencies"] {
  const usedCurrencies = new Set([...debts, ...sums].map(({ _id }) => _id.currency));
  return [...usedCurrencies].toSorted().map((currency) => ({
    currency,
    arrears: AGES.map((age) => ({
      age,
      open: debts
        .filter(
          ({ _id }) => _id.currency === currency && classifyAge(_id.dueAt, now) === age,
        )
        .reduce((sum, { open }) => sum + open, 0),
    })),
    months: months.map((month) => {
      const sum = sums.find(
        ({ _id }) => _id.currency === currency && _id.month === month,
      );
      return { month, charged: sum?.charged ?? 0, received: sum?.received ?? 0 };
    }),
  }));
}

function sumDebts(db: Db, $in: string[], timezone: string): Promise<DebtSum[]> {
  const { currency, dueAt, open } = INVOICE_ROW;
  const _id = { buildingId: "$buildingId", currency: "$currency", dueAt: "$dueAt" };
  return aggregateDebts<DebtSum>(
    db,
    { buildingId: { $in }, timezone },
    { buildingId: 1, currency, dueAt, open },
    [{ $group: { _id, open: { $sum: "$open" } } }],
  );
}

function sumMonths(
  db: Db,
  $in: string[],
  firstMonth: string,
  timezone: string,
): Promise<MonthSum[]> {
  const issuedOn = { $dateToString: { date: "$issuedAt", format: "%Y-%m-%d", timezone } };
  const month = {
    $substrBytes: [{ $ifNull: ["$period.from", issuedOn] }, 0, firstMonth.length],
  };
  return invoices(db)
    .aggregate<MonthSum>([
      { $match: matchMonths({ $in }, firstMonth, OVERVIEW_MONTHS, timezone) },
      {
        $group: {
          _id: { buildingId: "$buildingId", currency: "$currency", month },
          charged: { $sum: CHARGED },
          received: { $sum: RECEIVED },
        },
      },
    ])
    .toArray();
}

/**
 * Finds each building's fee periods that have no issued invoices, or that still have drafts. Closed and future periods
 * are left out. It doesn't check whether every single unit was invoiced, because that is too slow to do on each visit to
 * the overview page.
 */
async function findUnchargedPeriods(
  db: Db,
  buildings: readonly Building[],
  draftRuns: readonly DraftRun[],
  now: Date,
): Promise<Map<string, MoneyOverview["uncharged"]>> {
  const planDocs = await plans(db)
    .find({ buildingId: { $in: buildings.map(({ id }) => id) } })
    .toArray();
  const openPeriods = buildings.flatMap((building) => {
    const today = toLocalDay(now, building.timeZone);
    return planDocs
      .filter(({ buildingId }) => buildingId === building.id)
      .map((plan) => ({ plan, periods: listPeriods(plan, building, today) }));
  });
  const uncharged = new Map<string, MoneyOverview["uncharged"]>();
  if (openPeriods.length === 0) return uncharged;
  const issuedRuns = await runs(db)
    .aggregate<{ _id: string; planId: string; period: string }>([
      {
        $match: {
          $or: openPeriods.map(({ plan, periods }) => ({
            planId: plan._id,
            period: { $in: periods },
          })),
        },
      },
      { $project: { planId: 1, period: 1 } },
      {
        $lookup: {
          from: invoices.collectionName,
          localField: "_id",
          foreignField: "runId",
          pipeline: [
            { $match: ISSUED_NOT_VOID },
            { $limit: 1 },
            { $project: { _id: 1 } },
          ],
          as: "issued",
        },
      },
      { $match: { issued: { $ne: [] } } },
    ])
    .toArray();
  const draftRunIds = new Set(draftRuns.map(({ runId }) => runId));
  const issued = new Set(
    issuedRuns
      .filter(({ _id }) => !draftRunIds.has(_id))
      .map(({ planId, period }) => `${planId}/${period}`),
  );
  for (const {
    plan: { _id: planId, name, buildingId },
    periods,
  } of openPeriods)
    for (const period of periods)
      if (!issued.has(`${planId}/${period}`))
        uncharged.getOrInsert(buildingId, []).push({ planId, name, period });
  return uncharged;
}
