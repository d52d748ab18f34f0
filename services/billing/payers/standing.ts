/** Sums what accounts owe and have as credit. */
import type { ClientSession, Db, Filter } from "mongodb";
import type { Static } from "typebox";
import { CHUNK_SIZE } from "#backbone/basics";
import { viewOf } from "#shared/view";
import { endOfDay } from "../basics/days.ts";
import { invoices } from "../invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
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
  /** The day of the oldest open debt that is no invoice, where `oldestDueAt` does not include it. */
  oldestDebtOn?: string | null;
  reminders: number;
}

export const worstFirst = (a: Standing, b: Standing): number =>
  b.overdue - a.overdue || b.open - a.open || (a.accountId < b.accountId ? -1 : 1);

/** A debt that is no invoice is due on its own day, as in a reminder. */
export function viewStanding(
  { oldestDueAt, oldestDebtOn, ...standing }: Standing,
  timeZone: string,
): Omit<Standing, "oldestDueAt" | "oldestDebtOn"> & { oldestDueAt: string | null } {
  const other = oldestDebtOn ? endOfDay(oldestDebtOn, timeZone) : null;
  const oldest = other && (!oldestDueAt || other < oldestDueAt) ? other : oldestDueAt;
  return { ...standing, oldestDueAt: oldest?.toISOString() ?? null };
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
  of: { buildingId?: string | { $in: string[] } } | { accountId: { $in: string[] } },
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
    .aggregate<
      Pick<Standing, "accountId" | "currency" | "open" | "credit"> & {
        day: string | null;
      }
    >(
      [
        { $match: { ...of, ...IS_OPEN } },
        {
          $group: {
            _id: KEY,
            open: openOn("debt"),
            credit: openOn("credit"),
            day: { $min: { $cond: [{ $eq: ["$side", "debt"] }, "$day", null] } },
          },
        },
        FLAT,
      ],
      options,
    )
    .toArray();
  const all = new Map<string, Standing>(
    charged.map((one) => [one.accountId + one.currency, { ...one, credit: 0 }]),
  );
  for (const { accountId, currency, open, credit, day } of others) {
    const known = all.get(accountId + currency);
    all.set(accountId + currency, {
      ...(known ?? { accountId, currency, invoices: 0, oldestDueAt: null, reminders: 0 }),
      open: (known?.open ?? 0) + open,
      overdue: (known?.overdue ?? 0) + open,
      credit,
      oldestDebtOn: day,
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

/** After an upgrade or an undone link, the names in the ledger don't say which postings are an account's. */
export const hasExceptions = ({
  earlier,
  addedPostings = [],
  removedPostings = [],
}: AccountDoc): boolean =>
  earlier.length + addedPostings.length + removedPostings.length > 0;

type Posted = Pick<PostingDoc, "_id" | "account" | "currency" | "amount" | "subject"> & {
  buildingId: string | null;
};

/** `postingsOf`, for a posting that has been read. */
function isPostingOf(account: AccountDoc, posting: Posted): boolean {
  const {
    buildingId,
    ledgers,
    earlier,
    formerLedgers = [],
    addedPostings = [],
    removedPostings = [],
  } = account;
  const isOn = (names: readonly string[]): boolean =>
    names.map(receivable).includes(posting.account);
  if (addedPostings.includes(posting._id)) return true;
  if (removedPostings.includes(posting._id)) return false;
  return (
    (isOn(ledgers) && posting.buildingId === buildingId) ||
    (earlier.includes(posting.subject.id) &&
      posting.account.startsWith("receivable:") &&
      !isOn(formerLedgers))
  );
}

/** @returns for each account its postings, or sums of them. It takes at most two queries. */
async function loadPosted(
  { db, session }: Reading,
  accounts: readonly AccountDoc[],
): Promise<(account: AccountDoc) => Pick<Posted, "currency" | "amount">[]> {
  const options = session ? { session } : {};
  const { plain = [], others = [] } = Object.groupBy(accounts, (one) =>
    hasExceptions(one) ? "others" : "plain",
  );
  const $match = {
    account: { $in: plain.flatMap(({ ledgers }) => ledgers.map(receivable)) },
    buildingId: { $in: [...new Set(plain.map(({ buildingId }) => buildingId))] },
  };
  const _id = { account: "$account", buildingId: "$buildingId", currency: "$currency" };
  const sums =
    plain.length === 0
      ? []
      : await postings(db)
          .aggregate<{ _id: Record<keyof typeof _id, string>; amount: number }>(
            [{ $match }, { $group: { _id, amount: { $sum: "$amount" } } }],
            { ...options, batchSize: CHUNK_SIZE },
          )
          .toArray();
  const byLedger = Map.groupBy(sums, ({ _id }) => `${_id.buildingId} ${_id.account}`);
  const projection = { account: 1, buildingId: 1, currency: 1, amount: 1, subject: 1 };
  const single =
    others.length === 0
      ? []
      : await postings(db)
          .find<Posted>(
            { $or: others.map(postingsOf) },
            { ...options, projection, batchSize: CHUNK_SIZE },
          )
          .toArray();
  return (account) =>
    hasExceptions(account)
      ? single.filter((posting) => isPostingOf(account, posting))
      : account.ledgers
          .flatMap(
            (ledger) => byLedger.get(`${account.buildingId} ${receivable(ledger)}`) ?? [],
          )
          .map(({ _id: { currency }, amount }) => ({ currency, amount }));
}

function listBalances(
  posted: readonly Pick<Posted, "currency" | "amount">[],
  standings: readonly Standing[] = [],
): Static<typeof BalanceSchema>[] {
  return [...Map.groupBy(posted, ({ currency }) => currency)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([currency, own]) => {
      const balance = own.reduce((sum, { amount }) => sum + amount, 0);
      const {
        open = 0,
        overdue = 0,
        credit = 0,
      } = standings.find((one) => one.currency === currency) ?? {};
      return {
        currency,
        balance,
        open,
        overdue,
        credit,
        prepaid: open - credit - balance,
      };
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
  const standings = Map.groupBy(
    await standingsOf(reading, { accountId }),
    (one) => one.accountId,
  );
  const findPosted = await loadPosted(reading, accounts);
  return accounts.map((account) =>
    view(account, listBalances(findPosted(account), standings.get(account._id))),
  );
}

export const viewAccount = async (reading: Reading, account: AccountDoc) =>
  (await viewAccounts(reading, [account]))[0] as Static<typeof AccountSchema>;
