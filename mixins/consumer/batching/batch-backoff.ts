/** Keeps a consumer from giving up batch after batch. It decides only how fast events are handled, never their result. */
import type { BatchEnded } from "../../mongo/batching/batch.ts";

/**
 * Each commit raises `calls` by this factor. If all events touch the same documents, one transaction in 25 is then given up. If
 * few do, batches are full again after 140 commits.
 */
const GROWTH = 1.03;
const MOST = 1_000;

/** What batches that were given up have shown about the handlers (`mongo/batching/batch.ts`). */
export class BatchBackoff {
  /** Once a batch has this many calls of handlers, only pure handlers may add further calls. */
  calls = MOST;
  /** Handlers that call actions, and so run by themselves. */
  readonly calling = new Set<unknown>();

  ended({ member, handler, reason }: BatchEnded): void {
    if (reason === "call") this.calling.add(handler);
    else this.calls = Math.max(1, Math.min(this.calls, member));
  }

  committed(): void {
    this.calls = Math.min(MOST, this.calls * GROWTH);
  }
}
