/**
 * Removes the duplicate entries that result when several statements in one uploaded file overlap. The functions are
 * pure.
 */

import { createHash } from "node:crypto";
import { findSameTypeDuplicates } from "./duplicates.ts";
import type { Booking, Entry, MessageType, Statement } from "./parsed-statement.ts";

export interface KeyedEntry extends Entry {
  /**
   * Identifies the payment in every file, as `{fingerprint}/{count}`. The count distinguishes identical payments of one
   * day.
   */
  key: string;
  message: MessageType;
  /**
   * The statement line that contains this payment. All payments of a batch have the same `id`, which is the key of the
   * first payment.
   */
  booking: Booking & { id: string };
}

const fingerprint = (parts: readonly unknown[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("base64url");

/**
 * A sequence of statements in which each continues the previous one. They don't overlap, so identical entries in two of
 * them are two payments.
 */
interface StatementRun {
  lastDay: string;
  counts: Map<string, number>;
  keyedEntries: KeyedEntry[];
}

/**
 * Returns the prefix for the key of a pending entry or a debit. The fingerprint contains neither the status nor the
 * sign, so without the prefix such an entry could get the key of a booked credit.
 */
const buildKeyPrefix = ({ amount, pending }: Entry): string =>
  (pending ? "pending " : "") + (amount < 0 ? "debit " : "");

/**
 * Creates a function that assigns each statement to a run, which is a sequence of consecutive statements. Call the
 * function with the statements in file order.
 */
function createRunFinder(): (statement: Statement) => StatementRun {
  /** The runs so far, by message type and closing balance. A statement that continues a run opens with that balance. */
  const runsByClosing = new Map<string, StatementRun>();
  return ({ message, entries, balances, continues }) => {
    const days = entries
      .flatMap(({ day, pending }) => (day && !pending ? [day] : []))
      .sort();
    const openingKey = `${message} ${balances?.opening}`;
    const previousRun = balances || continues ? runsByClosing.get(openingKey) : undefined;
    const continuesRun =
      previousRun && (days[0] ?? previousRun.lastDay) >= previousRun.lastDay;
    const run: StatementRun = continuesRun
      ? previousRun
      : { lastDay: "", counts: new Map(), keyedEntries: [] };
    run.lastDay = days.at(-1) ?? run.lastDay;
    if (continuesRun) runsByClosing.delete(openingKey);
    runsByClosing.set(`${message} ${balances?.closing}`, run);
    return run;
  };
}

/**
 * Groups statements into runs of consecutive statements, and gives each entry its key.
 * @param statements the statements of one account, in file order
 * @returns the entries of each run
 */
function groupIntoRuns(statements: readonly Statement[]): KeyedEntry[][] {
  const runs = new Set<KeyedEntry[]>();
  const seen = new Set<string>();
  const findRun = createRunFinder();
  for (const statement of statements) {
    const { message, entries, balances } = statement;
    const fingerprints = entries.map(
      (entry) => buildKeyPrefix(entry) + fingerprint(entry.identity),
    );
    // Skip exact copies of a statement. If its closing balance equals its opening balance, the copy would seem to
    // continue the original.
    const statementFingerprint = fingerprint([message, balances, fingerprints]);
    if (balances && seen.has(statementFingerprint)) continue;
    seen.add(statementFingerprint);
    const { counts, keyedEntries } = findRun(statement);
    runs.add(keyedEntries);
    const bookingIds = new Map<Booking, string>();
    entries.forEach((entry, index) => {
      const entryFingerprint = fingerprints[index] ?? "";
      const count = (counts.get(entryFingerprint) ?? 0) + 1;
      counts.set(entryFingerprint, count);
      const key = `${entryFingerprint}/${count}`;
      const id = bookingIds.get(entry.booking) ?? key;
      bookingIds.set(entry.booking, id);
      keyedEntries.push({ ...entry, key, message, booking: { ...entry.booking, id } });
    });
  }
  return [...runs];
}

/**
 * An entry is compared with at most as many earlier entries as its run has, plus this number. This limits the work for
 * thousands of statements with the same day and amount.
 */
const EXTRA_CANDIDATES = 20;

const buildAmountKey = ({ message, day, amount }: KeyedEntry): string =>
  `${message} ${day} ${amount}`;

/**
 * Returns the entries of all statements without duplicates. An entry is a duplicate if an earlier run (a sequence of
 * consecutive statements) contains it, even with a different spelling.
 */
export async function deduplicateEntries(
  statements: readonly Statement[],
): Promise<KeyedEntry[]> {
  const uniqueEntries = new Map<string, KeyedEntry>();
  const entriesByAmount = new Map<string, KeyedEntry[]>();
  for (const run of groupIntoRuns(statements)) {
    const runKeys = new Set(run.map(({ key }) => key));
    const newEntries = run.filter(({ key }) => !uniqueEntries.has(key));
    const candidates = [...Map.groupBy(newEntries, buildAmountKey).keys()]
      .flatMap(
        (amountKey) =>
          entriesByAmount.get(amountKey)?.slice(-run.length - EXTRA_CANDIDATES) ?? [],
      )
      .filter(({ key }) => !runKeys.has(key));
    const duplicates = await findSameTypeDuplicates(
      newEntries.filter(({ pending }) => !pending),
      candidates,
      new Set(),
    );
    for (const entry of newEntries.filter(({ key }) => !duplicates.has(key))) {
      uniqueEntries.set(entry.key, entry);
      if (entry.pending) continue;
      const sameAmountEntries = entriesByAmount.get(buildAmountKey(entry)) ?? [];
      sameAmountEntries.push(entry);
      entriesByAmount.set(buildAmountKey(entry), sameAmountEntries);
    }
  }
  return [...uniqueEntries.values()];
}
