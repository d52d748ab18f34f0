/** What each account owed at the end of a day, by the journal. Its money counts for the oldest debts first. */
import type { Db, Filter } from "mongodb";
import { endOfDay } from "../basics/days.ts";
import { invoices } from "../invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { type PostingDoc, postings } from "../ledger/postings.ts";
import { accounts, IS_OPEN, items } from "../payers/repository.ts";
import { hasExceptions, postingsOf, type Standing } from "../payers/standing.ts";

interface Sum {
  _id: { account: string; currency: string; isJob: boolean };
  amount: number;
}

const sumPostings = (db: Db, filter: Filter<PostingDoc>, day: string): Promise<Sum[]> =>
  postings(db)
    .aggregate<Sum>([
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

const add = (sums: readonly { amount: number }[]): number =>
  sums.reduce((all, { amount }) => all + amount, 0);

/** The invoices that the journal had not booked by that day, or had cancelled. A correction leaves closed days as they were. */
async function findAbsent(db: Db, ids: string[], day: string): Promise<Set<string>> {
  const cause = /^(?:invoice|credit_note)\.issued\//;
  const booked = await postings(db)
    .find({
      "subject.id": { $in: ids },
      cause,
      account: /^receivable:/,
      day: { $lte: day },
    })
    .toArray();
  const byInvoice = Map.groupBy(booked, ({ subject }) => subject.id);
  return new Set(ids.filter((id) => add(byInvoice.get(id) ?? []) <= 0));
}

export async function standingsOn(
  db: Db,
  buildingId: string,
  day: string,
  timeZone: string,
): Promise<Standing[]> {
  const payers = await accounts(db).find({ buildingId }).toArray();
  const ledgers = payers.flatMap((one) => one.ledgers.map((name) => receivable(name)));
  const all = await sumPostings(db, { buildingId, account: { $in: ledgers } }, day);
  const byLedger = Map.groupBy(all, ({ _id }) => _id.account);
  const balances = [];
  for (const account of payers) {
    const own = hasExceptions(account)
      ? await sumPostings(db, postingsOf(account), day)
      : account.ledgers.flatMap((ledger) => byLedger.get(receivable(ledger)) ?? []);
    for (const [currency, sums] of Map.groupBy(own, ({ _id }) => _id.currency)) {
      const prepaid = Math.max(0, -add(sums.filter(({ _id }) => _id.isJob)));
      balances.push({ accountId: account._id, currency, owed: add(sums) + prepaid });
    }
  }
  const end = endOfDay(day, timeZone);
  const accountId = {
    $in: balances.flatMap((one) => (one.owed > 0 ? one.accountId : [])),
  };
  const charged = await invoices(db)
    .find(
      {
        accountId,
        $or: [{ issuedAt: { $lte: end } }, { owedSince: { $lte: end } }],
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
  const corrected = charged.flatMap((one) =>
    one.status === "void" || one.owedSince ? one._id : [],
  );
  const absent = await findAbsent(db, corrected, day);
  const others = await items(db)
    .find({
      accountId,
      side: "debt",
      day: { $lte: day },
      // A repayment or an offset only uses up credit, unless that credit is gone.
      $or: [{ kind: { $ne: "repayment" }, offsets: { $exists: false } }, IS_OPEN],
    })
    .toArray();
  const debts = [
    ...charged
      .filter(({ _id }) => !absent.has(_id))
      .map((one) => ({ ...one, isInvoice: true })),
    ...others.map((one) => ({
      ...one,
      total: one.amount - one.takenBack,
      dueAt: endOfDay(one.day, timeZone),
      isInvoice: false,
    })),
  ].filter(({ total }) => total > 0);
  const newestFirst = Map.groupBy(
    debts.sort((a, b) => Number(b.dueAt) - Number(a.dueAt)),
    (one) => `${one.accountId}${one.currency}`,
  );
  return balances.map(({ accountId, currency, owed }) => {
    const open = Math.max(0, owed);
    const standing: Standing = {
      accountId,
      currency,
      open,
      overdue: open,
      credit: open - owed,
      invoices: 0,
      oldestDueAt: null,
      reminders: 0,
    };
    let left = open;
    for (const { total, dueAt, isInvoice } of newestFirst.get(accountId + currency) ??
      []) {
      const rest = Math.min(left, total);
      if (rest === 0) break;
      left -= rest;
      standing.oldestDueAt = dueAt;
      if (!isInvoice) continue;
      standing.invoices++;
      if (dueAt && dueAt >= end) standing.overdue -= rest;
    }
    return standing;
  });
}
