/** Pure helpers for matching the debits of a building's bank account with its open job bills. */
import { type Line, outgoing } from "../../books/ledger/accounts.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import type { BillDoc } from "./model.ts";

export const MATCH_BILLS_JOB_KIND = "pair-bills";

/**
 * Returns whether these ledger lines record money that has left the building's bank account, which is posted to the
 * account `outgoing`. An unpaid bill's cost is posted there too, but its entry also has a line on a `payable:` account,
 * so such entries are excluded.
 */
export const isBankDebit = (buildingId: string, lines: readonly Line[]): boolean =>
  lines.some(({ account, amount }) => account === outgoing(buildingId) && amount > 0) &&
  !lines.some(({ account }) => account.startsWith("payable:"));

/**
 * Builds the filter for the postings on the ledger account `outgoing` since the bill's job was ordered, without the
 * costs of bills and the payouts by hand. That leaves the bank debits (positive) and the settlements of bills
 * (negative), so their sum is the debited money that no bill has claimed yet.
 */
export const buildDebitFilter = ({ buildingId, currency, orderedOn }: BillDoc) => ({
  account: outgoing(buildingId),
  currency,
  day: { $gte: orderedOn },
  cause: { $not: /^(job\.cost|payout)\// },
});

/** Returns the references of bills in a bank transfer's text. A bank may have added spaces to a reference. */
export const listBillReferences = (text: string): string[] =>
  text
    .replace(/\s/g, "")
    .toUpperCase()
    .match(/JOB[0-9A-F]{8}/g) ?? [];

/**
 * Returns whether a debit settles the bill without a question. Besides the amount, the debit must have the bill's
 * reference, or no reference and the provider's IBAN. Otherwise an unrelated debit of the same amount would settle the
 * bill, and the provider would stay unpaid. A debit with the reference may also have the agreed price, because it may be
 * older than a decision that has reduced the bill.
 */
export function isExactPayment(
  { amount, currency, day, iban, text }: TransferDoc,
  bill: BillDoc,
  payeeIban: string | undefined,
): boolean {
  if (currency !== bill.currency || day < bill.orderedOn) return false;
  const references = listBillReferences(text);
  return references.length > 0
    ? references.includes(bill.reference) && [bill.amount, bill.price].includes(-amount)
    : -amount === bill.amount && iban === payeeIban;
}

/**
 * Builds the job that matches the building's open bills with its bank debits.
 * @param key identifies the change that triggers the job, so that each change creates only one job
 */
export const buildMatchBillsJob = (buildingId: string, key: string) => ({
  kind: MATCH_BILLS_JOB_KIND,
  key,
  data: { buildingId },
});

/**
 * The maximum number of debits whose combinations are tried when looking for a sum, because each further debit doubles
 * the number of combinations. Debits beyond this limit match only if they alone equal the amount.
 */
const MAX_COMBINED_DEBITS = 12;

/**
 * Returns whether any combination of the debits adds up to exactly `amount`. For example, debits of 30, 50 and 70 can
 * make 100.
 */
export function hasSubsetWithSum(
  debits: readonly { amount: number }[],
  amount: number,
): boolean {
  const sums = new Set([0]);
  for (const [index, debit] of debits.entries())
    for (const sum of index < MAX_COMBINED_DEBITS ? [...sums] : [0])
      sums.add(sum + debit.amount);
  return sums.has(amount);
}
