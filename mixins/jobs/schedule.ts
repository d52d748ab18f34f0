/**
 * Creates the jobs of a schedule (the option `repeat`), one for each time of its cron expression. No job is stored in
 * advance. When a time is due, every node tries to update the schedule's document in a transaction, and the one that
 * succeeds creates the job.
 */

import { Cron } from "croner";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { isTransient, messageOfError } from "../base/util/errors/failure.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { runDetached } from "../base/util/process/async-context.ts";
import { LogThrottle } from "../base/util/process/repeats.ts";
import { toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc, type NewJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { type Repeat, TOLERATED_LAPSES } from "./job.ts";
import { POLL_MS } from "./pool.ts";
import {
  buildRunsFilter,
  REPEAT_KEY,
  SCHEDULES,
  type ScheduleDoc,
} from "./stored-schedules.ts";

/**
 * Parses the option `repeat` of a job type.
 * @throws SetupError if its cron expression or time zone is invalid
 */
function parseRepeat(kind: string, repeat: Repeat): Cron {
  try {
    const { cron, timeZone = "UTC", ...unknownOptions } = repeat;
    if (typeof cron !== "string") throw new Error("cron is missing");
    for (const name of Object.keys(unknownOptions))
      throw new Error(`${name} is no option`);
    const parsedCron = new Cron(cron, { timezone: timeZone });
    if (parsedCron.getOnce() || !parsedCron.nextRun()) throw new Error("it never recurs");
    return parsedCron;
  } catch (error) {
    throw new SetupError(
      `The kind of job ${kind} has a wrong repeat (${messageOfError(error)})`,
      'give it as in { cron: "30 6 * * 1-5", timeZone: "Europe/Berlin" }',
    );
  }
}

/**
 * Creates an extra job of a schedule, at an operator's request. It also writes to the schedule's document, to cause a
 * write conflict with a node that is creating a regular job at the same moment.
 * @returns false, without creating a job, if another job of the schedule has not ended
 */
export async function requestRun(tx: Tx, job: NewJob): Promise<boolean> {
  const _id = toStoredKind(tx.db, job.kind);
  const jobs = libraryCollection<JobDoc>(tx, JOBS);
  if (await jobs.findOne(buildRunsFilter(_id))) return false;
  libraryCollection<ScheduleDoc>(tx, SCHEDULES).later.updateOne(
    { _id },
    { $inc: { retried: 1 } },
  );
  await tx.schedule(job);
  await jobs.updateOne({ _id: `${_id}/${job.key}` }, { $set: { isRequested: true } });
  return true;
}

/**
 * Returns whether a job has failed through its own fault. Outages don't count, and neither do a few expired leases
 * (`lapses`), which crashed nodes cause.
 */
const hasOwnFailures = ({ failures = 0, lapses = 0 }: JobDoc): boolean =>
  failures > 0 || lapses > TOLERATED_LAPSES;

interface ScheduleDeps {
  backbone: Backbone;
  service: string;
  tools: { logger: Logger };
}

export class Schedule {
  readonly #kind: string;
  readonly #logger: Logger;
  readonly #backbone: Backbone;
  readonly #service: string;
  readonly #cron: Cron;
  readonly #wake: () => void;
  readonly #expression: string;
  /** The next scheduled time, as far as this node knows. Another node may already have created the job for it. */
  #nextAt: Date | null = null;
  #timer: NodeJS.Timeout | undefined;
  readonly #errorLog = new LogThrottle();

  /** @param wake makes the job runner look for due jobs immediately */
  constructor(
    { backbone, service, tools }: ScheduleDeps,
    kind: string,
    repeat: Repeat,
    wake: () => void,
  ) {
    this.#wake = wake;
    this.#kind = kind;
    this.#logger = tools.logger;
    this.#backbone = backbone;
    this.#service = service;
    this.#cron = parseRepeat(kind, repeat);
    this.#expression = `${repeat.cron} ${repeat.timeZone ?? "UTC"}`;
  }

  get nextAt(): Date | null {
    return this.#nextAt;
  }

  get #msUntilDue(): number {
    return (this.#nextAt?.getTime() ?? Infinity) - this.#backbone.clock().getTime();
  }

  start(): void {
    const tick = async (): Promise<void> => {
      const timerAtStart = this.#timer;
      await this.advance().catch((error: unknown) => {
        // An outage of MongoDB is not logged here, because the relay and the consumers already report it.
        if (!isTransient(error) && this.#errorLog.isDue(false))
          this.#logger.warn(
            `jobs: ${this.#kind} is due, and is scheduled later (${messageOfError(error)})`,
          );
      });
      const inMs = this.#msUntilDue > 0 ? Math.min(this.#msUntilDue, POLL_MS) : POLL_MS;
      if (timerAtStart === this.#timer) this.#timer = setTimeout(tick, inMs).unref();
    };
    this.#timer ??= runDetached(() => setTimeout(tick).unref());
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /**
   * Stores the cron schedule in MongoDB when the node starts. A new or changed schedule first runs at its next time
   * from now. An unchanged schedule keeps `doneUntil`, the time up to which jobs were created, so it catches up if it
   * has missed a time.
   */
  async begin(): Promise<void> {
    const db = this.#backbone.database(this.#service);
    const [now, expression] = [this.#backbone.clock(), { $literal: this.#expression }];
    const isSame = { $eq: ["$expression", expression] };
    const doneUntil = { $cond: [isSame, "$doneUntil", { $max: ["$doneUntil", now] }] };
    const names = { service: this.#service, kind: { $literal: this.#kind } };
    const storedSchedule = await libraryCollection<ScheduleDoc>(
      db,
      SCHEDULES,
    ).findOneAndUpdate(
      { _id: toStoredKind(db, this.#kind) },
      [{ $set: { ...names, expression, doneUntil } }, { $unset: "omittedAt" }],
      { upsert: true, returnDocument: "after" },
    );
    this.#nextAt = this.#cron.nextRun(storedSchedule?.doneUntil);
  }

  /**
   * Creates a job if a scheduled time has passed. One job covers all missed times, and it is created only after the
   * schedule's previous job has ended.
   */
  async advance(): Promise<void> {
    if (this.#msUntilDue > 0) return;
    const cause = { actorId: `system:${this.#service}` };
    const store = this.#backbone.store<string>(this.#service, cause, null);
    this.#nextAt = await store.inTransaction(async (tx) => {
      const schedules = libraryCollection<ScheduleDoc>(tx, SCHEDULES);
      const _id = toStoredKind(tx.db, this.#kind);
      const storedSchedule = await schedules.findOne({ _id });
      const dueAt = storedSchedule
        ? this.#cron.nextRun(storedSchedule.doneUntil)
        : this.#nextAt;
      if (!dueAt || dueAt > tx.now) return dueAt;
      const previousJob = await libraryCollection<JobDoc>(tx, JOBS).findOne(
        buildRunsFilter(_id),
      );
      if (previousJob && !this.#reuseOrEnd(tx, previousJob)) return dueAt;
      if (!previousJob)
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
      return this.#cron.nextRun(tx.now);
    });
  }

  /**
   * Deals with the schedule's previous job if that still exists at the next scheduled time:
   * - If the job is only waiting for its start or for the end of an outage, it also serves as the job of the new
   *   time.
   * - If the job has failed, it is marked as `isOvertaken`, and the next node that claims it lets it fail
   *   permanently.
   * - If the job is running, or an operator has requested it, the new time waits for it.
   * @returns whether the previous job serves as the job of the new time
   */
  #reuseOrEnd(tx: Tx, job: JobDoc): boolean {
    const hasFailed = hasOwnFailures(job);
    if (!hasFailed && (job.token || job.isRequested)) return false;
    if (hasFailed && job.isOvertaken && job.dueAt <= tx.now) return false;
    libraryCollection<JobDoc>(tx, JOBS).later.updateOne(
      { _id: job._id },
      { $min: { dueAt: tx.now }, $set: { isOvertaken: hasFailed } },
    );
    tx.afterCommit(this.#wake);
    return !hasFailed;
  }
}
