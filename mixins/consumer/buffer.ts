/** Selects what a consumer handles next. Pure, except that it removes items from the given buffer. */

import { HandlerTimeoutError } from "../util/errors/errors.ts";
import type { EventHandler } from "./handler.ts";

/** Deliveries without a result after which a message is suspected of killing its process. */
export const SUSPECT_AFTER = 5;

/** Nobody waits for an ignored event, so it may wait this long for others, in milliseconds. */
export const IGNORED_LINGER_MS = 500;

/** The properties that decide about a delivery. */
export interface Candidate {
  readonly event: { readonly meta: { readonly aggregateId?: string } };
  /** undefined: the event is ignored and only gets an inbox entry. */
  readonly handler:
    | Pick<EventHandler, "batch" | "handleAll" | "lingerMs" | "interactive">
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
  /** Minimum number of messages for a second transaction, or for one without a free slot. */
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
 *   order.
 * - While a shared transaction is committing, or other services of the node hold all slots (`taken`), another one
 *   starts only if enough messages are waiting. For a few messages, one larger transaction is cheaper than two
 *   (measured).
 * - Handlers that take all events in one call write to the same documents, so their transactions do not run in parallel
 *   unless one is slow.
 * - Healthy messages go first. Suspects run alone in random order, so that the one that kills the process affects no
 *   others.
 * - A message that has to wait holds up later ones of its aggregate, and no others.
 */
export function takeNext<W extends Candidate>(
  buffer: W[],
  running: readonly Plan<W>[],
  limits: Limits,
  { taken = false, random = Math.random, now = 0, isOrdered = false } = {},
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
  // One after the other, because the events of a batch often write to the same documents.
  if (isAlone(head))
    return shared.length === 0 ? take(buffer, [head], "shared") : undefined;
  if (shared.length >= limits.shared || shared.some(({ chunk }) => chunk.some(takesAll)))
    return undefined;
  const end = healthy.findIndex(
    (work, at) =>
      at === limits.batch ||
      isSlow(work) ||
      isAlone(work) ||
      (shared.length > 0 && takesAll(work)),
  );
  const chunk = end === -1 ? healthy : healthy.slice(0, end);
  const isFirst = shared.length === 0 && !taken;
  return isFirst || chunk.length >= limits.beside || chunk.some(isWatched)
    ? take(buffer, chunk, "shared")
    : undefined;
}

/** The messages that no running or waiting one of their aggregate holds up. */
function selectReady<W extends Candidate>(
  buffer: readonly W[],
  running: readonly Plan<W>[],
  mustWait: (work: W) => boolean,
  isOrdered: boolean,
): { healthy: W[]; suspects: W[] } {
  // In an ordered service, the events without an aggregate keep their order among themselves.
  const toAggregate = ({ event }: W): string | undefined =>
    event.meta.aggregateId ?? (isOrdered ? "" : undefined);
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

const isAlone = ({ split, dueAt }: Candidate): boolean =>
  split !== undefined || dueAt !== undefined;

/** A call to a service that is unavailable may last until its timeout. */
function isSlow(work: Candidate): boolean {
  const { handler, split, state } = work;
  const hasTimedOut =
    split === "timed out" || state.errorCode === HandlerTimeoutError.code;
  const hasWaited = split === "unavailable" || Boolean(state.waitedMs);
  return handler?.batch === false || hasTimedOut || (hasWaited && !takesAll(work));
}
