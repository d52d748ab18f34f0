import { conflict } from "../util/errors/errors.ts";

/** The job was retried or discarded already, its data were erased, or its key is in use again. */
export const FailedJobStateError = conflict(
  "FAILED_JOB_STATE",
  (message: string) => message,
);

/** The schedule is paused, or one of its jobs has not ended. */
export const ScheduleBusyError = conflict("SCHEDULE_BUSY", (message: string) => message);
