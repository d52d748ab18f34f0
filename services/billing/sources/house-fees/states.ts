import { stateMachine } from "#shared/states";

/**
 * The allowed status changes of a fee run, which is one period's batch of invoices. A finished run returns to `draft`
 * when drafts are added. `cancelled` means that all its invoices were discarded or credited.
 */
export const runStates = stateMachine(["draft"], {
  draft: ["issuing", "issued", "crediting", "cancelled"],
  issuing: ["issued", "crediting", "cancelled"],
  issued: ["draft", "crediting"],
  crediting: ["cancelled"],
  cancelled: ["draft"],
});
