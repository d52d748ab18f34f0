/**
 * A transaction that commits business data and outbox rows together.
 *
 * The function may run several times (WriteConflict, step-down), so it must have no effects outside MongoDB.
 */

import type { ClientSession, Db, Document, MongoClient } from "mongodb";
import type { EventMeta } from "../amqp/envelope.ts";
import type { Registry } from "../contracts/registry.ts";
import { leaveAmbient } from "../mongo/ambient.ts";
import type { TransactionAttempt } from "../mongo/attempt.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { SessionCollection } from "../mongo/session-collection.ts";
import { snapshot } from "../mongo/snapshot.ts";
import { withTransaction } from "../mongo/transaction.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { refuseLoss } from "../util/values/losses.ts";
import type { BlindCommits } from "./blind-commits.ts";
import { checkJob, checkJobKey } from "./check-job.ts";
import { DELAYED, delayWakers, toDelayed } from "./delayed.ts";
import {
  DEFAULT_LANE,
  deleteJob,
  insertJobs,
  type JobWriter,
  type NewJob,
  replaceJob,
} from "./job-row.ts";
import { OUTBOX, type OutboxRow, outboxRow } from "./row.ts";
import { leaveScope } from "./scope.ts";
import type { Tx } from "./tx.ts";

export type { Tx };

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
  /** Those of `db`. Absent: every transaction commits by itself. */
  blindCommits?: BlindCommits;
  /** The option `plain`: nothing is shared or deferred. */
  isPlain?: boolean | undefined;
  /** Called for each outbox row after the commit. */
  onCommitted?: (row: OutboxRow) => void;
}

/** Returns a function that tells the runner of a job in this lane, or undefined if the lane does not exist. */
export type WakerOf = (
  lane: string,
  kind?: string,
) => ((dueAt: Date, isDue: boolean) => void) | undefined;

/**
 * Runs `work` in a transaction with majority and journaled writes.
 */
export async function inTransaction<O extends string, R>(
  options: TransactionOptions,
  work: (tx: Tx<O>) => Promise<R>,
): Promise<R> {
  const { client, isPlain } = options;
  const blindCommits = isPlain ? undefined : options.blindCommits;
  const { result, committed } = await withTransaction(
    client,
    async (session, attempt) => {
      const { tx, committed } = openTx<O>(options, session, attempt);
      return { result: await work(tx), committed };
    },
    { blindCommits, isPlain, beforeCommit: "service.in-transaction" },
  );
  crashPoint("service.after-commit");
  committed();
  return result;
}

/** The attempt behind `tx`. It may have ended. */
export const findTxAttempt = (tx: object | undefined): TransactionAttempt | undefined =>
  tx && ServiceTx.findAttempt(tx);

export interface OpenTx<O extends string> {
  tx: Tx<O>;
  /** Runs the hooks. Call it after the commit. */
  committed: () => void;
}

/**
 * Creates the transaction object for a session. Events and jobs join the collected writes.
 * @param isShared see `SessionCollection`
 */
export function openTx<O extends string>(
  options: TransactionOptions,
  session: ClientSession,
  attempt: TransactionAttempt,
  isShared = false,
): OpenTx<O> {
  const hooks: (() => void)[] = [];
  const tx = new ServiceTx<O>(options, session, attempt, isShared, hooks);
  return { tx, committed: () => hooks.forEach(runHook) };
}

/**
 * A class, because a literal with a getter costs several times as much, and every event gets one. Programs take its functions
 * apart from it, so they are fields.
 */
class ServiceTx<O extends string> implements Tx<O> {
  readonly db: Db;
  /** A copy, as is `cause`: other transactions and later runs have the same. */
  readonly now: Date;
  readonly cause: EventMeta;
  readonly collection: Tx<O>["collection"];
  readonly #options: TransactionOptions;
  readonly #attempt: TransactionAttempt;
  readonly #hooks: (() => void)[];

  constructor(
    options: TransactionOptions,
    session: ClientSession,
    attempt: TransactionAttempt,
    isShared: boolean,
    hooks: (() => void)[],
  ) {
    const { db, now, cause } = options;
    this.db = db;
    this.now = new Date(now.getTime());
    this.cause = snapshot(cause) as EventMeta;
    this.collection = <T extends Document>(name: string) =>
      new SessionCollection<T>(db.collection<T>(name), session, isShared, attempt);
    this.#options = options;
    this.#attempt = attempt;
    this.#hooks = hooks;
  }

  static findAttempt(tx: object): TransactionAttempt | undefined {
    return #attempt in tx ? tx.#attempt : undefined;
  }

  get session(): ClientSession {
    return this.#attempt.lendSession();
  }

  readonly publish: Tx<O>["publish"] = (eventType, payload, factOptions = {}) => {
    const { db, service, now, cause, registry } = this.#options;
    refuseLoss(payload, "JSON", `The payload of ${eventType}`);
    const fact = { eventType, payload: payload as object, options: factOptions };
    const row = outboxRow(fact, service, now, cause, registry);
    const { dueAt } = factOptions;
    if (dueAt && dueAt > now) {
      const document = toDelayed(row, dueAt);
      this.#attempt.add(ownCollection(db, DELAYED), { name: "insertOne", document });
      this.#hooks.push(() => delayWakers.get(db)?.(document.dueAt));
    } else this.enqueue(row);
    return row.eventId;
  };

  readonly schedule: Tx<O>["schedule"] = (...given) =>
    this.#writeJobs((writer) =>
      insertJobs(writer, given.map(checkJob).map(this.#announce, this)),
    );

  readonly reschedule: Tx<O>["reschedule"] = (job) =>
    this.#writeJobs((writer) =>
      replaceJob(writer, this.#announce(checkJob({ ...job, ...checkJobKey(job) }))),
    );

  readonly unschedule: Tx<O>["unschedule"] = (job) =>
    this.#writeJobs((writer) => deleteJob(writer, checkJobKey(job)));

  readonly enqueue: Tx<O>["enqueue"] = (row) => {
    const { db, onCommitted } = this.#options;
    this.#attempt.add(ownCollection(db, OUTBOX), { name: "insertOne", document: row });
    this.#hooks.push(() => onCommitted?.(row));
  };

  readonly afterCommit: Tx<O>["afterCommit"] = (hook) => {
    this.#attempt.assertOpen();
    this.#hooks.push(hook);
  };

  /** A refusal fails the transaction even if the `await` is missing. */
  #writeJobs(write: (writer: JobWriter) => void): Promise<void> {
    const { db, now, cause } = this.#options;
    try {
      return Promise.resolve(write({ db, now, cause, collection: this.collection }));
    } catch (error) {
      return this.#attempt.track(Promise.reject(error));
    }
  }

  /** Tells this node's runner of the job after the commit. */
  #announce(job: NewJob): NewJob {
    const { now, wakerOf } = this.#options;
    const { kind, lane = DEFAULT_LANE, dueAt = now } = job;
    const wake = wakerOf?.(lane, kind);
    if (wake) this.#hooks.push(() => wake(dueAt, dueAt <= now));
    return job;
  }
}

/** A failing hook must not look like a failed transaction, which would be repeated although it was committed. */
function runHook(hook: () => unknown): void {
  const warn = (error: unknown): void =>
    process.emitWarning(`A hook after a commit has failed: ${messageOfError(error)}`);
  try {
    const result = leaveAmbient(() => leaveScope(hook));
    if (result) Promise.resolve(result).catch(warn);
  } catch (error) {
    warn(error);
  }
}
