import { conflict } from "../base/util/errors/errors.ts";

/**
 * Thrown if an operator retries or discards a failed job that was already retried or discarded. It is also thrown for a
 * retry if the job's data were erased, or if an unfinished job has the same key or schedule.
 */
export const FailedJobStateError = conflict(
  "FAILED_JOB_STATE",
  (message: string) => message,
);

/**
 * Thrown if an operator wants to run a recurring job now, but its job type is paused, or its previous job has not
 * ended.
 */
export const ScheduleBusyError = conflict("SCHEDULE_BUSY", (message: string) => message);

/** Thrown if an operator wants to run or cancel a job that is running or belongs to a schedule, or to run a paused one. */
export const WaitingJobStateError = conflict(
  "WAITING_JOB_STATE",
  (message: string) => message,
);
