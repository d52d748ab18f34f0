import { stateMachine } from "#shared/states";

/**
 * `open`: awaits a manager's decision, possibly after one was undone. `ignored`: a credit that is no payer's. `outgoing`:
 * a debit that is no payer's. `returned`: a credit that the bank has taken back.
 */
export const transferStates = stateMachine(["new"], {
  new: ["matched", "open", "ignored", "outgoing"],
  open: ["matched", "ignored", "outgoing", "returned"],
  ignored: ["matched", "open", "returned"],
  outgoing: ["matched", "open"],
  matched: ["open", "returned"],
  returned: ["open", "matched"],
});
