/** Decides what a transfer pays, and whether the ledger has it already. Pure. */

import type { TransferDoc } from "../bank-files/model.ts";
import { daysFrom } from "../basics/days.ts";
import type { Debt } from "../payers/book.ts";
import { type Expected, nearTo, SAME_DAYS } from "./expected.ts";

/** The share of one account in a transfer. */
export interface Part {
  accountId: string;
  /** Minor units, above 0. */
  amount: number;
  /** What it pays before the account's oldest debts. */
  invoiceIds: string[];
}

export interface Clues {
  /** The invoices whose reference or number is in the text, in its order; also paid and void ones. */
  named: readonly Debt[];
  /** The accounts that the evidence points to. */
  accountIds: readonly string[];
  /** The open debts of those accounts. */
  debts: readonly Debt[];
}

export const openOf = (debts: readonly Debt[]): number =>
  debts.reduce((sum, { open }) => sum + Math.max(0, open), 0);
const idsOf = (debts: readonly Debt[]): string[] => debts.map(({ target }) => target.id);

/**
 * By the invoices in the text, else by a known IBAN. An invoice that the amount fits exactly is paid first. A transfer
 * that names invoices of several payers is divided only if it pays exactly those.
 */
export function partsOf(
  amount: number,
  { named, accountIds, debts }: Clues,
): Part[] | undefined {
  const fitting = (named.length > 0 ? named : debts).filter(
    ({ open, target }) => open === amount && target.type === "invoice",
  );
  const first = fitting.length === 1 ? fitting : [];
  if (named.length === 0) {
    const [accountId, ...others] = accountIds;
    return accountId && others.length === 0
      ? [{ accountId, amount, invoiceIds: idsOf(first) }]
      : undefined;
  }
  const parts = [
    ...Map.groupBy([...new Set([...first, ...named])], (one) => one.accountId),
  ].map(([accountId = "", some]) => ({
    accountId,
    amount: openOf(some),
    invoiceIds: idsOf(some),
  }));
  if (parts.length === 1) return parts.map((part) => ({ ...part, amount }));
  return openOf(named) === amount ? parts.filter((part) => part.amount > 0) : undefined;
}

/** `same`: the ledger has the transfer already. `unsure`: it may have. undefined: it is other money. */
export type Twin = { same: Expected } | "unsure" | undefined;

/** Compares a credit with the receipts that a manager has recorded for its payers. */
export function twinOfCredit(
  transfer: TransferDoc,
  parts: readonly Part[],
  named: readonly Debt[],
  expected: readonly Expected[],
): Twin {
  const { amount } = transfer;
  const near = nearTo(transfer, expected).filter((one) =>
    parts.some(({ accountId }) => accountId === one.accountId),
  );
  const close = near.filter(
    ({ day }) => Math.abs(daysFrom(day, transfer.day)) <= SAME_DAYS,
  );
  const same = close.find((one) => one.amount === amount && one.isTransfer);
  // If the invoices that it names still lack that much, it may be a second payment.
  if (same && parts.length === 1 && openOf(named) < amount) return { same };
  const sums = [
    near.reduce((sum, one) => sum + one.amount, 0),
    ...near.map((one) => one.amount),
  ];
  return close.length > 0 || sums.includes(amount) ? "unsure" : undefined;
}

/** Compares a debit with repayments, payouts and refunds. The amount alone is no proof, except of a whole run. */
export function twinOfDebit(transfer: TransferDoc, expected: readonly Expected[]): Twin {
  const { amount, iban } = transfer;
  const equal = nearTo(transfer, expected).filter((one) => one.amount === amount);
  const same = equal.find(({ kind, ibans }) =>
    iban === null ? kind === "payout" && ibans.length === 0 : ibans.includes(iban),
  );
  if (same) return { same };
  // A payout went to the account that its run names; a payer may have another one.
  return equal.some(({ kind }) => iban === null || kind !== "payout")
    ? "unsure"
    : undefined;
}
