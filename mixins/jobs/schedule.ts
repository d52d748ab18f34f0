/**
 * `repeat`: a job for each due time of a cron expression. No job is stored ahead. When a time is due, the nodes compete in
 * a transaction over the time of the last run.
 */

import { Cron } from "croner";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
import { toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc, type NewJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { isTransient, messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { runDetached } from "../util/process/async-context.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import { ACCIDENTS, type Repeat } from "./job.ts";
import { POLL_MS } from "./pool.ts";
import {
  REPEAT_KEY,
  SCHEDULES,
  type ScheduleDoc,
  selectRuns,
} from "./stored-schedules.ts";

/** @throws SetupError */
function parseRepeat(kind: string, repeat: Repeat): Cron {
  try {
    const { cron, timeZone = "UTC", ...others } = repeat;
    if (typeof cron !== "string") throw new Error("cron is missing");
    for (const name of Object.keys(others)) throw new Error(`${name} is no option`);
    const times = new Cron(cron, { timezone: timeZone });
    if (times.getOnce() || !times.nextRun()) throw new Error("it never recurs");
    return times;
  } catch (error) {
    throw new SetupError(
      `The kind of job ${kind} has a wrong repeat (${messageOfError(error)})`,
      'give it as in { cron: "30 6 * * 1-5", timeZone: "Europe/Berlin" }',
    );
  }
}

/**
 * Schedules a run that an operator asks for. The write to the schedule conflicts with a node that makes a job now.
 * @returns false if another job of the schedule has not ended
 */
export async function requestRun(tx: Tx, job: NewJob): Promise<boolean> {
  const _id = toStoredKind(tx.db, job.kind);
  const jobs = libraryCollection<JobDoc>(tx, JOBS);
  if (await jobs.findOne(selectRuns(_id))) return false;
  libraryCollection<ScheduleDoc>(tx, SCHEDULES).later.updateOne(
    { _id },
    { $inc: { retried: 1 } },
  );
  await tx.schedule(job);
  await jobs.updateOne({ _id: `${_id}/${job.key}` }, { $set: { isRequested: true } });
  return true;
}

/** Outages and a few crashes of nodes are not the job's fault. */
const hasFailedByItself = ({ failures = 0, lapses = 0 }: JobDoc): boolean =>
  failures > 0 || lapses > ACCIDENTS;

interface Owner {
  backbone: Backbone;
  service: string;
  tools: { logger: Logger };
}

export class Schedule {
  readonly #kind: string;
  readonly #logger: Logger;
  readonly #backbone: Backbone;
  readonly #service: string;
  readonly #times: Cron;
  readonly #wake: () => void;
  readonly #expression: string;
  /** As far as this node knows. Another one may have made that job already. */
  #nextAt: Date | null = null;
  #timer: NodeJS.Timeout | undefined;
  readonly #errorLog = new LogThrottle();

  /** @param wake makes the runner look for due jobs */
  constructor(
    { backbone, service, tools }: Owner,
    kind: string,
    repeat: Repeat,
    wake: () => void,
  ) {
    this.#wake = wake;
    this.#kind = kind;
    this.#logger = tools.logger;
    this.#backbone = backbone;
    this.#service = service;
    this.#times = parseRepeat(kind, repeat);
    this.#expression = `${repeat.cron} ${repeat.timeZone ?? "UTC"}`;
  }

  get #leftMs(): number {
    return (this.#nextAt?.getTime() ?? Infinity) - this.#backbone.clock().getTime();
  }

  start(): void {
    const tick = async (): Promise<void> => {
      const own = this.#timer;
      await this.advance().catch((error: unknown) => {
        // The relay and the consumers report an outage of MongoDB.
        if (!isTransient(error) && this.#errorLog.isDue(false))
          this.#logger.warn(
            `jobs: ${this.#kind} is due, and is scheduled later (${messageOfError(error)})`,
          );
      });
      const inMs = this.#leftMs > 0 ? Math.min(this.#leftMs, POLL_MS) : POLL_MS;
      if (own === this.#timer) this.#timer = setTimeout(tick, inMs).unref();
    };
    this.#timer ??= runDetached(() => setTimeout(tick).unref());
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** A new or changed schedule begins now, and an unchanged one makes up for what it has missed. */
  async begin(): Promise<void> {
    const db = this.#backbone.database(this.#service);
    const [now, expression] = [this.#backbone.clock(), { $literal: this.#expression }];
    const isSame = { $eq: ["$expression", expression] };
    const doneUntil = { $cond: [isSame, "$doneUntil", { $max: ["$doneUntil", now] }] };
    const names = { service: this.#service, kind: { $literal: this.#kind } };
    const stored = await libraryCollection<ScheduleDoc>(db, SCHEDULES).findOneAndUpdate(
      { _id: toStoredKind(db, this.#kind) },
      [{ $set: { ...names, expression, doneUntil } }, { $unset: "omittedAt" }],
      { upsert: true, returnDocument: "after" },
    );
    this.#nextAt = this.#times.nextRun(stored?.doneUntil);
  }

  /** Makes one job for all due times that have passed, as soon as the last job has ended. */
  async advance(): Promise<void> {
    if (this.#leftMs > 0) return;
    const cause = { actorId: `system:${this.#service}` };
    const store = this.#backbone.store<string>(this.#service, cause, null);
    this.#nextAt = await store.inTransaction(async (tx) => {
      const schedules = libraryCollection<ScheduleDoc>(tx, SCHEDULES);
      const _id = toStoredKind(tx.db, this.#kind);
      const stored = await schedules.findOne({ _id });
      const dueAt = stored ? this.#times.nextRun(stored.doneUntil) : this.#nextAt;
      if (!dueAt || dueAt > tx.now) return dueAt;
      const last = await libraryCollection<JobDoc>(tx, JOBS).findOne(selectRuns(_id));
      if (last && !this.#reuseOrEnd(tx, last)) return dueAt;
      if (!last)
        await tx.schedule({
          kind: this.#kind,
          key: `${REPEAT_KEY}${dueAt.toISOString()}`,
          data: { dueAt },
        });
      schedules.later.updateOne(
        { _id },
        {
          $set: { doneUntil: tx.now },
          $setOnInsert: {
            service: this.#service,
            kind: this.#kind,
            expression: this.#expression,
          },
        },
        { upsert: true },
      );
      return this.#times.nextRun(tx.now);
    });
  }

  /**
   * Decides about a job that is still there at the next due time. If it only waits for its start or for the end of an
   * outage, it serves that time too. If it has failed by itself, the node that claims it next gives it up.
   * @returns whether it serves the new due time
   */
  #reuseOrEnd(tx: Tx, job: JobDoc): boolean {
    const isBad = hasFailedByItself(job);
    if (!isBad && (job.token || job.isRequested)) return false;
    if (isBad && job.isOvertaken && job.dueAt <= tx.now) return false;
    libraryCollection<JobDoc>(tx, JOBS).later.updateOne(
      { _id: job._id },
      { $min: { dueAt: tx.now }, $set: { isOvertaken: isBad } },
    );
    tx.afterCommit(this.#wake);
    return !isBad;
  }
}
