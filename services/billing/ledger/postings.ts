/**
 * The ledger: double entry, append-only. Every entry adds up to zero in its one currency; a cause is posted once, by a
 * unique index over (cause, account); balances are kept beside it in the same transaction. Everything that the
 * journal shows of an entry is stored with it, so that it never changes; reports/paid-documents.ts adds what a payment has paid.
 */

import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { declareCollection } from "#shared/mongo/collection";
import type { Subject } from "../card-payments/model.ts";
import type { Account, Line } from "./accounts.ts";
import { addToBalances, ensureBalanceIndexes, slotOf } from "./balances.ts";
import { type Dated, dated } from "./calendar.ts";
import { type Caption, captionsOf, ensureCaptionIndexes } from "./captions.ts";
import { holdCalendar } from "./periods.ts";

export const POSTINGS = "postings";
export const postings = declareCollection<PostingDoc>(POSTINGS);

/** The subject of an entry. It is the bank transfer itself until that is matched to an invoice. */
export interface About {
  type: Subject["type"] | "transfer" | "provider" | "account";
  id: string;
}

/** What an earlier release has stored lacks day and caption until `completePostings` has run. */
export interface PostingDoc extends Partial<Dated>, Partial<Caption> {
  _id: string;
  entryId: string;
  account: Account;
  /** Signed minor units: debits are positive. */
  amount: number;
  currency: string;
  buildingId: string;
  /** When it was posted. */
  at: Date;
  /** The day of its daily balance, if that is not `day`: earlier releases counted by UTC. */
  countedOn?: string;
  /** The idempotency key, which names the business event: `payment.succeeded/{id}`. */
  cause: string;
  /** The cause of the entry that it takes back. */
  undoes?: string;
  subject: About;
  /** Identifies the originating request. */
  correlationId: string | null;
}

export interface Entry {
  cause: string;
  lines: readonly Line[];
  subject: About;
  currency: string;
  buildingId: string;
  /** When the money moved, if not now: a day (`2026-12-01`) in the building's time zone, or an instant. */
  movedOn?: string | Date;
  /**
   * The cause of a mistaken entry that this one takes back. It is dated like that one, whatever `movedOn` says, so that
   * the two cancel out on every open day.
   */
  undoes?: string;
  /** The name of the payer's `receivable`, for an entry that concerns them and has no line on it. */
  payer?: string | undefined;
  /** Replaces what the ledger finds by the cause, the subject and the payer's account. */
  caption?: Partial<Caption>;
}

/** A transaction, or as much of one as a migration has. */
export type LedgerWriter = Pick<Tx<"billing">, "db" | "session" | "collection" | "now"> &
  Partial<Pick<Tx<"billing">, "cause">>;

export const debit = (account: Account, amount: number): Line => ({ account, amount });
export const credit = (account: Account, amount: number): Line => ({
  account,
  amount: -amount,
});

/** A programming error (500), detected before anything is written. */
export class UnbalancedEntryError extends Error {
  constructor(cause: string, sum: number) {
    super(`The entry ${cause} adds up to ${sum}, not to 0.`);
    this.name = "UnbalancedEntryError";
  }
}

/** Merges lines per account and drops zero amounts. Pure. @throws UnbalancedEntryError, RangeError for a non-integer */
export function balanced({ cause, lines }: Pick<Entry, "cause" | "lines">): Line[] {
  const sums = new Map<Account, number>();
  for (const { account, amount } of lines) {
    if (!Number.isSafeInteger(amount))
      throw new RangeError(`${cause}: ${amount} is no whole number of minor units.`);
    sums.set(account, (sums.get(account) ?? 0) + amount);
  }
  const sum = [...sums.values()].reduce((all, amount) => all + amount, 0);
  if (sum !== 0) throw new UnbalancedEntryError(cause, sum);
  return [...sums]
    .filter(([, amount]) => amount !== 0)
    .map(([account, amount]) => ({ account, amount }));
}

/** @returns false when the cause was posted before: nothing is written then */
export const postEntry = async (tx: Tx<"billing">, entry: Entry): Promise<boolean> =>
  (await postEntries(tx, [entry])) === 1;

/** Posts any number of entries in as many round trips as one. @returns how many were new */
export async function postEntries(
  tx: LedgerWriter,
  entries: readonly Entry[],
): Promise<number> {
  const whole = entries.map((entry) => ({
    entry,
    entryId: newId(),
    lines: balanced(entry),
  }));
  const causes = entries.flatMap(({ cause, undoes }) =>
    undoes ? [cause, undoes] : cause,
  );
  const there = await postings(tx)
    .find(
      { cause: { $in: causes } },
      { projection: { cause: 1, movedOn: 1, day: 1, at: 1 } },
    )
    .toArray();
  const known = new Map(
    there.map((one) => [one.cause, one.movedOn ?? one.day ?? one.at]),
  );
  const fresh = whole.filter(
    ({ entry, lines }) => lines.length > 0 && !known.has(entry.cause),
  );
  if (fresh.length === 0) return 0;
  const correlationId = tx.cause?.correlationId ?? null;
  for (const [buildingId, some] of Map.groupBy(fresh, ({ entry }) => entry.buildingId)) {
    const calendar = await holdCalendar(tx, buildingId, slotOf(some[0]?.entryId ?? ""));
    const captionOf = await captionsOf(
      tx,
      buildingId,
      some.map(({ entry }) => entry),
    );
    const posted = some.map((one) => ({
      ...one,
      ...dated(
        known.get(one.entry.undoes ?? "") ?? one.entry.movedOn ?? tx.now,
        calendar,
      ),
    }));
    await postings(tx).insertMany(
      posted.flatMap(({ entry, lines, ...stamp }) => {
        const { cause, subject, currency, undoes } = entry;
        const about = { cause, subject, currency, buildingId, correlationId };
        const caption = captionOf(entry);
        return lines.map((line) => ({
          _id: newId(),
          at: tx.now,
          ...stamp,
          ...about,
          ...(undoes && { undoes }),
          ...caption,
          ...line,
        }));
      }),
    );
    await addToBalances(tx, posted);
  }
  return fresh.length;
}

export async function ensureLedgerIndexes(db: Db): Promise<void> {
  await Promise.all([
    postings(db).createIndexes([
      { key: { cause: 1, account: 1 }, unique: true },
      { key: { account: 1, currency: 1, _id: 1 } },
      { key: { "subject.id": 1, _id: 1 } },
      // The journal of a building.
      { key: { buildingId: 1, day: 1, at: 1, _id: 1 } },
    ]),
    ensureCaptionIndexes(db),
    ensureBalanceIndexes(db),
  ]);
}
