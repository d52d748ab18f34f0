/**
 * Handles the disputes that an earlier release has booked, which have no `chargeback`. They can't be converted without
 * the payment provider's balance changes. The functions are pure.
 */
import { disputeReserve } from "../../books/ledger/accounts.ts";
import { buildCardEntry, getClearingAccount } from "../../books/ledger/card-entries.ts";
import { credit, debit, type Entry } from "../../books/ledger/postings.ts";
import type { PaymentDoc, ProviderAccount } from "../../documents/card-payments/model.ts";

/** Returns whether a lost dispute is already booked as a refund, and so must not be booked again. */
export const isBookedAsRefund = ({ dispute, chargeback }: PaymentDoc): boolean =>
  !chargeback && dispute === "lost";

/**
 * Returns the entry that undoes the reserve of an open dispute, because the payment provider's actual balance changes
 * replace that reserve. The list is empty for a dispute that has a `chargeback`.
 */
export function undoEstimatedReserve(
  payment: PaymentDoc,
  providerAccount: ProviderAccount,
): Entry[] {
  const { _id, dispute, chargeback, disputedAmount = 0 } = payment;
  if (chargeback || dispute !== "opened") return [];
  const lines = [
    debit(getClearingAccount(providerAccount), disputedAmount),
    credit(disputeReserve, disputedAmount),
  ];
  return [buildCardEntry(payment, `dispute.restated/${_id}`, lines)];
}
