/** Selects what a consumer handles next. Pure, except that it removes items from the given buffer. */

import { HandlerTimeoutError } from "../util/errors/errors.ts";
import { BatchBackoff } from "./batching/batch-backoff.ts";
import type { EventHandler } from "./handler.ts";

/** A message that was delivered this often without being acked is suspected of killing its process. */
export const SUSPECT_AFTER = 5;

/** Nobody waits for an ignored event, so it may wait this long for others, in milliseconds. */
export const IGNORED_LINGER_MS = 500;

/** The properties that decide about a delivery. */
export interface Candidate {
  readonly event: { readonly meta: { readonly aggregateId?: string } };
  /** undefined: the event is ignored and only gets an inbox entry. */
  readonly handler:
    | Pick<EventHandler, "batch" | "handleAll" | "lingerMs" | "interactive" | "pure">
    | undefined;
  readonly state: {
    readonly deliveryCount: number;
    readonly errorCode?: unknown;
    readonly waitedMs?: number;
  };
  /** It has been tried, and waits until then. Monotonic milliseconds. */
  dueAt?: number;
  /** Why its batch was given up. It then gets a transaction of its own. */
  split?: "failed" | "timed out" | "unavailable";
}

export interface Plan<W extends Candidate = Candidate> {
  /** Run these now; several of them share a transaction. */
  readonly chunk: readonly W[];
  /**
   * `single`: slow work, which runs beside the rest. `shared`: one transaction for everything available. `suspect`:
   * nothing else may run at the same time.
   */
  kind: "single" | "shared" | "suspect";
}

export interface Limits {
  /** Maximum number of messages in a shared transaction. */
  readonly batch: number;
  /** Maximum number of simultaneous shared transactions. */
  readonly shared: number;
  /** A batch needs this many messages to start beside another one, or while all the node's `BackgroundSlots` are taken. */
  readonly beside: number;
  /** Maximum number of simultaneous transactions of handlers that run alone. */
  readonly singles: number;
}

/**
 * How much longer all messages can wait to form a larger batch, in milliseconds. 0: at least one is urgent. `now` is
 * monotonic.
 */
export function lingerOf(
  buffer: readonly (Pick<Candidate, "handler" | "split"> & { readonly since: number })[],
  batch: number,
  now: number,
): number {
  if (buffer.length >= batch || buffer.some(({ split }) => split)) return 0;
  const dueTimes = buffer.map(
    ({ handler, since }) =>
      since + (handler ? (handler.lingerMs ?? 0) : IGNORED_LINGER_MS),
  );
  return Math.max(0, Math.min(...dueTimes) - now);
}

/**
 * Removes the next chunk from `buffer`, or returns nothing if it must wait for `running` ones.
 * - Messages of one aggregate are never in two transactions at once: these would conflict, and could commit in any
 *   order. They share one only if the later handler is pure, or takes them in one call.
 * - While a shared transaction is committing, or other services of the node hold all slots (`taken`), another one
 *   starts only if enough messages are waiting. For a few messages, one larger transaction is cheaper than two
 *   (measured).
 * - Handlers that take all events in one call write to the same documents, so their transactions do not run in parallel
 *   unless one is slow.
 * - Healthy messages go first. Suspects run alone in random order, so that the one that kills the process affects no
 *   others.
 * - A message that has to wait holds up later ones of its aggregate, and no others.
 */
export function takeNextBatch<W extends Candidate>(
  buffer: W[],
  running: readonly Plan<W>[],
  limits: Limits,
  {
    taken = false,
    random = Math.random,
    now = 0,
    isOrdered = false,
    backoff = new BatchBackoff(),
  } = {},
): Plan<W> | undefined {
  if (running.some(({ kind }) => kind === "suspect")) return undefined;
  const hasRoom = running.filter(({ kind }) => kind === "single").length < limits.singles;
  const mustWait = (work: W): boolean =>
    (work.dueAt ?? 0) > now || (!hasRoom && isSlow(work));
  const { healthy, suspects } = selectReady(buffer, running, mustWait, isOrdered);
  const [head] = healthy;
  if (!head) {
    const one = running.length === 0 && suspects[Math.floor(random() * suspects.length)];
    return one ? take(buffer, [one], "suspect") : undefined;
  }
  if (isSlow(head)) return take(buffer, [head], "single");
  const shared = running.filter(({ kind }) => kind === "shared");
  // Events that can't join a batch run one after the other, because they often write to the same documents.
  if (isAlone(head, backoff))
    return shared.length === 0 ? take(buffer, [head], "shared") : undefined;
  if (shared.length >= limits.shared || shared.some(({ chunk }) => chunk.some(takesAll)))
    return undefined;
  const end = healthy.findIndex(
    (work) =>
      isSlow(work) || isAlone(work, backoff) || (shared.length > 0 && takesAll(work)),
  );
  const fitting = end === -1 ? healthy : healthy.slice(0, end);
  const chunk = fillBatch(fitting, limits.batch, backoff, isOrdered);
  const isFirst = shared.length === 0 && !taken;
  return isFirst || chunk.length >= limits.beside || chunk.some(isWatched)
    ? take(buffer, chunk, "shared")
    : undefined;
}

/** In an ordered service, the events without an aggregate keep their order among themselves. */
const findAggregate = ({ event }: Candidate, isOrdered: boolean): string | undefined =>
  event.meta.aggregateId?.toLowerCase() ?? (isOrdered ? "" : undefined);

/**
 * An event waits for the next batch if an earlier call in this one has its aggregate, unless its handler is pure. The handler
 * might read without `tx`, and would then not see what that call has written.
 */
function fillBatch<W extends Candidate>(
  works: readonly W[],
  size: number,
  backoff: BatchBackoff,
  isOrdered: boolean,
): W[] {
  const chunk: W[] = [];
  const calls = new Calls();
  const heldUp = new Set<string | undefined>();
  for (const work of works) {
    const aggregate = findAggregate(work, isOrdered);
    if (heldUp.has(aggregate)) continue;
    if (chunk.length === size || calls.exceeds(work, backoff.calls)) break;
    if (calls.add(work, aggregate)) chunk.push(work);
    else heldUp.add(aggregate);
  }
  return chunk;
}

/** The calls of handlers that a batch will make. Consecutive events of one `handleAll` make one. */
class Calls {
  #count = 0;
  #last: Candidate["handler"];
  /** By aggregate: the number of the first call that gets one of its events. */
  readonly #firsts = new Map<string | undefined, number>();

  exceeds({ handler }: Candidate, most: number): boolean {
    return (
      handler !== undefined &&
      !handler.pure &&
      this.#numberFor(handler) > Math.max(this.#count, most)
    );
  }

  /** @returns false if it must wait for an earlier call of its aggregate */
  add({ handler }: Candidate, aggregate: string | undefined): boolean {
    if (!handler) return true;
    const number = this.#numberFor(handler);
    const first = this.#firsts.get(aggregate) ?? number;
    if (first < number && !handler.pure) return false;
    if (aggregate !== undefined) this.#firsts.set(aggregate, first);
    this.#count = number;
    this.#last = handler;
    return true;
  }

  #numberFor({ handleAll }: NonNullable<Candidate["handler"]>): number {
    return handleAll && handleAll === this.#last?.handleAll
      ? this.#count
      : this.#count + 1;
  }
}

/** The messages that no running or waiting one of their aggregate holds up. */
function selectReady<W extends Candidate>(
  buffer: readonly W[],
  running: readonly Plan<W>[],
  mustWait: (work: W) => boolean,
  isOrdered: boolean,
): { healthy: W[]; suspects: W[] } {
  const toAggregate = (work: W): string | undefined => findAggregate(work, isOrdered);
  const heldUp = new Set(running.flatMap(({ chunk }) => chunk.map(toAggregate)));
  const healthy: W[] = [];
  const suspects: W[] = [];
  for (const work of buffer) {
    const aggregate = toAggregate(work);
    if (aggregate !== undefined && heldUp.has(aggregate)) continue;
    if (mustWait(work)) heldUp.add(aggregate);
    else if (isSuspect(work)) {
      suspects.push(work);
      if (isOrdered) heldUp.add(aggregate);
    } else healthy.push(work);
  }
  return { healthy, suspects };
}

function take<W extends Candidate>(
  buffer: W[],
  chunk: readonly W[],
  kind: Plan["kind"],
): Plan<W> {
  for (const work of chunk) buffer.splice(buffer.indexOf(work), 1);
  return { chunk, kind };
}

/** Earlier crashes may have been caused by this message. */
const isSuspect = ({ state }: Candidate): boolean => state.deliveryCount >= SUSPECT_AFTER;

const isWatched = ({ handler }: Candidate): boolean => handler?.interactive === true;

const takesAll = ({ handler }: Candidate): boolean => handler?.handleAll !== undefined;

const isAlone = (
  { split, dueAt, handler }: Candidate,
  { calling }: BatchBackoff,
): boolean => split !== undefined || dueAt !== undefined || calling.has(handler);

/** An event that has waited for an unavailable service counts as slow too, because its next call may last until its timeout. */
function isSlow(work: Candidate): boolean {
  const { handler, split, state } = work;
  const hasTimedOut =
    split === "timed out" || state.errorCode === HandlerTimeoutError.code;
  const hasWaited = split === "unavailable" || Boolean(state.waitedMs);
  return handler?.batch === false || hasTimedOut || (hasWaited && !takesAll(work));
}
