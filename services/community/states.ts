/** State machines of community. */
import { stateMachine } from "#shared/states";

/** For posts, comments and messages. `removed` is final. */
export const content = stateMachine(["visible"], {
  visible: ["hidden", "removed"],
  hidden: ["visible", "removed"],
  removed: [],
});

/** For moderation cases. approved shows the content again, rejected keeps it hidden, removed deletes it. */
export const moderationCase = stateMachine(["pending"], {
  pending: ["approved", "rejected", "removed"],
  approved: [],
  rejected: [],
  removed: [],
});

/** For reports: justified, not justified, or the content was removed before a decision. */
export const flag = stateMachine(["open"], {
  open: ["upheld", "dismissed", "lapsed"],
  upheld: [],
  dismissed: [],
  lapsed: [],
});
