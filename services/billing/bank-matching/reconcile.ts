/** Reconciles the ledger's bank account with the balances in the imported bank files. */
import type { Document } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import {
  type BankDay,
  type DaySum,
  type Difference,
  dropOffsetting,
  findChainBreaks,
  mergeBankDays,
  sumByDay,
} from "../bank-files/chain.ts";
import type { ReconciliationSchema } from "../bank-files/contract.ts";
import type { StatementDoc, TransferDoc } from "../bank-files/model.ts";
import { sumAmounts } from "../bank-files/parsed-statement.ts";
import { bankAccounts, statements, TRANSFERS } from "../bank-files/repository.ts";
import { findSettings } from "../invoices/repository.ts";
import { bank } from "../ledger/accounts.ts";
import { POSTINGS } from "../ledger/postings.ts";

export type Reconciliation = Static<typeof ReconciliationSchema>;

export const MAX_DIFFERENCES = 100;

/**
 * Sums the amounts of a collection's documents by day. A posting that was moved out of a closed period counts on the
 * day on which the money really moved (`movedOn`), as it does at the bank.
 */
const loadDailySums = (
  { db, session }: Tx<"billing">,
  collection: string,
  filter: Document,
): Promise<DaySum[]> =>
  db
    .collection(collection)
    .aggregate<DaySum>(
      [
        { $match: filter },
        {
          $group: { _id: { $ifNull: ["$movedOn", "$day"] }, amount: { $sum: "$amount" } },
        },
        { $project: { _id: 0, day: "$_id", amount: 1 } },
      ],
      { session },
    )
    .toArray();

/**
 * The daily balances and transfers of all of a building's statements, and the places (`breaks`) where they don't fit
 * together.
 */
export interface StatementChain {
  /** The building's currency. Transfers in any other currency are left out. */
  currency: string | null;
  opening: DaySum | undefined;
  bankDays: BankDay[];
  transfers: DaySum[];
  breaks: Difference[];
}

/**
 * Loads the daily balances and transfers of all of a building's statements, and finds the places where they don't fit
 * together.
 * @param unsaved the balances and new transfers of a file that is being imported, which are treated as if they were
 * stored
 */
export async function loadStatementChain(
  tx: Tx<"billing">,
  buildingId: string,
  unsaved: { bankDays: readonly BankDay[]; fresh: readonly TransferDoc[] } = {
    bankDays: [],
    fresh: [],
  },
): Promise<StatementChain> {
  const { currency } = await findSettings(tx, buildingId);
  const { opening } = (await bankAccounts(tx).findOne({ _id: buildingId })) ?? {};
  const storedStatements = await statements(tx)
    .find(
      { buildingId, withdrawal: { $exists: false } },
      { projection: { bankDays: 1 }, sort: { _id: 1 } },
    )
    .toArray();
  const bankDays = mergeBankDays(
    [...storedStatements, unsaved]
      .flatMap((statement) => statement.bankDays ?? [])
      .filter(({ day }) => currency !== null && day >= (opening?.day ?? "")),
  );
  const transfers = sumByDay([
    ...(await loadDailySums(tx, TRANSFERS, { buildingId, currency })),
    ...unsaved.fresh.filter((transfer) => transfer.currency === currency),
  ]);
  return {
    currency,
    opening,
    bankDays,
    transfers,
    breaks: findChainBreaks(bankDays, transfers, opening),
  };
}

/** Returns the gaps and differences between a new file, which is not stored yet, and the building's other statements. */
export async function checkChain(
  tx: Tx<"billing">,
  { buildingId, bankDays = [] }: StatementDoc,
  newTransfers: readonly TransferDoc[],
): Promise<Difference[]> {
  const [first, last] = [bankDays[0], bankDays.at(-1)];
  if (!first || !last) return [];
  const { breaks } = await loadStatementChain(tx, buildingId, {
    bankDays,
    fresh: newTransfers,
  });
  return breaks
    .filter(({ from, to }) => to >= first.day && (from ?? "") <= last.day)
    .slice(0, MAX_DIFFERENCES);
}

/**
 * Returns the bank's balance at the end of the day `until`. If the statements don't cover that day, it returns the last
 * known balance before it, with that balance's day.
 */
function findBalance(
  { bankDays, breaks, transfers, opening }: StatementChain,
  until: string,
): DaySum | undefined {
  const previousDay = bankDays.findLast(({ day }) => day <= until);
  const nextDay = bankDays.find(({ day }) => day > until);
  const hasNoGap =
    nextDay &&
    (previousDay || (opening && opening.day <= until)) &&
    !breaks.some(({ kind, to }) => to === nextDay.day && kind !== "entries");
  if (!hasNoGap)
    return previousDay && { day: previousDay.day, amount: previousDay.closing };
  const laterTransfers = transfers.filter(
    ({ day }) => day > (previousDay?.day ?? "") && day <= until,
  );
  return {
    day: until,
    amount: (previousDay?.closing ?? opening?.amount ?? 0) + sumAmounts(laterTransfers),
  };
}

/**
 * Compares the ledger's bank account with the bank's balance at the end of the day `until`, and lists the differences.
 * @param closedUntil the last closed day. Differences up to this day are left out if they cancel each other.
 * @returns null if the building has no currency
 */
export async function reconcile(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  closedUntil: string,
): Promise<Reconciliation | null> {
  const chain = await loadStatementChain(tx, buildingId);
  const { currency, opening, transfers } = chain;
  if (currency === null) return null;
  const bankBalance = findBalance(chain, until);
  const day = bankBalance?.day ?? until;
  const ledgerSums = [
    ...(await loadDailySums(tx, POSTINGS, { account: bank(buildingId), currency })),
    ...(await loadDailySums(tx, TRANSFERS, { buildingId, currency, status: "new" })),
  ].filter((daySum) => daySum.day <= day);
  const unconfirmed = sumByDay([
    ...transfers.concat(opening ?? []).filter((daySum) => daySum.day <= day),
    ...ledgerSums.map((daySum) => ({ ...daySum, amount: -daySum.amount })),
  ]).map(
    ({ day: to, amount }): Difference => ({ kind: "recorded", from: to, to, amount }),
  );
  const { closedBreaks = [], openBreaks = [] } = Object.groupBy(
    chain.breaks.filter(({ from, to }) => to <= until || (from !== null && from < until)),
    ({ to }) => (to <= closedUntil ? "closedBreaks" : "openBreaks"),
  );
  const ledger = sumAmounts(ledgerSums);
  return {
    day,
    currency,
    ledger,
    balance: bankBalance?.amount ?? null,
    difference: bankBalance ? bankBalance.amount - ledger : null,
    differences: [
      ...dropOffsetting(closedBreaks),
      ...openBreaks,
      ...(bankBalance ? dropOffsetting(unconfirmed) : []),
    ].slice(0, MAX_DIFFERENCES),
  };
}
