/** The state machines of the community service. Each lists the statuses that may follow a status. */
import { stateMachine } from "#shared/states";

/** The statuses of a post, comment or message. A hidden text can become visible again, but `removed` is final. */
export const contentStates = stateMachine(["visible"], {
  visible: ["hidden", "removed"],
  hidden: ["visible", "removed"],
  removed: [],
});

/**
 * The statuses of a moderation case. `approved` makes the content visible, `rejected` hides it, and `removed` removes
 * it for good. A manager can undo a rejection.
 */
export const caseStates = stateMachine(["pending"], {
  pending: ["approved", "rejected", "removed"],
  approved: [],
  rejected: ["approved"],
  removed: [],
});

/**
 * The statuses of a member's report about a text. `upheld` means that the report was justified, and `dismissed` that it
 * was not. `lapsed` means that the author removed the text before a decision.
 */
export const flagStates = stateMachine(["open"], {
  open: ["upheld", "dismissed", "lapsed"],
  upheld: ["dismissed"],
  dismissed: [],
  lapsed: [],
});
