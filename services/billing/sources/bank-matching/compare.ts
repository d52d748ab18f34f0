/**
 * Decides whether a bank transfer is the same money as an outstanding record, or pays an open bill. The functions are
 * pure.
 */
import type { Debt } from "../../books/payers/book.ts";
import { isSameName, splitName } from "../../books/payers/name-words.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { countDaysBetween } from "../../documents/basics/days.ts";
import { isExactPayment, listBillReferences } from "../job-bills/debits.ts";
import { sumUnpaidAmounts } from "./matching.ts";
import type { Candidate, OpenBill } from "./outstanding.ts";

/** The days within which two equal payments of one payer are taken for one. Three days cover a weekend. */
export const SAME_PAYMENT_DAYS = 3;
/** The days within which an equal amount is a sign. It is less than half a month, because most payments are monthly. */
const NEARBY_DAYS = 14;

/** The payers that a credit's details point to, and the invoices that its text names. */
export interface Payers {
  accountIds: readonly string[];
  namedInvoices: readonly Debt[];
}

export const countDaysApart = (a: { day: string }, b: { day: string }): number =>
  Math.abs(countDaysBetween(a.day, b.day));

export const hasSameDirection = (transfer: TransferDoc, candidate: Candidate): boolean =>
  candidate.currency === transfer.currency && candidate.amount * transfer.amount > 0;

const wordsByParty = new WeakMap<TransferDoc | Candidate, string[]>();
/** Splits a name only once, because each transfer is compared with each candidate. */
const getWords = (party: TransferDoc | Candidate, name: string): string[] =>
  wordsByParty.getOrInsertComputed(party, () => splitName(name));

/** Returns whether the transfer has the party's name. An export without a column for names has it in the text. */
function hasName(transfer: TransferDoc, candidate: Candidate): boolean {
  const [{ name, text }, { partyName }] = [transfer, candidate];
  if (!partyName) return false;
  const words = getWords(candidate, partyName);
  const transferWords = getWords(transfer, name || text);
  const commonCount = words.filter((word) => transferWords.includes(word)).length;
  if (name) return (commonCount > 0 || words.length === 0) && isSameName(name, partyName);
  return words.length > 0 && commonCount === words.length;
}

const canCompareParties = (
  { iban, name }: TransferDoc,
  { ibans, partyName }: Candidate,
): boolean => Boolean((iban && ibans?.length) || (name && partyName));

/** `same` is certain enough to confirm a record without a question, and `possible` needs a manager's answer. */
type Likeness = "same" | "possible" | "other";

/**
 * Applies the windows of days. They limit only what is confirmed automatically, and what an equal amount alone can
 * show. Every other sign counts at any distance.
 */
function measure(transfer: TransferDoc, candidate: Candidate) {
  const days = countDaysApart(transfer, candidate);
  const isEqual = candidate.amount === transfer.amount;
  const canConfirm = isEqual && !candidate.isCheque;
  const confirmDays = transfer.amount > 0 ? SAME_PAYMENT_DAYS : NEARBY_DAYS;
  return {
    isEqual,
    canConfirm,
    canConfirmByParty: canConfirm && days <= confirmDays,
    isNear: days <= (isEqual ? NEARBY_DAYS : SAME_PAYMENT_DAYS),
  };
}

/** A payer's credit may be their outstanding receipt, unless it is for an open invoice that the receipt has not paid. */
function compareWithReceipt(
  credit: TransferDoc,
  receipt: Candidate,
  { accountIds, namedInvoices }: Payers,
): Likeness {
  if (!accountIds.includes(receipt.accountId ?? "")) return "other";
  const { canConfirmByParty, isNear } = measure(credit, receipt);
  const unpaidAmount = sumUnpaidAmounts(namedInvoices);
  // If the named invoices still have this amount left to pay, the credit may be a second payment.
  if (canConfirmByParty && accountIds.length === 1 && unpaidAmount < credit.amount)
    return "same";
  const paysOtherInvoice =
    unpaidAmount > 0 &&
    !namedInvoices.some(({ target }) => receipt.invoiceIds?.includes(target.id));
  return paysOtherInvoice && !isNear ? "other" : "possible";
}

/** The signs are a bill's reference, the other party's IBAN or name, and the amount, unless it is a stranger's. */
function compareSigns(transfer: TransferDoc, candidate: Candidate): Likeness {
  const { amount, iban, text } = transfer;
  const { reference = "", ibans = [] } = candidate;
  const { isEqual, canConfirm, canConfirmByParty, isNear } = measure(transfer, candidate);
  if (listBillReferences(text).includes(reference))
    return canConfirm ? "same" : "possible";
  const hasIban = ibans.includes(iban ?? "");
  // The debit for the sum of a payout run has no IBAN.
  const hasRecipient = hasIban || (iban === null && candidate.isTotal);
  if (canConfirmByParty && amount < 0 && hasRecipient) return "same";
  if (hasIban || hasName(transfer, candidate)) return "possible";
  return isEqual && (isNear || !canCompareParties(transfer, candidate))
    ? "possible"
    : "other";
}

/**
 * Compares a transfer with an outstanding record or an open bill.
 * @param payers given for a credit whose payers are known
 */
export function compare(
  transfer: TransferDoc,
  candidate: Candidate,
  payers?: Payers,
): Likeness {
  const { day } = transfer;
  const { from = day, to = day } = candidate;
  if (!hasSameDirection(transfer, candidate) || day < from || day > to) return "other";
  return payers
    ? compareWithReceipt(transfer, candidate, payers)
    : compareSigns(transfer, candidate);
}

/**
 * Looks for the outstanding record that a transfer confirms.
 * @returns the nearest record that is certainly the same money, or "recorded" if a manager must be asked
 */
export function findRecord(
  transfer: TransferDoc,
  records: readonly Candidate[],
  payers?: Payers,
): Candidate | "recorded" | undefined {
  const { same = [], possible } = Object.groupBy(records, (record) =>
    compare(transfer, record, payers),
  );
  same.sort((a, b) => countDaysApart(transfer, a) - countDaysApart(transfer, b));
  return same[0] ?? (possible && "recorded");
}

/**
 * Looks for the open bill that a debit pays.
 * @returns the bill that the debit settles automatically, or "bill" if a manager must be asked
 */
export const findBill = (
  debit: TransferDoc,
  bills: readonly OpenBill[],
): OpenBill | "bill" | undefined =>
  bills.find(({ bill, ibans }) => isExactPayment(debit, bill, ibans?.[0])) ??
  (bills.some((bill) => compare(debit, bill) !== "other") ? "bill" : undefined);
