import { stateMachine } from "#shared/states";

/** An issued run returns to `draft` when drafts for more units are added. */
export const runStates = stateMachine(["draft"], {
  draft: ["issuing"],
  issuing: ["issued"],
  issued: ["draft"],
});
