import { stateMachine } from "#shared/states";

/**
 * A payment only moves forwards, and its provider decides the outcome. A declined card is not final: the payer may try
 * another until the payment expires.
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
 * A failed refund is sent again by an operator, or paid in another way. One for which a lost dispute stood in is sent
 * when that is won after all.
 */
export const refundStates = stateMachine(["pending"], {
  pending: ["succeeded", "failed"],
  succeeded: ["failed", "pending"],
  failed: ["pending", "succeeded"],
});

/** Banks revise their decisions, and a closed inquiry can be followed by a chargeback. */
export const disputeStates = stateMachine(["opened"], {
  opened: ["won", "lost"],
  won: ["opened", "lost"],
  lost: ["opened", "won"],
});
