import type { Tx } from "#backbone";
import type { PaymentDoc, RefundDoc } from "./payments/model.ts";

/**
 * Hooks run in one transaction, which may be retried. A payment has credited the payer's `receivable` before `paid` is
 * called, and a refund has debited it before `refunded` is called.
 */
export interface MoneyHooks {
  /** A payment has succeeded: the invoice is issued and settled. */
  paid?: (tx: Tx<"billing">, payment: PaymentDoc) => Promise<void>;
  /** A refund was accepted, and is on its way: the credit note is issued. */
  refunded?: (tx: Tx<"billing">, payment: PaymentDoc, refund: RefundDoc) => Promise<void>;
  /**
   * A bounced debit or a lost dispute has taken `amount` of a payment back, and has debited the payer's `receivable`: the
   * invoice is open again. A negative amount gives it back, when a lost dispute is won after all.
   */
  returned?: (tx: Tx<"billing">, payment: PaymentDoc, amount: number) => Promise<void>;
  /** Somebody has deleted their account. */
  forgotten?: (tx: Tx<"billing">, userId: string) => Promise<void>;
}
