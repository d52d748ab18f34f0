/**
 * Shares the state of each node's workers (its consumers and job runners) with the other nodes. Every node regularly
 * writes a report, its heartbeat, to the relay's database.
 */

import type { Collection, Db, MongoClient, ServerHeartbeatSucceededEvent } from "mongodb";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type {
  Activity,
  RunnerReport,
  WorkerReport,
} from "../base/util/process/activity.ts";
import type { Rate } from "../base/util/process/traffic.ts";
import { DAY_MS } from "../base/util/time/clock.ts";
import { withTimeout } from "../base/util/time/in-time.ts";

export const REPORTS = "backbone.node_reports";

const STOP_TIMEOUT_MS = 1_000;
/** A node counts as running for this many heartbeat intervals after its last heartbeat. */
const GRACE_HEARTBEATS = 4;
/** A healthy replica set confirms a majority write within this time, even on a busy machine. */
const MAJORITY_TIMEOUT_MS = 3_000;
/**
 * The primary counts as unreachable after this long without a response. The MongoDB driver checks each server at least
 * every 10 s.
 */
const PRIMARY_SILENCE_MS = 12_000;

export interface Vhost {
  /** The random id that marks the vhost. Its URL can't identify it, because a cluster has several host names. */
  id: string;
  /** The name of the node's installation. It differs if the report was copied, as from a backup. */
  installation: string;
}

export interface NodeReport {
  /** The `instanceID` of the node's Moleculer broker. */
  _id: string;
  node: string;
  /** When the report was written, by MongoDB's clock. */
  at: Date;
  runsUntil: Date;
  workers: WorkerReport[];
  /** The rates at which the node's services process events. */
  traffic?: Rate[];
  lacksRabbitmq: boolean;
  /** A node that stops removes this field. */
  vhost?: Vhost | null;
  /** Whether `runsUntil` lies in the future. It is not stored, but computed by the query. */
  isRunning?: boolean;
}

type DescribeNode = () => Pick<NodeReport, "_id" | "node" | "lacksRabbitmq" | "vhost">;

const IS_RUNNING = { $gt: ["$runsUntil", "$$NOW"] };
const IS_EXPIRED = { $lt: ["$runsUntil", { $subtract: ["$$NOW", DAY_MS] }] };

export class NodeReports {
  readonly #collection: Collection<NodeReport>;
  readonly #describeNode: DescribeNode;
  readonly #activity: Activity;
  readonly #heartbeatMs: number;
  #heartbeat: NodeJS.Timeout | undefined;
  #pendingWrite: Promise<void> | undefined;
  #stop = new AbortController();
  /**
   * Since when this node has been trying to write its heartbeat without success, by `performance.now()`. It is
   * undefined if the latest write has succeeded.
   */
  #unconfirmedSince: number | undefined;
  #primaryRespondedAt = Number.NEGATIVE_INFINITY;
  readonly #client: MongoClient;
  readonly #onServerHeartbeat = ({ reply }: ServerHeartbeatSucceededEvent): void => {
    if (reply.isWritablePrimary || reply.ismaster)
      this.#primaryRespondedAt = performance.now();
  };

  /** @param db the relay's database, which all nodes share */
  constructor(
    client: MongoClient,
    db: Db,
    describeNode: DescribeNode,
    activity: Activity,
    leaseMs: number,
  ) {
    this.#client = client;
    this.#collection = libraryCollection(db, REPORTS);
    this.#describeNode = describeNode;
    this.#activity = activity;
    this.#heartbeatMs = 2 * leaseMs;
  }

  /**
   * Loads the status reports of all running nodes.
   * @param extraIds the ids of reports to include even if their nodes have stopped
   */
  read(extraIds: readonly string[] = []): Promise<NodeReport[]> {
    const pipeline = [
      { $set: { isRunning: IS_RUNNING } },
      { $match: { $or: [{ isRunning: true }, { _id: { $in: extraIds } }] } },
    ];
    return withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.aggregate<NodeReport>(pipeline, deadline).toArray(),
    );
  }

  /**
   * Returns the status of a database's job runners on all running nodes. This node's runners are read from memory, so
   * they are up to date.
   */
  async readRunners(database: string): Promise<RunnerReport[]> {
    const otherReports = (await this.read()).filter(
      ({ _id }) => _id !== this.#describeNode()._id,
    );
    return [
      ...this.#listWorkers(),
      ...otherReports.flatMap(({ workers }) => workers),
    ].flatMap((worker) =>
      "database" in worker && worker.database === database ? worker : [],
    );
  }

  /**
   * Writes this node's status report now, after a job runner with schedules has started or stopped. It first waits for
   * a running write, which may lack the change. It waits at most 3 seconds in total, and never rejects.
   */
  async announce(): Promise<void> {
    const reporting = Promise.resolve(this.#pendingWrite).then(() => this.beat());
    await withTimeout(MAJORITY_TIMEOUT_MS, reporting, Error).catch(() => {});
  }

  /**
   * Whether this node's heartbeat writes have gone unconfirmed for 3 seconds. This detects a replica set without a
   * majority, which still answers pings and reads.
   */
  get isUnconfirmed(): boolean {
    return (
      performance.now() - (this.#unconfirmedSince ?? Number.NaN) >= MAJORITY_TIMEOUT_MS
    );
  }

  /**
   * Whether MongoDB's primary has recently answered the driver's monitoring requests, and has done so after this node's
   * writes began to hang. A ping can't test this, because commits that wait for a majority soon occupy all pooled
   * connections.
   */
  get isPrimaryAlive(): boolean {
    const earliestResponseAt = Math.max(
      this.#unconfirmedSince ?? 0,
      performance.now() - PRIMARY_SILENCE_MS,
    );
    return this.#primaryRespondedAt > earliestResponseAt;
  }

  /** Writes this node's status report, its heartbeat. Concurrent callers share one write. Never rejects. */
  beat(): Promise<void> {
    if (!this.#heartbeat) return Promise.resolve();
    this.#unconfirmedSince ??= performance.now();
    this.#pendingWrite ??= this.#write()
      .then(() => {
        this.#unconfirmedSince = undefined;
      })
      .catch(() => {})
      .finally(() => {
        this.#pendingWrite = undefined;
      });
    return this.#pendingWrite;
  }

  start(): void {
    if (this.#heartbeat) return;
    this.#client.on("serverHeartbeatSucceeded", this.#onServerHeartbeat);
    this.#heartbeat = setInterval(() => void this.beat(), this.#heartbeatMs).unref();
    void this.beat();
    void withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.deleteMany({ $expr: IS_EXPIRED }, deadline),
    ).catch(() => {});
  }

  /** Aborted at the next call of `stop`. */
  get stopSignal(): AbortSignal {
    return this.#stop.signal;
  }

  /** Ends the heartbeats, and withdraws the node's vhost, so that a start on another RabbitMQ need not wait. */
  async stop(): Promise<void> {
    const { _id, vhost } = this.#describeNode();
    const hasReportedVhost = this.#heartbeat && vhost;
    this.#stop.abort();
    this.#stop = new AbortController();
    this.#client.off("serverHeartbeatSucceeded", this.#onServerHeartbeat);
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
    if (!hasReportedVhost) return;
    await withTimeout(STOP_TIMEOUT_MS, Promise.resolve(this.#pendingWrite), Error)
      .then(() =>
        withDeadline(STOP_TIMEOUT_MS, (deadline) =>
          this.#collection.updateOne({ _id }, { $unset: { vhost: 1 } }, deadline),
        ),
      )
      .catch(() => {});
  }

  #listWorkers(): WorkerReport[] {
    return [...this.#activity.workers].flatMap((worker) => worker.report?.() ?? []);
  }

  async #write(): Promise<void> {
    const workers = this.#listWorkers();
    const report = { ...this.#describeNode(), traffic: this.#activity.traffic.measure() };
    const times = {
      at: "$$NOW",
      runsUntil: { $add: ["$$NOW", GRACE_HEARTBEATS * this.#heartbeatMs] },
    };
    await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.updateOne(
        { _id: report._id },
        [
          {
            $replaceWith: {
              $mergeObjects: [{ $literal: { ...report, workers } }, times],
            },
          },
        ],
        { upsert: true, ...deadline },
      ),
    );
  }
}
