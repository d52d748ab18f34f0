/**
 * Stores which consumers and job types an operator has paused. The pauses are kept in the relay's database, where every
 * node reads them.
 */

import type { Db } from "mongodb";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import type { Activity } from "../base/util/process/activity.ts";

export const PAUSES = "backbone.pauses";

/**
 * How often a node with a consumer or jobs reads the operators' pauses, so that a new pause takes effect within two
 * seconds.
 */
export const POLL_INTERVAL_MS = 1_750;

const ACTIVE_ID_PREFIX = "in force/";

export interface PauseTarget {
  service: string;
  /**
   * The job type to pause, by the name that the application gave it. If it is missing, the service's event consumer is
   * paused.
   */
  kind?: string | null | undefined;
}

/**
 * Records that an operator has paused a consumer or a job type. While the pause is active, its `_id` names the paused
 * target. After it has ended, it is kept for the audit log, with its `id` as the `_id`.
 */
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

const toActiveId = ({ service, kind }: PauseTarget): string =>
  `${ACTIVE_ID_PREFIX}${service}/${kind ?? ""}`;

export const describeTarget = ({ service, kind }: PauseTarget): string =>
  kind ? `The kind of job ${kind} of ${service}` : `The consumer of ${service}`;

/** Returns a sentence that says what is paused, by whom, since when and why. It has no final full stop. */
export const describePause = (pause: PauseDoc): string =>
  `${describeTarget(pause)} is paused by ${pause.pausedBy} since ${pause.pausedAt.toISOString()}: ${pause.reason}`;

/**
 * Validates the option `whilePaused`, a sentence that tells operators what stops working during a pause.
 * @throws SetupError if the option is set and is not a string
 */
export function checkWhilePaused(label: string, sentence: unknown): string | undefined {
  if (sentence === undefined || typeof sentence === "string") return sentence;
  throw new SetupError(`${label} has a wrong whilePaused`, "give one sentence as text");
}

export class Pauses {
  readonly #db: Db;
  readonly #activity: Activity;
  #activePauses: readonly PauseDoc[] = [];
  /** When the query that loaded `#activePauses` began, by `performance.now()`. */
  #readAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  /** @param db the relay's database, which all nodes share */
  constructor(db: Db, activity: Activity) {
    this.#db = db;
    this.#activity = activity;
  }

  get #collection() {
    return libraryCollection<PauseDoc>(this.#db, PAUSES);
  }

  /** Returns the active pause of a consumer or job type, if there is one. It uses the result of the last `refresh`. */
  find({ service, kind = null }: PauseTarget): PauseDoc | undefined {
    return this.#activePauses.find(
      (pause) => pause.service === service && pause.kind === kind,
    );
  }

  /**
   * Reloads the active pauses, and tells this node's consumers and job runners to apply them.
   * @returns the active pauses
   */
  async refresh(): Promise<readonly PauseDoc[]> {
    const startedAt = performance.now();
    const pauses = await withDeadline(MAX_TIME_MS, (deadline) =>
      this.#collection
        .find({ _id: { $regex: `^${ACTIVE_ID_PREFIX}` } }, deadline)
        .toArray(),
    );
    if (startedAt < this.#readAt) return this.#activePauses;
    const hadPauses = this.#activePauses.length > 0;
    [this.#activePauses, this.#readAt] = [pauses, startedAt];
    if (hadPauses || pauses.length > 0)
      for (const worker of this.#activity.workers) worker.followPauses?.();
    return pauses;
  }

  /**
   * Loads the active pauses, and keeps polling them. Call it before a consumer or job runner starts. While MongoDB is
   * unavailable, the last known pauses apply.
   */
  async follow(): Promise<void> {
    await this.refresh();
    const poll = async (): Promise<void> => {
      await this.refresh().catch(() => {});
      this.#timer?.refresh();
    };
    this.#timer ??= setTimeout(poll, POLL_INTERVAL_MS).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /**
   * Pauses a consumer or job type, and returns the pause. If the target is already paused, the existing pause is kept
   * and returned.
   */
  async begin(pause: Omit<PauseDoc, "_id">): Promise<PauseDoc> {
    const storedPause = await this.#collection.findOneAndUpdate(
      { _id: toActiveId(pause) },
      { $setOnInsert: pause },
      { upsert: true, returnDocument: "after" },
    );
    await this.refresh();
    return storedPause as PauseDoc;
  }

  /**
   * Resumes a consumer or job type.
   * @returns the pause that has ended, or null if the target was not paused
   */
  async end(
    target: PauseTarget,
    resumeDetails: Required<Pick<PauseDoc, "resumedBy" | "resumedAt" | "resumeReason">>,
  ): Promise<PauseDoc | null> {
    const pauses = this.#collection;
    const endedPause = await withTransaction(this.#db.client, async (session) => {
      const pause = await pauses.findOneAndDelete(
        { _id: toActiveId(target) },
        { session },
      );
      const endedPause = pause && { ...pause, ...resumeDetails, _id: pause.id };
      if (endedPause) await pauses.insertOne(endedPause, { session });
      return endedPause;
    });
    await this.refresh();
    return endedPause;
  }

  /**
   * Returns the newest `limit` pauses, whether active or ended. The query sorts by `_id`, which puts all active pauses
   * first however old they are. So it fetches that many more, and the result is sorted again by the time-ordered `id`.
   */
  async listAll(limit: number): Promise<PauseDoc[]> {
    const activePauses = await this.refresh();
    const pauses = await this.#collection
      .find({}, { sort: { _id: -1 }, limit: limit + activePauses.length })
      .toArray();
    return pauses.sort((a, b) => (a.id < b.id ? 1 : -1)).slice(0, limit);
  }
}
