/** `tx`, which the function of a transaction gets. `tx.publish` adds an outbox row to the writes of the transaction. */

import type { ClientSession, Db, Document, MongoClient } from "mongodb";
import type { EventMeta } from "../amqp/envelope.ts";
import type { InputRestorer } from "../compat/restore-input/input-restorer.ts";
import type { OwnEvent, PayloadOf } from "../contracts/contract.ts";
import type { Registry } from "../contracts/registry.ts";
import type { SendWrites } from "../mongo/batching/write-buffer.ts";
import type { Run } from "../mongo/run.ts";
import { leaveScope, registerRun } from "../mongo/scope.ts";
import { type Doc, SessionCollection } from "../mongo/session-collection.ts";
import { snapshot } from "../mongo/snapshot.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { checkJob, checkJobKey } from "./check-job.ts";
import {
  DEFAULT_LANE,
  deleteJob,
  insertJobs,
  type JobKey,
  type JobRequest,
  type JobWriter,
  type KeyedJobRequest,
  type NewJob,
  replaceJob,
} from "./job-row.ts";
import { lock } from "./lock.ts";
import type { OutboxRow, PublishOptions } from "./row.ts";
import { type OpenTransaction, writeEvent, writeRow } from "./write-event.ts";

/**
 * Gives a method two types for its job. A caller gets the type parameter's default, and may pass any `JobRequest`. An
 * application that wraps or mocks the method gets the constraint, and may read `job.key` as a string.
 */
type Takes<Job> = (job: Job) => void;

/** A transaction of service `O`. */
export interface Tx<O extends string = string> {
  /** For operations that `collection` does not offer. Pass it to every one of them. */
  readonly session: ClientSession;
  readonly db: Db;
  /** The same time throughout the transaction. */
  readonly now: Date;
  readonly cause: EventMeta;
  /** In a service with a contract, `T` defaults to a document whose `_id` is a string. */
  collection<T extends Document = string extends O ? Document : Doc>(
    name: string,
  ): SessionCollection<T>;
  /**
   * Of simultaneous transactions that lock the same key in this database, one commits and the others run again, on any node.
   * So what this one has read, or will read, includes all that the others have written.
   */
  lock(key: string | number | { toHexString(): string }): Promise<unknown>;
  /**
   * Writes an event to the outbox. The relay publishes it after the commit.
   * @returns its eventId
   * @throws NotOwnerError, ContractViolatedError, PayloadTooLargeError
   */
  publish<K extends OwnEvent<O>>(
    eventType: K,
    payload: PayloadOf<K>,
    options?: PublishOptions,
  ): string;
  /**
   * Schedules jobs. They exist only if this transaction commits, and start afterwards or when they
   * are due. An existing job with the same key is left unchanged.
   * @throws Error if no pool of the service has the lane
   */
  schedule<F extends Takes<NewJob> = Takes<JobRequest>>(
    ...jobs: readonly (NewJob | Parameters<F>[0])[]
  ): Promise<void>;
  /** The same, but replaces an existing job with the same key. */
  reschedule<F extends Takes<NewJob> = Takes<JobRequest>>(
    job: NewJob | (Parameters<F>[0] & KeyedJobRequest),
  ): Promise<void>;
  /** Cancels the job with that key, if it exists. */
  unschedule<F extends Takes<NewJob> = Takes<JobRequest>>(
    job: JobKey | { kind: string; key: NonNullable<Parameters<F>[0]["key"]> },
  ): Promise<void>;
  /** Writes a prepared row, for replays. */
  enqueue(row: OutboxRow): void;
  /** Runs after the commit, unless the process dies. Use it only for optimisations. Must not throw. */
  afterCommit(hook: () => void): void;
}

export interface TransactionOptions {
  client: MongoClient;
  db: Db;
  service: string;
  registry: Registry;
  now: Date;
  /** Correlation, causation, actor and trace of the current work, copied to every event. */
  cause: EventMeta;
  /** Provides the function that wakes the service's job runner in this process. */
  wakerOf?: WakerOf;
  /** Lets the write-only transactions of `db` share a commit. If it is absent, every transaction commits by itself. */
  writeOnlyCommits?: SendWrites;
  /** The option `plain`: no commit is shared, and no awaited insert is deferred. */
  isPlain?: boolean | undefined;
  /** The option `strict`: the function runs twice. */
  isStrict?: boolean | undefined;
  /** The option `retry: false` of one transaction. */
  runsOnce?: boolean | undefined;
  inputRestorer?: InputRestorer | undefined;
  /** Called for each outbox row after the commit. */
  onCommitted?: (row: OutboxRow) => void;
}

/** Returns a function that tells the runner of a job in this lane, or undefined if the lane does not exist. */
export type WakerOf = (
  lane: string,
  kind?: string,
) => ((dueAt: Date, isDue: boolean) => void) | undefined;

export interface OpenTx<O extends string> {
  tx: Tx<O>;
  /** Runs the hooks. Call it after the commit. */
  committed: () => void;
}

/**
 * Creates the transaction object for a run. Events and jobs join the collected writes. Programs spread it and take it
 * apart, so all its members are its own, and no method uses `this`.
 */
export function openTx<O extends string>(
  { db, service, registry, now, cause, wakerOf, onCommitted }: TransactionOptions,
  run: Run,
): OpenTx<O> {
  const { session, isShared } = run.attempt;
  const hooks: (() => void)[] = [];
  const open: OpenTransaction = {
    run,
    db,
    service,
    registry,
    now,
    cause,
    hooks,
    onCommitted,
  };
  const collection = <T extends Document>(name: string) =>
    new SessionCollection<T>(db.collection<T>(name), session, isShared, run);
  /** An invalid job fails the transaction, even if the caller has forgotten the `await`. */
  const writeJobs = (write: (writer: JobWriter) => void): Promise<void> => {
    try {
      return Promise.resolve(write({ db, now, cause, collection }));
    } catch (error) {
      return run.track(Promise.reject(error));
    }
  };
  /** Tells this node's runner of the job after the commit. */
  const announce = (job: NewJob): NewJob => {
    const { kind, lane = DEFAULT_LANE, dueAt = now } = job;
    const wake = wakerOf?.(lane, kind);
    if (wake) hooks.push(() => wake(dueAt, dueAt <= now));
    return job;
  };
  const tx = addSession<O>(run, {
    db,
    // The function gets copies, because it might change them, and other transactions and later runs use the originals.
    now: new Date(now.getTime()),
    cause: snapshot(cause) as EventMeta,
    collection,
    lock: (key) => lock(run, db, key),
    publish: (eventType, payload, options = {}) =>
      writeEvent(open, { eventType, payload: payload as object, options }),
    schedule: (...jobs) =>
      writeJobs((writer) => insertJobs(writer, jobs.map(checkJob).map(announce))),
    reschedule: (job) =>
      writeJobs((writer) =>
        replaceJob(writer, announce(checkJob({ ...job, ...checkJobKey(job) }))),
      ),
    unschedule: (job) => writeJobs((writer) => deleteJob(writer, checkJobKey(job))),
    enqueue: (row) => writeRow(open, row),
    afterCommit(hook) {
      run.assertOpen();
      hooks.push(hook);
    },
  });
  registerRun(tx, run);
  return { tx, committed: () => hooks.forEach(runHook) };
}

const RUN = Symbol("run");
const SESSION: PropertyDescriptor = {
  get(this: { [RUN]: Run }): ClientSession {
    return this[RUN].lendSession();
  },
  enumerable: true,
  configurable: true,
};

/** All share one getter, because V8 keeps an object's own getter, and so the whole transaction, until a full collection. */
function addSession<O extends string>(run: Run, members: Omit<Tx<O>, "session">): Tx<O> {
  Object.defineProperty(members, RUN, { value: run, configurable: true });
  return Object.defineProperty(members, "session", SESSION) as Tx<O>;
}

/** A failing hook must not look like a failed transaction, which would be repeated although it was committed. */
function runHook(hook: () => unknown): void {
  const warn = (error: unknown): void =>
    process.emitWarning(`A hook after a commit has failed: ${messageOfError(error)}`);
  try {
    const result = leaveScope(hook);
    if (result) Promise.resolve(result).catch(warn);
  } catch (error) {
    warn(error);
  }
}
