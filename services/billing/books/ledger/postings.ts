/**
 * The append-only, double-entry ledger. The lines of every entry add up to zero in one currency. A unique index on
 * (cause, account) ensures that each cause is posted only once, and the balances are updated in the same transaction.
 * Everything that the journal shows is stored with the entry, so that it never changes. Only the invoices that a
 * payment has paid are added later, by reports/paid-documents.ts.
 */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import type { PaymentSubject } from "../../documents/card-payments/model.ts";
import { loadSettings } from "../../documents/invoices/repository.ts";
import type { Account, Line } from "./accounts.ts";
import { addToBalances, ensureBalanceIndexes, pickSlot } from "./balances.ts";
import { choosePostingDays, type PostingDays } from "./calendar.ts";
import { type Caption, ensureCaptionIndexes, loadCaptions } from "./captions.ts";
import { lockCalendar } from "./periods.ts";

export const POSTINGS = "postings";
export const postings = declareCollection<PostingDoc>(POSTINGS);

/**
 * The thing that a ledger entry is about, such as an invoice or a booking. For a bank transfer that is not matched to
 * an invoice, it is the transfer itself.
 */
export interface EntrySubject {
  type: PaymentSubject["type"] | "transfer" | "provider" | "account";
  id: string;
}

/** One line of a ledger entry. */
export interface PostingDoc extends PostingDays, Caption {
  _id: string;
  entryId: string;
  account: Account;
  /** The amount in minor units. It is positive for a debit, and negative for a credit. */
  amount: number;
  currency: string;
  buildingId: string;
  /** The time at which the posting was written. */
  at: Date;
  /** The migration `completePostings` sets it if the daily balances count this posting under another date than `day`. */
  countedOn?: string;
  /** The idempotency key, which names the business event: `payment.succeeded/{id}`. */
  cause: string;
  /** The `cause` of the entry that this entry reverses or replaces. */
  undoes?: string;
  subject: EntrySubject;
  /** Identifies the request that led to this posting. */
  correlationId: string | null;
}

export interface Entry {
  cause: string;
  lines: readonly Line[];
  subject: EntrySubject;
  currency: string;
  buildingId: string;
  /** When the money moved, as a day (`2026-12-01`) in the building's time zone or as an instant. The default is now. */
  movedOn?: string | Date;
  /**
   * The `cause` of a mistaken entry that this entry reverses or replaces. This entry then gets the day of that entry
   * instead of `movedOn`, so that the mistake is corrected on every day that is not closed.
   */
  undoes?: string;
  /**
   * The payer's id as it appears in their account `receivable:{id}`. Set it if the entry concerns a payer but has no
   * line on that account, so that the journal can show the payer's name.
   */
  payer?: string | undefined;
  /**
   * Overrides the descriptive fields for the journal, which are otherwise looked up from the cause, the subject and the
   * payer.
   */
  caption?: Partial<Caption>;
}

/**
 * The part of a transaction that posting needs. A migration can provide it too, although it has no full transaction
 * object.
 */
export type LedgerWriter = Pick<Tx<"billing">, "db" | "session" | "collection" | "now"> &
  Partial<Pick<Tx<"billing">, "cause">>;

export const debit = (account: Account, amount: number): Line => ({ account, amount });
export const credit = (account: Account, amount: number): Line => ({
  account,
  amount: -amount,
});

/**
 * Thrown before anything is written if an entry's lines don't add up to zero. This is a programming error, and results
 * in HTTP status 500.
 */
export class UnbalancedEntryError extends Error {
  constructor(cause: string, sum: number) {
    super(`The entry ${cause} adds up to ${sum}, not to 0.`);
    this.name = "UnbalancedEntryError";
  }
}

/**
 * Merges an entry's lines by account, drops the lines whose amount is zero, and checks that the entry is balanced.
 * @throws UnbalancedEntryError if the lines don't add up to zero
 * @throws RangeError if an amount is not an integer
 */
export function normalizeLines({ cause, lines }: Pick<Entry, "cause" | "lines">): Line[] {
  const sums = new Map<Account, number>();
  for (const { account, amount } of lines) {
    if (!Number.isSafeInteger(amount))
      throw new RangeError(`${cause}: ${amount} is no whole number of minor units.`);
    sums.set(account, (sums.get(account) ?? 0) + amount);
  }
  const sum = [...sums.values()].reduce((total, amount) => total + amount, 0);
  if (sum !== 0) throw new UnbalancedEntryError(cause, sum);
  return [...sums]
    .filter(([, amount]) => amount !== 0)
    .map(([account, amount]) => ({ account, amount }));
}

/**
 * Posts one entry to the ledger.
 * @returns false if nothing was written, because the entry's cause was posted before or all its amounts are zero
 */
export const postEntry = async (tx: Tx<"billing">, entry: Entry): Promise<boolean> =>
  (await postEntries(tx, [entry])) === 1;

/**
 * Posts entries to the ledger, and skips those whose cause was posted before. The number of database round trips per
 * building does not depend on the number of entries.
 * @returns the number of entries that were written
 */
export async function postEntries(
  tx: LedgerWriter,
  entries: readonly Entry[],
): Promise<number> {
  const preparedEntries = entries.map((entry) => ({
    entry,
    entryId: newId(),
    lines: normalizeLines(entry),
  }));
  const causes = entries.flatMap(({ cause, undoes }) =>
    undoes ? [cause, undoes] : cause,
  );
  const existingPostings = await postings(tx)
    .find({ cause: { $in: causes } }, { projection: { cause: 1, movedOn: 1, day: 1 } })
    .toArray();
  const daysByCause = new Map(
    existingPostings.map((posting) => [posting.cause, posting.movedOn ?? posting.day]),
  );
  const newEntries = preparedEntries.filter(
    ({ entry, lines }) => lines.length > 0 && !daysByCause.has(entry.cause),
  );
  if (newEntries.length === 0) return 0;
  const correlationId = tx.cause?.correlationId ?? null;
  for (const [buildingId, buildingEntries] of Map.groupBy(
    newEntries,
    ({ entry }) => entry.buildingId,
  )) {
    const calendar = await lockCalendar(
      tx,
      buildingId,
      pickSlot(buildingEntries[0]?.entryId ?? ""),
    );
    const buildCaption = await loadCaptions(
      tx,
      buildingId,
      await loadSettings(tx, buildingId),
      buildingEntries.map(({ entry }) => entry),
    );
    const datedEntries = buildingEntries.map((prepared) => ({
      ...prepared,
      ...choosePostingDays(
        daysByCause.get(prepared.entry.undoes ?? "") ?? prepared.entry.movedOn ?? tx.now,
        calendar,
      ),
    }));
    await postings(tx).insertMany(
      datedEntries.flatMap(({ entry, lines, ...idAndDays }) => {
        const { cause, subject, currency, undoes } = entry;
        const commonFields = { cause, subject, currency, buildingId, correlationId };
        const caption = buildCaption(entry);
        return lines.map((line) => ({
          _id: newId(),
          at: tx.now,
          ...idAndDays,
          ...commonFields,
          ...(undoes && { undoes }),
          ...caption,
          ...line,
        }));
      }),
    );
    await addToBalances(tx, datedEntries);
  }
  return newEntries.length;
}

export async function ensureLedgerIndexes(db: Db): Promise<void> {
  await Promise.all([
    postings(db).createIndexes([
      { key: { cause: 1, account: 1 }, unique: true },
      { key: { account: 1, currency: 1, _id: 1 } },
      { key: { "subject.id": 1, _id: 1 } },
      // This index serves the export of a building's journal.
      { key: { buildingId: 1, day: 1, at: 1, _id: 1 } },
    ]),
    ensureCaptionIndexes(db),
    ensureBalanceIndexes(db),
  ]);
}
