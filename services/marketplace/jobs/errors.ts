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
export const NoDisputeToAnswerError = conflict(
  "NO_DISPUTE_TO_ANSWER",
  "Only the job's provider can answer a dispute, and only until it is decided.",
);
export const PartialRefundError = invalid(
  "PARTIAL_REFUND_INVALID",
  (remainingPrice: number) =>
    `refundAmount is for deciding a dispute with "to": "completed", and must be less than ${remainingPrice}. To refund everything, cancel the job.`,
  at("/refundAmount", "is not allowed, or too high"),
);
export const OnAccountError = forbidden(
  "ON_ACCOUNT_MANAGERS_ONLY",
  "Only a manager of the building can order a job for it.",
);
