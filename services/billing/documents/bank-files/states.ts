import { stateMachine } from "#shared/states";

/**
 * The statuses of a bank transfer, and the allowed changes between them.
 * - `open`: the transfer waits for a manager's decision, possibly because an earlier decision was undone.
 * - `ignored`: the transfer is a credit that belongs to no payer.
 * - `outgoing`: the transfer is a debit that belongs to no payer.
 * - `returned`: the transfer is a credit that the bank has reversed.
 */
export const transferStates = stateMachine(["new"], {
  new: ["matched", "open", "ignored", "outgoing"],
  open: ["matched", "ignored", "outgoing", "returned"],
  ignored: ["matched", "open", "returned"],
  outgoing: ["matched", "open"],
  matched: ["open", "returned"],
  returned: ["open", "matched"],
});
