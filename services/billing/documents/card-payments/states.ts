import { stateMachine } from "#shared/states";

/**
 * The allowed status changes of a payment. A payment never returns to an earlier status. A single declined card doesn't
 * end the payment, because the payer may try another card.
 */
export const paymentStates = stateMachine(["initiated"], {
  initiated: ["requires_action", "processing", "succeeded", "failed", "cancelled"],
  requires_action: ["processing", "succeeded", "failed", "cancelled"],
  processing: ["succeeded", "failed", "cancelled"],
  succeeded: [],
  failed: [],
  cancelled: [],
});

/**
 * The allowed status changes of a refund. An operator can retry a failed refund, or record that it was paid in another
 * way. If the payer got the money through a chargeback instead, the refund is not sent but counts as `succeeded`. It
 * becomes `pending` again if the bank later reverses the chargeback.
 */
export const refundStates = stateMachine(["pending"], {
  pending: ["succeeded", "failed"],
  succeeded: ["failed", "pending"],
  failed: ["pending", "succeeded"],
});

/**
 * The allowed status changes of a dispute. No status is final, because banks revise their decisions, and a chargeback
 * can follow a closed inquiry.
 */
export const disputeStates = stateMachine(["opened"], {
  opened: ["won", "lost"],
  won: ["opened", "lost"],
  lost: ["opened", "won"],
});
