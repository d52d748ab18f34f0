/**
 * Keeps a lock between the branches of one function, which MongoDB sees as one transaction. Inner transactions have an end,
 * so they take turns. Other branches have none, so the transaction fails if one of them writes after another holder of its
 * key has changed a collection that it had read.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { LockSharedError } from "../util/errors/errors.ts";
import { inTime } from "../util/time/in-time.ts";
import { deferred } from "../util/values/deferred.ts";

export const LOCKS = "backbone.locks";

/** How long one waits for the same inner transaction, which may be waiting for it. Milliseconds. */
const TURN_MS = 5_000;

/** One call of `tx.lock`. Times count the operations of the run. */
export interface Hold {
  readonly key: string;
  readonly calledAt: number;
  /** The calling code had this key already, so it is the same branch. */
  readonly within: Hold | undefined;
  /** By collection: the first read since the call. */
  readonly reads: Map<string, number>;
  isGranted: boolean;
}

interface Inner {
  readonly outer: Inner | undefined;
  /** undefined: it has ended, and its keys have passed to the outer one. */
  running: Promise<void> | undefined;
}

interface Branch {
  readonly of: HeldLocks;
  readonly holds?: ReadonlyMap<string, Hold>;
  readonly inner?: Inner | undefined;
}

const branches = new AsyncLocalStorage<Branch>();

export class HeldLocks {
  #now = 0;
  /** By collection: the run's first read. It may be any branch's, because a check may come before its lock. */
  readonly #reads = new Map<string, number>();
  /** By key: the inner transaction that took it last, and the last write of a holder to each collection. */
  #keys: Map<string, { taker?: Inner | undefined; writes: Writes }> | undefined;
  /** The branch whose operation has ended in this turn of the event loop. */
  #awake: Branch | undefined;

  /** A helper's async context does not return to its caller, so the code that goes on after an operation takes over its holds. */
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
    // One that is not granted yet may be another branch's, so only what that one has had counts.
    const within = earlier?.isGranted ? earlier : earlier?.within;
    const hold = {
      key,
      calledAt: ++this.#now,
      within,
      reads: new Map(),
      isGranted: false,
    };
    branches.enterWith({ ...branch, holds: new Map(branch.holds).set(key, hold) });
    this.#keys ??= new Map();
    if (!this.#keys.has(key)) this.#keys.set(key, { writes: new Map() });
    return hold;
  }

  /** @returns undefined if the key is the caller's at once @throws LockSharedError */
  takeTurn(key: string): Promise<void> | undefined {
    const state = this.#keys?.get(key);
    const { inner } = this.#branch;
    let taker = state?.taker;
    while (taker && !taker.running) taker = taker.outer;
    let own = inner;
    while (own && own !== taker) own = own.outer;
    if (taker?.running && !own)
      return inTime(TURN_MS, taker.running, () => new LockSharedError(key)).then(() =>
        this.takeTurn(key),
      );
    if (state) state.taker = inner;
    return undefined;
  }

  noteRead(collection: string): void {
    const now = ++this.#now;
    if (!this.#reads.has(collection)) this.#reads.set(collection, now);
    if (!this.#keys) return;
    for (const { reads } of this.#branch.holds?.values() ?? [])
      if (!reads.has(collection)) reads.set(collection, now);
  }

  /** @returns the error with which the transaction must fail instead */
  noteWrite(collection: string): Error | undefined {
    // Taking a lock relies on no read, and its taker reads again afterwards.
    if (!this.#keys || collection.endsWith(`.${LOCKS}`)) return undefined;
    const at = ++this.#now;
    for (const by of this.#branch.holds?.values() ?? []) {
      const writes = this.#keys.get(by.key)?.writes as Writes;
      for (const [written, write] of writes)
        if (write.at > this.#findRead(by, written) && !isWithin(write.by, by))
          return new LockSharedError(by.key);
      writes.set(collection, { by, at });
    }
    return undefined;
  }

  /** Since when the holder may rely on what the collection contains. */
  #findRead({ reads, calledAt }: Hold, collection: string): number {
    const wasReadBefore = (this.#reads.get(collection) ?? calledAt) < calledAt;
    return reads.get(collection) ?? (wasReadBefore ? calledAt : Number.POSITIVE_INFINITY);
  }
}

type Writes = Map<string, { by: Hold; at: number }>;

function isWithin(hold: Hold, outer: Hold): boolean {
  let one: Hold | undefined = hold;
  while (one && one !== outer) one = one.within;
  return one !== undefined;
}
