import { stateMachine } from "#shared/states";

/** `open`: awaits a manager's decision, possibly after one was undone. `ignored`: it pays no invoice. */
export const transferStates = stateMachine(["new"], {
  new: ["matched", "open", "ignored"],
  open: ["matched", "ignored"],
  ignored: ["matched", "open"],
  matched: ["open"],
});
