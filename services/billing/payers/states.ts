import { stateMachine } from "#shared/states";

/** A manually recorded payment. `reversed`: it was recorded by mistake, or it bounced. */
export const receiptStates = stateMachine(["booked"], {
  booked: ["reversed"],
  reversed: ["booked"],
});
