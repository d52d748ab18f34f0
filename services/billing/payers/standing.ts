/** Sums what accounts owe and have as credit. */
import type { ClientSession, Db, Filter } from "mongodb";
import type { Static } from "typebox";
import { viewOf } from "#shared/view";
import { invoices } from "../invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { POSTINGS, type PostingDoc } from "../ledger/postings.ts";
import { type AccountDoc, isLinked } from "./account.ts";
import { IS_OPEN, items, OWED } from "./repository.ts";
import { AccountSchema, type BalanceSchema } from "./schemas.ts";

export interface Reading {
  db: Db;
  session?: ClientSession;
}

/** One account in one currency. */
export interface Standing {
  accountId: string;
  currency: string;
  open: number;
  overdue: number;
  credit: number;
  invoices: number;
  oldestDueAt: Date | null;
  reminders: number;
}

export const REST = { $subtract: ["$total", { $add: ["$paid", "$credited"] }] };
const KEY = { accountId: "$accountId", currency: "$currency" };
const FLAT = { $set: { accountId: "$_id.accountId", currency: "$_id.currency" } };
const openOn = (side: string) => ({
  $sum: { $cond: [{ $eq: ["$side", side] }, "$open", 0] },
});

const OF_INVOICES = {
  _id: KEY,
  open: { $sum: REST },
  overdue: { $sum: { $cond: [{ $eq: ["$status", "overdue"] }, REST, 0] } },
  invoices: { $sum: 1 },
  oldestDueAt: { $min: "$dueAt" },
  reminders: { $max: "$reminders" },
};

/** Only accounts with something open have one. A debt that is no invoice has no term, so it is overdue at once. */
export async function standingsOf(
  { db, session }: Reading,
  of: { buildingId: string } | { accountId: { $in: string[] } },
): Promise<Standing[]> {
  const options = session ? { session } : {};
  const charged = await invoices(db)
    .aggregate<Omit<Standing, "credit">>(
      [
        { $match: { accountId: { $exists: true }, ...of, ...OWED } },
        { $group: OF_INVOICES },
        FLAT,
      ],
      options,
    )
    .toArray();
  const others = await items(db)
    .aggregate<Pick<Standing, "accountId" | "currency" | "open" | "credit">>(
      [
        { $match: { ...of, ...IS_OPEN } },
        { $group: { _id: KEY, open: openOn("debt"), credit: openOn("credit") } },
        FLAT,
      ],
      options,
    )
    .toArray();
  const all = new Map<string, Standing>(
    charged.map((one) => [one.accountId + one.currency, { ...one, credit: 0 }]),
  );
  for (const { accountId, currency, open, credit } of others) {
    const known = all.get(accountId + currency);
    all.set(accountId + currency, {
      ...(known ?? { accountId, currency, invoices: 0, oldestDueAt: null, reminders: 0 }),
      open: (known?.open ?? 0) + open,
      overdue: (known?.overdue ?? 0) + open,
      credit,
    });
  }
  return [...all.values()];
}

/** Matches the postings on a payer's `receivable`. */
export const postingsOf = ({
  buildingId,
  ledgers,
  earlier,
  formerLedgers = [],
  addedPostings = [],
  removedPostings = [],
}: AccountDoc): Filter<PostingDoc> => ({
  $or: [
    { account: { $in: ledgers.map(receivable) }, buildingId },
    {
      "subject.id": { $in: earlier },
      account: { $regex: "^receivable:", $nin: formerLedgers.map(receivable) },
    },
    ...(addedPostings.length > 0 ? [{ _id: { $in: addedPostings } }] : []),
  ],
  ...(removedPostings.length > 0 && {
    $nor: [{ _id: { $in: removedPostings, $nin: addedPostings } }],
  }),
});

async function balancesOf(
  reading: Reading,
  account: AccountDoc,
  standings: readonly Standing[],
): Promise<Static<typeof BalanceSchema>[]> {
  const { db, session } = reading;
  const posted = await db
    .collection<PostingDoc>(POSTINGS)
    .aggregate<{ _id: string; balance: number }>(
      [
        { $match: postingsOf(account) },
        { $group: { _id: "$currency", balance: { $sum: "$amount" } } },
        { $sort: { _id: 1 } },
      ],
      session ? { session } : {},
    )
    .toArray();
  return posted.map(({ _id: currency, balance }) => {
    const own = standings.find(
      (one) => one.accountId === account._id && one.currency === currency,
    );
    const { open = 0, overdue = 0, credit = 0 } = own ?? {};
    return { currency, balance, open, overdue, credit, prepaid: open - credit - balance };
  });
}

const view = viewOf(
  AccountSchema,
  (account: AccountDoc, balances: Static<typeof BalanceSchema>[]) => ({
    balances,
    isLinked: isLinked(account),
  }),
);

export async function viewAccounts(
  reading: Reading,
  accounts: readonly AccountDoc[],
): Promise<Static<typeof AccountSchema>[]> {
  const accountId = { $in: accounts.map(({ _id }) => _id) };
  const standings = await standingsOf(reading, { accountId });
  const views = [];
  for (const account of accounts)
    views.push(view(account, await balancesOf(reading, account, standings)));
  return views;
}

export const viewAccount = async (reading: Reading, account: AccountDoc) =>
  (await viewAccounts(reading, [account]))[0] as Static<typeof AccountSchema>;
