/** Proves the ledger's bank account by the balances of the bank's files. */
import type { Document } from "mongodb";
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import {
  type BankDay,
  type DaySum,
  type Difference,
  dropSettled,
  findBreaks,
  mergeBankDays,
  sumByDay,
} from "../bank-files/chain.ts";
import type { ReconciliationSchema } from "../bank-files/contract.ts";
import { sumOf } from "../bank-files/credit.ts";
import type { StatementDoc, TransferDoc } from "../bank-files/model.ts";
import { bankAccounts, statements, TRANSFERS } from "../bank-files/repository.ts";
import { findSettings } from "../invoices/repository.ts";
import { bank } from "../ledger/accounts.ts";
import { POSTINGS } from "../ledger/postings.ts";

export type Reconciliation = Static<typeof ReconciliationSchema>;

export const MAX_DIFFERENCES = 100;

/** A late posting counts on the day on which the money moved, as it does at the bank. */
const loadSums = (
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

export interface Chain {
  /** The building's. Money in any other is left out. */
  currency: string | null;
  opening: DaySum | undefined;
  bankDays: BankDay[];
  transfers: DaySum[];
  breaks: Difference[];
}

/** @param unsaved what a file that is being imported adds */
export async function loadChain(
  tx: Tx<"billing">,
  buildingId: string,
  unsaved: { bankDays: readonly BankDay[]; fresh: readonly TransferDoc[] } = {
    bankDays: [],
    fresh: [],
  },
): Promise<Chain> {
  const { currency } = await findSettings(tx, buildingId);
  const { opening } = (await bankAccounts(tx).findOne({ _id: buildingId })) ?? {};
  const found = await statements(tx)
    .find(
      { buildingId, withdrawal: { $exists: false } },
      { projection: { bankDays: 1 }, sort: { _id: 1 } },
    )
    .toArray();
  const bankDays = mergeBankDays(
    [...found, unsaved]
      .flatMap((one) => one.bankDays ?? [])
      .filter(({ day }) => currency !== null && day >= (opening?.day ?? "")),
  );
  const transfers = sumByDay([
    ...(await loadSums(tx, TRANSFERS, { buildingId, currency })),
    ...unsaved.fresh.filter((one) => one.currency === currency),
  ]);
  return {
    currency,
    opening,
    bankDays,
    transfers,
    breaks: findBreaks(bankDays, transfers, opening),
  };
}

/** Where a file that is not stored yet does not fit the others. */
export async function checkChain(
  tx: Tx<"billing">,
  { buildingId, bankDays = [] }: StatementDoc,
  fresh: readonly TransferDoc[],
): Promise<Difference[]> {
  const [first, last] = [bankDays[0], bankDays.at(-1)];
  if (!first || !last) return [];
  const { breaks } = await loadChain(tx, buildingId, { bankDays, fresh });
  return breaks
    .filter(({ from, to }) => to >= first.day && (from ?? "") <= last.day)
    .slice(0, MAX_DIFFERENCES);
}

/** The bank's balance at the end of `until`, or else the last one that is known before it. */
function findBalance(
  { bankDays, breaks, transfers, opening }: Chain,
  until: string,
): DaySum | undefined {
  const last = bankDays.findLast(({ day }) => day <= until);
  const next = bankDays.find(({ day }) => day > until);
  const isBridged =
    next &&
    (last || (opening && opening.day <= until)) &&
    !breaks.some(({ kind, to }) => to === next.day && kind !== "entries");
  if (!isBridged) return last && { day: last.day, amount: last.closing };
  const since = transfers.filter(({ day }) => day > (last?.day ?? "") && day <= until);
  return { day: until, amount: (last?.closing ?? opening?.amount ?? 0) + sumOf(since) };
}

/** @param closedUntil differences up to this day are listed only if they still count @returns null without a currency */
export async function reconcile(
  tx: Tx<"billing">,
  buildingId: string,
  until: string,
  closedUntil: string,
): Promise<Reconciliation | null> {
  const chain = await loadChain(tx, buildingId);
  const { currency, opening, transfers } = chain;
  if (currency === null) return null;
  const known = findBalance(chain, until);
  const day = known?.day ?? until;
  const posted = [
    ...(await loadSums(tx, POSTINGS, { account: bank(buildingId), currency })),
    ...(await loadSums(tx, TRANSFERS, { buildingId, currency, status: "new" })),
  ].filter((one) => one.day <= day);
  const recorded = sumByDay([
    ...transfers.concat(opening ?? []).filter((one) => one.day <= day),
    ...posted.map((one) => ({ ...one, amount: -one.amount })),
  ]).map(
    ({ day: to, amount }): Difference => ({ kind: "recorded", from: to, to, amount }),
  );
  const { closed = [], open = [] } = Object.groupBy(
    chain.breaks.filter(({ from, to }) => to <= until || (from !== null && from < until)),
    ({ to }) => (to <= closedUntil ? "closed" : "open"),
  );
  const ledger = sumOf(posted);
  return {
    day,
    currency,
    ledger,
    balance: known?.amount ?? null,
    difference: known ? known.amount - ledger : null,
    differences: [
      ...dropSettled(closed),
      ...open,
      ...(known ? dropSettled(recorded) : []),
    ].slice(0, MAX_DIFFERENCES),
  };
}
