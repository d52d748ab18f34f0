import { conflict } from "../util/errors/errors.ts";

/**
 * A failed job can't be retried or discarded, because that has already been done. Or it can't be retried, because its
 * data were erased, or because another job has its key or schedule.
 */
export const FailedJobStateError = conflict(
  "FAILED_JOB_STATE",
  (message: string) => message,
);

/** A schedule can't be run now, because it is paused, or because one of its jobs has not ended. */
export const ScheduleBusyError = conflict("SCHEDULE_BUSY", (message: string) => message);
