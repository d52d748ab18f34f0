/**
 * Staff can give a ticket to a provider from the marketplace. The job is stored on that ticket even if the ticket is a
 * duplicate, because `work` lets the provider read the ticket. The job decides the status of the main ticket, which the
 * duplicates follow.
 */

import type { PayloadOf } from "#shared/contract";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { findActiveDanger } from "./danger.ts";
import type { ContractorWork, TicketDoc } from "./model.ts";
import { DONE_STATUSES, FINAL_STATUSES } from "./states.ts";
import {
  applyAutomaticChange,
  recordFirstResponse,
  type StatusChange,
} from "./transitions.ts";

type JobStatusChange = Pick<
  PayloadOf<"job.status_changed">,
  "jobId" | "from" | "to" | "providerUserId" | "title" | "reason" | "version" | "actorId"
>;

/** Returns the job to show for merged tickets: the first one that is open, or otherwise the first completed one. */
export function chooseWork(group: readonly TicketDoc[]): ContractorWork | undefined {
  const jobs = group.flatMap(({ work }) => work ?? []);
  return jobs.find(({ isOpen }) => isOpen) ?? jobs[0];
}

/**
 * Returns what the ticket stores about its marketplace job after the job's change of status. That is null for a
 * cancelled job. Returns undefined if the event must be ignored, for example because it is outdated.
 */
export function updateWork(
  { work: currentJob, status }: TicketDoc,
  job: JobStatusChange,
): ContractorWork | null | undefined {
  const isSameJob = currentJob?.jobId === job.jobId;
  const isFinal = FINAL_STATUSES.includes(status);
  if (isSameJob ? currentJob.version >= job.version : isFinal) return undefined;
  // The event is about a different marketplace job than the one stored in the ticket. It is ignored, unless that job
  // has just been booked and so replaces the stored one.
  if (currentJob && !isSameJob && job.to !== "booked") return undefined;
  const { jobId, providerUserId: contractorId, version, to } = job;
  if (to === "cancelled") return null;
  return { jobId, contractorId, isOpen: to !== "completed", version };
}

/**
 * Returns the main ticket after a change of status of its own job, or of a duplicate's job.
 * @param hasOtherOpenJob true if a provider still works on another of the merged tickets
 */
export function applyJobStatus(
  mainTicket: TicketDoc,
  job: JobStatusChange,
  hasOtherOpenJob: boolean,
  now: Date,
): TicketDoc {
  const ticket = job.to === "booked" ? recordFirstResponse(mainTicket, now) : mainTicket;
  const statusChange = chooseStatusChange(ticket, job, hasOtherOpenJob);
  return statusChange
    ? applyAutomaticChange(ticket, statusChange, now)
    : revise(ticket, now, {});
}

/**
 * A job is also completed automatically, and by the decision of a dispute. Neither may resolve a ticket with an active
 * danger, because nobody has checked that the danger is over.
 */
const isAcceptedByStaff = (from: JobStatusChange["from"], actorId: string): boolean =>
  from !== "disputed" && !actorId.startsWith("system:");

function chooseStatusChange(
  ticket: TicketDoc,
  { from, to, title, reason, actorId }: JobStatusChange,
  hasOtherOpenJob: boolean,
): StatusChange | undefined {
  const { status } = ticket;
  const resolution = `Done: ${title}`;
  if (to === "booked") return status === "open" ? { to: "in_progress" } : undefined;
  if (to === "completed") {
    const isDangerUnchecked =
      !isAcceptedByStaff(from, actorId) && findActiveDanger(ticket);
    return DONE_STATUSES.includes(status) || hasOtherOpenJob || isDangerUnchecked
      ? undefined
      : { to: "resolved", resolution };
  }
  // A completed job can be cancelled only through a dispute. The resolution then tells whether the job has resolved the
  // ticket, or somebody else.
  const reopens =
    status === "resolved"
      ? from === "disputed" && ticket.resolution === resolution
      : (status === "in_progress" || status === "deferred") && !hasOtherOpenJob;
  return to === "cancelled" && reopens
    ? { to: "open", reason: reason ?? fillReason(REASONS.jobCancelled, title) }
    : undefined;
}
