/**
 * Marks the transfers of a file that must be held back from automatic matching, so that they don't pay an invoice by
 * mistake. The functions are pure.
 */
import type { Entry } from "./parsed-statement.ts";

/**
 * Why a transfer is not matched automatically.
 * - `reversal`: it reverses another payment.
 * - `reversed`: a debit in the same file reverses it.
 * - `batch`: it consists of several payments whose amounts are unknown.
 */
export type HoldReason = "reversal" | "reversed" | "batch";

/**
 * Builds the keys by which a reversal is paired with its credit. The two must have the same amount, and either the same
 * IBAN or the same text.
 */
const buildMatchKeys = ({ amount, currency, iban, text }: Entry): string[] =>
  [iban, text]
    .filter(Boolean)
    .map((detail) => `${Math.abs(amount)} ${currency} ${detail}`);

/**
 * Returns the credits, with the reason in `held` on each credit that must not be matched automatically.
 * @param reversals the debits of the same file that reverse a credit
 */
export function markHeldCredits<T extends Entry>(
  credits: readonly T[],
  reversals: readonly Entry[],
): (T & { held?: HoldReason })[] {
  const lastReversalDayByKey = new Map<string, string>();
  for (const reversal of reversals)
    for (const key of buildMatchKeys(reversal)) {
      const day = reversal.day ?? "9999";
      if (day > (lastReversalDayByKey.get(key) ?? "")) lastReversalDayByKey.set(key, day);
    }
  const findHoldReason = (credit: T): HoldReason | undefined => {
    if (credit.reversal) return "reversal";
    if (credit.unsplit) return "batch";
    const isReversed = (key: string) =>
      (lastReversalDayByKey.get(key) ?? "") >= (credit.day ?? "");
    return buildMatchKeys(credit).some(isReversed) ? "reversed" : undefined;
  };
  return credits.map((credit) => {
    const held = findHoldReason(credit);
    return held ? { ...credit, held } : credit;
  });
}

/**
 * Sets `held` on the debits that are reversals, which keeps them from being booked as money spent. Such a debit stays
 * open until it is paired with the credit that it reverses, or until a manager decides about it.
 */
export const markHeldDebits = <T extends Entry>(
  debits: readonly T[],
): (T & { held?: HoldReason })[] =>
  debits.map((debit) => (debit.reversal ? { ...debit, held: "reversal" } : debit));
