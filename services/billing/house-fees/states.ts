import { stateMachine } from "#shared/states";

/** A run returns to `draft` when drafts are added. `cancelled`: it was discarded or credited as a whole. */
export const runStates = stateMachine(["draft"], {
  draft: ["issuing", "issued", "crediting", "cancelled"],
  issuing: ["issued", "crediting", "cancelled"],
  issued: ["draft", "crediting"],
  crediting: ["cancelled"],
  cancelled: ["draft"],
});
