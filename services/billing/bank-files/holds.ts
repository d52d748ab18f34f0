/** Finds the credits that must not pay an invoice until a person has looked at them. Pure. */
import type { Entry } from "./credit.ts";

/** `reversal`: it takes back another payment. `reversed`: its file takes it back. `batch`: it is several payments. */
export type Hold = "reversal" | "reversed" | "batch";

/** A reversal has the amount of its credit, and names the same payer or repeats its text. */
const marksOf = ({ amount, currency, iban, text }: Entry): string[] =>
  [iban, text].filter(Boolean).map((mark) => `${Math.abs(amount)} ${currency} ${mark}`);

/** @param reversals the debits of the same file that take back a credit */
export function withHolds<T extends Entry>(
  credits: readonly T[],
  reversals: readonly Entry[],
): (T & { held?: Hold })[] {
  const reversedOn = new Map<string, string>();
  for (const reversal of reversals)
    for (const mark of marksOf(reversal)) {
      const day = reversal.day ?? "9999";
      if (day > (reversedOn.get(mark) ?? "")) reversedOn.set(mark, day);
    }
  const holdOf = (credit: T): Hold | undefined => {
    if (credit.reversal) return "reversal";
    if (credit.unsplit) return "batch";
    const isReversed = (mark: string) =>
      (reversedOn.get(mark) ?? "") >= (credit.day ?? "");
    return marksOf(credit).some(isReversed) ? "reversed" : undefined;
  };
  return credits.map((credit) => {
    const held = holdOf(credit);
    return held ? { ...credit, held } : credit;
  });
}

/** A reversal is never outgoing money: it waits for the credit that it takes back. */
export const debitsWithHolds = <T extends Entry>(
  debits: readonly T[],
): (T & { held?: Hold })[] =>
  debits.map((debit) => (debit.reversal ? { ...debit, held: "reversal" } : debit));
