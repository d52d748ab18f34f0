/** The consumers and kinds of jobs that operators have paused. They are in the relay's database, where every node reads them. */

import type { Db } from "mongodb";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { withDeadline } from "../mongo/deadline.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import type { Activity } from "../util/process/activity.ts";

export const PAUSES = "backbone.pauses";

/** A node with a consumer or jobs reads them this often, in milliseconds, so that a pause holds within two seconds. */
export const POLL_MS = 1_750;

const IN_FORCE = "in force/";

export interface PauseTarget {
  service: string;
  /** Of jobs, as the program names it. Without one, it is the service's consumer. */
  kind?: string | null | undefined;
}

/** An ended one stays as the audit, under its `id`. */
export interface PauseDoc {
  _id: string;
  id: string;
  service: string;
  kind: string | null;
  reason: string;
  pausedBy: string;
  pausedAt: Date;
  resumedBy?: string;
  resumedAt?: Date;
  resumeReason?: string | undefined;
}

const toId = ({ service, kind }: PauseTarget): string =>
  `${IN_FORCE}${service}/${kind ?? ""}`;

export const nameTarget = ({ service, kind }: PauseTarget): string =>
  kind ? `The kind of job ${kind} of ${service}` : `The consumer of ${service}`;

/** A sentence without its full stop. */
export const describePause = (pause: PauseDoc): string =>
  `${nameTarget(pause)} is paused by ${pause.pausedBy} since ${pause.pausedAt.toISOString()}: ${pause.reason}`;

/** @throws SetupError */
export function checkWhilePaused(about: string, sentence: unknown): string | undefined {
  if (sentence === undefined || typeof sentence === "string") return sentence;
  throw new SetupError(`${about} has a wrong whilePaused`, "give one sentence as text");
}

export class Pauses {
  readonly #db: Db;
  readonly #activity: Activity;
  #inForce: readonly PauseDoc[] = [];
  /** When the read of `#inForce` began, in monotonic milliseconds. */
  #readAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  /** @param db the relay's */
  constructor(db: Db, activity: Activity) {
    this.#db = db;
    this.#activity = activity;
  }

  get #collection() {
    return ownCollection<PauseDoc>(this.#db, PAUSES);
  }

  /** As last read. */
  find({ service, kind = null }: PauseTarget): PauseDoc | undefined {
    return this.#inForce.find((one) => one.service === service && one.kind === kind);
  }

  /** Also tells the workers of this node. @returns those in force */
  async refresh(): Promise<readonly PauseDoc[]> {
    const begun = performance.now();
    const found = await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection.find({ _id: { $regex: `^${IN_FORCE}` } }, deadline).toArray(),
    );
    if (begun < this.#readAt) return this.#inForce;
    const hadAny = this.#inForce.length > 0;
    [this.#inForce, this.#readAt] = [found, begun];
    if (hadAny || found.length > 0)
      for (const worker of this.#activity.workers) worker.followPauses?.();
    return found;
  }

  /** Call it before a worker starts. While MongoDB is unavailable, the last state holds. */
  async follow(): Promise<void> {
    await this.refresh();
    const poll = async (): Promise<void> => {
      await this.refresh().catch(() => {});
      this.#timer?.refresh();
    };
    this.#timer ??= setTimeout(poll, POLL_MS).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** @returns the pause in force, which may be an earlier one */
  async begin(pause: Omit<PauseDoc, "_id">): Promise<PauseDoc> {
    const stored = await this.#collection.findOneAndUpdate(
      { _id: toId(pause) },
      { $setOnInsert: pause },
      { upsert: true, returnDocument: "after" },
    );
    await this.refresh();
    return stored as PauseDoc;
  }

  /** @returns null if there was none */
  async end(
    target: PauseTarget,
    how: Required<Pick<PauseDoc, "resumedBy" | "resumedAt" | "resumeReason">>,
  ): Promise<PauseDoc | null> {
    const pauses = this.#collection;
    const ended = await withTransaction(this.#db.client, async (session) => {
      const pause = await pauses.findOneAndDelete({ _id: toId(target) }, { session });
      const ended = pause && { ...pause, ...how, _id: pause.id };
      if (ended) await pauses.insertOne(ended, { session });
      return ended;
    });
    await this.refresh();
    return ended;
  }

  /** The latest first. The index has those in force at its end, whatever their age. */
  async listAll(limit: number): Promise<PauseDoc[]> {
    const inForce = await this.refresh();
    const found = await this.#collection
      .find({}, { sort: { _id: -1 }, limit: limit + inForce.length })
      .toArray();
    return found.sort((a, b) => (a.id < b.id ? 1 : -1)).slice(0, limit);
  }
}
