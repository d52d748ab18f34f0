import { stateMachine } from "../../../mixins/kit/states.ts";

/** An issued run returns to `draft` when drafts for more units are added. */
export const runStates = stateMachine(["draft"], {
  draft: ["issuing"],
  issuing: ["issued"],
  issued: ["draft"],
});
