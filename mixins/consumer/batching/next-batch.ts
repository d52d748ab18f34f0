/**
 * Selects the buffered messages that a consumer handles next, and decides which of them share a transaction (a batch).
 * The functions do no I/O, and their only side effect is to remove the selected messages from the buffer.
 */

import { HandlerTimeoutError } from "../../base/util/errors/errors.ts";
import type { EventHandler } from "../handler.ts";
import { BatchBackoff } from "./batch-backoff.ts";

/**
 * A message that was delivered this often without an ack is suspected of crashing the process, and is then handled in
 * isolation.
 */
export const SUSPECT_AFTER_DELIVERIES = 5;

/**
 * How long an event without a handler may wait to share a transaction with other events. Such an event is only recorded
 * as received, so nobody notices the delay.
 */
export const NO_HANDLER_LINGER_MS = 500;

/** The properties of a buffered message that decide when it is handled, and whether it can share a transaction. */
export interface Candidate {
  readonly event: { readonly meta: { readonly aggregateId?: string } };
  /** The options of the event's handler. If it is undefined, the event is ignored, and is only recorded as received. */
  readonly handler:
    | Pick<EventHandler, "batch" | "handleAll" | "lingerMs" | "interactive" | "pure">
    | undefined;
  readonly state: {
    readonly deliveryCount: number;
    readonly errorCode?: unknown;
    readonly waitedMs?: number;
  };
  /** When the message may be tried again, by `backbone.retryClock()`. It is set only after an earlier try. */
  dueAt?: number;
  /**
   * Why a transaction that this message shared with other messages has failed. If it is set, the message gets its own
   * transaction.
   */
  splitReason?: "failed" | "timed out" | "unavailable";
}

export interface BatchPlan<W extends Candidate = Candidate> {
  /** The messages to handle now, all in one transaction. */
  readonly items: readonly W[];
  /**
   * How the transaction is scheduled:
   * - `shared`: a normal transaction, for one message or a batch.
   * - `single`: a slow transaction, which runs in parallel with the others and does not delay them.
   * - `suspect`: a message that may crash the process. Nothing else runs at the same time.
   */
  kind: "single" | "shared" | "suspect";
}

export interface BatchLimits {
  /** The maximum number of messages in one transaction. */
  readonly maxBatchSize: number;
  /** The maximum number of normal transactions (batches) that run at the same time. */
  readonly maxSharedBatches: number;
  /**
   * A batch needs at least this many messages to start while another batch is running, or while the node is at its
   * limit of concurrent transactions. A batch with an `interactive` handler is exempt.
   */
  readonly minParallelBatchSize: number;
  /** The maximum number of slow handlers that run at the same time, each in its own transaction. */
  readonly maxSingles: number;
}

/**
 * Returns how many more milliseconds the buffered messages may wait to form a larger batch. Returns 0 if the batch is
 * full, or if a message can't wait any longer.
 * @param now the current `performance.now()` time
 */
export function computeLingerMs(
  buffer: readonly (Pick<Candidate, "handler" | "splitReason"> & {
    readonly receivedAt: number;
  })[],
  fullBatchSize: number,
  now: number,
): number {
  if (buffer.length >= fullBatchSize || buffer.some(({ splitReason }) => splitReason))
    return 0;
  const dueTimes = buffer.map(
    ({ handler, receivedAt }) =>
      receivedAt + (handler ? (handler.lingerMs ?? 0) : NO_HANDLER_LINGER_MS),
  );
  return Math.max(0, Math.min(...dueTimes) - now);
}

/**
 * Removes the messages for the next transaction from `buffer`, and returns them. Returns undefined if nothing can start
 * now.
 *
 * An aggregate is the entity that an event is about, such as one order. The rules are:
 * - Events of one aggregate never run in two transactions at once, because these could conflict or commit in the
 *   wrong order. Their handlers share a transaction only if the later handler is `pure`, or if one `handleAll` call
 *   gets both events.
 * - While a batch is running, or the node has no free transaction slot, a new batch needs enough messages or an
 *   `interactive` handler. For a few messages, one larger transaction is cheaper than two (measured).
 * - Batches with a `handleAll` handler don't run in parallel unless one is slow, because they usually write the same
 *   documents.
 * - Messages that may have crashed the process go last. They run alone and in random order, so that a crash affects
 *   no other message.
 * - A message that waits for its retry delays only the later events of its own aggregate.
 */
export function takeNextBatch<W extends Candidate>(
  buffer: W[],
  runningPlans: readonly BatchPlan<W>[],
  limits: BatchLimits,
  {
    taken: areSlotsTaken = false,
    random = Math.random,
    now = 0,
    isOrdered = false,
    backoff = new BatchBackoff(),
  } = {},
): BatchPlan<W> | undefined {
  if (runningPlans.some(({ kind }) => kind === "suspect")) return undefined;
  const canStartSlowTransaction =
    runningPlans.filter(({ kind }) => kind === "single").length < limits.maxSingles;
  const mustWait = (item: W): boolean =>
    (item.dueAt ?? 0) > now || (!canStartSlowTransaction && isSlow(item));
  const { healthyItems, suspects: crashSuspects } = selectReady(
    buffer,
    runningPlans,
    mustWait,
    isOrdered,
  );
  const [firstItem] = healthyItems;
  if (!firstItem) {
    const suspect =
      runningPlans.length === 0 &&
      crashSuspects[Math.floor(random() * crashSuspects.length)];
    return suspect ? takeFromBuffer(buffer, [suspect], "suspect") : undefined;
  }
  if (isSlow(firstItem)) return takeFromBuffer(buffer, [firstItem], "single");
  const runningBatches = runningPlans.filter(({ kind }) => kind === "shared");
  // Events that can't join a batch run one after the other, because they often write the same documents and would
  // conflict.
  if (needsOwnTransaction(firstItem, backoff))
    return runningBatches.length === 0
      ? takeFromBuffer(buffer, [firstItem], "shared")
      : undefined;
  if (
    runningBatches.length >= limits.maxSharedBatches ||
    runningBatches.some(({ items }) => items.some(hasHandleAll))
  )
    return undefined;
  const end = healthyItems.findIndex(
    (item) =>
      isSlow(item) ||
      needsOwnTransaction(item, backoff) ||
      (runningBatches.length > 0 && hasHandleAll(item)),
  );
  const batchableItems = end === -1 ? healthyItems : healthyItems.slice(0, end);
  const items = fillBatch(batchableItems, limits.maxBatchSize, backoff, isOrdered);
  const isOnlyBatch = runningBatches.length === 0 && !areSlotsTaken;
  return isOnlyBatch ||
    items.length >= limits.minParallelBatchSize ||
    items.some(isInteractive)
    ? takeFromBuffer(buffer, items, "shared")
    : undefined;
}

/**
 * Returns the id of the entity that the event is about. In a service that handles events in order, all events without
 * an id share the id "", so that they stay in order too.
 */
const findAggregate = ({ event }: Candidate, isOrdered: boolean): string | undefined =>
  event.meta.aggregateId?.toLowerCase() ?? (isOrdered ? "" : undefined);

/**
 * Returns the messages that can share one transaction. An event waits for the next transaction if an earlier handler
 * call in this one concerns the same entity (`aggregateId`), because its handler might read without `tx` and miss the
 * uncommitted writes. Handlers with the option `pure` read only through `tx`, so their events need not wait.
 */
function fillBatch<W extends Candidate>(
  items: readonly W[],
  maxSize: number,
  backoff: BatchBackoff,
  isOrdered: boolean,
): W[] {
  const batch: W[] = [];
  const calls = new HandlerCalls();
  const blockedAggregates = new Set<string | undefined>();
  for (const item of items) {
    const aggregate = findAggregate(item, isOrdered);
    if (blockedAggregates.has(aggregate)) continue;
    if (batch.length === maxSize || calls.exceeds(item, backoff.maxCalls)) break;
    if (calls.add(item, aggregate)) batch.push(item);
    else blockedAggregates.add(aggregate);
  }
  return batch;
}

/**
 * Counts the handler calls that a batch of events will make. Consecutive events for the same `handleAll` function count
 * as one call.
 */
class HandlerCalls {
  #count = 0;
  #lastHandler: Candidate["handler"];
  /**
   * For each entity (`aggregateId`), the position within the batch of the first handler call that gets an event about
   * that entity.
   */
  readonly #firstCallByAggregate = new Map<string | undefined, number>();

  exceeds({ handler }: Candidate, maxCalls: number): boolean {
    return (
      handler !== undefined &&
      !handler.pure &&
      this.#nextCallNumber(handler) > Math.max(this.#count, maxCalls)
    );
  }

  /**
   * Counts the event's handler call as part of the batch, and returns true. Returns false without counting it if an
   * earlier call in the batch concerns the same entity (`aggregate`) and must commit first.
   */
  add({ handler }: Candidate, aggregate: string | undefined): boolean {
    if (!handler) return true;
    const callNumber = this.#nextCallNumber(handler);
    const firstCall = this.#firstCallByAggregate.get(aggregate) ?? callNumber;
    if (firstCall < callNumber && !handler.pure) return false;
    if (aggregate !== undefined) this.#firstCallByAggregate.set(aggregate, firstCall);
    this.#count = callNumber;
    this.#lastHandler = handler;
    return true;
  }

  #nextCallNumber({ handleAll }: NonNullable<Candidate["handler"]>): number {
    return handleAll && handleAll === this.#lastHandler?.handleAll
      ? this.#count
      : this.#count + 1;
  }
}

/**
 * Returns the messages that can start now, because no running or delayed event with the same `aggregateId` comes before
 * them. Messages that may have crashed the process are returned separately, as `suspects`.
 */
function selectReady<W extends Candidate>(
  buffer: readonly W[],
  runningPlans: readonly BatchPlan<W>[],
  mustWait: (item: W) => boolean,
  isOrdered: boolean,
): { healthyItems: W[]; suspects: W[] } {
  const toAggregate = (item: W): string | undefined => findAggregate(item, isOrdered);
  const blockedAggregates = new Set(
    runningPlans.flatMap(({ items }) => items.map(toAggregate)),
  );
  const healthyItems: W[] = [];
  const crashSuspects: W[] = [];
  for (const item of buffer) {
    const aggregate = toAggregate(item);
    if (aggregate !== undefined && blockedAggregates.has(aggregate)) continue;
    if (mustWait(item)) blockedAggregates.add(aggregate);
    else if (mayHaveCrashedProcess(item)) {
      crashSuspects.push(item);
      if (isOrdered) blockedAggregates.add(aggregate);
    } else healthyItems.push(item);
  }
  return { healthyItems, suspects: crashSuspects };
}

function takeFromBuffer<W extends Candidate>(
  buffer: W[],
  items: readonly W[],
  kind: BatchPlan["kind"],
): BatchPlan<W> {
  for (const item of items) buffer.splice(buffer.indexOf(item), 1);
  return { items, kind };
}

/** Returns whether the message has been redelivered so often that it may have crashed the process. */
const mayHaveCrashedProcess = ({ state }: Candidate): boolean =>
  state.deliveryCount >= SUSPECT_AFTER_DELIVERIES;

const isInteractive = ({ handler }: Candidate): boolean => handler?.interactive === true;

const hasHandleAll = ({ handler }: Candidate): boolean =>
  handler?.handleAll !== undefined;

const needsOwnTransaction = (
  { splitReason, dueAt, handler }: Candidate,
  { actionCallers }: BatchBackoff,
): boolean =>
  splitReason !== undefined || dueAt !== undefined || actionCallers.has(handler);

/**
 * Returns whether the message should run in its own transaction, in parallel with the others. An event that has waited
 * for an unavailable service counts as slow too, because its next call may hang until its timeout. Events for a
 * `handleAll` handler are exempt from that rule.
 */
function isSlow(item: Candidate): boolean {
  const { handler, splitReason, state } = item;
  const hasTimedOut =
    splitReason === "timed out" || state.errorCode === HandlerTimeoutError.code;
  const hasWaited = splitReason === "unavailable" || Boolean(state.waitedMs);
  return handler?.batch === false || hasTimedOut || (hasWaited && !hasHandleAll(item));
}
