/** Pure functions for booking, moving, delivering, cancelling and disputing marketplace jobs. */

import { DAY_MS } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { revise } from "#shared/revise";
import { checkHours, type Span } from "../quotes/decisions.ts";
import {
  DisputeTooLateError,
  IllegalJobStepError,
  JobReasonMissingError,
  JobTimeFixedError,
  NoDisputeToAnswerError,
  PartialRefundError,
} from "./errors.ts";
import {
  DISPUTE_WINDOW_DAYS,
  type JobDoc,
  type JobStatus,
  listActorParties,
  listAllowedStatuses,
  type Party,
  withStatus,
} from "./model.ts";
import { computeRefundPercent, computeShare } from "./policy.ts";

/** Returns the job as booked. Call it when the job's payment has succeeded. */
export const bookPaidJob = (job: JobDoc, paymentId: string, now: Date): JobDoc =>
  withStatus(job, "booked", { paymentId, payBefore: null }, now);

/**
 * Returns the job as booked on account, which means that the building orders now and pays the provider's invoice later.
 * The commission is 0, because commissions go to the building, which is the customer here.
 */
export const bookOnAccount = (job: JobDoc, now: Date): JobDoc =>
  withStatus(
    job,
    "booked",
    { onAccount: true, forBuilding: true, commission: 0, payBefore: null },
    now,
  );

export interface CancellationRefund {
  refundPercent: number;
  refundAmount: number;
  /** The time after which a cancellation gets a smaller refund, or null if the refund will not decrease. */
  until: Date | null;
}

/**
 * Computes the refund for cancelling the job now. If the customer cancels, the job's cancellation policy applies. If
 * the provider or a manager cancels, the customer gets the full amount back. An unpaid job has nothing to refund.
 */
export function computeRefund(
  job: JobDoc,
  cancelledBy: Party,
  now: Date,
): CancellationRefund {
  if (job.status === "payment_pending")
    return { refundPercent: 100, refundAmount: 0, until: null };
  if (cancelledBy !== "customer")
    return { refundPercent: 100, refundAmount: job.amount, until: null };
  const { percent, until } = computeRefundPercent(job.cancellation, job.from, now);
  return {
    refundPercent: percent,
    refundAmount: computeShare(job.amount, percent, 100),
    until: until ?? null,
  };
}

/**
 * Returns the job as cancelled, with the amount to refund. Permissions are not checked here.
 * @param cancelledBy the party that caused the cancellation, which determines the refund
 */
export const cancel = (
  job: JobDoc,
  cancelledBy: Party,
  reason: string | null,
  now: Date,
): JobDoc =>
  withStatus(
    job,
    "cancelled",
    {
      reason,
      payBefore: null,
      refundAmount: computeRefund(job, cancelledBy, now).refundAmount,
    },
    now,
  );

/**
 * Cancels a job with a full refund, on behalf of an operator. A delivered job can't be cancelled directly, so it first
 * becomes `disputed`.
 * @returns the job after each change of status, in order, or an empty list if the job is already completed or cancelled
 */
export function cancelByOperator(job: JobDoc, reason: string, now: Date): JobDoc[] {
  if (job.status === "completed" || job.status === "cancelled") return [];
  const isDelivered = job.status === "delivered" || job.status === "changes_requested";
  const states = isDelivered ? [withStatus(job, "disputed", { reason }, now)] : [];
  return [...states, cancel(states[0] ?? job, "manager", reason, now)];
}

const findPermittedParty = (
  job: JobDoc,
  parties: readonly Party[],
  to: JobStatus,
  now: Date,
): Party => {
  const allowedStatuses = listAllowedStatuses(job, parties, now);
  const party = parties.find((candidate) =>
    listAllowedStatuses(job, [candidate], now).includes(to),
  );
  if (!party) throw new IllegalJobStepError(job.status, to, allowedStatuses);
  return party;
};

/**
 * Returns the refund that the customer would get if the actor cancelled the job now.
 * @throws IllegalJobStepError if the actor can't cancel the job
 */
export const previewCancel = (job: JobDoc, actor: Actor, now: Date): CancellationRefund =>
  computeRefund(
    job,
    findPermittedParty(job, listActorParties(job, actor), "cancelled", now),
    now,
  );

/**
 * Proposes a new time for a booked job. If the other side has already proposed exactly this time, accepts that proposal
 * and moves the job instead.
 * @throws JobTimeFixedError, OfferHoursError
 */
export function proposeOrAcceptMove(
  job: JobDoc,
  { from, to }: Span,
  actor: Actor,
  now: Date,
): JobDoc {
  const [callerSide] = listActorParties(job, actor);
  if (job.status !== "booked" || callerSide === undefined || callerSide === "manager")
    throw new JobTimeFixedError();
  checkHours({ from, to }, now);
  const { proposal } = job;
  const isAccepted =
    proposal &&
    proposal.by !== callerSide &&
    proposal.from.getTime() === from.getTime() &&
    proposal.to.getTime() === to.getTime();
  const changes = isAccepted
    ? { from, to, proposal: null }
    : { proposal: { from, to, by: callerSide } };
  return revise(job, now, changes);
}

const STATUSES_NEEDING_REASON: readonly JobStatus[] = ["changes_requested", "disputed"];

/**
 * Returns the job with the status that the actor has requested, after checking that the actor may make this change.
 * @throws IllegalJobStepError, JobReasonMissingError, DisputeTooLateError, PartialRefundError
 */
export function transition(
  job: JobDoc,
  {
    to,
    reason = null,
    refundAmount,
  }: { to: JobStatus; reason?: string | null; refundAmount?: number },
  actor: Actor,
  now: Date,
): JobDoc {
  const party = findPermittedParty(job, listActorParties(job, actor), to, now);
  const isPartial = refundAmount !== undefined;
  const remainingPrice = job.amount - job.refundedAmount;
  if (
    isPartial &&
    (party !== "manager" || to !== "completed" || refundAmount >= remainingPrice)
  )
    throw new PartialRefundError(remainingPrice);
  const isCancelledByOther = to === "cancelled" && party !== "customer";
  if (
    reason === null &&
    (STATUSES_NEEDING_REASON.includes(to) || isCancelledByOther || isPartial)
  )
    throw new JobReasonMissingError(to);
  if (to === "cancelled") return cancel(job, party, reason, now);
  if (job.status === "completed") checkDisputable(job, now);
  const changes = {
    reason,
    ...(to === "completed" && { completedAt: now }),
    ...(isPartial && { refundAmount }),
    ...(to === "disputed" && job.forBuilding && { disputedById: actor.userId }),
  };
  return withStatus(job, to, changes, now);
}

/**
 * Returns the job with the provider's answer to its dispute, which replaces an earlier answer.
 * @throws NoDisputeToAnswerError
 */
export function answerDispute(
  job: JobDoc,
  answer: string,
  actor: Actor,
  now: Date,
): JobDoc {
  if (job.status !== "disputed" || job.providerUserId !== actor.userId)
    throw new NoDisputeToAnswerError();
  return revise(job, now, { answer });
}

function checkDisputable({ completedAt }: JobDoc, now: Date): void {
  const deadline = new Date((completedAt?.getTime() ?? 0) + DISPUTE_WINDOW_DAYS * DAY_MS);
  if (deadline <= now) throw new DisputeTooLateError(deadline.toISOString());
}
