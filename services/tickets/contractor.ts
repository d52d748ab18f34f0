/**
 * Staff can give a ticket to a provider from the marketplace. The ticket's status then follows the status of that
 * provider's job.
 */

import type { PayloadOf } from "#shared/contract";
import { fillReason, REASONS } from "#shared/reasons";
import { findActiveDanger } from "./danger.ts";
import {
  applyAutomaticChange,
  recordFirstResponse,
  type StatusChange,
  type TicketDoc,
} from "./model.ts";
import { FINAL_STATUSES, ticketStates } from "./states.ts";

type JobStatusChange = Pick<
  PayloadOf<"job.status_changed">,
  "jobId" | "to" | "providerUserId" | "title" | "reason" | "version" | "actorId"
>;

/**
 * Returns the ticket as updated by a status change of its marketplace job (a contractor's repair order). Returns
 * undefined if the event must be ignored, for example because it is outdated. For a closed or cancelled ticket, only
 * the stored job (`work`) changes, and not the status.
 */
export function applyJobStatus(
  ticket: TicketDoc,
  job: JobStatusChange,
  now: Date,
): TicketDoc | undefined {
  const { work: currentJob = null } = ticket;
  const isSameJob = currentJob?.jobId === job.jobId;
  const isFinal = FINAL_STATUSES.includes(ticket.status);
  if (isSameJob ? currentJob.version >= job.version : isFinal) return undefined;
  // The event is about a different marketplace job than the one stored in the ticket. It is ignored, unless that job
  // has just been booked and so replaces the stored one.
  if (currentJob && !isSameJob && job.to !== "booked") return undefined;
  const { jobId, providerUserId: contractorId, version, to } = job;
  const nextJob =
    to === "cancelled"
      ? null
      : { jobId, contractorId, isOpen: to !== "completed", version };
  const after = {
    ...(to === "booked" ? recordFirstResponse(ticket, now) : ticket),
    work: nextJob,
  };
  // The marketplace completes a job automatically if nobody confirms the work for some days. That must not resolve a
  // ticket with an active danger, because nobody has checked that the danger is over.
  const isAutoCompleted = to === "completed" && job.actorId.startsWith("system:");
  const statusChange =
    isAutoCompleted && findActiveDanger(ticket) ? undefined : toStatusChange(job);
  if (statusChange && ticketStates.steps[ticket.status].includes(statusChange.to))
    return applyAutomaticChange(after, statusChange, now);
  return { ...after, version: ticket.version + 1, updatedAt: now };
}

function toStatusChange({
  to,
  title,
  reason,
}: JobStatusChange): StatusChange | undefined {
  if (to === "booked") return { to: "in_progress" };
  if (to === "completed") return { to: "resolved", resolution: `Done: ${title}` };
  if (to === "cancelled")
    return { to: "open", reason: reason ?? fillReason(REASONS.jobCancelled, title) };
  return undefined;
}
