/** How a discard and a restore change a letter. Used for single letters and bulk operations. */
import type { Change } from "./change.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { next } from "./model.ts";

/** @throws DeadLetterStateError */
export const discarded = (letter: DeadLetter, reason: string): Change => ({
  set: { status: next(letter.status, "discard"), reason },
  step: "discarded",
  detail: { reason },
});

/** @throws DeadLetterStateError */
export const restored = (letter: DeadLetter): Change => ({
  set: { status: next(letter.status, "restore"), reason: null },
  step: "restored",
  detail: { discardedBecause: letter.reason },
});
