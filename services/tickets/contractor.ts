/** Tickets that staff have given to a marketplace provider follow the status of the job. */

import type { PayloadOf } from "#shared/contract";
import { fillReason, REASONS } from "#shared/reasons";
import { findStandingDanger } from "./danger.ts";
import { dueStep, respond, type Step, type TicketDoc } from "./model.ts";
import { FINAL, ticketStates } from "./states.ts";

type JobStep = Pick<
  PayloadOf<"job.status_changed">,
  "jobId" | "to" | "providerUserId" | "title" | "reason" | "version" | "actorId"
>;

/** Returns undefined if the event is outdated. A ticket that has ended only notes the job. */
export function followJob(
  ticket: TicketDoc,
  job: JobStep,
  now: Date,
): TicketDoc | undefined {
  const { work = null } = ticket;
  const isKnown = work?.jobId === job.jobId;
  const hasEnded = FINAL.includes(ticket.status);
  if (isKnown ? work.version >= job.version : hasEnded) return undefined;
  // The ticket has been given to another job.
  if (work && !isKnown && job.to !== "booked") return undefined;
  const { jobId, providerUserId: contractorId, version, to } = job;
  const next =
    to === "cancelled"
      ? null
      : { jobId, contractorId, isOpen: to !== "completed", version };
  const after = { ...(to === "booked" ? respond(ticket, now) : ticket), work: next };
  // A job that nobody accepts is completed after some days, but only staff end a danger.
  const isUnchecked = to === "completed" && job.actorId.startsWith("system:");
  const step = isUnchecked && findStandingDanger(ticket) ? undefined : stepFor(job);
  if (step && ticketStates.steps[ticket.status].includes(step.to))
    return dueStep(after, step, now);
  return { ...after, version: ticket.version + 1, updatedAt: now };
}

function stepFor({ to, title, reason }: JobStep): Step | undefined {
  if (to === "booked") return { to: "in_progress" };
  if (to === "completed") return { to: "resolved", resolution: `Done: ${title}` };
  if (to === "cancelled")
    return { to: "open", reason: reason ?? fillReason(REASONS.jobCancelled, title) };
  return undefined;
}
