/** Rules for paying, delivering, cancelling and disputing jobs. */

import { DAY_MS } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { revise } from "#shared/revise";
import { checkHours, type Span } from "../quotes/decisions.ts";
import {
  DisputeTooLateError,
  IllegalJobStepError,
  JobReasonMissingError,
  JobTimeFixedError,
} from "./errors.ts";
import {
  DISPUTE_DAYS,
  type JobDoc,
  type JobStatus,
  legalSteps,
  type Party,
  partiesOf,
  step,
} from "./model.ts";
import { partOf, refundAt } from "./policy.ts";

/** The payment has arrived. */
export const book = (job: JobDoc, paymentId: string, now: Date): JobDoc =>
  step(job, "booked", { paymentId, payBefore: null }, now);

/** The building orders it, and pays the provider's invoice afterwards. It takes no commission from itself. */
export const bookOnAccount = (job: JobDoc, now: Date): JobDoc =>
  step(
    job,
    "booked",
    { onAccount: true, forBuilding: true, commission: 0, payBefore: null },
    now,
  );

export interface Cancellation {
  refundPercent: number;
  refundAmount: number;
  /** When the refund decreases. */
  until: Date | null;
}

/** The refund for cancelling now. Everything is refunded unless the customer cancels. */
export function cancellationOf(job: JobDoc, by: Party, now: Date): Cancellation {
  if (job.status === "payment_pending")
    return { refundPercent: 100, refundAmount: 0, until: null };
  if (by !== "customer")
    return { refundPercent: 100, refundAmount: job.amount, until: null };
  const { percent, until } = refundAt(job.cancellation, job.from, now);
  return {
    refundPercent: percent,
    refundAmount: partOf(job.amount, percent, 100),
    until: until ?? null,
  };
}

/** Cancels a job automatically. @param by the side that caused it */
export const cancel = (
  job: JobDoc,
  by: Party,
  reason: string | null,
  now: Date,
): JobDoc =>
  step(
    job,
    "cancelled",
    { reason, payBefore: null, refundAmount: cancellationOf(job, by, now).refundAmount },
    now,
  );

/**
 * An operator cancels the job with a full refund. Delivered work can't be cancelled, so it is disputed first.
 * @returns the steps in order; empty if the provider has been paid or nothing is left to cancel
 */
export function undo(job: JobDoc, reason: string, now: Date): JobDoc[] {
  if (job.status === "completed" || job.status === "cancelled") return [];
  const isOver = job.status === "delivered" || job.status === "changes_requested";
  const steps = isOver ? [step(job, "disputed", { reason }, now)] : [];
  return [...steps, cancel(steps[0] ?? job, "manager", reason, now)];
}

const partyOf = (job: JobDoc, parties: readonly Party[], to: JobStatus): Party => {
  const legal = legalSteps(job, parties);
  const party = parties.find((one) => legalSteps(job, [one]).includes(to));
  if (!party) throw new IllegalJobStepError(job.status, to, legal);
  return party;
};

/** @throws IllegalJobStepError for people who can't cancel */
export const previewCancel = (job: JobDoc, actor: Actor, now: Date): Cancellation =>
  cancellationOf(job, partyOf(job, partiesOf(job, actor), "cancelled"), now);

/**
 * Both sides name the same hours: the first one proposes them, the second one accepts.
 * @throws JobTimeFixedError, OfferHoursError
 */
export function move(job: JobDoc, { from, to }: Span, actor: Actor, now: Date): JobDoc {
  const [by] = partiesOf(job, actor);
  if (job.status !== "booked" || by === undefined || by === "manager")
    throw new JobTimeFixedError();
  checkHours({ from, to }, now);
  const { proposal } = job;
  const isAccepted =
    proposal &&
    proposal.by !== by &&
    proposal.from.getTime() === from.getTime() &&
    proposal.to.getTime() === to.getTime();
  const changes = isAccepted
    ? { from, to, proposal: null }
    : { proposal: { from, to, by } };
  return revise(job, now, changes);
}

const NEEDS_REASON: readonly JobStatus[] = ["changes_requested", "disputed"];

/** @throws IllegalJobStepError, JobReasonMissingError, DisputeTooLateError */
export function transition(
  job: JobDoc,
  { to, reason = null }: { to: JobStatus; reason?: string | null },
  actor: Actor,
  now: Date,
): JobDoc {
  const party = partyOf(job, partiesOf(job, actor), to);
  const isForced = to === "cancelled" && party !== "customer";
  if (reason === null && (NEEDS_REASON.includes(to) || isForced))
    throw new JobReasonMissingError(to);
  if (to === "cancelled") return cancel(job, party, reason, now);
  if (job.status === "completed") checkDisputable(job, now);
  const changes = {
    reason,
    ...(to === "completed" && { completedAt: now }),
    ...(to === "disputed" && job.forBuilding && { disputedById: actor.userId }),
  };
  return step(job, to, changes, now);
}

function checkDisputable({ completedAt }: JobDoc, now: Date): void {
  const until = new Date((completedAt?.getTime() ?? 0) + DISPUTE_DAYS * DAY_MS);
  if (until <= now) throw new DisputeTooLateError(until.toISOString());
}
