/**
 * Removes the duplicate entries that result when several statements in one uploaded file overlap. The functions are
 * pure.
 */

import { createHash } from "node:crypto";
import { findSameTypeDuplicates } from "./duplicates.ts";
import type { Entry, MessageType, Statement, StatementLine } from "./parsed-statement.ts";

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
  booking: StatementLine & { id: string };
}

const fingerprint = (parts: readonly unknown[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("base64url");

/**
 * A sequence of statements in which each continues the previous one. The statements don't overlap, so two identical
 * entries in the sequence are two separate payments.
 */
interface StatementSequence {
  lastDay: string;
  countByFingerprint: Map<string, number>;
  keyedEntries: KeyedEntry[];
}

/**
 * Returns a prefix that keeps the keys of pending entries and of debits apart from the keys of booked credits. The
 * prefix is needed because an entry's fingerprint contains neither its status nor its sign.
 */
const buildKeyPrefix = ({ amount, pending }: Entry): string =>
  (pending ? "pending " : "") + (amount < 0 ? "debit " : "");

/**
 * Creates a function that assigns each statement to a sequence of consecutive statements, or starts a new sequence.
 * Call the function with the statements in file order.
 */
function createSequenceFinder(): (statement: Statement) => StatementSequence {
  /**
   * The sequences so far, by message type and closing balance. The next statement of a sequence opens with that
   * balance.
   */
  const sequencesByClosingBalance = new Map<string, StatementSequence>();
  return ({ message, entries, balances, continues }) => {
    const days = entries
      .flatMap(({ day, pending }) => (day && !pending ? [day] : []))
      .sort();
    const openingKey = `${message} ${balances?.opening}`;
    const previousSequence =
      balances || continues ? sequencesByClosingBalance.get(openingKey) : undefined;
    const continuesSequence =
      previousSequence &&
      (days[0] ?? previousSequence.lastDay) >= previousSequence.lastDay;
    const sequence: StatementSequence = continuesSequence
      ? previousSequence
      : { lastDay: "", countByFingerprint: new Map(), keyedEntries: [] };
    sequence.lastDay = days.at(-1) ?? sequence.lastDay;
    if (continuesSequence) sequencesByClosingBalance.delete(openingKey);
    sequencesByClosingBalance.set(`${message} ${balances?.closing}`, sequence);
    return sequence;
  };
}

/**
 * Groups statements into sequences of consecutive statements, and gives each entry its key.
 * @param statements the statements of one account, in file order
 * @returns the entries of each sequence
 */
function groupIntoSequences(statements: readonly Statement[]): KeyedEntry[][] {
  const sequences = new Set<KeyedEntry[]>();
  const seenStatements = new Set<string>();
  const findSequence = createSequenceFinder();
  for (const statement of statements) {
    const { message, entries, balances } = statement;
    const fingerprints = entries.map(
      (entry) => buildKeyPrefix(entry) + fingerprint(entry.identity),
    );
    // Skip exact copies of a statement. Otherwise, if a statement opens and closes with the same balance, its copy
    // would look like the next statement, and its payments would count twice.
    const statementFingerprint = fingerprint([message, balances, fingerprints]);
    if (balances && seenStatements.has(statementFingerprint)) continue;
    seenStatements.add(statementFingerprint);
    const { countByFingerprint, keyedEntries } = findSequence(statement);
    sequences.add(keyedEntries);
    const bookingIds = new Map<StatementLine, string>();
    entries.forEach((entry, index) => {
      const entryFingerprint = fingerprints[index] ?? "";
      const count = (countByFingerprint.get(entryFingerprint) ?? 0) + 1;
      countByFingerprint.set(entryFingerprint, count);
      const key = `${entryFingerprint}/${count}`;
      const id = bookingIds.get(entry.booking) ?? key;
      bookingIds.set(entry.booking, id);
      keyedEntries.push({ ...entry, key, message, booking: { ...entry.booking, id } });
    });
  }
  return [...sequences];
}

/**
 * Limits the search for duplicates. In a sequence of n entries, each entry is compared with at most n + 20 earlier
 * entries. This bounds the work if thousands of statements have the same day and amount.
 */
const EXTRA_CANDIDATES = 20;

const buildAmountKey = ({ message, day, amount }: KeyedEntry): string =>
  `${message} ${day} ${amount}`;

/**
 * Returns the entries of all statements without duplicates. An entry is a duplicate if an earlier sequence of
 * consecutive statements contains it, even with a different spelling.
 */
export async function deduplicateEntries(
  statements: readonly Statement[],
): Promise<KeyedEntry[]> {
  const uniqueEntries = new Map<string, KeyedEntry>();
  const entriesByAmount = new Map<string, KeyedEntry[]>();
  for (const sequence of groupIntoSequences(statements)) {
    const sequenceKeys = new Set(sequence.map(({ key }) => key));
    const newEntries = sequence.filter(({ key }) => !uniqueEntries.has(key));
    const candidates = [...Map.groupBy(newEntries, buildAmountKey).keys()]
      .flatMap(
        (amountKey) =>
          entriesByAmount.get(amountKey)?.slice(-sequence.length - EXTRA_CANDIDATES) ??
          [],
      )
      .filter(({ key }) => !sequenceKeys.has(key));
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
