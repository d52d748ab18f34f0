/** Selects what a consumer handles next. Pure, except that it removes items from the given buffer. */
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
  readonly state: { readonly deliveryCount: number };
}

export interface Plan<W extends Candidate = Candidate> {
  /** Run these now; several of them share a transaction. */
  readonly chunk: readonly W[];
  /**
   * `single`: the handler does not share transactions. `shared`: one transaction for everything available. `suspect`:
   * nothing else may run at the same time.
   */
  readonly kind: "single" | "shared" | "suspect";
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
  buffer: readonly (Pick<Candidate, "handler"> & { readonly since: number })[],
  batch: number,
  now: number,
): number {
  if (buffer.length >= batch) return 0;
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
 * - Handlers that take all events in one call write to the same documents, so their transactions never run in parallel.
 * - Healthy messages go first. Suspects run alone in random order, so that the one that kills the process affects no
 *   others.
 */
export function takeNext<W extends Candidate>(
  buffer: W[],
  running: readonly Plan<W>[],
  limits: Limits,
  { taken = false, random = Math.random } = {},
): Plan<W> | undefined {
  if (running.some(({ kind }) => kind === "suspect")) return undefined;
  if (buffer.every(isSuspect))
    return running.length === 0 ? takeSuspect(buffer, random) : undefined;
  const isFree = (work: W): boolean => !isSuspect(work) && !isBusy(work, running);
  const head = buffer.find(isFree);
  if (!head) return undefined;
  if (!isBatchable(head)) {
    if (running.filter(({ kind }) => kind === "single").length >= limits.singles)
      return undefined;
    return take(buffer, [head], "single");
  }
  const shared = running.filter(({ kind }) => kind === "shared");
  if (shared.length >= limits.shared || shared.some(({ chunk }) => chunk.some(takesAll)))
    return undefined;
  const canShare = (work: W): boolean =>
    isBatchable(work) && (shared.length === 0 || !takesAll(work));
  const chunk = firstOf(buffer, isFree, limits.batch, canShare);
  const isFirst = shared.length === 0 && !taken;
  return isFirst || chunk.length >= limits.beside || chunk.some(isWatched)
    ? take(buffer, chunk, "shared")
    : undefined;
}

/** Whether a running transaction has a message of the same aggregate. */
function isBusy(work: Candidate, running: readonly Plan[]): boolean {
  const id = aggregateOf(work);
  const isSame = (other: Candidate): boolean => aggregateOf(other) === id;
  return id !== undefined && running.some(({ chunk }) => chunk.some(isSame));
}

/** The first items that count, up to `limit`, until one does not fit. */
function firstOf<T>(
  items: Iterable<T>,
  counts: (item: T) => boolean,
  limit: number,
  fits: (item: T) => boolean,
): T[] {
  const found: T[] = [];
  for (const item of items) {
    if (!counts(item)) continue;
    if (found.length === limit || !fits(item)) break;
    found.push(item);
  }
  return found;
}

function take<W extends Candidate>(
  buffer: W[],
  chunk: readonly W[],
  kind: Plan["kind"],
): Plan<W> {
  for (const work of chunk) buffer.splice(buffer.indexOf(work), 1);
  return { chunk, kind };
}

function takeSuspect<W extends Candidate>(
  buffer: W[],
  random: () => number,
): Plan<W> | undefined {
  const one = buffer[Math.floor(random() * buffer.length)];
  return one && take(buffer, [one], "suspect");
}

/** Earlier crashes may have been caused by this message. */
const isSuspect = ({ state }: Candidate): boolean => state.deliveryCount >= SUSPECT_AFTER;

const aggregateOf = ({ event }: Candidate): string | undefined => event.meta.aggregateId;

const isWatched = ({ handler }: Candidate): boolean => handler?.interactive === true;

const takesAll = ({ handler }: Candidate): boolean => handler?.handleAll !== undefined;

/** Ignored events only get an inbox entry, so they can share a transaction too. */
const isBatchable = ({ handler }: Candidate): boolean => handler?.batch ?? true;
