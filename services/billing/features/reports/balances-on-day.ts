/**
 * Computes from the ledger what each payer account owed at the end of a past day. It assumes that each payer's money
 * paid their oldest debts first.
 */
import type { Db, Filter } from "mongodb";
import { receivable } from "../../books/ledger/accounts.ts";
import { type PostingDoc, postings } from "../../books/ledger/postings.ts";
import {
  type AccountTotals,
  buildPostingsFilter,
  hasPostingExceptions,
} from "../../books/payers/balances.ts";
import { accounts, items, OPEN_ITEM_FILTER } from "../../books/payers/repository.ts";
import { endOfDay } from "../../documents/basics/days.ts";
import { invoices } from "../../documents/invoices/repository.ts";

interface PostingSum {
  _id: { account: string; currency: string; isJob: boolean };
  amount: number;
}

const sumPostings = (
  db: Db,
  filter: Filter<PostingDoc>,
  day: string,
): Promise<PostingSum[]> =>
  postings(db)
    .aggregate<PostingSum>([
      { $match: { ...filter, day: { $lte: day } } },
      {
        $group: {
          _id: {
            account: "$account",
            currency: "$currency",
            isJob: { $eq: ["$subject.type", "quote"] },
          },
          amount: { $sum: "$amount" },
        },
      },
    ])
    .toArray();

const sumAmounts = (sums: readonly { amount: number }[]): number =>
  sums.reduce((total, { amount }) => total + amount, 0);

/**
 * Returns the ids of the invoices that were not owed on `day` according to the ledger, because they were posted later
 * or were already cancelled. The invoice's current status can't tell this, because a cancellation may have been posted
 * after `day`.
 */
async function findUnbookedInvoiceIds(
  db: Db,
  ids: string[],
  day: string,
): Promise<Set<string>> {
  const cause = /^(?:invoice|credit_note)\.issued\//;
  const invoicePostings = await postings(db)
    .find({
      "subject.id": { $in: ids },
      cause,
      account: /^receivable:/,
      day: { $lte: day },
    })
    .toArray();
  const byInvoice = Map.groupBy(invoicePostings, ({ subject }) => subject.id);
  return new Set(ids.filter((id) => sumAmounts(byInvoice.get(id) ?? []) <= 0));
}

export async function loadBalancesOnDay(
  db: Db,
  buildingId: string,
  day: string,
  timeZone: string,
): Promise<AccountTotals[]> {
  const payers = await accounts(db).find({ buildingId }).toArray();
  const ledgers = payers.flatMap((account) =>
    account.ledgers.map((name) => receivable(name)),
  );
  const postingSums = await sumPostings(
    db,
    { buildingId, account: { $in: ledgers } },
    day,
  );
  const byLedger = Map.groupBy(postingSums, ({ _id }) => _id.account);
  const balances = [];
  for (const account of payers) {
    const accountSums = hasPostingExceptions(account)
      ? await sumPostings(db, buildPostingsFilter(account), day)
      : account.ledgers.flatMap((ledger) => byLedger.get(receivable(ledger)) ?? []);
    for (const [currency, sums] of Map.groupBy(accountSums, ({ _id }) => _id.currency)) {
      const prepaid = Math.max(0, -sumAmounts(sums.filter(({ _id }) => _id.isJob)));
      balances.push({
        accountId: account._id,
        currency,
        owed: sumAmounts(sums) + prepaid,
      });
    }
  }
  const dayEnd = endOfDay(day, timeZone);
  const accountId = {
    $in: balances.flatMap((balance) => (balance.owed > 0 ? balance.accountId : [])),
  };
  const dueInvoices = await invoices(db)
    .find(
      {
        accountId,
        $or: [{ issuedAt: { $lte: dayEnd } }, { owedSince: { $lte: dayEnd } }],
        dueAt: { $ne: null },
      },
      {
        projection: {
          accountId: 1,
          currency: 1,
          total: 1,
          dueAt: 1,
          status: 1,
          owedSince: 1,
        },
      },
    )
    .toArray();
  const correctedIds = dueInvoices.flatMap((invoice) =>
    invoice.status === "void" || invoice.owedSince ? invoice._id : [],
  );
  const unbookedIds = await findUnbookedInvoiceIds(db, correctedIds, day);
  const debtItems = await items(db)
    .find({
      accountId,
      side: "debt",
      day: { $lte: day },
      // Paying credit back to the payer is recorded as a debt item, and so is an item that cancels out an earlier
      // payment (`offsets`). Normally the payer's credit covers these items, so they count as debts only if they are
      // still unpaid.
      $or: [
        { kind: { $ne: "repayment" }, offsets: { $exists: false } },
        OPEN_ITEM_FILTER,
      ],
    })
    .toArray();
  const debts = [
    ...dueInvoices
      .filter(({ _id }) => !unbookedIds.has(_id))
      .map((invoice) => ({ ...invoice, isInvoice: true })),
    ...debtItems.map((item) => ({
      ...item,
      total: item.amount - item.takenBack,
      dueAt: endOfDay(item.day, timeZone),
      isInvoice: false,
    })),
  ].filter(({ total }) => total > 0);
  const newestFirst = Map.groupBy(
    debts.sort((a, b) => Number(b.dueAt) - Number(a.dueAt)),
    (debt) => `${debt.accountId}${debt.currency}`,
  );
  return balances.map(({ accountId, currency, owed }) => {
    const open = Math.max(0, owed);
    const accountBalance: AccountTotals = {
      accountId,
      currency,
      open,
      overdue: open,
      credit: open - owed,
      invoices: 0,
      oldestDueAt: null,
      reminders: 0,
    };
    let remaining = open;
    for (const { total, dueAt, isInvoice } of newestFirst.get(accountId + currency) ??
      []) {
      const rest = Math.min(remaining, total);
      if (rest === 0) break;
      remaining -= rest;
      accountBalance.oldestDueAt = dueAt;
      if (!isInvoice) continue;
      accountBalance.invoices++;
      if (dueAt && dueAt >= dayEnd) accountBalance.overdue -= rest;
    }
    return accountBalance;
  });
}
