/**
 * Represents one attempt of a MongoDB transaction. It holds the session, and the state that is shared by all functions
 * that run in this attempt.
 */
import type { ClientSession, MongoClient } from "mongodb";
import type { Batch } from "./batching/batch.ts";
import {
  type AttemptedWrite,
  type DuplicateKeyFailure,
  rejectLostRows,
} from "./batching/lost-rows.ts";
import type { PreloadCache } from "./batching/preloaded.ts";
import { sendWrites } from "./batching/send-writes.ts";
import {
  type DeferralFailed,
  type SendWrites,
  WriteBuffer,
} from "./batching/write-buffer.ts";
import type { InsertedIds } from "./inserted-ids.ts";
import { OperationQueue } from "./operation-queue.ts";

/** Thrown to roll back an attempt that must not commit, so that its function runs again. */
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
   * Whether nested transactions that take any lock wait in a single queue, and so run one after the other. It is set
   * after a deadlock, and for a function that can't be retried.
   */
  readonly hasOneLine: boolean;
  /**
   * Set if an earlier attempt with buffered inserts has failed. This attempt then runs only so that the function gets
   * that error (the `cause`) at the right `await`.
   */
  readonly failedBefore?: DeferralFailed | undefined;
  /**
   * Set if a buffered insert of an earlier attempt has caused a duplicate key. This attempt may then commit only if it
   * loses none of that attempt's rows.
   */
  readonly duplicate?: DuplicateKeyFailure | undefined;
}

export class TransactionAttempt {
  readonly client: MongoClient;
  readonly session: ClientSession;
  readonly mode: AttemptMode;
  readonly writes = new WriteBuffer();
  readonly queue = new OperationQueue(this.writes);
  /**
   * Functions that run after a rollback, in reverse order. They restore in-memory state, such as that of Mongoose
   * documents.
   */
  readonly rollbackHooks: (() => void)[] = [];
  /**
   * The inserts and buffered writes of this attempt, for the check after a duplicate key. It stays empty if
   * `mode.mayDefer` is false.
   */
  readonly attemptedWrites: AttemptedWrite[] = [];
  state: "open" | "aborted" | "committing" = "open";
  /** Whether nothing has been read from or sent to MongoDB yet, so that the attempt consists only of buffered writes. */
  isWriteOnly = true;
  /**
   * Whether the functions of several callers share this attempt. If it fails, they are retried in smaller groups or
   * alone.
   */
  isShared = false;
  /** Whether this is the first of the two runs under the option `strict`, which is always rolled back. */
  isRehearsal = false;
  /**
   * Whether the attempt must be retried instead of committed, because a function has started with a wrong input, or a
   * deadlock has occurred.
   */
  mustRepeat = false;
  /** Whether nested transactions have waited for each other's locks. */
  hasDeadlock = false;
  /** Whether the function has called an action that has committed a separate transaction. */
  hasCalleeCommit = false;
  /** Detects overlapping reads and writes. It is set while several event handlers share this attempt. */
  batch: Batch | undefined;
  /**
   * The documents that were read in advance. It is set if several functions that share this attempt have the option
   * `preload`.
   */
  preloaded: PreloadCache | undefined;
  /**
   * The ids that this attempt has inserted. It is set only if the call's input is watched for the option
   * `restoreInput`.
   */
  inserted: InsertedIds | undefined;

  constructor(client: MongoClient, session: ClientSession, mode: AttemptMode) {
    this.client = client;
    this.session = session;
    this.mode = mode;
    this.writes.mayDefer = mode.mayDefer;
  }

  /**
   * Whether this attempt runs only to pass an earlier attempt's error to the function. It must not commit, because a
   * function that reads from an iterator would continue after the bad row, and succeed without the earlier rows.
   */
  get onlyDeliversError(): boolean {
    return this.mode.failedBefore !== undefined && !this.queue.hasHarmlessError;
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

  /**
   * Checks that a retry after a duplicate key has lost no rows. Call it before the commit.
   * @throws the earlier attempt's duplicate-key error if rows of that attempt are missing
   */
  async checkForLostRows(): Promise<void> {
    if (!this.mode.duplicate || !this.session.inTransaction()) return;
    await rejectLostRows(this.mode.duplicate, () => {
      this.isWriteOnly = false;
      return this.send().then(() => this.session);
    });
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
    if (this.mustRepeat || this.onlyDeliversError) throw new RunRepeated();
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
