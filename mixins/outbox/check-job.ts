/**
 * Validates and normalises a job from untyped code. For example, its `dueAt` may be a string from a payload, and its
 * key an ObjectId.
 */

import { isDate } from "node:util/types";
import { formatId, newId } from "../base/util/values/ids.ts";
import { rejectLossyValues } from "../base/util/values/lossy-values.ts";
import type { JobKey, JobRequest, NewJob } from "./job-row.ts";

/**
 * Matches an ISO date, or an ISO time with a time zone. Other strings are rejected, because their meaning depends on
 * the machine that parses them.
 */
const ISO_TIME = /^\d{4}-\d\d-\d\d(T[\d:.]{5,18}(Z|[+-]\d\d:\d\d))?$/;
/** A numeric `dueAt` before the year 2000 is rejected, because it is probably a delay, or a time in seconds. */
const MIN_TIMESTAMP_MS = Date.UTC(2000, 0);
/**
 * Matches the names that other job queues use for `dueAt`, such as `delay` or `runAt`. A job with such a field and no
 * `dueAt` is rejected.
 */
const DUE_AT_LOOKALIKES = /^(at|when|delay\w*|due\w*|(run|start)_?(at|after))$/i;

/**
 * Returns the job's kind and its key as a string.
 * @throws TypeError if the kind is missing, or the key is not a string, a number or an id
 */
export function checkJobKey({ kind, key }: Pick<JobRequest, "kind" | "key">): JobKey {
  if (typeof kind !== "string")
    throw new TypeError(
      "A job has no kind; remedy: give { kind, key, data }, and several jobs as tx.schedule(...jobs).",
    );
  const keyString = typeof key === "string" ? key : formatId(key);
  if (keyString === undefined || Number.isNaN(key))
    throw new TypeError(`The key of a job ${kind} must be a text, a number or an id.`);
  return { kind, key: keyString };
}

/**
 * Validates a job, and converts its key to a string and its `dueAt` to a `Date`. A job without a key gets a unique one,
 * so it never counts as a duplicate.
 * @throws TypeError if the job is invalid
 */
export function checkJob(job: JobRequest): NewJob {
  const checkedJob = {
    ...job,
    ...checkJobKey({ ...job, key: job?.key ?? newId() }),
  } as NewJob;
  rejectLossyValues(job.data, "BSON", `The data of a job ${job.kind}`);
  if ("dueAt" in job)
    return job.dueAt === undefined
      ? checkedJob
      : { ...checkedJob, dueAt: parseDueAt(job) };
  const lookalikeField = Object.keys(job).find((name) => DUE_AT_LOOKALIKES.test(name));
  if (lookalikeField)
    throw new TypeError(
      `A job ${job.kind} has ${lookalikeField}, and would run at once; remedy: give its time as dueAt.`,
    );
  return checkedJob;
}

/** Converts the `dueAt` of a job or an event to a `Date`, which is invalid if the value is no time. */
export function toDueDate(dueAt: unknown): Date {
  const isTime =
    isDate(dueAt) ||
    (typeof dueAt === "string" && ISO_TIME.test(dueAt)) ||
    (typeof dueAt === "number" && dueAt >= MIN_TIMESTAMP_MS);
  return new Date(isTime ? dueAt : Number.NaN);
}

function parseDueAt({ kind, dueAt }: { kind: string; dueAt?: unknown }): Date {
  const date = toDueDate(dueAt);
  if (Number.isNaN(date.getTime()))
    throw new TypeError(
      `dueAt of a job ${kind} is no time; remedy: give a Date, such as new Date(Date.now() + 60_000).`,
    );
  return date;
}
