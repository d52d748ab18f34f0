/** Computes the debts, credit and balances of payer accounts. */
import type { ClientSession, Db, Filter } from "mongodb";
import type { Static } from "typebox";
import { CHUNK_SIZE } from "#backbone/basics";
import { viewOf } from "#shared/view";
import { endOfDay } from "../../documents/basics/days.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import { type AccountDoc, isLinked } from "./account.ts";
import { items, OPEN_ITEM_FILTER, UNPAID_FILTER } from "./repository.ts";
import { AccountSchema, type BalanceSchema } from "./schemas.ts";

export interface ReadContext {
  db: Db;
  session?: ClientSession;
}

/** The open debts and the credit of one payer account in one currency. */
export interface AccountTotals {
  accountId: string;
  currency: string;
  open: number;
  overdue: number;
  credit: number;
  invoices: number;
  oldestDueAt: Date | null;
  /**
   * The day of the oldest open debt that is not an invoice, such as an opening balance. It is a separate field because
   * `oldestDueAt` covers only invoices, until `viewAccountTotals` combines the two.
   */
  oldestDebtOn?: string | null;
  reminders: number;
}

export const compareByOverdue = (a: AccountTotals, b: AccountTotals): number =>
  b.overdue - a.overdue || b.open - a.open || (a.accountId < b.accountId ? -1 : 1);

/**
 * Returns the totals in the form that the API returns. A debt that is not an invoice counts as due on its own day, so
 * it can determine `oldestDueAt`.
 */
export function viewAccountTotals(
  { oldestDueAt, oldestDebtOn, ...totals }: AccountTotals,
  timeZone: string,
): Omit<AccountTotals, "oldestDueAt" | "oldestDebtOn"> & { oldestDueAt: string | null } {
  const itemDueAt = oldestDebtOn ? endOfDay(oldestDebtOn, timeZone) : null;
  const earliestDueAt =
    itemDueAt && (!oldestDueAt || itemDueAt < oldestDueAt) ? itemDueAt : oldestDueAt;
  return { ...totals, oldestDueAt: earliestDueAt?.toISOString() ?? null };
}

export const OUTSTANDING_EXPRESSION = {
  $subtract: ["$total", { $add: ["$paid", "$credited"] }],
};
const GROUP_KEY = { accountId: "$accountId", currency: "$currency" };
const UNPACK_GROUP_KEY = {
  $set: { accountId: "$_id.accountId", currency: "$_id.currency" },
};
const sumOpenAmounts = (side: string) => ({
  $sum: { $cond: [{ $eq: ["$side", side] }, "$open", 0] },
});

const INVOICE_TOTALS = {
  _id: GROUP_KEY,
  open: { $sum: OUTSTANDING_EXPRESSION },
  overdue: {
    $sum: { $cond: [{ $eq: ["$status", "overdue"] }, OUTSTANDING_EXPRESSION, 0] },
  },
  invoices: { $sum: 1 },
  oldestDueAt: { $min: "$dueAt" },
  reminders: { $max: "$reminders" },
};

/**
 * Loads the totals of the matching accounts that have an open debt or credit. A debt that is not an invoice has no
 * payment term, so it always counts as overdue.
 */
export async function loadAccountTotals(
  { db, session }: ReadContext,
  filter: { buildingId?: string | { $in: string[] } } | { accountId: { $in: string[] } },
): Promise<AccountTotals[]> {
  const options = session ? { session } : {};
  const invoiceTotals = await invoices(db)
    .aggregate<Omit<AccountTotals, "credit">>(
      [
        { $match: { accountId: { $exists: true }, ...filter, ...UNPAID_FILTER } },
        { $group: INVOICE_TOTALS },
        UNPACK_GROUP_KEY,
      ],
      options,
    )
    .toArray();
  const itemTotals = await items(db)
    .aggregate<
      Pick<AccountTotals, "accountId" | "currency" | "open" | "credit"> & {
        day: string | null;
      }
    >(
      [
        { $match: { ...filter, ...OPEN_ITEM_FILTER } },
        {
          $group: {
            _id: GROUP_KEY,
            open: sumOpenAmounts("debt"),
            credit: sumOpenAmounts("credit"),
            day: { $min: { $cond: [{ $eq: ["$side", "debt"] }, "$day", null] } },
          },
        },
        UNPACK_GROUP_KEY,
      ],
      options,
    )
    .toArray();
  const totalsByKey = new Map<string, AccountTotals>(
    invoiceTotals.map((totals) => [
      totals.accountId + totals.currency,
      { ...totals, credit: 0 },
    ]),
  );
  for (const { accountId, currency, open, credit, day } of itemTotals) {
    const existingTotals = totalsByKey.get(accountId + currency);
    totalsByKey.set(accountId + currency, {
      ...(existingTotals ?? {
        accountId,
        currency,
        invoices: 0,
        oldestDueAt: null,
        reminders: 0,
      }),
      open: (existingTotals?.open ?? 0) + open,
      overdue: (existingTotals?.overdue ?? 0) + open,
      credit,
      oldestDebtOn: day,
    });
  }
  return [...totalsByKey.values()];
}

/** Returns a filter for the ledger postings that make up a payer account's balance. */
export const buildPostingsFilter = ({
  buildingId,
  ledgers,
  earlier: earlierSubjectIds,
  formerLedgers = [],
  addedPostings = [],
  removedPostings = [],
}: AccountDoc): Filter<PostingDoc> => ({
  $or: [
    { account: { $in: ledgers.map(receivable) }, buildingId },
    {
      "subject.id": { $in: earlierSubjectIds },
      account: { $regex: "^receivable:", $nin: formerLedgers.map(receivable) },
    },
    ...(addedPostings.length > 0 ? [{ _id: { $in: addedPostings } }] : []),
  ],
  ...(removedPostings.length > 0 && {
    $nor: [{ _id: { $in: removedPostings, $nin: addedPostings } }],
  }),
});

/**
 * Returns whether a payer account has exceptions to the rule that it owns exactly the postings on its own ledger
 * accounts. Exceptions come from the invoices in `earlier`, and from undoing a link to a user.
 */
export const hasPostingExceptions = ({
  earlier: earlierSubjectIds,
  addedPostings = [],
  removedPostings = [],
}: AccountDoc): boolean =>
  earlierSubjectIds.length + addedPostings.length + removedPostings.length > 0;

type PostingSummary = Pick<
  PostingDoc,
  "_id" | "account" | "currency" | "amount" | "subject"
> & {
  buildingId: string | null;
};

/** Returns whether a posting belongs to the account. This is the in-memory equivalent of `buildPostingsFilter`. */
function belongsToAccount(account: AccountDoc, posting: PostingSummary): boolean {
  const {
    buildingId,
    ledgers,
    earlier: earlierSubjectIds,
    formerLedgers = [],
    addedPostings = [],
    removedPostings = [],
  } = account;
  const isOnLedger = (ledgerIds: readonly string[]): boolean =>
    ledgerIds.map(receivable).includes(posting.account);
  if (addedPostings.includes(posting._id)) return true;
  if (removedPostings.includes(posting._id)) return false;
  return (
    (isOnLedger(ledgers) && posting.buildingId === buildingId) ||
    (earlierSubjectIds.includes(posting.subject.id) &&
      posting.account.startsWith("receivable:") &&
      !isOnLedger(formerLedgers))
  );
}

/**
 * Loads the amounts that the ledger has posted to the accounts, with at most two queries.
 * @returns a function that gives an account's postings, or sums of them
 */
async function loadPostedAmounts(
  { db, session }: ReadContext,
  accounts: readonly AccountDoc[],
): Promise<(account: AccountDoc) => Pick<PostingSummary, "currency" | "amount">[]> {
  const options = session ? { session } : {};
  const { plain: simpleAccounts = [], others: complexAccounts = [] } = Object.groupBy(
    accounts,
    (account) => (hasPostingExceptions(account) ? "others" : "plain"),
  );
  const $match = {
    account: { $in: simpleAccounts.flatMap(({ ledgers }) => ledgers.map(receivable)) },
    buildingId: { $in: [...new Set(simpleAccounts.map(({ buildingId }) => buildingId))] },
  };
  const _id = { account: "$account", buildingId: "$buildingId", currency: "$currency" };
  const sums =
    simpleAccounts.length === 0
      ? []
      : await postings(db)
          .aggregate<{ _id: Record<keyof typeof _id, string>; amount: number }>(
            [{ $match }, { $group: { _id, amount: { $sum: "$amount" } } }],
            { ...options, batchSize: CHUNK_SIZE },
          )
          .toArray();
  const byLedger = Map.groupBy(sums, ({ _id }) => `${_id.buildingId} ${_id.account}`);
  const projection = { account: 1, buildingId: 1, currency: 1, amount: 1, subject: 1 };
  const individualPostings =
    complexAccounts.length === 0
      ? []
      : await postings(db)
          .find<PostingSummary>(
            { $or: complexAccounts.map(buildPostingsFilter) },
            { ...options, projection, batchSize: CHUNK_SIZE },
          )
          .toArray();
  return (account) =>
    hasPostingExceptions(account)
      ? individualPostings.filter((posting) => belongsToAccount(account, posting))
      : account.ledgers
          .flatMap(
            (ledger) => byLedger.get(`${account.buildingId} ${receivable(ledger)}`) ?? [],
          )
          .map(({ _id: { currency }, amount }) => ({ currency, amount }));
}

function listBalances(
  postedAmounts: readonly Pick<PostingSummary, "currency" | "amount">[],
  accountTotals: readonly AccountTotals[] = [],
): Static<typeof BalanceSchema>[] {
  return [...Map.groupBy(postedAmounts, ({ currency }) => currency)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([currency, currencyAmounts]) => {
      const balance = currencyAmounts.reduce((sum, { amount }) => sum + amount, 0);
      const {
        open = 0,
        overdue = 0,
        credit = 0,
      } = accountTotals.find((totals) => totals.currency === currency) ?? {};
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
  context: ReadContext,
  accounts: readonly AccountDoc[],
): Promise<Static<typeof AccountSchema>[]> {
  const accountId = { $in: accounts.map(({ _id }) => _id) };
  const accountTotals = Map.groupBy(
    await loadAccountTotals(context, { accountId }),
    (totals) => totals.accountId,
  );
  const getPostedAmounts = await loadPostedAmounts(context, accounts);
  return accounts.map((account) =>
    view(
      account,
      listBalances(getPostedAmounts(account), accountTotals.get(account._id)),
    ),
  );
}

export const viewAccount = async (context: ReadContext, account: AccountDoc) =>
  (await viewAccounts(context, [account]))[0] as Static<typeof AccountSchema>;
