/**
 * Enforces `tx.lock` between the concurrent branches of one function, such as those of a `Promise.all`. MongoDB can't
 * separate the branches, because they share one transaction.
 * - A branch that is a nested transaction has a known end, so other branches wait until it has released the key.
 * - Other branches can't be made to wait. Instead, the transaction fails if a branch writes after another holder of
 *   the same key has changed what the branch had read.
 *
 * Reads and writes are compared by document id if their filters contain ids, and otherwise by collection.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { LockSharedError } from "../util/errors/errors.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { deferred } from "../util/values/deferred.ts";
import type { DocumentIds } from "./batching/batch.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

export const LOCKS = "backbone.locks";

/**
 * How long a branch waits for a nested transaction to release a lock. The limit is needed, because that transaction may
 * itself be waiting for the branch.
 */
const MAX_LOCK_WAIT_MS = 5_000;
const NEVER = Number.POSITIVE_INFINITY;

/**
 * Identifies what an operation reads or writes: one document, or unknown documents of a collection. A write affects a
 * read if their lists of targets overlap.
 */
type Target = string;

const listReadTargets = (collection: string, ids: DocumentIds): Target[] =>
  ids
    ? [`${collection}$unnamed`, ...ids.map((id) => `${collection}$id:${id}`)]
    : [`${collection}$any`];

const listWrittenTargets = (collection: string, ids: DocumentIds): Target[] => [
  `${collection}$any`,
  ...(ids?.map((id) => `${collection}$id:${id}`) ?? [`${collection}$unnamed`]),
];

/**
 * Represents one call of `tx.lock`. Its times are values of a counter that rises with each operation, and not clock
 * times.
 */
export interface Hold {
  readonly key: string;
  readonly calledAt: number;
  /**
   * The hold that the calling code already had on this key, if any. Both holds then belong to the same branch of the
   * function.
   */
  readonly within: Hold | undefined;
  /** For each target (a document or collection) that the holder has read since the lock, the time of its first read. */
  readonly reads: Map<Target, number>;
  /** The number of entries in the key's write log that this hold has already been checked against. */
  checked?: number;
  isGranted: boolean;
}

interface NestedTransaction {
  readonly outer: NestedTransaction | undefined;
  /**
   * Resolves when the nested transaction ends. It is undefined afterwards, and the outer transaction then owns the
   * locked keys.
   */
  completion: Promise<void> | undefined;
  /**
   * Set once the transaction has joined the queue of nested transactions that lock. `wait` is undefined when the
   * transaction may proceed.
   */
  turn?: { wait?: Promise<void> | undefined };
  /** The transactions whose locks this transaction, or a transaction nested in it, is waiting for. */
  waitsFor?: Set<NestedTransaction>;
}

/** The latest write to one document or collection by any holder of a lock's key. */
interface HolderWrite {
  readonly target: Target;
  readonly collection: string;
  writer: Hold;
  time: number;
}

interface KeyState {
  /** The nested transaction that has locked the key most recently. */
  owner?: NestedTransaction | undefined;
  readonly writes: Map<Target, HolderWrite>;
  readonly log: HolderWrite[];
}

/**
 * The state of one concurrent branch of a transaction's function: the locks that it holds, and the nested transaction
 * that it is in.
 */
interface Branch {
  readonly locks: HeldLocks;
  readonly holds?: ReadonlyMap<string, Hold>;
  readonly nested?: NestedTransaction | undefined;
}

const branches = new AsyncLocalStorage<Branch>();

export class HeldLocks {
  readonly #attempt: TransactionAttempt;
  #sequence = 0;
  /**
   * For each document or collection, the time of its first read in this run, and the reader's locks. `holds` becomes
   * undefined once a reader with other locks reads it too.
   */
  readonly #reads = new Map<Target, { time: number; holds: Branch["holds"] }>();
  #keys: Map<string, KeyState> | undefined;
  /** For each outer transaction, the nested transaction that is last in its queue for locks. */
  #lastQueued: Map<NestedTransaction | undefined, NestedTransaction> | undefined;
  /**
   * The branch whose database operation has just completed, and whose code is therefore resuming. It is reset by
   * `setImmediate`.
   */
  #resumedBranch: Branch | undefined;

  constructor(attempt: TransactionAttempt) {
    this.#attempt = attempt;
  }

  /**
   * Returns the branch of the calling code. A lock that an async helper has taken is missing from its caller's async
   * context. So code that resumes after a database operation also inherits the locks of the branch that issued the
   * operation.
   */
  get #branch(): Branch {
    const storedBranch = branches.getStore();
    const currentBranch = storedBranch?.locks === this ? storedBranch : { locks: this };
    const resumedBranch = this.#resumedBranch;
    if (
      !resumedBranch?.holds ||
      resumedBranch === currentBranch ||
      resumedBranch.nested !== currentBranch.nested
    )
      return currentBranch;
    const inheritedHolds = [...resumedBranch.holds].filter(([key, hold]) => {
      const currentHold = currentBranch.holds?.get(key);
      return !currentHold || (hold !== currentHold && isWithin(hold, currentHold));
    });
    if (inheritedHolds.length === 0) return currentBranch;
    const branch = {
      ...currentBranch,
      holds: new Map([...(currentBranch.holds ?? []), ...inheritedHolds]),
    };
    branches.enterWith(branch);
    return branch;
  }

  /** Wraps a database command, so that the calling branch is recorded as resuming when the command completes. */
  follow<T>(command: () => Promise<T>): () => Promise<T> {
    if (!this.#keys) return command;
    const branch = this.#branch;
    return () =>
      command().finally(() => {
        this.#resumedBranch = branch;
        setImmediate(() => {
          this.#resumedBranch = undefined;
        });
      });
  }

  runInner<R>(work: () => Promise<R>): Promise<R> {
    const { promise, resolve } = deferred<void>();
    const nested: NestedTransaction = { outer: this.#branch.nested, completion: promise };
    return branches.run({ ...this.#branch, nested }, work).finally(() => {
      nested.completion = undefined;
      resolve();
    });
  }

  /** Records that the calling code holds the key from now on, including after its next `await`. */
  hold(key: string): Hold {
    const branch = this.#branch;
    const earlierHold = branch.holds?.get(key);
    // A hold that is not granted yet may belong to another branch. It is therefore skipped, and the granted hold before
    // it is used.
    const within = earlierHold?.isGranted ? earlierHold : earlierHold?.within;
    const hold = {
      key,
      calledAt: ++this.#sequence,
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

  /**
   * Waits until no other nested transaction holds the key.
   * @returns undefined if the caller gets the key without waiting
   * @throws LockSharedError after a deadlock or a time-out
   */
  takeTurn(key: string): Promise<void> | undefined {
    const { nested } = this.#branch;
    const take = (): Promise<void> | undefined => this.#takeKey(key, nested);
    const queueTurn = this.#attempt.mode.hasOneLine ? this.#joinQueue(nested) : undefined;
    return queueTurn?.then(take) ?? take();
  }

  /**
   * Queues a nested transaction behind the earlier ones that lock any key, so that they run one after the other. This
   * mode prevents deadlocks, such as when one transaction locks A and then B, while another locks B and then A.
   */
  #joinQueue(nested: NestedTransaction | undefined): Promise<void> | undefined {
    if (!nested || nested.turn) return nested?.turn?.wait;
    this.#lastQueued ??= new Map();
    const predecessor = this.#lastQueued.get(nested.outer);
    this.#lastQueued.set(nested.outer, nested);
    const earlierTurn = this.#joinQueue(predecessor ?? nested.outer);
    const wait = async (): Promise<void> => {
      await earlierTurn;
      // If the previous transaction takes too long, this one continues anyway. That is safe, because each key is still
      // locked separately.
      if (predecessor?.completion)
        await withTimeout(MAX_LOCK_WAIT_MS, predecessor.completion, Error).catch(
          () => {},
        );
      nested.turn = {};
    };
    nested.turn = { wait: earlierTurn || predecessor?.completion ? wait() : undefined };
    return nested.turn.wait;
  }

  #takeKey(
    key: string,
    nested: NestedTransaction | undefined,
  ): Promise<void> | undefined {
    const state = this.#keys?.get(key);
    let owner = state?.owner;
    while (owner && !owner.completion) owner = owner.outer;
    const callerChain: NestedTransaction[] = [];
    for (let transaction = nested; transaction; transaction = transaction.outer)
      callerChain.push(transaction);
    if (owner && !callerChain.includes(owner))
      return this.#waitFor(owner, callerChain, key).then(() =>
        this.#takeKey(key, nested),
      );
    if (state) state.owner = nested;
    return undefined;
  }

  /**
   * Waits until `owner`, the nested transaction that holds the key, has ended. If that would be a deadlock, the attempt
   * is aborted and retried.
   * @param callerChain the waiting nested transaction, and all transactions that enclose it
   */
  async #waitFor(
    owner: NestedTransaction,
    callerChain: readonly NestedTransaction[],
    key: string,
  ): Promise<void> {
    const attempt = this.#attempt;
    if (!attempt.mode.hasOneLine && isWaitingFor(owner, callerChain)) {
      attempt.hasDeadlock = attempt.mustRepeat = true;
      throw attempt.abort(new LockSharedError(key));
    }
    for (const transaction of callerChain)
      transaction.waitsFor = (transaction.waitsFor ?? new Set()).add(owner);
    await withTimeout(
      MAX_LOCK_WAIT_MS,
      owner.completion as Promise<void>,
      () => new LockSharedError(key),
    );
    for (const transaction of callerChain) transaction.waitsFor?.delete(owner);
  }

  noteRead(collection: string, ids?: DocumentIds): void {
    const time = ++this.#sequence;
    const holds = this.#keys && this.#branch.holds;
    for (const target of [collection, ...listReadTargets(collection, ids)]) {
      const firstRead = this.#reads.get(target);
      if (!firstRead) this.#reads.set(target, { time, holds });
      else if (firstRead.holds !== holds) firstRead.holds = undefined;
      for (const { reads } of holds?.values() ?? [])
        if (!reads.has(target)) reads.set(target, time);
    }
  }

  /**
   * Records a write of the calling branch.
   * @returns a LockSharedError if another holder of the same key has changed data that this branch has read. The
   * transaction must then fail
   */
  noteWrite(collection: string, listIds?: () => DocumentIds): Error | undefined {
    // The write to the lock collection itself is not checked. It depends on no earlier read, and the caller reads its
    // data after taking the lock.
    if (!this.#keys || collection.endsWith(`.${LOCKS}`)) return undefined;
    const time = ++this.#sequence;
    for (const hold of this.#branch.holds?.values() ?? []) {
      const { writes, log } = this.#keys.get(hold.key) as KeyState;
      const invalidatesRead = (write: HolderWrite): boolean =>
        write.time > this.#findReadTime(hold, write) && !isWithin(write.writer, hold);
      if (log.slice(hold.checked).some(invalidatesRead))
        return new LockSharedError(hold.key);
      for (const target of listWrittenTargets(collection, listIds?.())) {
        const write = Object.assign(writes.get(target) ?? { target, collection }, {
          writer: hold,
          time,
        });
        writes.set(target, write);
        hold.checked = log.push(write);
      }
    }
    return undefined;
  }

  /**
   * Returns the time at which the lock's holder has read the target of another holder's write, or `NEVER` if it has not
   * read that target. A write after this time makes the holder's read outdated.
   */
  #findReadTime(
    { key, reads, calledAt }: Hold,
    { target, collection, writer }: HolderWrite,
  ): number {
    const firstRead = this.#reads.get(target);
    if (reads.has(target) || !firstRead || firstRead.time > calledAt)
      return reads.get(target) ?? NEVER;
    // Some branch has read the target before this lock was taken. That may have been this branch, so the read counts
    // for it. The exception is if this branch has read other documents of the collection, and only the writer has read
    // the target.
    if (!reads.has(collection)) return calledAt;
    return firstRead.holds?.get(key) === writer
      ? NEVER
      : (reads.get(collection) as number);
  }
}

/** Whether `nested` waits, directly or indirectly, for one of `targets`, or is one of them. */
function isWaitingFor(
  nested: NestedTransaction,
  targets: readonly NestedTransaction[],
): boolean {
  const reachable = new Set([nested]);
  for (const transaction of reachable)
    for (const awaitedTransaction of transaction.waitsFor ?? [])
      if (awaitedTransaction.completion) reachable.add(awaitedTransaction);
  return targets.some((transaction) => reachable.has(transaction));
}

function isWithin(hold: Hold, outer: Hold): boolean {
  let ancestor: Hold | undefined = hold;
  while (ancestor && ancestor !== outer) ancestor = ancestor.within;
  return ancestor !== undefined;
}
