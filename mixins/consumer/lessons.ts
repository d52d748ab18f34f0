/** Keeps a consumer from giving up batch after batch. It decides only how fast events are handled, never their result. */
import type { BatchEnded } from "../mongo/batch.ts";
import type { Lessons } from "./buffer.ts";

/** If all events overlap, one transaction in 25 is given up. If few do, batches are full again after 140. */
const GROWTH = 1.03;
const MOST = 1_000;

export class BatchLessons implements Lessons {
  calls = MOST;
  readonly calling = new Set<unknown>();

  ended({ member, handler, reason }: BatchEnded): void {
    if (reason === "call") this.calling.add(handler);
    else this.calls = Math.max(1, Math.min(this.calls, member));
  }

  committed(): void {
    this.calls = Math.min(MOST, this.calls * GROWTH);
  }
}
