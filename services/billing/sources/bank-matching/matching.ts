/**
 * Decides which invoices a bank transfer pays, and whether the transfer is the same money as a payment that was
 * recorded earlier. The functions are pure.
 */

import type { Debt } from "../../books/payers/book.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { countDaysBetween } from "../../documents/basics/days.ts";
import { listBillReferences } from "../job-bills/debits.ts";
import {
  filterNearbyPayments,
  type RecordedPayment,
  SAME_PAYMENT_DAYS,
} from "./recorded-payments.ts";

/** The part of a bank transfer that goes to one payer account. */
export interface TransferPart {
  accountId: string;
  /** The part's amount in minor units. It is always positive. */
  amount: number;
  /** The invoices that this part pays first. Any remainder pays the account's oldest debts. */
  invoiceIds: string[];
}

export interface SplitInput {
  /**
   * The invoices whose reference or number is in the transfer's text, including paid and void invoices. Those named by
   * a reference come first.
   */
  namedInvoices: readonly Debt[];
  /** The ids of the payer accounts that the transfer's details point to. */
  accountIds: readonly string[];
  /** The open debts of the payer account that the transfer points to. */
  debts: readonly Debt[];
}

export const sumUnpaidAmounts = (debts: readonly Debt[]): number =>
  debts.reduce((sum, { open }) => sum + Math.max(0, open), 0);
const listDebtIds = (debts: readonly Debt[]): string[] =>
  debts.map(({ target }) => target.id);

/**
 * Divides a transfer among payer accounts. If its text names invoices, it goes to their payers, but to several payers
 * only if the amount is exactly the invoices' unpaid total. If it names none, it goes to the single account in
 * `accountIds`. An invoice is paid first if it alone has exactly the transfer's amount left to pay.
 * @returns undefined if a manager has to decide
 */
export function splitTransfer(
  amount: number,
  { namedInvoices, accountIds, debts }: SplitInput,
): TransferPart[] | undefined {
  const exactInvoices = (namedInvoices.length > 0 ? namedInvoices : debts).filter(
    ({ open, target }) => open === amount && target.type === "invoice",
  );
  const preferredInvoices = exactInvoices.length === 1 ? exactInvoices : [];
  if (namedInvoices.length === 0) {
    const [accountId, ...otherAccountIds] = accountIds;
    return accountId && otherAccountIds.length === 0
      ? [{ accountId, amount, invoiceIds: listDebtIds(preferredInvoices) }]
      : undefined;
  }
  const parts = [
    ...Map.groupBy(
      [...new Set([...preferredInvoices, ...namedInvoices])],
      (debt) => debt.accountId,
    ),
  ].map(([accountId = "", accountDebts]) => ({
    accountId,
    amount: sumUnpaidAmounts(accountDebts),
    invoiceIds: listDebtIds(accountDebts),
  }));
  if (parts.length === 1) return parts.map((part) => ({ ...part, amount }));
  return sumUnpaidAmounts(namedInvoices) === amount
    ? parts.filter((part) => part.amount > 0)
    : undefined;
}

/**
 * Says whether a transfer duplicates a payment that was recorded earlier: `{ samePayment }` if it does, "unsure" if it
 * may, and undefined if it does not.
 */
export type DuplicateCheck = { samePayment: RecordedPayment } | "unsure" | undefined;

const isWithinSamePaymentDays = (
  transfer: TransferDoc,
  { day }: RecordedPayment,
): boolean => Math.abs(countDaysBetween(day, transfer.day)) <= SAME_PAYMENT_DAYS;

/** Checks whether a credit is the same money as a receipt that a manager has recorded for one of the credit's payers. */
export function findRecordedCredit(
  transfer: TransferDoc,
  parts: readonly TransferPart[],
  namedInvoices: readonly Debt[],
  recordedPayments: readonly RecordedPayment[],
): DuplicateCheck {
  const { amount } = transfer;
  const nearbyPayments = filterNearbyPayments(transfer, recordedPayments).filter(
    (payment) => parts.some(({ accountId }) => accountId === payment.accountId),
  );
  const closestPayments = nearbyPayments.filter((payment) =>
    isWithinSamePaymentDays(transfer, payment),
  );
  const samePayment = closestPayments.find(
    (payment) => payment.amount === amount && payment.isTransfer,
  );
  // If the named invoices still have at least this amount left to pay, the transfer may be a second payment, so it does
  // not count as a certain duplicate.
  if (samePayment && parts.length === 1 && sumUnpaidAmounts(namedInvoices) < amount)
    return { samePayment };
  const candidateAmounts = [
    nearbyPayments.reduce((sum, payment) => sum + payment.amount, 0),
    ...nearbyPayments.map((payment) => payment.amount),
  ];
  return closestPayments.length > 0 || candidateAmounts.includes(amount)
    ? "unsure"
    : undefined;
}

/**
 * Checks whether a debit duplicates a recorded repayment, payout, refund or bill. For a certain duplicate, both the
 * amount and the IBAN must match. A debit without an IBAN can instead match the total of a payout run (one batch of payouts to
 * service providers). The reference of a recorded or unpaid bill decides alone, because a firm's bills often have the
 * same amount. Any other reference may be mistyped, and so doesn't count.
 */
export function findRecordedDebit(
  transfer: TransferDoc,
  recordedPayments: readonly RecordedPayment[],
  unpaidBills: readonly { reference: string }[] = [],
): DuplicateCheck {
  const { amount, iban } = transfer;
  const nearbyPayments = filterNearbyPayments(transfer, recordedPayments);
  const equalPayments = nearbyPayments.filter((payment) => payment.amount === amount);
  const references = listBillReferences(transfer.text);
  const isNamed = ({ reference = "" }): boolean => references.includes(reference);
  const bill = equalPayments.find(isNamed);
  if (bill) return { samePayment: bill };
  if (nearbyPayments.some(isNamed)) return "unsure";
  if (unpaidBills.some(isNamed)) return undefined;
  const samePayment = equalPayments.find(({ kind, ibans }) =>
    iban === null ? kind === "payout" && ibans.length === 0 : ibans.includes(iban),
  );
  if (samePayment) return { samePayment };
  // The amount matches but the IBAN doesn't. That rules out a payout to a service provider, because the payout's IBAN
  // is known exactly. For other payments the result is "unsure", because a payer may have a second bank account.
  if (equalPayments.some(({ kind }) => iban === null || kind !== "payout"))
    return "unsure";
  // The IBAN matches but the amount doesn't. A payment that was recorded by hand may have been made with a discount, in
  // parts, or together with another one.
  return nearbyPayments.some(
    (payment) =>
      payment.kind !== "payout" &&
      payment.ibans.includes(iban ?? "") &&
      isWithinSamePaymentDays(transfer, payment),
  )
    ? "unsure"
    : undefined;
}
