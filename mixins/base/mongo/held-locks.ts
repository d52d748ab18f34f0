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
import type { DocumentIds } from "./batching/batch.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

export const LOCKS = "backbone.locks";

/**
 * How long code waits for a nested transaction to release a `tx.lock` key. The limit is needed, because that
 * transaction may itself be waiting for this code.
 */
const MAX_LOCK_WAIT_MS = 5_000;
const NEVER = Number.POSITIVE_INFINITY;

/**
 * Identifies what an operation reads or writes: one document, or unknown documents of a collection. A write affects a
 * read if their lists of targets overlap.
 */
type AccessTarget = string;

const listReadTargets = (collection: string, ids: DocumentIds): AccessTarget[] =>
  ids
    ? [`${collection}$unnamed`, ...ids.map((id) => `${collection}$id:${id}`)]
    : [`${collection}$any`];

const listWrittenTargets = (collection: string, ids: DocumentIds): AccessTarget[] => [
  `${collection}$any`,
  ...(ids?.map((id) => `${collection}$id:${id}`) ?? [`${collection}$unnamed`]),
];

/**
 * Represents one call of `tx.lock`. Its times are values of a counter that rises with each operation, and not clock
 * times.
 */
export interface LockCall {
  readonly key: string;
  readonly calledAt: number;
  /**
   * The earlier `tx.lock` call with which the calling code had already locked this key, if any. Both calls then come
   * from the same sequence of `await`s, and don't compete.
   */
  readonly within: LockCall | undefined;
  /** For each document or collection that the lock's holder has read since this call, the time of its first read. */
  readonly reads: Map<AccessTarget, number>;
  /** How many entries of the key's write log have already been checked for conflicts with this holder's reads. */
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
   * Set once this nested transaction has joined the queue in which nested transactions wait before they take any lock.
   * `wait` is undefined when the transaction may proceed.
   */
  queueEntry?: { wait?: Promise<void> | undefined };
  /** The transactions whose locks this transaction, or a transaction nested in it, is waiting for. */
  waitsFor?: Set<NestedTransaction>;
}

/** The latest write to one document or collection that was made while a particular `tx.lock` key was held. */
interface LockedWrite {
  readonly target: AccessTarget;
  readonly collection: string;
  writer: LockCall;
  time: number;
}

interface KeyState {
  /** The nested transaction that has locked the key most recently. */
  owner?: NestedTransaction | undefined;
  readonly writes: Map<AccessTarget, LockedWrite>;
  readonly log: LockedWrite[];
}

/**
 * The state of one concurrent strand of a transaction's callback, such as one element of a `Promise.all`. It has the
 * strand's `tx.lock` calls, and the nested transaction that the strand runs in.
 */
interface AsyncBranch {
  readonly locks: HeldLocks;
  readonly lockCalls?: ReadonlyMap<string, LockCall>;
  readonly nestedTx?: NestedTransaction | undefined;
}

const branches = new AsyncLocalStorage<AsyncBranch>();

export class HeldLocks {
  readonly #attempt: TransactionAttempt;
  #sequence = 0;
  /**
   * For each document or collection, when the transaction's callback first read it, and which locks the reading code
   * held. `lockCalls` becomes undefined once code with other locks reads it too.
   */
  readonly #reads = new Map<
    AccessTarget,
    { time: number; lockCalls: AsyncBranch["lockCalls"] }
  >();
  #keys: Map<string, KeyState> | undefined;
  /** For each outer transaction, the nested transaction that is last in its queue for locks. */
  #lastQueued: Map<NestedTransaction | undefined, NestedTransaction> | undefined;
  /**
   * The async branch (such as one element of a `Promise.all`) whose database operation has just completed, and whose
   * code is therefore resuming. It is reset by `setImmediate`.
   */
  #resumedBranch: AsyncBranch | undefined;

  constructor(attempt: TransactionAttempt) {
    this.#attempt = attempt;
  }

  /**
   * Returns the async branch (such as one element of a `Promise.all`) that the calling code runs in. If an async helper
   * function takes a lock, its caller's AsyncLocalStorage context doesn't show that lock. So code that resumes after a
   * database operation also inherits the locks of the code that issued the operation.
   */
  get #branch(): AsyncBranch {
    const storedBranch = branches.getStore();
    const currentBranch = storedBranch?.locks === this ? storedBranch : { locks: this };
    const resumedBranch = this.#resumedBranch;
    if (
      !resumedBranch?.lockCalls ||
      resumedBranch === currentBranch ||
      resumedBranch.nestedTx !== currentBranch.nestedTx
    )
      return currentBranch;
    const inheritedLockCalls = [...resumedBranch.lockCalls].filter(([key, lockCall]) => {
      const currentLockCall = currentBranch.lockCalls?.get(key);
      return (
        !currentLockCall ||
        (lockCall !== currentLockCall && isDescendantOf(lockCall, currentLockCall))
      );
    });
    if (inheritedLockCalls.length === 0) return currentBranch;
    const branch = {
      ...currentBranch,
      lockCalls: new Map([...(currentBranch.lockCalls ?? []), ...inheritedLockCalls]),
    };
    branches.enterWith(branch);
    return branch;
  }

  /**
   * Wraps a database command. When the command completes, the async branch that issued it is stored in
   * `#resumedBranch`, so that the code which continues keeps that branch's locks.
   */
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
    const { promise, resolve } = Promise.withResolvers<void>();
    const nestedTx: NestedTransaction = {
      outer: this.#branch.nestedTx,
      completion: promise,
    };
    return branches.run({ ...this.#branch, nestedTx }, work).finally(() => {
      nestedTx.completion = undefined;
      resolve();
    });
  }

  /** Records that the calling code holds the key from now on, including after its next `await`. */
  hold(key: string): LockCall {
    const branch = this.#branch;
    const earlierLockCall = branch.lockCalls?.get(key);
    // If the previous `tx.lock` call for this key is not granted yet, it may come from concurrent code. It is therefore
    // skipped, and the granted call before it becomes the parent.
    const parentCall = earlierLockCall?.isGranted
      ? earlierLockCall
      : earlierLockCall?.within;
    const lockCall = {
      key,
      calledAt: ++this.#sequence,
      within: parentCall,
      reads: new Map(),
      checked: this.#keys?.get(key)?.log.length ?? 0,
      isGranted: false,
    };
    branches.enterWith({
      ...branch,
      lockCalls: new Map(branch.lockCalls).set(key, lockCall),
    });
    this.#keys ??= new Map();
    if (!this.#keys.has(key)) this.#keys.set(key, { writes: new Map(), log: [] });
    return lockCall;
  }

  /**
   * Waits until no other nested transaction holds the key.
   * @returns undefined if the caller gets the key without waiting
   * @throws LockSharedError after a deadlock or a time-out
   */
  takeTurn(key: string): Promise<void> | undefined {
    const { nestedTx } = this.#branch;
    const take = (): Promise<void> | undefined => this.#takeKey(key, nestedTx);
    const queueWait = this.#attempt.mode.hasOneLine
      ? this.#joinQueue(nestedTx)
      : undefined;
    return queueWait?.then(take) ?? take();
  }

  /**
   * Queues a nested transaction behind the earlier ones that lock any key, so that they run one after the other. This
   * mode prevents deadlocks, such as when one transaction locks A and then B, while another locks B and then A.
   */
  #joinQueue(nestedTx: NestedTransaction | undefined): Promise<void> | undefined {
    if (!nestedTx || nestedTx.queueEntry) return nestedTx?.queueEntry?.wait;
    this.#lastQueued ??= new Map();
    const predecessor = this.#lastQueued.get(nestedTx.outer);
    this.#lastQueued.set(nestedTx.outer, nestedTx);
    const earlierWait = this.#joinQueue(predecessor ?? nestedTx.outer);
    const wait = async (): Promise<void> => {
      await earlierWait;
      // If the previous transaction takes too long, this one continues anyway. That is safe, because each key is still
      // locked separately.
      if (predecessor?.completion)
        await withTimeout(MAX_LOCK_WAIT_MS, predecessor.completion, Error).catch(
          () => {},
        );
      nestedTx.queueEntry = {};
    };
    nestedTx.queueEntry = {
      wait: earlierWait || predecessor?.completion ? wait() : undefined,
    };
    return nestedTx.queueEntry.wait;
  }

  #takeKey(
    key: string,
    nestedTx: NestedTransaction | undefined,
  ): Promise<void> | undefined {
    const state = this.#keys?.get(key);
    let owner = state?.owner;
    while (owner && !owner.completion) owner = owner.outer;
    const callerChain: NestedTransaction[] = [];
    for (let transaction = nestedTx; transaction; transaction = transaction.outer)
      callerChain.push(transaction);
    if (owner && !callerChain.includes(owner))
      return this.#waitFor(owner, callerChain, key).then(() =>
        this.#takeKey(key, nestedTx),
      );
    if (state) state.owner = nestedTx;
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
    const lockCalls = this.#keys && this.#branch.lockCalls;
    for (const target of [collection, ...listReadTargets(collection, ids)]) {
      const firstRead = this.#reads.get(target);
      if (!firstRead) this.#reads.set(target, { time, lockCalls });
      else if (firstRead.lockCalls !== lockCalls) firstRead.lockCalls = undefined;
      for (const { reads } of lockCalls?.values() ?? [])
        if (!reads.has(target)) reads.set(target, time);
    }
  }

  /**
   * Records a write, and checks it against the `tx.lock` keys that the calling code holds.
   * @returns a LockSharedError if concurrent code with the same key has changed data that the calling code has read.
   * The transaction must then fail
   */
  noteWrite(collection: string, listIds?: () => DocumentIds): Error | undefined {
    // The write to the lock collection itself is not checked. It depends on no earlier read, and the caller reads its
    // data after taking the lock.
    if (!this.#keys || collection.endsWith(`.${LOCKS}`)) return undefined;
    const time = ++this.#sequence;
    for (const lockCall of this.#branch.lockCalls?.values() ?? []) {
      const { writes, log } = this.#keys.get(lockCall.key) as KeyState;
      const invalidatesRead = (write: LockedWrite): boolean =>
        write.time > this.#findReadTime(lockCall, write) &&
        !isDescendantOf(write.writer, lockCall);
      if (log.slice(lockCall.checked).some(invalidatesRead))
        return new LockSharedError(lockCall.key);
      for (const target of listWrittenTargets(collection, listIds?.())) {
        const write = Object.assign(writes.get(target) ?? { target, collection }, {
          writer: lockCall,
          time,
        });
        writes.set(target, write);
        lockCall.checked = log.push(write);
      }
    }
    return undefined;
  }

  /**
   * Returns when one holder of a lock has read the data that another holder has written, or `NEVER` if it has not read
   * that data. If the write came after this time, the read is outdated.
   */
  #findReadTime(
    { key, reads, calledAt }: LockCall,
    { target, collection, writer }: LockedWrite,
  ): number {
    const firstRead = this.#reads.get(target);
    if (reads.has(target) || !firstRead || firstRead.time > calledAt)
      return reads.get(target) ?? NEVER;
    // The data was read before this lock was taken, and it is unknown by which concurrent code. To be safe, the read is
    // attributed to this lock's holder. The exception is when only the writer has read the data, while this holder has
    // read other documents of the collection.
    if (!reads.has(collection)) return calledAt;
    return firstRead.lockCalls?.get(key) === writer
      ? NEVER
      : (reads.get(collection) as number);
  }
}

/**
 * Whether `nestedTx` is one of `targets`, or waits directly or indirectly for one of them. It is used to detect
 * deadlocks.
 */
function isWaitingFor(
  nestedTx: NestedTransaction,
  targets: readonly NestedTransaction[],
): boolean {
  const reachable = new Set([nestedTx]);
  for (const transaction of reachable)
    for (const awaitedTransaction of transaction.waitsFor ?? [])
      if (awaitedTransaction.completion) reachable.add(awaitedTransaction);
  return targets.some((transaction) => reachable.has(transaction));
}

function isDescendantOf(lockCall: LockCall, outer: LockCall): boolean {
  let ancestor: LockCall | undefined = lockCall;
  while (ancestor && ancestor !== outer) ancestor = ancestor.within;
  return ancestor !== undefined;
}
