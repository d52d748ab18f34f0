/**
 * Represents one attempt of a MongoDB transaction. It holds the session, and the state that is shared by all functions
 * that run in this attempt.
 */
import type { ClientSession, MongoClient } from "mongodb";
import type { Batch } from "./batching/batch.ts";
import type { PreloadCache } from "./batching/preloaded.ts";
import { sendWrites } from "./batching/send-writes.ts";
import { type SendWrites, WriteBuffer } from "./batching/write-buffer.ts";
import { flushMicrotasks, OperationQueue } from "./operation-queue.ts";

/**
 * Thrown to roll back an attempt of a transaction that must not commit, so that the transaction's callback runs again.
 */
export class RunRepeated extends Error {
  constructor() {
    super("This run is given up, and repeated by itself.");
  }
}

/** The settings of an attempt, which depend on how the earlier attempts of the same transaction have failed. */
export interface AttemptMode {
  /** Whether awaited inserts may be buffered, instead of being sent immediately. */
  readonly mayDefer: boolean;
  /**
   * Whether nested transactions that call `tx.lock` run one after the other, even if their keys differ. This prevents
   * deadlocks. It is set after a deadlock, and for a transaction that can't be retried.
   */
  readonly hasOneLine: boolean;
}

export class TransactionAttempt {
  readonly client: MongoClient;
  readonly mode: AttemptMode;
  readonly writes = new WriteBuffer();
  readonly queue = new OperationQueue(this.writes);
  /**
   * Functions that run after a rollback, in reverse order. They restore in-memory state, such as that of Mongoose
   * documents.
   */
  readonly rollbackHooks: (() => void)[] = [];
  state: "open" | "aborted" | "committing" = "open";
  /** Whether nothing has been read from or sent to MongoDB yet, so that the attempt consists only of buffered writes. */
  isWriteOnly = true;
  /**
   * Whether the callbacks of several callers share this attempt of the transaction. If it fails, they are retried in
   * smaller groups or alone.
   */
  isShared = false;
  /** Whether this is the first of the two executions that the test option `strict` causes. It is always rolled back. */
  isRehearsal = false;
  /** The alias of `session` that the callbacks get as `tx.session`. It is created at the first use. */
  waitingSession: ClientSession | undefined;
  /** Whether the transaction must be retried instead of committed. It is set after a deadlock. */
  mustRepeat = false;
  /** Whether nested transactions have waited for each other's locks. */
  hasDeadlock = false;
  /**
   * Whether the transaction's callback has called an action on this node, and that action has committed writes in a
   * transaction of its own.
   */
  hasCalleeCommit = false;
  /** Detects overlapping reads and writes. It is set while several event handlers share this attempt. */
  batch: Batch | undefined;
  /**
   * The documents that were read in advance with one query for each collection. It is set if several callers that share
   * this transaction have used the option `preload`.
   */
  preloaded: PreloadCache | undefined;
  readonly #sessionCommands: Promise<void>[] = [];
  readonly #startSession: () => ClientSession;
  /** It stays undefined in an attempt that only hands its writes over to a shared commit. */
  startedSession: ClientSession | undefined;

  constructor(client: MongoClient, mode: AttemptMode, startSession: () => ClientSession) {
    this.client = client;
    this.#startSession = startSession;
    this.mode = mode;
    this.writes.mayDefer = mode.mayDefer;
  }

  get session(): ClientSession {
    this.startedSession ??= this.#startSession();
    return this.startedSession;
  }

  hasSession(handle: unknown): boolean {
    return handle === this.startedSession || handle === this.waitingSession;
  }

  /** Moves the buffered writes into the operation queue, without waiting until they are sent. */
  flush(): void {
    if (this.writes.isEmpty) return;
    this.isWriteOnly = false;
    void this.queue.add(
      this.writes.take((writes) => sendWrites(this.client, this.session, writes)),
    );
  }

  /**
   * Sends the buffered writes, and waits for all queued operations.
   * @throws the attempt's first failure
   */
  async send(): Promise<void> {
    this.flush();
    await this.queue.idle;
    this.queue.throwFailure();
  }

  /** Records a step of a command on `tx.session`, which does not go through the queue. */
  trackSessionCommand<T>(step: Promise<T>): Promise<T> {
    const ignore = (): void => {};
    this.#sessionCommands.push(step.then(ignore, ignore));
    return step;
  }

  /** Like `send`, but also waits for the commands on `tx.session`, because the commit would otherwise overtake them. */
  async sendAll(): Promise<void> {
    await this.send();
    while (this.#sessionCommands.length > 0)
      await Promise.all(this.#sessionCommands.splice(0)).then(flushMicrotasks);
  }

  /**
   * If the attempt has only buffered writes, returns a function that passes them to `commit`. That lets `commit`
   * combine them with the writes of other transactions. Otherwise it returns undefined.
   */
  handOver(commit: SendWrites): (() => Promise<void>) | undefined {
    return this.isWriteOnly && !this.writes.isEmpty
      ? this.writes.take(commit)
      : undefined;
  }

  /**
   * Marks the attempt as committing. From now on, code that uses `tx` too late can't abort the transaction.
   * @throws the attempt's first failure, or RunRepeated if the attempt must be retried
   */
  beginCommit(): void {
    this.queue.throwFailure();
    if (this.mustRepeat) throw new RunRepeated();
    this.state = "committing";
  }

  /**
   * Marks the attempt as failed, unless its commit has begun.
   * @returns the error to report, which may be an earlier error
   */
  abort(error: unknown): unknown {
    if (this.state === "committing") return error;
    this.state = "aborted";
    return this.queue.fail(error);
  }
}
