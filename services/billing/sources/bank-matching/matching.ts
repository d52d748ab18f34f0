/** Decides which invoices a bank transfer pays. The functions are pure. */
import type { Debt } from "../../books/payers/book.ts";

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
