/** Reconciles the ledger's bank account with the balances in the imported bank files. */
import type { Document } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { bank } from "../../books/ledger/accounts.ts";
import { POSTINGS } from "../../books/ledger/postings.ts";
import {
  type BankDay,
  type DaySum,
  type Difference,
  dropCancellingDifferences,
  findBalanceMismatches,
  mergeBankDays,
  sumByDay,
} from "../../documents/bank-files/chain.ts";
import type { ReconciliationSchema } from "../../documents/bank-files/contract.ts";
import type { StatementDoc, TransferDoc } from "../../documents/bank-files/model.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import {
  type BankOpening,
  bankAccounts,
  statements,
  TRANSFERS,
} from "../../documents/bank-files/repository.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import {
  type Candidate,
  loadEarlyRecords,
  loadOutstandingRecords,
  viewRecord,
} from "./outstanding.ts";

export type Reconciliation = Static<typeof ReconciliationSchema>;

export const MAX_DIFFERENCES = 100;

/**
 * Sums the amounts of a collection's documents by day. A posting for a closed accounting period is stored under a later
 * `day`, but keeps its real date in `movedOn`. That date is used, because the bank uses it too.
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

/** The `cause` of a ledger entry that takes records out of the bank account because its opening balance contains them. */
export const OFFSET_CAUSE = "opening.bank_included";

/**
 * Loads the records that the opening balance contains, and the offsets that were posted for them. The two should add up
 * to zero. A record from before the first day is contained unless a transfer confirms it, which shows that it was still
 * on its way.
 */
export async function loadOpeningContents(
  tx: Tx<"billing">,
  buildingId: string,
  opening: BankOpening,
): Promise<{ included: DaySum[]; offsets: DaySum[] }> {
  const { currency } = opening;
  return {
    included: (await loadEarlyRecords(tx, buildingId, opening)).filter(
      (record) => record.currency === currency && !record.isTotal && !record.confirmedOn,
    ),
    offsets: await loadDailySums(tx, POSTINGS, {
      "subject.id": buildingId,
      cause: { $regex: `^${RegExp.escape(OFFSET_CAUSE)}/` },
      account: bank(buildingId),
      currency,
    }),
  };
}

/**
 * The daily balances and transfers of all of a building's statements. Each statement should open with the previous
 * statement's closing balance, and `mismatches` lists where the balances and transfers don't add up.
 */
export interface StatementChain {
  /** The building's currency. Transfers in any other currency are left out. */
  currency: string | null;
  opening: BankOpening | undefined;
  bankDays: BankDay[];
  transfers: DaySum[];
  mismatches: Difference[];
}

/**
 * Loads the daily balances and transfers of all of a building's statements, and finds the days on which they don't add
 * up.
 * @param unsavedFile the balances and new transfers (`fresh`) of a file that is being imported, which are treated as if
 * they were stored
 */
export async function loadStatementChain(
  tx: Tx<"billing">,
  buildingId: string,
  unsavedFile: { bankDays: readonly BankDay[]; fresh: readonly TransferDoc[] } = {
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
    [...storedStatements, unsavedFile]
      .flatMap((statement) => statement.bankDays ?? [])
      .filter(({ day }) => currency !== null && day >= (opening?.day ?? "")),
  );
  const transfers = sumByDay([
    ...(await loadDailySums(tx, TRANSFERS, { buildingId, currency })),
    ...unsavedFile.fresh.filter((transfer) => transfer.currency === currency),
  ]);
  return {
    currency,
    opening,
    bankDays,
    transfers,
    mismatches: findBalanceMismatches(bankDays, transfers, opening),
  };
}

/** Returns the gaps and differences between a new file, which is not stored yet, and the building's other statements. */
export async function checkBalanceContinuity(
  tx: Tx<"billing">,
  { buildingId, bankDays = [] }: StatementDoc,
  newTransfers: readonly TransferDoc[],
): Promise<Difference[]> {
  const [first, last] = [bankDays[0], bankDays.at(-1)];
  if (!first || !last) return [];
  const { mismatches } = await loadStatementChain(tx, buildingId, {
    bankDays,
    fresh: newTransfers,
  });
  return mismatches
    .filter(({ from, to }) => to >= first.day && (from ?? "") <= last.day)
    .slice(0, MAX_DIFFERENCES);
}

/**
 * Returns the bank's balance at the end of `endDay`. If the statements don't cover that day, it returns the last known
 * balance before it, with that balance's day.
 */
function findBalance(
  { bankDays, mismatches, transfers, opening }: StatementChain,
  endDay: string,
): DaySum | undefined {
  const previousDay = bankDays.findLast(({ day }) => day <= endDay);
  const nextDay = bankDays.find(({ day }) => day > endDay);
  const hasNoGap =
    nextDay &&
    (previousDay || (opening && opening.day <= endDay)) &&
    !mismatches.some(({ kind, to }) => to === nextDay.day && kind !== "entries");
  if (!hasNoGap)
    return previousDay && { day: previousDay.day, amount: previousDay.closing };
  const laterTransfers = transfers.filter(
    ({ day }) => day > (previousDay?.day ?? "") && day <= endDay,
  );
  return {
    day: endDay,
    amount: (previousDay?.closing ?? opening?.amount ?? 0) + sumAmounts(laterTransfers),
  };
}

/**
 * Lists the records that only the ledger had at the end of a day. A record that only the bank had, because its transfer
 * is dated earlier, is listed with the opposite sign.
 */
const listOutstandingOn = (day: string, records: readonly Candidate[]) =>
  records
    .flatMap((record) => {
      const isInLedger = record.day <= day;
      const isAtBank = record.confirmedOn !== undefined && record.confirmedOn <= day;
      if (record.isTotal || record.isInOpening || isInLedger === isAtBank) return [];
      return viewRecord(isInLedger ? record : { ...record, amount: -record.amount });
    })
    .slice(0, MAX_DIFFERENCES);

/**
 * Compares the ledger's bank account with the bank's balance at the end of `endDay`, and lists the differences.
 * @param closedUntil the last day of the closed accounting periods. Differences up to this day are left out if they
 * cancel each other.
 * @returns null if the building has no currency
 */
export async function reconcile(
  tx: Tx<"billing">,
  buildingId: string,
  endDay: string,
  closedUntil: string,
): Promise<Reconciliation | null> {
  const chain = await loadStatementChain(tx, buildingId);
  const { currency, opening, transfers } = chain;
  if (currency === null) return null;
  const bankBalance = findBalance(chain, endDay);
  const day = bankBalance?.day ?? endDay;
  const ledgerSums = [
    ...(await loadDailySums(tx, POSTINGS, { account: bank(buildingId), currency })),
    ...(await loadDailySums(tx, TRANSFERS, { buildingId, currency, status: "new" })),
  ].filter((daySum) => daySum.day <= day);
  const openingContents =
    opening?.currency === currency && opening.day <= day
      ? Object.values(await loadOpeningContents(tx, buildingId, opening)).flat()
      : [];
  const countedTwice = sumAmounts(openingContents);
  const openingDifferences: Difference[] =
    opening && countedTwice !== 0
      ? [{ kind: "opening", from: opening.day, to: opening.day, amount: -countedTwice }]
      : [];
  const unconfirmedDifferences = sumByDay([
    ...openingContents,
    ...transfers.concat(opening ?? []).filter((daySum) => daySum.day <= day),
    ...ledgerSums.map((daySum) => ({ ...daySum, amount: -daySum.amount })),
  ]).map(
    ({ day: to, amount }): Difference => ({ kind: "recorded", from: to, to, amount }),
  );
  const {
    closedBreaks: closedPeriodMismatches = [],
    openBreaks: openPeriodMismatches = [],
  } = Object.groupBy(
    chain.mismatches.filter(
      ({ from, to }) => to <= endDay || (from !== null && from < endDay),
    ),
    ({ to }) => (to <= closedUntil ? "closedBreaks" : "openBreaks"),
  );
  const ledger = sumAmounts(ledgerSums);
  const records = await loadOutstandingRecords(tx, await findSettings(tx, buildingId), {
    withConfirmed: true,
  });
  return {
    day,
    currency,
    ledger,
    balance: bankBalance?.amount ?? null,
    difference: bankBalance ? bankBalance.amount - ledger : null,
    differences: [
      ...openingDifferences,
      ...dropCancellingDifferences(closedPeriodMismatches),
      ...openPeriodMismatches,
      ...(bankBalance ? dropCancellingDifferences(unconfirmedDifferences) : []),
    ].slice(0, MAX_DIFFERENCES),
    outstanding: listOutstandingOn(
      day,
      records.filter((record) => record.currency === currency),
    ),
  };
}
