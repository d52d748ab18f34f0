/** Hooks that let each part of billing join the transaction of a payment or refund. */
import type { Db } from "mongodb";
import type { Tx } from "../../mixins/outbox/transaction.ts";
import { bookHooks } from "./books/on-paid.ts";
import { invoicingHooks } from "./invoicing/on-paid.ts";
import type { PaymentDoc, RefundDoc } from "./payments/model.ts";
import { payoutHooks } from "./payouts/on-paid.ts";

/**
 * Hooks run in one transaction, which may be retried. A payment has credited the payer's `receivable` before `paid` is
 * called, and a refund has debited it before `refunded` is called.
 */
export interface MoneyHooks {
  /** A payment has succeeded: the invoice is issued and settled. */
  paid?: (tx: Tx<"billing">, payment: PaymentDoc) => Promise<void>;
  /** A refund was accepted, and is on its way: the credit note is issued. */
  refunded?: (tx: Tx<"billing">, payment: PaymentDoc, refund: RefundDoc) => Promise<void>;
  /** Somebody has deleted their account. */
  forgotten?: (tx: Tx<"billing">, userId: string) => Promise<void>;
  /** Returns a person's records for their data export. */
  exported?: (db: Db, userId: string) => Promise<object[]>;
}

const HOOKS: readonly MoneyHooks[] = [invoicingHooks, payoutHooks, bookHooks];

export async function onPaid(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  for (const { paid } of HOOKS) await paid?.(tx, payment);
}

export async function onRefunded(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  refund: RefundDoc,
): Promise<void> {
  for (const { refunded } of HOOKS) await refunded?.(tx, payment, refund);
}

export async function onForgotten(tx: Tx<"billing">, userId: string): Promise<void> {
  for (const { forgotten } of HOOKS) await forgotten?.(tx, userId);
}

export async function exportedOf(
  db: Db,
  userId: string,
): Promise<{ invoices: object[]; payouts: object[] }> {
  const [invoices = [], payouts = []] = await Promise.all(
    HOOKS.map(({ exported }) => exported?.(db, userId)),
  );
  return { invoices, payouts };
}
