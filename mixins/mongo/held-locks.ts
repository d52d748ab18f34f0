/**
 * Keeps a lock between the branches of one function, which MongoDB sees as one transaction. Inner transactions have an end,
 * so they take turns. Other branches have none, so the transaction fails if one of them writes after another holder of its
 * key has changed what it had read. Documents are told apart by their ids, where the filters name them.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { LockSharedError } from "../util/errors/errors.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { deferred } from "../util/values/deferred.ts";
import type { Ids } from "./batching/batch.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

export const LOCKS = "backbone.locks";

/** How many milliseconds a branch waits for an inner transaction, which may itself be waiting for that branch. */
const TURN_MS = 5_000;
const NEVER = Number.POSITIVE_INFINITY;

/** A document, or a part of a collection. A write affects a read if the two have a place in common. */
type Place = string;

const listReadPlaces = (collection: string, ids: Ids): Place[] =>
  ids
    ? [`${collection}$unnamed`, ...ids.map((id) => `${collection}$id:${id}`)]
    : [`${collection}$any`];

const listWrittenPlaces = (collection: string, ids: Ids): Place[] => [
  `${collection}$any`,
  ...(ids?.map((id) => `${collection}$id:${id}`) ?? [`${collection}$unnamed`]),
];

/** One call of `tx.lock`. Its times come from a counter of the run's operations, not from a clock. */
export interface Hold {
  readonly key: string;
  readonly calledAt: number;
  /** The earlier hold of this key by the calling code, if any. Both then belong to the same branch. */
  readonly within: Hold | undefined;
  /** The time of its first read of each place. */
  readonly reads: Map<Place, number>;
  /** How many writes in the log of its key it has been checked against. */
  checked?: number;
  isGranted: boolean;
}

interface Inner {
  readonly outer: Inner | undefined;
  /** It is undefined after the end, when the keys have passed to the outer one. */
  running: Promise<void> | undefined;
  /** It is set at the first lock. `wait` is undefined once the turn has come. */
  turn?: { wait?: Promise<void> | undefined };
  /** Those whose keys it waits for, or one of its own inner transactions does. */
  awaited?: Set<Inner>;
}

/** The last write of a key's holders to a place. */
interface Write {
  readonly place: Place;
  readonly collection: string;
  by: Hold;
  at: number;
}

interface Key {
  /** The inner transaction that took it last. */
  taker?: Inner | undefined;
  readonly writes: Map<Place, Write>;
  readonly log: Write[];
}

interface Branch {
  readonly of: HeldLocks;
  readonly holds?: ReadonlyMap<string, Hold>;
  readonly inner?: Inner | undefined;
}

const branches = new AsyncLocalStorage<Branch>();

export class HeldLocks {
  readonly #attempt: TransactionAttempt;
  #now = 0;
  /** The run's first read of each place, and the holds of its reader as long as it has only one. */
  readonly #reads = new Map<Place, { at: number; holds: Branch["holds"] }>();
  #keys: Map<string, Key> | undefined;
  /** For each outer transaction, the last of its inner ones that has asked for a turn. */
  #lastInLine: Map<Inner | undefined, Inner> | undefined;
  /** The branch whose operation has ended in this turn of the event loop. */
  #awake: Branch | undefined;

  constructor(attempt: TransactionAttempt) {
    this.#attempt = attempt;
  }

  /**
   * A lock taken in an async function is missing from its caller's context, so code that resumes after an operation inherits
   * its holds.
   */
  get #branch(): Branch {
    const stored = branches.getStore();
    const own = stored?.of === this ? stored : { of: this };
    const awake = this.#awake;
    if (!awake?.holds || awake === own || awake.inner !== own.inner) return own;
    const added = [...awake.holds].filter(([key, hold]) => {
      const held = own.holds?.get(key);
      return !held || (hold !== held && isWithin(hold, held));
    });
    if (added.length === 0) return own;
    const branch = { ...own, holds: new Map([...(own.holds ?? []), ...added]) };
    branches.enterWith(branch);
    return branch;
  }

  /** Notes the end of the calling branch's operation. */
  follow<T>(command: () => Promise<T>): () => Promise<T> {
    if (!this.#keys) return command;
    const branch = this.#branch;
    return () =>
      command().finally(() => {
        this.#awake = branch;
        setImmediate(() => {
          this.#awake = undefined;
        });
      });
  }

  runInner<R>(work: () => Promise<R>): Promise<R> {
    const { promise, resolve } = deferred<void>();
    const inner: Inner = { outer: this.#branch.inner, running: promise };
    return branches.run({ ...this.#branch, inner }, work).finally(() => {
      inner.running = undefined;
      resolve();
    });
  }

  /** The calling code is a holder of the key from here on, also after its next `await`. */
  hold(key: string): Hold {
    const branch = this.#branch;
    const earlier = branch.holds?.get(key);
    // A hold that is not granted yet may belong to another branch, so only the granted hold before it counts.
    const within = earlier?.isGranted ? earlier : earlier?.within;
    const hold = {
      key,
      calledAt: ++this.#now,
      within,
      reads: new Map(),
      checked: this.#keys?.get(key)?.log.length ?? 0,
      isGranted: false,
    };
    branches.enterWith({ ...branch, holds: new Map(branch.holds).set(key, hold) });
    this.#keys ??= new Map();
    if (!this.#keys.has(key)) this.#keys.set(key, { writes: new Map(), log: [] });
    return hold;
  }

  /** @returns undefined if the key is the caller's at once @throws LockSharedError */
  takeTurn(key: string): Promise<void> | undefined {
    const { inner } = this.#branch;
    const take = (): Promise<void> | undefined => this.#takeKey(key, inner);
    const inLine = this.#attempt.mode.hasOneLine ? this.#joinLine(inner) : undefined;
    return inLine?.then(take) ?? take();
  }

  /** After a deadlock, such as A→B beside B→A, an inner transaction takes one turn for all its keys. */
  #joinLine(inner: Inner | undefined): Promise<void> | undefined {
    if (!inner || inner.turn) return inner?.turn?.wait;
    this.#lastInLine ??= new Map();
    const previous = this.#lastInLine.get(inner.outer);
    this.#lastInLine.set(inner.outer, inner);
    const earlier = this.#joinLine(previous ?? inner.outer);
    const wait = async (): Promise<void> => {
      await earlier;
      // If that one takes too long, this one goes on, and each key still keeps its holders apart.
      if (previous?.running)
        await withTimeout(TURN_MS, previous.running, Error).catch(() => {});
      inner.turn = {};
    };
    inner.turn = { wait: earlier || previous?.running ? wait() : undefined };
    return inner.turn.wait;
  }

  #takeKey(key: string, inner: Inner | undefined): Promise<void> | undefined {
    const state = this.#keys?.get(key);
    let taker = state?.taker;
    while (taker && !taker.running) taker = taker.outer;
    const own: Inner[] = [];
    for (let one = inner; one; one = one.outer) own.push(one);
    if (taker && !own.includes(taker))
      return this.#waitFor(taker, own, key).then(() => this.#takeKey(key, inner));
    if (state) state.taker = inner;
    return undefined;
  }

  /** @param own the inner transaction that waits, and those around it */
  async #waitFor(taker: Inner, own: readonly Inner[], key: string): Promise<void> {
    const attempt = this.#attempt;
    if (!attempt.mode.hasOneLine && isWaitingFor(taker, own)) {
      attempt.hasDeadlock = attempt.mustRepeat = true;
      throw attempt.abort(new LockSharedError(key));
    }
    for (const one of own) one.awaited = (one.awaited ?? new Set()).add(taker);
    await withTimeout(
      TURN_MS,
      taker.running as Promise<void>,
      () => new LockSharedError(key),
    );
    for (const one of own) one.awaited?.delete(taker);
  }

  noteRead(collection: string, ids?: Ids): void {
    const at = ++this.#now;
    const holds = this.#keys && this.#branch.holds;
    for (const place of [collection, ...listReadPlaces(collection, ids)]) {
      const first = this.#reads.get(place);
      if (!first) this.#reads.set(place, { at, holds });
      else if (first.holds !== holds) first.holds = undefined;
      for (const { reads } of holds?.values() ?? [])
        if (!reads.has(place)) reads.set(place, at);
    }
  }

  /** @returns the error with which the transaction must fail instead */
  noteWrite(collection: string, listIds?: () => Ids): Error | undefined {
    // The write that takes a lock is not checked: it relies on no read, and its caller reads again afterwards.
    if (!this.#keys || collection.endsWith(`.${LOCKS}`)) return undefined;
    const at = ++this.#now;
    for (const by of this.#branch.holds?.values() ?? []) {
      const { writes, log } = this.#keys.get(by.key) as Key;
      const isMissed = (write: Write): boolean =>
        write.at > this.#findRead(by, write) && !isWithin(write.by, by);
      if (log.slice(by.checked).some(isMissed)) return new LockSharedError(by.key);
      for (const place of listWrittenPlaces(collection, listIds?.())) {
        const write = Object.assign(writes.get(place) ?? { place, collection }, {
          by,
          at,
        });
        writes.set(place, write);
        by.checked = log.push(write);
      }
    }
    return undefined;
  }

  /** Since when the holder may rely on what was in the written place. */
  #findRead({ key, reads, calledAt }: Hold, { place, collection, by }: Write): number {
    const first = this.#reads.get(place);
    if (reads.has(place) || !first || first.at > calledAt)
      return reads.get(place) ?? NEVER;
    // A read before the lock may have been this branch's check, unless each branch has read its own documents.
    if (!reads.has(collection)) return calledAt;
    return first.holds?.get(key) === by ? NEVER : (reads.get(collection) as number);
  }
}

/** Whether `inner` can't end before one of `others` has. */
function isWaitingFor(inner: Inner, others: readonly Inner[]): boolean {
  const reached = new Set([inner]);
  for (const one of reached)
    for (const next of one.awaited ?? []) if (next.running) reached.add(next);
  return others.some((one) => reached.has(one));
}

function isWithin(hold: Hold, outer: Hold): boolean {
  let one: Hold | undefined = hold;
  while (one && one !== outer) one = one.within;
  return one !== undefined;
}
