/** One attempt of a transaction. It holds the session, and the state that all functions running in this attempt share. */
import type { ClientSession, MongoClient } from "mongodb";
import type { Batch } from "./batching/batch.ts";
import { type Duplicate, rejectLostRows, type TriedWrite } from "./batching/lost-rows.ts";
import type { Preloaded } from "./batching/preloaded.ts";
import { sendWrites } from "./batching/send-writes.ts";
import {
  type DeferralFailed,
  type SendWrites,
  WriteBuffer,
} from "./batching/write-buffer.ts";
import type { InsertedIds } from "./inserted-ids.ts";
import { OperationQueue } from "./operation-queue.ts";

/** This attempt must not commit. */
export class RunRepeated extends Error {
  constructor() {
    super("This run is given up, and repeated by itself.");
  }
}

/** What an attempt does differently because of the attempts before it. */
export interface AttemptMode {
  readonly mayDefer: boolean;
  /** An earlier attempt had a deadlock, so inner transactions that lock any key run one after the other. */
  readonly hasOneLine: boolean;
  /** An earlier attempt has failed with its `cause`, and this one runs only to deliver that error. */
  readonly failedBefore?: DeferralFailed | undefined;
  /** An earlier attempt has met a duplicate key after a deferred insert, so this one must show that it loses no rows. */
  readonly duplicate?: Duplicate | undefined;
}

export class TransactionAttempt {
  readonly client: MongoClient;
  readonly session: ClientSession;
  readonly mode: AttemptMode;
  readonly writes = new WriteBuffer();
  readonly queue = new OperationQueue(this.writes);
  /** These run after a rollback, the last one first, so that a data layer such as Mongoose can forget what it has written. */
  readonly rollbackHooks: (() => void)[] = [];
  /** What the functions have tried to write. It stays empty if no insert may be deferred. */
  readonly tried: TriedWrite[] = [];
  state: "open" | "aborted" | "committing" = "open";
  /** Nothing has been sent. */
  isWriteOnly = true;
  /** Several callers share it. If it fails, each gets a transaction of its own. */
  isShared = false;
  /** The first of two runs under the option `strict`. */
  isRehearsal = false;
  /** A function has worked on a wrong input, or met a deadlock. Whatever its result is, another attempt follows instead of the commit. */
  mustRepeat = false;
  /** Inner transactions have waited for each other's keys. */
  hasDeadlock = false;
  /** An action that a function has called has committed a transaction of its own. */
  hasCalleeCommit = false;
  /** Set while handlers share it. */
  batch: Batch | undefined;
  /** Set if the members of a group have announced their reads. */
  preloaded: Preloaded | undefined;
  /** Set if the call's input is watched. */
  inserted: InsertedIds | undefined;

  constructor(client: MongoClient, session: ClientSession, mode: AttemptMode) {
    this.client = client;
    this.session = session;
    this.mode = mode;
    this.writes.mayDefer = mode.mayDefer;
  }

  /** It may not commit: a function that reads from an iterator would go on behind the bad row, and succeed. */
  get onlyDeliversError(): boolean {
    return this.mode.failedBefore !== undefined && !this.queue.hasHarmlessError;
  }

  /** Queues the collected writes. */
  flush(): void {
    if (this.writes.isEmpty) return;
    this.isWriteOnly = false;
    void this.queue.add(
      this.writes.take((writes) => sendWrites(this.client, this.session, writes)),
    );
  }

  /** Sends the collected writes. @throws the attempt's first failure */
  async send(): Promise<void> {
    this.flush();
    await this.queue.idle;
    this.queue.throwFailure();
  }

  /** Call it before the commit. @throws the duplicate-key error of an earlier attempt, if this attempt lacks rows of that one */
  async checkRows(): Promise<void> {
    if (!this.mode.duplicate || !this.session.inTransaction()) return;
    await rejectLostRows(this.mode.duplicate, () => {
      this.isWriteOnly = false;
      return this.send().then(() => this.session);
    });
  }

  /** If nothing was read or sent, returns a step that gives the collected writes to `commit`, which uses its own transaction. */
  handOver(commit: SendWrites): (() => Promise<void>) | undefined {
    return this.isWriteOnly && !this.writes.isEmpty
      ? this.writes.take(commit)
      : undefined;
  }

  /** From here on, code that uses `tx` too late can't abort the transaction. @throws the attempt's first failure */
  beginCommit(): void {
    this.queue.throwFailure();
    if (this.mustRepeat || this.onlyDeliversError) throw new RunRepeated();
    this.state = "committing";
  }

  /** Ends the attempt as failed. @returns the error to report, which may be an earlier one */
  abort(error: unknown): unknown {
    if (this.state === "committing") return error;
    this.state = "aborted";
    return this.queue.fail(error);
  }
}
