/**
 * The stored state of a service's schedules (job types with `repeat`), and the rules that decide whether a release has
 * removed a schedule.
 */
import { Cron } from "croner";
import type { Db, Filter } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { RunnerReport } from "../base/util/process/activity.ts";
import { later, MINUTE_MS } from "../base/util/time/clock.ts";
import { listKinds, toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";

export const SCHEDULES = "backbone.schedules";

/** The prefix of the keys of a schedule's jobs. A whole key looks like `repeat@2030-03-01T06:30:00.000Z`. */
export const REPEAT_KEY = "repeat@";

/**
 * How long a rolling deployment is assumed to last at most. During that time, nodes with and without a schedule may
 * start in any order.
 */
const ROLLOUT_WINDOW_MS = 60 * MINUTE_MS;

export interface ScheduleDoc {
  /** The name of the schedule's job type, as it is stored in jobs. */
  _id: string;
  /** The cron expression and the time zone, separated by a space. Each node overwrites it when it starts. */
  expression: string;
  /** Jobs have been created for all scheduled times up to this time. */
  doneUntil: Date;
  /**
   * How often an operator has started this schedule's job manually. The counter exists only so that the update causes a
   * write conflict with a node that is creating a regular job at the same moment.
   */
  retried?: number;
  /** The service that has the schedule. Schedules that release 1.4.0 stored lack this field, and all fields below. */
  service?: string;
  /** The name of the job type as the application has declared it. */
  kind?: string;
  /**
   * When a node of the service started without this schedule, which suggests that a release has removed it. A node that
   * starts with the schedule deletes this field.
   */
  omittedAt?: Date;
  lastRun?: { endedAt: Date; result: "done" | "failed" };
  /** The total failures of the schedule's jobs that have failed permanently since its last success. */
  failures?: number;
}

export interface StoredSchedule extends ScheduleDoc {
  cron: string;
  timeZone: string;
  /** The first scheduled time that has no job yet. */
  nextAt: Date | null;
  /** The schedule's job that is waiting or running, if any. */
  job: JobDoc | null;
  /**
   * `active`: a running node has the schedule. `removed`: a release has removed it. `orphaned`: no running node has it,
   * but nothing shows that this is intended.
   */
  state: "active" | "orphaned" | "removed";
}

/**
 * Returns a filter for the jobs that a schedule has created.
 * @param kind the name of the job type, as it is stored in jobs
 */
export const buildRunsFilter = (kind: string): Filter<JobDoc> => ({
  _id: { $gt: `${kind}/${REPEAT_KEY}`, $lt: `${kind}/${REPEAT_KEY}~` },
});

/**
 * Returns whether a new release appears to have removed this schedule: a node has started without it (`omittedAt`), and
 * its last job was created less than an hour after that. If jobs were created later, that node was not a new release,
 * but just runs other job types.
 */
const wasOmittedByRelease = ({ omittedAt, doneUntil }: ScheduleDoc): boolean =>
  omittedAt !== undefined && doneUntil < later(omittedAt, ROLLOUT_WINDOW_MS);

function decideState(
  doc: ScheduleDoc,
  runners: readonly RunnerReport[],
): StoredSchedule["state"] {
  const kindRunners = runners.filter(({ kinds }) => kinds.includes(doc._id));
  if (kindRunners.some((runner) => runner.schedules.includes(doc._id))) return "active";
  return wasOmittedByRelease(doc) || (doc.omittedAt && kindRunners.length > 0)
    ? "removed"
    : "orphaned";
}

interface Reports {
  readRunners(database: string): Promise<readonly RunnerReport[]>;
}

export async function readSchedules(
  db: Db,
  reports: Reports,
  filter: Filter<ScheduleDoc>,
): Promise<StoredSchedule[]> {
  const docs = await libraryCollection<ScheduleDoc>(db, SCHEDULES).find(filter).toArray();
  const runners = docs.length > 0 ? await reports.readRunners(db.databaseName) : [];
  const loadDetails = async (doc: ScheduleDoc): Promise<StoredSchedule> => {
    const separatorIndex = doc.expression.lastIndexOf(" ");
    const [cron, timeZone] = [
      doc.expression.slice(0, separatorIndex),
      doc.expression.slice(separatorIndex + 1),
    ];
    const nextAt = new Cron(cron, { timezone: timeZone }).nextRun(doc.doneUntil);
    const job = await libraryCollection<JobDoc>(db, JOBS).findOne(
      buildRunsFilter(doc._id),
    );
    return { ...doc, cron, timeZone, nextAt, job, state: decideState(doc, runners) };
  };
  return Promise.all(docs.map(loadDetails));
}

/** Returns the ids of the jobs that will not run, because their schedule was removed. */
export const listObsoleteJobIds = (schedules: readonly StoredSchedule[]): string[] =>
  schedules.flatMap(({ state, job }) =>
    state === "removed" && job && !job.isRequested ? job._id : [],
  );

export async function deleteSchedule(
  db: Db,
  { _id, doneUntil }: ScheduleDoc,
): Promise<void> {
  await libraryCollection<JobDoc>(db, JOBS).deleteMany({
    ...buildRunsFilter(_id),
    isRequested: { $ne: true },
  });
  await libraryCollection<ScheduleDoc>(db, SCHEDULES).deleteOne({ _id, doneUntil });
}

/**
 * Marks the stored schedules that a starting node doesn't have, because its release may have removed them. It also
 * deletes the schedules that were removed over an hour ago. If such a schedule is added again, it starts afresh, and
 * doesn't make up for the missed times.
 * @param scheduledKinds the stored names of the job types that have a schedule on this node
 */
export async function markRemovedSchedules(
  db: Db,
  reports: Reports,
  service: string,
  scheduledKinds: readonly string[],
  now: Date,
): Promise<void> {
  const kinds = (await listKinds(db, service)).map((kind) => toStoredKind(db, kind));
  const isOld = (time?: Date | null): boolean =>
    later(time ?? now, ROLLOUT_WINDOW_MS) < now;
  for (const schedule of await readSchedules(db, reports, { _id: { $in: kinds } })) {
    const { _id, state, omittedAt, job, nextAt } = schedule;
    if (state === "removed" && isOld(omittedAt) && isOld(job?.dueAt ?? nextAt))
      await deleteSchedule(db, schedule);
    else if (!scheduledKinds.includes(_id) && !wasOmittedByRelease(schedule))
      await libraryCollection<ScheduleDoc>(db, SCHEDULES).updateOne(
        { _id },
        { $set: { omittedAt: now } },
      );
  }
}
