/** Loads the trial balance from the stored account balances, and recomputes those balances from the ledger's postings. */
import type { ClientSession, Db } from "mongodb";
import { toAccountGroup } from "./accounts.ts";
import { ALL_TIME, balances } from "./balances.ts";
import { type PostingDoc, postings } from "./postings.ts";

export interface AccountBalance {
  account: string;
  currency: string;
  balance: number;
}

/**
 * Loads the balance of each ledger account, either now or at the end of `day`.
 * @param db a handle from `readSnapshot`. Without a snapshot, a concurrent posting may keep the balances from adding up
 * to 0.
 */
export const loadTrialBalance = (
  db: Db,
  buildingId?: string,
  day?: string,
): Promise<AccountBalance[]> =>
  balances(db)
    .aggregate<AccountBalance>([
      {
        $match: {
          ...(buildingId !== undefined && { buildingId }),
          day: day === undefined ? ALL_TIME : { $gt: ALL_TIME, $lte: day },
        },
      },
      {
        $group: {
          _id: { account: "$account", currency: "$currency" },
          balance: { $sum: "$amount" },
        },
      },
      { $sort: { "_id.currency": 1, "_id.account": 1 } },
      {
        $project: {
          _id: 0,
          account: "$_id.account",
          currency: "$_id.currency",
          balance: 1,
        },
      },
    ])
    .toArray();

/** Returns the currencies whose account balances don't add up to 0, each with its difference. */
export function findImbalances(
  lines: readonly AccountBalance[],
): { currency: string; amount: number }[] {
  const sums = new Map<string, number>();
  for (const { currency, balance } of lines)
    sums.set(currency, (sums.get(currency) ?? 0) + balance);
  return [...sums]
    .filter(([, amount]) => amount !== 0)
    .map(([currency, amount]) => ({ currency, amount }));
}

export interface DayBalance extends AccountBalance {
  buildingId: string;
  day: string;
}

const buildBalanceKey = ({
  buildingId,
  account,
  currency,
  day,
}: Omit<DayBalance, "balance">): string => [buildingId, account, currency, day].join("/");

/** Sums the ledger's postings by building, account and currency, both for each day and for all time. */
export async function computeBalancesFromPostings(
  db: Db,
  filter: { buildingId?: string } = {},
  options: { session?: ClientSession } = {},
): Promise<{ postings: number; balances: Map<string, DayBalance> }> {
  const day = { $ifNull: ["$countedOn", "$day"] };
  const sums = postings(db).aggregate<{
    _id: Pick<PostingDoc, "buildingId" | "account" | "currency"> & { day: string };
    balance: number;
    count: number;
  }>(
    [
      { $match: filter },
      {
        $group: {
          _id: {
            buildingId: "$buildingId",
            account: "$account",
            currency: "$currency",
            day,
          },
          balance: { $sum: "$amount" },
          count: { $sum: 1 },
        },
      },
    ],
    options,
  );
  const balances = new Map<string, DayBalance>();
  let postingCount = 0;
  for await (const { _id, balance, count } of sums) {
    postingCount += count;
    for (const day of [ALL_TIME, _id.day]) {
      const dayBalance = { ..._id, day, account: toAccountGroup(_id.account), balance };
      const previous = balances.get(buildBalanceKey(dayBalance));
      balances.set(buildBalanceKey(dayBalance), {
        ...dayBalance,
        balance: balance + (previous?.balance ?? 0),
      });
    }
  }
  return { postings: postingCount, balances };
}

/**
 * Loads the stored balances of the ledger accounts. Each balance is split over several documents, which are added up
 * here. The keys of the result are `{building}/{account}/{currency}/{day}`.
 */
export async function loadStoredBalances(
  db: Db,
  filter: { buildingId?: string } = {},
  options: { session?: ClientSession } = {},
): Promise<Map<string, DayBalance>> {
  const sums = new Map<string, DayBalance>();
  const cursor = balances(db).find(filter, options);
  for await (const { amount, buildingId, account, currency, day } of cursor) {
    const dayBalance = { buildingId, account, currency, day, balance: amount };
    sums.set(buildBalanceKey(dayBalance), {
      ...dayBalance,
      balance: amount + (sums.get(buildBalanceKey(dayBalance))?.balance ?? 0),
    });
  }
  return sums;
}
