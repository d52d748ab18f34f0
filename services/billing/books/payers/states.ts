import { stateMachine } from "#shared/states";

/**
 * The allowed status changes of a receipt, which is a manually recorded payment. `reversed` means that it was recorded
 * by mistake, or that the payment bounced.
 */
export const receiptStates = stateMachine(["booked"], {
  booked: ["reversed"],
  reversed: ["booked"],
});
