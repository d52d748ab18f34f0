/**
 * Buffers a consumer's decoded messages, and decides when they start and which of them share a transaction (a batch).
 * If a batch fails, its messages return to the buffer, and are then handled in smaller batches or alone.
 */
import type { Backbone } from "../../backbone.ts";
import { BatchEnded } from "../../base/mongo/batching/batch.ts";
import { HandlerTimeoutError } from "../../base/util/errors/errors.ts";
import { isServiceUnavailable } from "../../base/util/errors/failure.ts";
import { runDetached } from "../../base/util/process/async-context.ts";
import type { ConsumerMeter } from "../consumer-meter.ts";
import type { WorkItem } from "../work-item.ts";
import { BatchBackoff } from "./batch-backoff.ts";
import {
  type BatchLimits,
  type BatchPlan,
  computeLingerMs,
  takeNextBatch,
} from "./next-batch.ts";

interface SchedulerOptions {
  readonly backbone: Backbone;
  readonly meter: ConsumerMeter;
  readonly isOrdered: boolean;
  /** Returns false while the consumer is stopped or paused. */
  mayStart(): boolean;
  /** Returns false if the message's channel has closed, so that RabbitMQ has requeued the message. */
  isLive(item: WorkItem): boolean;
  isOutage(error: unknown): Promise<boolean>;
  /** Runs a task that the consumer's `stop` waits for, and calls `dispatch` afterwards. */
  track(task: () => Promise<void>): Promise<void>;
  /** Handles the messages in one transaction, and returns those that still have to be handled. */
  runBatch(items: readonly WorkItem[]): Promise<readonly WorkItem[]>;
  /** Handles one message in its own transaction, and deals with its failure. */
  runSingle(item: WorkItem): Promise<void>;
}

const LIMITS: BatchLimits = {
  maxBatchSize: 64,
  maxSharedBatches: 2,
  minParallelBatchSize: 32,
  maxSingles: 32,
};
const UNBATCHED_LIMITS: BatchLimits = { ...LIMITS, maxBatchSize: 1, maxSharedBatches: 1 };
/**
 * A transaction that runs longer than this counts as slow. It then stops counting towards the limit of concurrent
 * batches, so that other messages can start.
 */
const SLOW_TRANSACTION_MS = 1_000;

export class BatchScheduler {
  readonly #options: SchedulerOptions;
  readonly #buffer: WorkItem[] = [];
  #runningBatches: readonly BatchPlan<WorkItem>[] = [];
  #dispatchImmediate: NodeJS.Immediate | undefined;
  #dispatchTimer: NodeJS.Timeout | undefined;
  readonly #onSlotAvailable = (isOverdue: boolean): void => this.dispatch(isOverdue);
  readonly #backoff = new BatchBackoff();

  constructor(options: SchedulerOptions) {
    this.#options = options;
  }

  get buffer(): readonly WorkItem[] {
    return this.#buffer;
  }

  get runningBatches(): readonly BatchPlan<WorkItem>[] {
    return this.#runningBatches;
  }

  add(item: WorkItem): void {
    this.#buffer.push(item);
    // Processing starts after `setImmediate`, so that messages from the same socket read can share a transaction.
    this.#dispatchImmediate ??= setImmediate(() => {
      this.#dispatchImmediate = undefined;
      this.dispatch();
    });
  }

  /** Empties the buffer, and returns its messages. */
  takeAll(): WorkItem[] {
    return this.#buffer.splice(0);
  }

  stop(): void {
    clearTimeout(this.#dispatchTimer);
  }

  /**
   * Starts transactions for the buffered messages. The services of a node share a limited number of transaction slots.
   * @param isOverdue true if this consumer has waited too long for a slot. Its first transaction then starts even if
   * all slots are taken.
   * @param mayWaitForBatch if false, messages don't wait for a larger batch
   */
  dispatch(isOverdue = false, mayWaitForBatch = true): void {
    const { slots, settings, retryClock } = this.#options.backbone;
    const limits = settings.plain ? UNBATCHED_LIMITS : LIMITS;
    // RabbitMQ delivers at most `prefetch` unacknowledged messages, so a larger batch would never fill.
    const fullBatchSize = Math.min(limits.maxBatchSize, settings.prefetch);
    while (this.#options.mayStart() && this.#buffer.length > 0) {
      const now = retryClock();
      const lingerMs = computeLingerMs(this.#buffer, fullBatchSize, performance.now());
      if (mayWaitForBatch && lingerMs > 0) return this.#dispatchAfter(lingerMs);
      const areSlotsTaken =
        slots.taken &&
        !isOverdue &&
        !this.#buffer.some(({ handler }) => handler?.interactive);
      const plan = takeNextBatch(this.#buffer, this.#runningBatches, limits, {
        taken: areSlotsTaken,
        now,
        isOrdered: this.#options.isOrdered,
        backoff: this.#backoff,
      });
      if (!plan) {
        // Nothing can start now. This method runs again when a transaction ends, a slot becomes free, or a delayed
        // message is due.
        if (areSlotsTaken) slots.wait(this.#onSlotAvailable);
        return this.#dispatchWhenDue(now);
      }
      isOverdue = false;
      this.#runningBatches = [...this.#runningBatches, plan];
      void runDetached(() => this.#options.track(() => this.#runPlan(plan)));
    }
  }

  #dispatchWhenDue(now: number): void {
    const waits = this.#buffer.flatMap(({ dueAt = 0 }) =>
      dueAt > now ? dueAt - now : [],
    );
    if (waits.length > 0) this.#dispatchAfter(Math.min(...waits));
  }

  #dispatchAfter(ms: number): void {
    clearTimeout(this.#dispatchTimer);
    this.#dispatchTimer = setTimeout(() => this.dispatch(), ms);
  }

  async #runPlan(plan: BatchPlan<WorkItem>): Promise<void> {
    let releaseSlot =
      plan.kind === "shared" ? this.#options.backbone.slots.begin() : undefined;
    const slowTimer = setTimeout(() => {
      plan.kind = "single";
      releaseSlot?.();
      releaseSlot = undefined;
      this.dispatch();
    }, SLOW_TRANSACTION_MS);
    try {
      await this.#runBatch(plan.items);
    } finally {
      clearTimeout(slowTimer);
      this.#runningBatches = this.#runningBatches.filter(
        (runningPlan) => runningPlan !== plan,
      );
      releaseSlot?.();
    }
  }

  async #runBatch(items: readonly WorkItem[]): Promise<void> {
    let remainingItems: readonly WorkItem[] = items.filter((item) =>
      this.#options.isLive(item),
    );
    try {
      while (remainingItems.length > 1)
        remainingItems = await this.#options.runBatch(remainingItems);
    } catch (error) {
      if (error instanceof BatchEnded) this.#backoff.ended(error);
      else if (!(await this.#options.isOutage(error))) {
        this.#options.meter.counts.fallbacks++;
        for (const item of remainingItems) item.splitReason = toSplitReason(error);
      }
      return this.#returnToBuffer(remainingItems);
    }
    this.#backoff.committed();
    for (const item of remainingItems) await this.#options.runSingle(item);
  }

  /** Keeps a message in the buffer, and starts it again after this time. */
  delay(item: WorkItem, seconds: number): void {
    item.dueAt = this.#options.backbone.retryClock() + seconds * 1000;
    this.#returnToBuffer([item]);
  }

  /** Puts messages back at the front of the buffer, so that they stay ahead of later events about the same entity. */
  #returnToBuffer(items: readonly WorkItem[]): void {
    this.#buffer.unshift(...items.filter((item) => this.#options.isLive(item)));
  }
}

function toSplitReason(error: unknown): NonNullable<WorkItem["splitReason"]> {
  if (error instanceof HandlerTimeoutError) return "timed out";
  return isServiceUnavailable(error) ? "unavailable" : "failed";
}
