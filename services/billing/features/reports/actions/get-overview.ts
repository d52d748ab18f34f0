import type { Db } from "mongodb";
import { toLocalDate } from "#shared/days";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { type Calendar, toLocalDay } from "../../../books/ledger/calendar.ts";
import { readCalendar } from "../../../books/ledger/periods.ts";
import { statements, transfers } from "../../../documents/bank-files/repository.ts";
import { refunds } from "../../../documents/card-payments/repository.ts";
import { invoices } from "../../../documents/invoices/repository.ts";
import { OVERPAID_FILTER } from "../../../documents/invoices/search.ts";
import { loadProviderDebts } from "../../../sources/bookings-and-jobs/provider-debts.ts";
import { listPeriods } from "../../../sources/house-fees/open-periods.ts";
import { plans, runs } from "../../../sources/house-fees/repository.ts";
import { jobBills } from "../../../sources/job-bills/repository.ts";
import { countFailedPayouts } from "../../../sources/payouts/due.ts";
import { AGES, type MoneyOverview } from "../contract.ts";
import {
  aggregateDebts,
  CHARGED,
  classifyAge,
  INVOICE_ROW,
  ISSUED_NOT_VOID,
  matchMonths,
  RECEIVED,
} from "../receivables.ts";

const OVERVIEW_MONTHS = 6;

interface DebtSum {
  _id: { currency: string; dueAt: Date };
  open: number;
}
interface MonthSum {
  _id: { currency: string; month: string };
  charged: number;
  received: number;
}

export const getOverview = implement(
  "billing.getOverview",
  async ({ params: { buildingId }, store: { db }, now }) => {
    const calendar = await readCalendar(db, buildingId);
    const zone = calendar.timeZone;
    const formatMonth = (index: number): string =>
      toLocalDate(now, zone)
        .toPlainYearMonth()
        .subtract({ months: OVERVIEW_MONTHS - 1 - index })
        .toString();
    const draftRunIds = await invoices(db).distinct("runId", {
      buildingId,
      status: "draft",
    });
    const [[debts, sums], uncharged, openTransfers, statementToReimport] =
      await Promise.all([
        readSnapshot(db, (db) =>
          Promise.all([
            sumDebts(db, buildingId, zone),
            sumMonths(db, buildingId, formatMonth(0), zone),
          ]),
        ),
        findUnchargedPeriods(
          db,
          buildingId,
          calendar,
          toLocalDay(now, zone),
          draftRunIds,
        ),
        transfers(db).countDocuments({ buildingId, status: "open" }),
        statements(db).findOne(
          { buildingId, uploadAgain: true },
          { projection: { _id: 1 } },
        ),
      ]);
    const usedCurrencies = new Set([...debts, ...sums].map(({ _id }) => _id.currency));
    const currencies = [...usedCurrencies].toSorted().map((currency) => ({
      currency,
      arrears: AGES.map((age) => ({
        age,
        open: debts
          .filter(
            ({ _id }) => _id.currency === currency && classifyAge(_id.dueAt, now) === age,
          )
          .reduce((sum, { open }) => sum + open, 0),
      })),
      months: Array.from({ length: OVERVIEW_MONTHS }, (_, index) => {
        const month = formatMonth(index);
        const monthSum = sums.find(
          ({ _id }) => _id.currency === currency && _id.month === month,
        );
        return {
          month,
          charged: monthSum?.charged ?? 0,
          received: monthSum?.received ?? 0,
        };
      }),
    }));
    return {
      currencies,
      uncharged,
      openTransfers,
      failedRefunds: await refunds(db).countDocuments({ buildingId, status: "failed" }),
      overpaidInvoices: await invoices(db).countDocuments({
        buildingId,
        ...OVERPAID_FILTER,
      }),
      failedPayouts: await countFailedPayouts(db, buildingId, now),
      openBills: await jobBills(db).countDocuments({ buildingId, status: "open" }),
      providerDebts: (await loadProviderDebts(db, { buildingId })).length,
      draftRuns: draftRunIds.length,
      uploadAgain: statementToReimport !== null,
      closedUntil: calendar.closedUntil,
    };
  },
);

function sumDebts(db: Db, buildingId: string, timezone: string): Promise<DebtSum[]> {
  const { currency, dueAt, open } = INVOICE_ROW;
  return aggregateDebts<DebtSum>(
    db,
    { buildingId, timezone },
    { currency, dueAt, open },
    [
      {
        $group: {
          _id: { currency: "$currency", dueAt: "$dueAt" },
          open: { $sum: "$open" },
        },
      },
    ],
  );
}

function sumMonths(
  db: Db,
  buildingId: string,
  firstMonth: string,
  timezone: string,
): Promise<MonthSum[]> {
  const issuedOn = { $dateToString: { date: "$issuedAt", format: "%Y-%m-%d", timezone } };
  const month = {
    $substrBytes: [{ $ifNull: ["$period.from", issuedOn] }, 0, firstMonth.length],
  };
  return invoices(db)
    .aggregate<MonthSum>([
      { $match: matchMonths(buildingId, firstMonth, OVERVIEW_MONTHS, timezone) },
      {
        $group: {
          _id: { currency: "$currency", month },
          charged: { $sum: CHARGED },
          received: { $sum: RECEIVED },
        },
      },
    ])
    .toArray();
}

/**
 * Finds the fee plans' periods that have no issued invoices, or that still have drafts. Closed and future periods are
 * left out. It doesn't check whether every single unit was invoiced, because that is too slow to do on each visit to
 * the overview page.
 */
async function findUnchargedPeriods(
  db: Db,
  buildingId: string,
  calendar: Calendar,
  today: string,
  draftRunIds: readonly unknown[],
): Promise<MoneyOverview["uncharged"]> {
  const unchargedPeriods: MoneyOverview["uncharged"] = [];
  const isIssued = async (runId: string): Promise<boolean> =>
    !draftRunIds.includes(runId) &&
    (await invoices(db).findOne(
      { runId, ...ISSUED_NOT_VOID },
      { projection: { _id: 1 } },
    )) !== null;
  for (const plan of await plans(db).find({ buildingId }).toArray()) {
    const { _id: planId, name } = plan;
    const periods = listPeriods(plan, calendar, today);
    const planRuns = await runs(db)
      .find({ planId, period: { $in: periods } }, { projection: { period: 1 } })
      .toArray();
    for (const period of periods) {
      const run = planRuns.find((planRun) => planRun.period === period);
      if (!run || !(await isIssued(run._id)))
        unchargedPeriods.push({ planId, name, period });
    }
  }
  return unchargedPeriods;
}
