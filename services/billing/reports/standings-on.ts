/** What each account owed at the end of a day, by the journal. Its money counts for the oldest debts first. */
import type { Db, Filter } from "mongodb";
import { endOfDay } from "../house-fees/calendar.ts";
import { invoices } from "../invoices/repository.ts";
import { receivable } from "../ledger/accounts.ts";
import { POSTINGS, type PostingDoc } from "../ledger/postings.ts";
import { accounts } from "../payers/repository.ts";
import { hasExceptions, postingsOf, type Standing } from "../payers/standing.ts";

interface Sum {
  _id: { account: string; currency: string; isJob: boolean };
  amount: number;
}

const sumPostings = (db: Db, filter: Filter<PostingDoc>, day: string): Promise<Sum[]> =>
  db
    .collection<PostingDoc>(POSTINGS)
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

const add = (sums: readonly Sum[]): number =>
  sums.reduce((all, { amount }) => all + amount, 0);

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
  const charged = await invoices(db)
    .find(
      {
        accountId: {
          $in: balances.flatMap(({ accountId, owed }) => (owed > 0 ? accountId : [])),
        },
        status: { $ne: "void" },
        $or: [{ issuedAt: { $lte: end } }, { owedSince: { $lte: end } }],
        dueAt: { $ne: null },
      },
      { projection: { accountId: 1, currency: 1, total: 1, dueAt: 1 } },
    )
    .toArray();
  const newestFirst = Map.groupBy(
    charged.sort((a, b) => Number(b.dueAt) - Number(a.dueAt)),
    (one) => `${one.accountId}${one.currency}`,
  );
  return balances.map(({ accountId, currency, owed }) => {
    const open = Math.max(0, owed);
    const standing: Standing = {
      ...{ accountId, currency, open, overdue: open, credit: open - owed },
      ...{ invoices: 0, oldestDueAt: null, reminders: 0 },
    };
    let left = open;
    for (const { total, dueAt } of newestFirst.get(accountId + currency) ?? []) {
      const rest = Math.min(left, total);
      if (rest === 0) break;
      left -= rest;
      standing.invoices++;
      standing.oldestDueAt = dueAt;
      if (dueAt && dueAt >= end) standing.overdue -= rest;
    }
    return standing;
  });
}
