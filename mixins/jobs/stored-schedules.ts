/** What is stored about the schedules of a service, and which of them a release has removed. */
import { Cron } from "croner";
import type { Db, Filter } from "mongodb";
import { libraryCollection } from "../mongo/library-collection.ts";
import { listKinds, toStoredKind } from "../outbox/job-namespaces.ts";
import { JOBS, type JobDoc } from "../outbox/job-row.ts";
import type { RunnerReport } from "../util/process/activity.ts";
import { later, MINUTE_MS } from "../util/time/clock.ts";

export const SCHEDULES = "backbone.schedules";

/** The keys of a schedule's jobs begin with this, followed by their due time. */
export const REPEAT_KEY = "repeat@";

/** For this long, a rolling release may start nodes with and without a schedule in any order. */
const RELEASE_MS = 60 * MINUTE_MS;

export interface ScheduleDoc {
  /** The kind, as it is stored. */
  _id: string;
  /** The cron expression and the time zone of the node that started last. */
  expression: string;
  /** Due times up to this one have had their job. */
  doneUntil: Date;
  retried?: number;
  /** Release 1.4.0 writes neither this field nor the following ones. */
  service?: string;
  /** As the program names it. */
  kind?: string;
  /** When a node started the service's jobs without this schedule. A start with it deletes the field. */
  omittedAt?: Date;
  lastRun?: { endedAt: Date; result: "done" | "failed" };
  /** Of all runs that were given up since the last success. */
  failures?: number;
}

export interface StoredSchedule extends ScheduleDoc {
  cron: string;
  timeZone: string;
  /** The first due time that has no job yet. */
  nextAt: Date | null;
  /** Its job that has not ended. */
  job: JobDoc | null;
  /** `orphaned`: no running node has the schedule, and nothing shows that this is intended. */
  state: "active" | "orphaned" | "removed";
}

/** @param kind as it is stored */
export const selectRuns = (kind: string): Filter<JobDoc> => ({
  _id: { $gt: `${kind}/${REPEAT_KEY}`, $lt: `${kind}/${REPEAT_KEY}~` },
});

/** If a schedule has gone on long after a node omitted it, that node was no new release, but just runs other kinds. */
const isOmitted = ({ omittedAt, doneUntil }: ScheduleDoc): boolean =>
  omittedAt !== undefined && doneUntil < later(omittedAt, RELEASE_MS);

function judge(
  doc: ScheduleDoc,
  runners: readonly RunnerReport[],
): StoredSchedule["state"] {
  const knowing = runners.filter(({ kinds }) => kinds.includes(doc._id));
  // A node of 1.4.0 reports `ended` but no schedules, so it may have this one.
  if (knowing.some((one) => one.schedules?.includes(doc._id) ?? one.ended))
    return "active";
  return isOmitted(doc) || (doc.omittedAt && knowing.length > 0) ? "removed" : "orphaned";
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
  const complete = async (doc: ScheduleDoc): Promise<StoredSchedule> => {
    const gap = doc.expression.lastIndexOf(" ");
    const [cron, timeZone] = [
      doc.expression.slice(0, gap),
      doc.expression.slice(gap + 1),
    ];
    const nextAt = new Cron(cron, { timezone: timeZone }).nextRun(doc.doneUntil);
    const job = await libraryCollection<JobDoc>(db, JOBS).findOne(selectRuns(doc._id));
    return { ...doc, cron, timeZone, nextAt, job, state: judge(doc, runners) };
  };
  return Promise.all(docs.map(complete));
}

/** The ids of the jobs that will not run, because their schedule was removed. */
export const listLeftovers = (schedules: readonly StoredSchedule[]): string[] =>
  schedules.flatMap(({ state, job }) =>
    state === "removed" && job && !job.isRequested ? job._id : [],
  );

export async function deleteSchedule(
  db: Db,
  { _id, doneUntil }: ScheduleDoc,
): Promise<void> {
  await libraryCollection<JobDoc>(db, JOBS).deleteMany({
    ...selectRuns(_id),
    isRequested: { $ne: true },
  });
  await libraryCollection<ScheduleDoc>(db, SCHEDULES).deleteOne({ _id, doneUntil });
}

/**
 * A starting node marks the schedules that it lacks. It also deletes those that were removed a while ago, so that one
 * which returns begins anew, and does not make up for its absence.
 * @param own the stored kinds that have a schedule on this node
 */
export async function noteRemovals(
  db: Db,
  reports: Reports,
  service: string,
  own: readonly string[],
  now: Date,
): Promise<void> {
  const kinds = (await listKinds(db, service)).map((kind) => toStoredKind(db, kind));
  const isOld = (time?: Date | null): boolean => later(time ?? now, RELEASE_MS) < now;
  for (const one of await readSchedules(db, reports, { _id: { $in: kinds } })) {
    const { _id, state, omittedAt, job, nextAt } = one;
    if (state === "removed" && isOld(omittedAt) && isOld(job?.dueAt ?? nextAt))
      await deleteSchedule(db, one);
    else if (!own.includes(_id) && !isOmitted(one))
      await libraryCollection<ScheduleDoc>(db, SCHEDULES).updateOne(
        { _id },
        { $set: { omittedAt: now } },
      );
  }
}
