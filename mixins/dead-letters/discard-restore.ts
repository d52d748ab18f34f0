/** Computes how discarding or restoring changes a dead letter, both for single dead letters and for bulk operations. */
import type { Change } from "./change.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { nextStatus } from "./model.ts";

/**
 * Returns the change that discards a dead letter.
 * @throws DeadLetterStateError unless the dead letter is open
 */
export const decideDiscard = (deadLetter: DeadLetter, reason: string): Change => ({
  set: { status: nextStatus(deadLetter.status, "discard"), reason },
  step: "discarded",
  detail: { reason },
});

/**
 * Returns the change that opens a discarded dead letter again.
 * @throws DeadLetterStateError unless the dead letter is discarded
 */
export const decideRestore = (deadLetter: DeadLetter): Change => ({
  set: { status: nextStatus(deadLetter.status, "restore"), reason: null },
  step: "restored",
  detail: { discardedBecause: deadLetter.reason },
});
