/** Checks and normalises a job from untyped code, whose `dueAt` may be a string from a payload, and its key an ObjectId. */

import { isDate } from "node:util/types";
import { formatId, newId } from "../util/values/ids.ts";
import { rejectLossyValues } from "../util/values/losses.ts";
import type { JobKey, JobRequest, NewJob } from "./job-row.ts";

/** A day, or an instant with its zone. Other texts depend on the machine that reads them. */
const ISO_TIME = /^\d{4}-\d\d-\d\d(T[\d:.]{5,18}(Z|[+-]\d\d:\d\d))?$/;
/** A smaller number is refused as `dueAt`, because it is probably a delay, or a time in seconds. */
const EARLIEST_MS = Date.UTC(2000, 0);
/** What other job queues call the time. */
const OTHER_NAMES = /^(at|when|delay\w*|due\w*|(run|start)_?(at|after))$/i;

/** @throws TypeError */
export function checkJobKey({ kind, key }: Pick<JobRequest, "kind" | "key">): JobKey {
  if (typeof kind !== "string")
    throw new TypeError(
      "A job has no kind; remedy: give { kind, key, data }, and several jobs as tx.schedule(...jobs).",
    );
  const text = typeof key === "string" ? key : formatId(key);
  if (text === undefined)
    throw new TypeError(`The key of a job ${kind} must be a text, a number or an id.`);
  return { kind, key: text };
}

/** A job without a key gets a unique one, so it never counts as a duplicate of another. @throws TypeError */
export function checkJob(job: JobRequest): NewJob {
  const checked = {
    ...job,
    ...checkJobKey({ ...job, key: job?.key ?? newId() }),
  } as NewJob;
  rejectLossyValues(job.data, "BSON", `The data of a job ${job.kind}`);
  if ("dueAt" in job)
    return job.dueAt === undefined ? checked : { ...checked, dueAt: parseDueAt(job) };
  const other = Object.keys(job).find((name) => OTHER_NAMES.test(name));
  if (other)
    throw new TypeError(
      `A job ${job.kind} has ${other}, and would run at once; remedy: give its time as dueAt.`,
    );
  return checked;
}

function parseDueAt({ kind, dueAt }: { kind: string; dueAt?: unknown }): Date {
  const isTime =
    isDate(dueAt) ||
    (typeof dueAt === "string" && ISO_TIME.test(dueAt)) ||
    (typeof dueAt === "number" && dueAt >= EARLIEST_MS);
  const date = new Date(isTime ? dueAt : Number.NaN);
  if (Number.isNaN(date.getTime()))
    throw new TypeError(
      `dueAt of a job ${kind} is no time; remedy: give a Date, such as new Date(Date.now() + 60_000).`,
    );
  return date;
}
