/** One run of a function in an attempt of a transaction. It ends with that function, even if others go on in the attempt. */
import type { ClientSession, Collection, Document } from "mongodb";
import { TransactionEndedError } from "../util/errors/errors.ts";
import { BatchEnded, type Ids } from "./batching/batch.ts";
import type { Write } from "./batching/write.ts";
import { DeferralFailed, listWrittenIds } from "./batching/write-buffer.ts";
import { guardEnding, RolledBack } from "./guard-ending.ts";
import { HeldLocks } from "./held-locks.ts";
import { Operation, settlePromises } from "./operation-queue.ts";
import { noteNamespaces } from "./sharding.ts";
import { snapshot } from "./snapshot.ts";
import type { TransactionAttempt } from "./transaction-attempt.ts";

export class Run {
  readonly attempt: TransactionAttempt;
  readonly locks: HeldLocks;
  /** The number of writes that this run has made. */
  writes = 0;
  readonly #nested = new Set<Promise<unknown>>();
  #hasEnded = false;
  #hasAborted = false;

  constructor(attempt: TransactionAttempt) {
    this.attempt = attempt;
    this.locks = new HeldLocks(attempt);
  }

  /** Its function has returned, and nothing has failed. */
  get hasSucceeded(): boolean {
    return this.#hasEnded && !this.attempt.queue.failure;
  }

  get #isOpen(): boolean {
    return !this.#hasEnded && this.attempt.state === "open";
  }

  /** @throws TransactionEndedError, which also prevents the commit unless that has begun */
  assertOpen(): void {
    if (this.#isOpen) return;
    const error = new TransactionEndedError();
    this.attempt.abort(error);
    throw error;
  }

  /**
   * The function has returned. An operation that nobody waits for still becomes part of the transaction. If code waits for
   * one, the rest of that code would come too late, so nothing is committed.
   * @throws RolledBack, or the attempt's first failure
   */
  async end<R>(result: R): Promise<R> {
    const { queue } = this.attempt;
    if (this.#hasEnded) return result;
    await settlePromises();
    while (this.#nested.size > 0)
      await Promise.allSettled(this.#nested).then(settlePromises);
    if (queue.isAwaited) {
      // That code may finish before the rollback, because it would otherwise get an error that nobody catches, ending the
      // process.
      await queue.drain();
      this.attempt.abort(queue.failStep(new TransactionEndedError()));
    }
    this.#hasEnded = true;
    if (this.#hasAborted) throw new RolledBack(result);
    queue.throwFailure();
    return result;
  }

  /**
   * The function is about to call an action, whose effect no rollback undoes. So deferred inserts must succeed first, and the
   * call is refused in a run that batching or deferring may repeat.
   * @returns what the call must wait for; it rejects if the call must not be made
   */
  prepareCall(): Promise<void> | undefined {
    const { attempt } = this;
    const given = attempt.queue.failure?.error;
    if (given instanceof DeferralFailed || given instanceof BatchEnded)
      return Promise.reject(given);
    if (!this.#isOpen) return undefined;
    // The first run has failed before any call, so this run must fail before one too.
    if (attempt.onlyDeliversError)
      return attempt.send().then(
        () => Promise.reject(attempt.abort(attempt.mode.failedBefore?.cause)),
        () => {},
      );
    const refusal = attempt.batch?.refuseCall();
    if (refusal) return Promise.reject(attempt.abort(refusal));
    attempt.writes.mayDefer = false;
    return attempt.writes.isSpeculative ? attempt.send() : undefined;
  }

  /**
   * Hands out the session. We may not see what is done with it, so the optimisations that track operations are turned off.
   * @param isQueued the session is used only on guarded collections, whose operations wait in the queue for deferred inserts
   */
  lendSession(isQueued = false): ClientSession {
    const { attempt } = this;
    this.assertOpen();
    if (isQueued && attempt.writes.hasDeferred) attempt.flush();
    attempt.isWriteOnly = false;
    attempt.batch?.writeAnything();
    attempt.preloaded = undefined;
    if (!attempt.writes.stopDeferring()) throw attempt.abort(new DeferralFailed());
    return guardEnding(attempt, () => {
      this.#hasAborted = true;
    });
  }

  /** @throws LockSharedError, which also prevents the commit */
  noteWrite(namespace: string, listIds?: () => Ids): void {
    const refusal = this.locks.noteWrite(namespace, listIds);
    if (refusal) throw this.attempt.abort(this.attempt.queue.failStep(refusal));
    this.writes++;
  }

  /** Collects a write, which must not be changed afterwards. */
  add(collection: Collection, write: Write, hasGeneratedId = false): void {
    const { batch, inserted, preloaded, writes } = this.attempt;
    this.assertOpen();
    this.noteWrite(collection.namespace, () => listWrittenIds(collection, write, true));
    batch?.write(collection.namespace, listWrittenIds(collection, write));
    preloaded?.forget(collection.namespace, listWrittenIds(collection, write));
    if (write.name === "insertOne")
      inserted?.add(collection, write.document._id, hasGeneratedId);
    writes.add(collection, write);
    this.noteTried(collection, write, hasGeneratedId);
  }

  /** Remembers a write for `rejectLostRows`. Call it before the driver gives the document an id. */
  noteTried(collection: Collection, write: Write, hasGeneratedId = false): void {
    hasGeneratedId ||= write.name === "insertOne" && write.document?._id == null;
    const { mode, tried } = this.attempt;
    if (mode.mayDefer) tried.push({ collection, write, hasGeneratedId });
  }

  /**
   * Collects inserts that the function awaits. As with the driver, a document without an id gets one.
   * @returns undefined if they must be sent at once
   */
  defer<T>(
    collection: Collection,
    method: "insertOne" | "insertMany",
    documents: readonly Document[],
    toResult: () => T,
  ): Promise<T> | undefined {
    const { client, queue, writes } = this.attempt;
    if (!this.#isOpen || !writes.admitDeferred(collection, documents)) return undefined;
    for (const document of documents) {
      const hasGeneratedId = document._id == null;
      document._id ??= client.options.pkFactory.createPk();
      const copy = snapshot(document) as Document;
      this.add(collection, { name: "insertOne", document: copy, method }, hasGeneratedId);
    }
    const result = toResult();
    // This resolves later than the pause in `end`, so that `end` notices unawaited code that still waits for the insert.
    const pause = (): Promise<T> =>
      settlePromises()
        .then(settlePromises)
        .then(() => result);
    return queue.add(this.locks.follow(pause));
  }

  /**
   * Runs an operation after all earlier ones.
   * @param namespaces the collections that it uses
   * @param seesWrites false: it reads other documents than those of the collected writes, which can go on waiting
   */
  enqueue<T>(
    namespaces: readonly string[] | "all",
    command: () => Promise<T>,
    seesWrites = true,
  ): Promise<T> {
    const { attempt } = this;
    try {
      this.assertOpen();
    } catch (error) {
      const refused = new Operation<T>((_, reject) => reject(error));
      if (attempt.state !== "committing") refused.markHandled();
      return refused;
    }
    attempt.isWriteOnly = false;
    if (namespaces !== "all") noteNamespaces(attempt.client, attempt.session, namespaces);
    if (
      namespaces === "all" ||
      (seesWrites && namespaces.some((name) => attempt.writes.has(name)))
    )
      attempt.flush();
    return attempt.queue.add(this.locks.follow(command));
  }

  /** Notes work of a data layer that leads to operations. If the function returns before it ends, nothing is committed. */
  track<T>(work: Promise<T>): Promise<T> {
    return this.attempt.state === "committing" ? work : this.attempt.queue.track(work);
  }

  /**
   * Runs an inner transaction as a part of this one, which waits for it even if the function does not. MongoDB has no
   * savepoints, so if it fails after a write, or aborts, the whole attempt has failed.
   */
  nest<T>(work: () => Promise<T>): Promise<T> {
    const { queue } = this.attempt;
    const before = this.writes;
    const inner = this.locks
      .runInner(work)
      .catch((error: unknown) => {
        if (this.writes > before) queue.failStep(error, true);
        throw error;
      })
      .finally(() => {
        this.#hasAborted = false;
        this.#nested.delete(inner);
      });
    this.#nested.add(inner);
    return this.track(inner);
  }
}
