/**
 * Makes a consumer's batches (events that share a transaction) smaller after a batch was aborted, and lets them grow
 * again. This affects only the speed, never the result.
 */
import type { BatchEnded } from "../../base/mongo/batching/batch.ts";

/**
 * An aborted batch (several events in one transaction) lowers the limit of handler calls per batch. Each commit then
 * raises the limit again by this factor. If all events write the same documents, about one transaction in 25 is
 * aborted. If few do, batches are back at their full size after 140 commits.
 */
const GROWTH_FACTOR = 1.03;
const MAX_CALLS = 1_000;

/** Learns from aborted batches how many handlers can share a transaction, and which handlers need their own. */
export class BatchBackoff {
  /** The maximum number of handler calls in one batch. Handlers with the option `pure` may exceed it. */
  maxCalls = MAX_CALLS;
  /**
   * The handlers that have called a Moleculer action. They get their own transaction, because a call can't be rolled
   * back with the batch.
   */
  readonly actionCallers = new Set<unknown>();

  ended({ member: handlerIndex, handler, reason }: BatchEnded): void {
    if (reason === "call") this.actionCallers.add(handler);
    else this.maxCalls = Math.max(1, Math.min(this.maxCalls, handlerIndex));
  }

  committed(): void {
    this.maxCalls = Math.min(MAX_CALLS, this.maxCalls * GROWTH_FACTOR);
  }
}
