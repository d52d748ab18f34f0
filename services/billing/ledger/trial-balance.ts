/** Computes the trial balance from the balances projection, and recomputes that projection from the postings. */
import type { ClientSession, Db } from "mongodb";
import { groupOf } from "./accounts.ts";
import { ALWAYS, balances } from "./balances.ts";
import { type PostingDoc, postings } from "./postings.ts";

export interface AccountBalance {
  account: string;
  currency: string;
  balance: number;
}

/** @param db from `readSnapshot`, or the lines may not add up to 0 */
export const balancesOf = (
  db: Db,
  buildingId?: string,
  day?: string,
): Promise<AccountBalance[]> =>
  balances(db)
    .aggregate<AccountBalance>([
      {
        $match: {
          ...(buildingId !== undefined && { buildingId }),
          day: day === undefined ? ALWAYS : { $gt: ALWAYS, $lte: day },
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

/** The currencies whose accounts don't sum to 0, with the difference. Pure. */
export function imbalanceOf(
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

const keyOf = ({
  buildingId,
  account,
  currency,
  day,
}: Omit<DayBalance, "balance">): string => [buildingId, account, currency, day].join("/");

/** Sums the postings by building, account and currency, both daily and all-time. */
export async function addedUp(
  db: Db,
  only: { buildingId?: string } = {},
  options: { session?: ClientSession } = {},
): Promise<{ postings: number; balances: Map<string, DayBalance> }> {
  const inUtc = { $dateToString: { date: "$at", format: "%Y-%m-%d" } };
  const day = { $ifNull: ["$countedOn", "$day", inUtc] };
  const sums = postings(db).aggregate<{
    _id: Pick<PostingDoc, "buildingId" | "account" | "currency"> & { day: string };
    balance: number;
    count: number;
  }>(
    [
      { $match: only },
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
    for (const day of [ALWAYS, _id.day]) {
      const one = { ..._id, day, account: groupOf(_id.account), balance };
      const known = balances.get(keyOf(one));
      balances.set(keyOf(one), { ...one, balance: balance + (known?.balance ?? 0) });
    }
  }
  return { postings: postingCount, balances };
}

/** The projection's stored balances, keyed as in `addedUp`. */
export async function keptBalances(
  db: Db,
  only: { buildingId?: string } = {},
  options: { session?: ClientSession } = {},
): Promise<Map<string, DayBalance>> {
  const sums = new Map<string, DayBalance>();
  const all = balances(db).find(only, options);
  for await (const { amount, buildingId, account, currency, day } of all) {
    const one = { buildingId, account, currency, day, balance: amount };
    sums.set(keyOf(one), {
      ...one,
      balance: amount + (sums.get(keyOf(one))?.balance ?? 0),
    });
  }
  return sums;
}
