import { at, conflict, forbidden, invalid } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import { jobStates } from "../states.ts";

type JobStatus = StateOf<typeof jobStates>;

export const IllegalJobStepError = conflict(
  "JOB_STEP_ILLEGAL",
  (from: JobStatus, to: JobStatus, allowedStatuses: readonly JobStatus[]) =>
    `A job that is ${from} can't become ${to}; ${legalText(jobStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: allowedStatuses }),
);
export const JobReasonMissingError = invalid(
  "JOB_REASON_MISSING",
  (to: JobStatus) => `A reason is required to change the status to ${to}.`,
  at("/reason", "is missing"),
);
export const JobTimeFixedError = conflict(
  "JOB_TIME_FIXED",
  "Only the customer and the provider of a booked job can move it, before the work begins.",
);
export const HoursTakenError = conflict(
  "HOURS_TAKEN",
  "The provider has other work during these hours. Choose another start, or ask for a new offer.",
);
export const DisputeTooLateError = conflict(
  "DISPUTE_TOO_LATE",
  (until: string) =>
    `A completed job could be disputed until ${until}. The provider has been paid since.`,
);
export const OnAccountError = forbidden(
  "ON_ACCOUNT_MANAGERS_ONLY",
  "Only a manager of the building can order a job for it.",
);
