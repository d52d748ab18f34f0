/** Hooks that let each part of billing join the transaction of a payment or refund. */
import type { Tx } from "#backbone";
import { bookHooks } from "./books/on-paid.ts";
import { invoicingHooks } from "./invoicing/on-paid.ts";
import type { MoneyHooks } from "./money-hooks.ts";
import { payerHooks } from "./payers/on-paid.ts";
import type { PaymentDoc, RefundDoc } from "./payments/model.ts";
import { payoutHooks } from "./payouts/on-paid.ts";

const HOOKS: readonly MoneyHooks[] = [invoicingHooks, payerHooks, payoutHooks, bookHooks];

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

export async function onReturned(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  amount: number,
): Promise<void> {
  for (const { returned } of HOOKS) await returned?.(tx, payment, amount);
}

export async function onForgotten(tx: Tx<"billing">, userId: string): Promise<void> {
  for (const { forgotten } of HOOKS) await forgotten?.(tx, userId);
}
