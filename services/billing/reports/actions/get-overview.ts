import { DateTime } from "luxon";
import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { statements, transfers } from "../../bank-files/repository.ts";
import { listPeriods } from "../../house-fees/open-periods.ts";
import { plans, runs } from "../../house-fees/repository.ts";
import { invoices } from "../../invoices/repository.ts";
import { type Calendar, dayIn } from "../../ledger/calendar.ts";
import { readCalendar } from "../../ledger/periods.ts";
import { countFailedPayouts } from "../../payouts/due.ts";
import { AGES, type MoneyOverview } from "../contract.ts";
import {
  aggregateDebts,
  CHARGED,
  classifyAge,
  INVOICE_ROW,
  matchMonths,
  RECEIVED,
  STANDS,
} from "../receivables.ts";

const MONTHS = 6;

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
    const nameMonth = (index: number): string =>
      DateTime.fromJSDate(now, { zone })
        .minus({ months: MONTHS - 1 - index })
        .toFormat("yyyy-MM");
    const drafted = await invoices(db).distinct("runId", { buildingId, status: "draft" });
    const [[debts, sums], uncharged, openTransfers, again] = await Promise.all([
      readSnapshot(db, (db) =>
        Promise.all([
          sumDebts(db, buildingId, zone),
          sumMonths(db, buildingId, nameMonth(0), zone),
        ]),
      ),
      findUnchargedPeriods(db, buildingId, calendar, dayIn(now, zone), drafted),
      transfers(db).countDocuments({ buildingId, status: "open" }),
      statements(db).findOne(
        { buildingId, uploadAgain: true },
        { projection: { _id: 1 } },
      ),
    ]);
    const used = new Set([...debts, ...sums].map(({ _id }) => _id.currency));
    const currencies = [...used].toSorted().map((currency) => ({
      currency,
      arrears: AGES.map((age) => ({
        age,
        open: debts
          .filter(
            ({ _id }) => _id.currency === currency && classifyAge(_id.dueAt, now) === age,
          )
          .reduce((sum, { open }) => sum + open, 0),
      })),
      months: Array.from({ length: MONTHS }, (_, index) => {
        const month = nameMonth(index);
        const found = sums.find(
          ({ _id }) => _id.currency === currency && _id.month === month,
        );
        return { month, charged: found?.charged ?? 0, received: found?.received ?? 0 };
      }),
    }));
    return {
      currencies,
      uncharged,
      openTransfers,
      failedPayouts: await countFailedPayouts(db, buildingId, now),
      draftRuns: drafted.length,
      uploadAgain: again !== null,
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
  first: string,
  timezone: string,
): Promise<MonthSum[]> {
  const issuedOn = { $dateToString: { date: "$issuedAt", format: "%Y-%m-%d", timezone } };
  const month = {
    $substrBytes: [{ $ifNull: ["$period.from", issuedOn] }, 0, first.length],
  };
  return invoices(db)
    .aggregate<MonthSum>([
      { $match: matchMonths(buildingId, first, MONTHS, timezone) },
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

/** Looks at whole runs. The check before a close compares every flat, which is too slow for each visit. */
async function findUnchargedPeriods(
  db: Db,
  buildingId: string,
  calendar: Calendar,
  today: string,
  drafted: readonly unknown[],
): Promise<MoneyOverview["uncharged"]> {
  const found: MoneyOverview["uncharged"] = [];
  const isIssued = async (runId: string): Promise<boolean> =>
    !drafted.includes(runId) &&
    (await invoices(db).findOne({ runId, ...STANDS }, { projection: { _id: 1 } })) !==
      null;
  for (const plan of await plans(db).find({ buildingId }).toArray()) {
    const { _id: planId, name } = plan;
    const periods = listPeriods(plan, calendar, today);
    const made = await runs(db)
      .find({ planId, period: { $in: periods } }, { projection: { period: 1 } })
      .toArray();
    for (const period of periods) {
      const run = made.find((one) => one.period === period);
      if (!run || !(await isIssued(run._id))) found.push({ planId, name, period });
    }
  }
  return found;
}
