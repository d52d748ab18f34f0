/** What the workers of each node tell the others, with a heartbeat in the relay's database. */

import type { Collection, Db, MongoClient, ServerHeartbeatSucceededEvent } from "mongodb";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Activity, RunnerReport, WorkerReport } from "../util/process/activity.ts";
import type { Rate } from "../util/process/traffic.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { inTime } from "../util/time/in-time.ts";

export const REPORTS = "backbone.node_reports";

/** A node counts as running for this many heartbeats after its last one. */
const GRACE_BEATS = 4;
/** A majority confirms a write within this many milliseconds, even on a busy machine. */
const CONFIRM_MS = 3_000;
/** The driver hears from each server at least every 10 s. */
const HEARD_MS = 12_000;

export interface NodeReport {
  /** The `instanceID` of its broker. */
  _id: string;
  node: string;
  /** By MongoDB's clock. */
  at: Date;
  runsUntil: Date;
  workers: WorkerReport[];
  /** Nodes before 1.4.0 leave it out. */
  traffic?: Rate[];
  lacksRabbitmq: boolean;
  /** Absent before 1.4.0. */
  canPause?: true;
  /** Not stored, but computed by the read. */
  isRunning?: boolean;
}

type DescribeNode = () => Pick<NodeReport, "_id" | "node" | "lacksRabbitmq">;

const IS_RUNNING = { $gt: ["$runsUntil", "$$NOW"] };
const IS_FORGOTTEN = { $lt: ["$runsUntil", { $subtract: ["$$NOW", DAY_MS] }] };

export class NodeReports {
  readonly #collection: Collection<NodeReport>;
  readonly #describe: DescribeNode;
  readonly #activity: Activity;
  readonly #beatMs: number;
  #heartbeat: NodeJS.Timeout | undefined;
  #beating: Promise<void> | undefined;
  /** When the first heartbeat since the last confirmed one began, in monotonic milliseconds. */
  #unconfirmedSince: number | undefined;
  #primaryHeardAt = Number.NEGATIVE_INFINITY;
  readonly #client: MongoClient;
  readonly #hear = ({ reply }: ServerHeartbeatSucceededEvent): void => {
    if (reply.isWritablePrimary || reply.ismaster)
      this.#primaryHeardAt = performance.now();
  };

  /** @param db the relay's */
  constructor(
    client: MongoClient,
    db: Db,
    describe: DescribeNode,
    activity: Activity,
    leaseMs: number,
  ) {
    this.#client = client;
    this.#collection = ownCollection(db, REPORTS);
    this.#describe = describe;
    this.#activity = activity;
    this.#beatMs = 2 * leaseMs;
  }

  /**
   * Of the nodes that run. Those of releases before 1.3.0 are missing.
   * @param others ids of reports that are wanted even if they have run out
   */
  read(others: readonly string[] = []): Promise<NodeReport[]> {
    const pipeline = [
      { $set: { isRunning: IS_RUNNING } },
      { $match: { $or: [{ isRunning: true }, { _id: { $in: others } }] } },
    ];
    return withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.aggregate<NodeReport>(pipeline, deadline).toArray(),
    );
  }

  /** The job runners of a database on all running nodes. Those of this node are up to date. */
  async readRunners(database: string): Promise<RunnerReport[]> {
    const others = (await this.read()).filter(({ _id }) => _id !== this.#describe()._id);
    return [...this.#listWorkers(), ...others.flatMap(({ workers }) => workers)].flatMap(
      (one) => ("database" in one && one.database === database ? one : []),
    );
  }

  /** Reports a change of the workers at once. A heartbeat that is under way may lack it. Never rejects. */
  async announce(): Promise<void> {
    const beating = Promise.resolve(this.#beating).then(() => this.beat());
    await inTime(CONFIRM_MS, beating, Error).catch(() => {});
  }

  /** MongoDB answers pings and reads while no majority confirms its writes. */
  get isUnconfirmed(): boolean {
    return performance.now() - (this.#unconfirmedSince ?? Number.NaN) >= CONFIRM_MS;
  }

  /**
   * The primary has answered the driver's monitor since the writes have stopped. A ping can't tell, because commits that wait
   * for a majority soon take all connections.
   */
  get isPrimaryAlive(): boolean {
    const since = Math.max(this.#unconfirmedSince ?? 0, performance.now() - HEARD_MS);
    return this.#primaryHeardAt > since;
  }

  /** Simultaneous callers share one write. Never rejects. */
  beat(): Promise<void> {
    if (!this.#heartbeat) return Promise.resolve();
    this.#unconfirmedSince ??= performance.now();
    this.#beating ??= this.#write()
      .then(() => {
        this.#unconfirmedSince = undefined;
      })
      .catch(() => {})
      .finally(() => {
        this.#beating = undefined;
      });
    return this.#beating;
  }

  start(): void {
    if (this.#heartbeat) return;
    this.#client.on("serverHeartbeatSucceeded", this.#hear);
    this.#heartbeat = setInterval(() => void this.beat(), this.#beatMs).unref();
    void this.beat();
    void withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.deleteMany({ $expr: IS_FORGOTTEN }, deadline),
    ).catch(() => {});
  }

  stop(): void {
    this.#client.off("serverHeartbeatSucceeded", this.#hear);
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
  }

  #listWorkers(): WorkerReport[] {
    return [...this.#activity.workers].flatMap((one) => one.report?.() ?? []);
  }

  async #write(): Promise<void> {
    const workers = this.#listWorkers();
    const own = { ...this.#describe(), traffic: this.#activity.traffic.measure() };
    const times = {
      at: "$$NOW",
      runsUntil: { $add: ["$$NOW", GRACE_BEATS * this.#beatMs] },
    };
    await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.updateOne(
        { _id: own._id },
        [
          {
            $replaceWith: {
              $mergeObjects: [{ $literal: { ...own, workers, canPause: true } }, times],
            },
          },
        ],
        { upsert: true, ...deadline },
      ),
    );
  }
}
