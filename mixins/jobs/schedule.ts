/**
 * `repeat`: a job for each due time of a cron expression. Nothing is stored ahead, so a release that changes or removes the
 * expression leaves nothing behind. When a time is due, the nodes compete in a transaction over the time of the last run.
 */
import { Cron } from "croner";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { storedKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { isTransient, messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { detach } from "../util/process/async-context.ts";
import { LogThrottle } from "../util/process/repeats.ts";
import type { Repeat } from "./job.ts";
import { POLL_MS } from "./pool.ts";

export const SCHEDULES = "backbone.schedules";

/** The keys of its jobs begin with it, and end with their due time. */
export const REPEAT_KEY = "repeat@";

interface ScheduleDoc {
  /** The kind, as it is stored. */
  _id: string;
  /** Of the node that started last. */
  expression: string;
  /** Due times up to this one have had their job. */
  doneUntil: Date;
  retried?: number;
}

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

/** The job of the kind's schedule that has not ended, if any. */
function findRepeatedJob(tx: Tx, kind: string): Promise<JobDoc | null> {
  const first = `${storedKind(tx.db, kind)}/${REPEAT_KEY}`;
  return ownCollection<JobDoc>(tx, JOBS).findOne({
    _id: { $gt: first, $lt: `${first}~` },
  });
}

/** For an operator's retry, which must not overlap a later run. The write conflicts with a node that makes one now. */
export async function isScheduleBusy(tx: Tx, kind: string): Promise<boolean> {
  const _id = storedKind(tx.db, kind);
  ownCollection<ScheduleDoc>(tx, SCHEDULES).later.updateOne(
    { _id },
    { $inc: { retried: 1 } },
  );
  return (await findRepeatedJob(tx, kind)) !== null;
}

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
  readonly #expression: string;
  /** As far as this node knows. Another one may have made that job already. */
  #nextAt: Date | null = null;
  #timer: NodeJS.Timeout | undefined;
  readonly #errorLog = new LogThrottle();

  constructor({ backbone, service, tools }: Owner, kind: string, repeat: Repeat) {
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
    this.#timer ??= detach(() => setTimeout(tick).unref());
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
    const stored = await ownCollection<ScheduleDoc>(db, SCHEDULES).findOneAndUpdate(
      { _id: storedKind(db, this.#kind) },
      [{ $set: { expression, doneUntil } }],
      { upsert: true, returnDocument: "after" },
    );
    this.#nextAt = this.#times.nextRun(stored?.doneUntil);
  }

  /** Makes one job for all due times that have passed, unless the last one is running. */
  async advance(): Promise<void> {
    if (this.#leftMs > 0) return;
    const cause = { actorId: `system:${this.#service}` };
    const store = this.#backbone.store<string>(this.#service, cause, null);
    this.#nextAt = await store.inTransaction(async (tx) => {
      const schedules = ownCollection<ScheduleDoc>(tx, SCHEDULES);
      const _id = storedKind(tx.db, this.#kind);
      const stored = await schedules.findOne({ _id });
      const dueAt = stored ? this.#times.nextRun(stored.doneUntil) : this.#nextAt;
      if (!dueAt || dueAt > tx.now) return dueAt;
      const last = await findRepeatedJob(tx, this.#kind);
      if (last?.token) return dueAt;
      // One that waits, for its retry or for the end of a pause, serves this due time too.
      if (last)
        ownCollection<JobDoc>(tx, JOBS).later.updateOne(
          { _id: last._id },
          { $min: { dueAt: tx.now } },
        );
      else
        await tx.schedule({
          kind: this.#kind,
          key: `${REPEAT_KEY}${dueAt.toISOString()}`,
          data: { dueAt },
        });
      schedules.later.updateOne(
        { _id },
        { $set: { doneUntil: tx.now }, $setOnInsert: { expression: this.#expression } },
        { upsert: true },
      );
      return this.#times.nextRun(tx.now);
    });
  }
}
