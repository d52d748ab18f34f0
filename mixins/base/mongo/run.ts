/**
 * Represents one execution (run) of a transaction's callback. Several callbacks can share one attempt of a MongoDB
 * transaction. A run ends when its own callback returns, even if the other callbacks continue.
 */

import type { ClientSession, Collection, Document } from "mongodb";
import { TransactionEndedError } from "../util/errors/errors.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { BatchEnded, type DocumentIds } from "./batching/batch.ts";
import type { NextCall, Write } from "./batching/write.ts";
import { DeferralFailed, listWrittenIds } from "./batching/write-buffer.ts";
import { deepCopy } from "./deep-copy.ts";
import { generateIds } from "./generated-ids.ts";
import { guardSession, RolledBack } from "./guard-session.ts";
import { HeldLocks } from "./held-locks.ts";
import { flushMicrotasks, Operation } from "./operation-queue.ts";
import { recordNamespaces } from "./sharding.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

export class CallbackRun {
  readonly attempt: TransactionAttempt;
  readonly locks: HeldLocks;
  /** The number of writes that this execution of the transaction's callback has made. */
  writes = 0;
  /** If this is set, the callback may only read, and its first write fails with this error. */
  writeError: Error | undefined;
  /** Whether the transaction has the option `retry: false`. */
  runsOnce = false;
  /** `later` writes keep this object, so that a failed write can name the action that it came too late to prevent. */
  nextCall: NextCall = {};
  readonly #nestedTransactions = new Set<Promise<unknown>>();
  #writesAtFirstRead: number | undefined;
  #hasEnded = false;
  #hasAborted = false;

  constructor(attempt: TransactionAttempt) {
    this.attempt = attempt;
    this.locks = new HeldLocks(attempt);
  }

  /** Whether the transaction's callback has returned, and no operation of the transaction has failed. */
  get hasSucceeded(): boolean {
    return this.#hasEnded && !this.attempt.queue.failure;
  }

  /** The number of writes that the callback has made before it first asked for something that may differ between runs. */
  get writesBeforeRead(): number {
    return this.#writesAtFirstRead ?? this.writes;
  }

  /** Call it when the callback asks for something on which its further writes may depend. */
  noteRead(): void {
    this.#writesAtFirstRead ??= this.writes;
  }

  get #isOpen(): boolean {
    return !this.#hasEnded && this.attempt.state === "open";
  }

  /**
   * Checks that the transaction's callback may still use its `tx`.
   * @throws TransactionEndedError if the callback has already returned, or the transaction is not open. This also
   * aborts the transaction, unless its commit has begun
   */
  assertOpen(): void {
    if (this.#isOpen) return;
    const error = new TransactionEndedError();
    this.attempt.abort(error);
    throw error;
  }

  /**
   * Call it when the transaction's callback has returned. A database operation that no code awaits still becomes part
   * of the transaction. But if some code is still awaiting an operation, as with `forEach(async …)`, the transaction
   * fails, because the rest of that code would run too late.
   * @throws RolledBack if the callback has aborted the transaction, or else the transaction's first failure
   */
  async end<R>(result: R): Promise<R> {
    const { queue } = this.attempt;
    if (this.#hasEnded) return result;
    await flushMicrotasks();
    while (this.#nestedTransactions.size > 0)
      await Promise.allSettled(this.#nestedTransactions).then(flushMicrotasks);
    if (queue.isAwaited) {
      // The unawaited code gets time to finish before the rollback. Otherwise it would get an error that nobody
      // catches, which would end the process.
      await queue.drain();
      this.attempt.abort(queue.failStep(new TransactionEndedError()));
    }
    this.#hasEnded = true;
    if (this.#hasAborted) throw new RolledBack(result);
    queue.throwFailure();
    return result;
  }

  /**
   * Call it before the transaction's callback calls an action, whose effects a rollback can't undo. Buffered inserts
   * that the callback has awaited are sent first, and must succeed. The call is rejected if the library's batching may
   * force the callback to run again, which would repeat the action.
   * @returns a promise that the call must wait for, if any. It rejects if the call must not be made
   */
  prepareCall(action: string): Promise<void> | undefined {
    const { attempt } = this;
    this.noteRead();
    const firstError = attempt.queue.failure?.error;
    if (firstError instanceof DeferralFailed || firstError instanceof BatchEnded)
      return Promise.reject(firstError);
    if (!this.#isOpen) return undefined;
    const error = attempt.batch?.refuseCall();
    if (error) return Promise.reject(attempt.abort(error));
    attempt.writes.mayDefer = false;
    if (attempt.writes.isSpeculative) return attempt.send();
    // `later` writes are not sent here. Sending them would start the transaction's snapshot, and a read after the call
    // would then miss what the action has committed.
    this.nextCall.action = action;
    this.nextCall = {};
    return undefined;
  }

  /**
   * Returns the session for direct use, and turns off the optimisations that need to see every operation of the
   * transaction.
   * @param usesQueue true if the session is used only on wrapped collections, whose operations are queued behind
   * buffered inserts
   */
  lendSession(usesQueue = false): ClientSession {
    const { attempt } = this;
    this.assertOpen();
    this.noteRead();
    const bufferedDb = attempt.writes.stopDeferring();
    if (bufferedDb && usesQueue) attempt.flush();
    attempt.isWriteOnly = false;
    attempt.batch?.writeAnything();
    attempt.preloaded = undefined;
    if (bufferedDb && !usesQueue) {
      warnOnce(
        "BACKBONE_FUNCTION_REPEATED",
        `An event handler on ${bufferedDb.databaseName} runs again, because it uses tx.session after an insert; remedy: take tx.session before the first insert.`,
      );
      throw attempt.abort(new DeferralFailed());
    }
    return guardSession(attempt, () => {
      this.#hasAborted = true;
    });
  }

  /**
   * Counts a write, and checks it against the `tx.lock` keys that the transaction's callback holds.
   * @throws LockSharedError if concurrent parts of the callback, as in a `Promise.all`, have interfered with each other
   * under the same key, or `writeError`. This also aborts the transaction
   */
  noteWrite(namespace: string, listIds?: () => DocumentIds): void {
    const error = this.writeError ?? this.locks.noteWrite(namespace, listIds);
    if (error) throw this.attempt.abort(this.attempt.queue.failStep(error));
    this.writes++;
  }

  /** Adds a write to the transaction's buffer. The caller must not change the write afterwards. */
  add(collection: Collection, write: Write): void {
    const { batch, preloaded, writes } = this.attempt;
    this.assertOpen();
    this.noteWrite(collection.namespace, () => listWrittenIds(collection, write, true));
    batch?.write(collection.namespace, listWrittenIds(collection, write));
    preloaded?.forget(collection.namespace, listWrittenIds(collection, write));
    writes.add(collection, write);
  }

  /**
   * Buffers an insert that the transaction's callback awaits, and returns the result that the insert will have if it
   * succeeds. Documents without an `_id` get one, as with the driver.
   * @param send sends the insert immediately. It is called if the insert can't be buffered
   */
  defer<T>(
    collection: Collection,
    method: "insertOne" | "insertMany",
    documents: readonly Document[],
    toResult: () => T,
    send: () => Promise<T>,
  ): Promise<T> {
    const { queue, writes } = this.attempt;
    if (!this.#isOpen || !writes.admitDeferred(collection, documents)) return send();
    const call = { method };
    generateIds(this.attempt, method, documents);
    for (const [index, document] of documents.entries()) {
      const copy = deepCopy(document) as Document;
      this.add(collection, { name: "insertOne", document: copy, call, index });
    }
    const result = toResult();
    // The result is delayed by two ticks, whereas the method `end` waits only one tick after the transaction's callback
    // has returned. So `end` still sees the insert as pending, and can detect code that outlives the callback, as with
    // `forEach(async …)`.
    const pause = (): Promise<T> =>
      flushMicrotasks()
        .then(flushMicrotasks)
        .then(() => result);
    return queue.add(this.locks.follow(pause));
  }

  /**
   * Queues a database operation, which runs after all earlier operations of the transaction.
   * @param namespaces the collections that the operation uses. If one of them has buffered writes, the buffer is sent
   * first
   * @param needsBufferedWrites false if the operation reads only documents that the buffered writes don't change
   */
  enqueue<T>(
    namespaces: readonly string[] | "all",
    command: () => Promise<T>,
    needsBufferedWrites = true,
  ): Promise<T> {
    const { attempt } = this;
    try {
      this.assertOpen();
    } catch (error) {
      const rejection = new Operation<T>((_, reject) => reject(error));
      if (attempt.state !== "committing") rejection.markHandled();
      return rejection;
    }
    attempt.isWriteOnly = false;
    if (namespaces !== "all")
      recordNamespaces(attempt.client, attempt.session, namespaces);
    if (
      namespaces === "all" ||
      (needsBufferedWrites && namespaces.some((name) => attempt.writes.has(name)))
    )
      attempt.flush();
    return attempt.queue.add(this.locks.follow(command));
  }

  /**
   * Tracks asynchronous work that belongs to the transaction, such as a Mongoose `save`. If the transaction's callback
   * returns before the work has ended, nothing is committed.
   */
  track<T>(work: Promise<T>): Promise<T> {
    return this.attempt.state === "committing" ? work : this.attempt.queue.track(work);
  }

  /**
   * Runs a nested transaction as part of this transaction. The commit waits for it even if the outer callback does not.
   * MongoDB has no savepoints, so the whole transaction fails if the nested callback aborts, or throws after a write.
   * @param keepsLocks false for the call of an action, so that its `tx.lock` keys are free between its transactions.
   * Another action could otherwise wait for a key while this one waits for its turn
   */
  nest<T>(work: () => Promise<T>, keepsLocks = true): Promise<T> {
    const { queue } = this.attempt;
    const writesBefore = this.writes;
    const nestedResult = (keepsLocks ? this.locks.runInner(work) : work())
      .catch((error: unknown) => {
        if (this.writes > writesBefore) queue.failStep(error, true);
        throw error;
      })
      .finally(() => {
        this.#hasAborted = false;
        this.#nestedTransactions.delete(nestedResult);
      });
    this.#nestedTransactions.add(nestedResult);
    return this.track(nestedResult);
  }
}
