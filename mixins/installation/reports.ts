/** What the workers of each node tell the others, with a heartbeat in the relay's database. */
import type { Collection, Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import type { Activity, WorkerReport } from "../util/process/activity.ts";
import { newId } from "../util/values/ids.ts";

export const REPORTS = "node_reports";

/** A node counts as running for this many heartbeats after its last one. */
const GRACE_BEATS = 4;
/** A majority confirms a write within this many milliseconds, even on a busy machine. */
const CONFIRM_MS = 3_000;
const DEADLINE = { timeoutMS: 5_000 };

export interface NodeReport {
  /** Of this run of the process. */
  _id: string;
  node: string;
  /** By MongoDB's clock. */
  at: Date;
  runsUntil: Date;
  workers: WorkerReport[];
}

const IS_RUNNING = { $gt: ["$runsUntil", "$$NOW"] };

export class NodeReports {
  readonly #collection: Collection<NodeReport>;
  readonly #own: Pick<NodeReport, "_id" | "node">;
  readonly #activity: Activity;
  readonly #beatMs: number;
  #heartbeat: NodeJS.Timeout | undefined;
  #beating: Promise<void> | undefined;
  /** When the first heartbeat since the last confirmed one began, in monotonic milliseconds. */
  #unconfirmedSince: number | undefined;

  /** @param db the relay's */
  constructor(db: Db, node: string, activity: Activity, leaseMs: number) {
    this.#collection = ownCollection(db, REPORTS);
    this.#own = { _id: newId(), node };
    this.#activity = activity;
    this.#beatMs = 2 * leaseMs;
  }

  /** Of the nodes that run. Those of releases before 1.2.0 report nothing. */
  read(): Promise<NodeReport[]> {
    return this.#collection.find({ $expr: IS_RUNNING }, DEADLINE).toArray();
  }

  /** MongoDB answers pings and reads while no majority confirms its writes. */
  get isUnconfirmed(): boolean {
    return performance.now() - (this.#unconfirmedSince ?? Number.NaN) >= CONFIRM_MS;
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
    this.#heartbeat ??= setInterval(() => void this.beat(), this.#beatMs).unref();
    void this.#collection
      .deleteMany({ $expr: { $not: IS_RUNNING } }, DEADLINE)
      .catch(() => {});
  }

  stop(): void {
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
  }

  async #write(): Promise<void> {
    const workers = [...this.#activity.workers].flatMap((one) => one.report?.() ?? []);
    const times = {
      at: "$$NOW",
      runsUntil: { $add: ["$$NOW", GRACE_BEATS * this.#beatMs] },
    };
    await this.#collection.updateOne(
      { _id: this.#own._id },
      [
        {
          $replaceWith: {
            $mergeObjects: [{ $literal: { ...this.#own, workers } }, times],
          },
        },
      ],
      { upsert: true, ...DEADLINE },
    );
  }
}
