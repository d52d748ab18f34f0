/**
 * The stored type of a marketplace job (the work that a customer has ordered), its permissions and its automatic
 * changes of status.
 */

import type { Static } from "typebox";
import { DAY_MS, later, MINUTE_MS } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { REASONS, translateReason } from "#shared/reasons";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { CancellationPolicy } from "../listings/model.ts";
import type { Span } from "../quotes/decisions.ts";
import { getActorSide, type Offer, type QuoteDoc } from "../quotes/model.ts";
import { jobStates } from "../states.ts";
import { IllegalJobStepError } from "./errors.ts";
import { computeShare } from "./policy.ts";
import type { ContactSchema, JobStatusSchema } from "./schemas.ts";
import { JobSchema } from "./schemas.ts";

export type JobStatus = Static<typeof JobStatusSchema>;
export type Contact = Static<typeof ContactSchema>;

export interface JobDoc extends ResourceDoc, Span {
  quoteId: string;
  offerVersion: number;
  listingId: string;
  title: string;
  providerId: string;
  providerName: string;
  providerUserId: string | null;
  customerId: string | null;
  /**
   * Set if the building is the customer. That is the case if the job is for a repair ticket, or if a manager has
   * ordered it to be paid later by invoice. Any other job is a private order of the person who pays for it.
   */
  forBuilding?: true;
  byCaretaker?: true;
  /** For a building's order, the user who opened the latest dispute. This user may not decide the dispute. */
  disputedById?: string | null;
  buildingId: string;
  unitId: string | null;
  ticketId: string | null;
  status: JobStatus;
  reason: string | null;
  /** Whether the provider has given `reason`. */
  isProviderReason?: boolean;
  /** The reason for the dispute, once it is decided. Until then, it is in `reason`. */
  complaint?: string | null;
  /** What the provider has said about the dispute. */
  answer?: string | null;
  /** The time at which the dispute was decided. The job can't be disputed again. */
  decidedAt?: Date;
  amount: number;
  currency: string;
  commission: number;
  cancellation: CancellationPolicy;
  refundAmount: number | null;
  /** The total that has been refunded so far for any reason, in minor units. */
  refundedAmount: number;
  /** The state of the chargeback if the customer's bank has disputed the payment, and otherwise null. */
  chargeback: "opened" | "won" | "lost" | null;
  paymentId: string | null;
  /** Set if the building has ordered the job without paying in advance, and pays the provider's invoice later. */
  onAccount?: true;
  payBefore: Date | null;
  /** The time of the last change of status. */
  stepAt: Date;
  completedAt: Date | null;
  /** A new time that one side has proposed, and that the other side has not accepted yet. */
  proposal?: Proposal | null;
}
export interface Proposal extends Span {
  by: "customer" | "provider";
}

export const ENDED_STATUSES: readonly JobStatus[] = ["completed", "cancelled"];

/**
 * How long the customer has to pay for a new job, unless the work begins sooner. The provider's hours are reserved
 * during this time.
 */
const PAYMENT_WINDOW_MINUTES = 15;
/**
 * How long after the payment deadline an unpaid job is cancelled. The delay leaves time for the billing service's
 * event, which normally reports first whether the payment has succeeded or failed.
 */
export const PAYMENT_GRACE_MINUTES = 5;
/** A delivered job is completed automatically after this many days, unless the customer responds. */
export const AUTO_COMPLETE_DAYS = 7;
/**
 * If the provider has not delivered this many days after the job's planned end, or after a request for changes, the job
 * becomes disputed. A manager must then decide.
 */
export const AUTO_DISPUTE_DAYS = 14;
/** For how many days after its completion a job can still be disputed. The provider is paid only after this time. */
export const DISPUTE_WINDOW_DAYS = 2;

export const newJob = (
  id: string,
  quote: QuoteDoc,
  offer: Offer,
  span: Span,
  now: Date,
): JobDoc => ({
  _id: id,
  quoteId: quote._id,
  offerVersion: offer.version,
  listingId: quote.listingId,
  title: quote.title,
  providerId: quote.providerId,
  providerName: quote.providerName,
  providerUserId: quote.providerUserId,
  customerId: quote.customerId,
  ...(quote.ticketId !== null && { forBuilding: true }),
  ...(quote.byCaretaker && { byCaretaker: true }),
  buildingId: quote.buildingId,
  unitId: quote.unitId,
  ticketId: quote.ticketId,
  ...span,
  status: "payment_pending",
  reason: null,
  amount: offer.amount,
  currency: quote.currency,
  commission: computeShare(offer.amount, quote.commissionRate, 10_000),
  cancellation: quote.cancellation,
  refundAmount: null,
  refundedAmount: 0,
  chargeback: null,
  paymentId: null,
  payBefore: new Date(
    Math.min(now.getTime() + PAYMENT_WINDOW_MINUTES * MINUTE_MS, span.from.getTime()),
  ),
  stepAt: now,
  completedAt: null,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/**
 * Returns the job with a new status. The previous reason and any proposal for a new time are cleared, but the reason
 * for a dispute is kept as `complaint`.
 * @param allowedStatuses the statuses that the job may change to. The default is all that the state machine allows.
 * @throws IllegalJobStepError
 */
export function withStatus(
  job: JobDoc,
  status: JobStatus,
  changes: Partial<JobDoc>,
  now: Date,
  allowedStatuses: readonly JobStatus[] = jobStates.steps[job.status],
): JobDoc {
  if (!allowedStatuses.includes(status))
    throw new IllegalJobStepError(job.status, status, allowedStatuses);
  return revise(job, now, {
    reason: null,
    proposal: null,
    ...(job.status === "disputed" && { complaint: job.reason, decidedAt: now }),
    ...changes,
    status,
    stepAt: now,
  });
}

export type Party = "customer" | "provider" | "manager";
type Transitions = Readonly<Partial<Record<JobStatus, readonly JobStatus[]>>>;
/** The changes of status that each party may make, by the job's current status. Managers only decide disputes. */
const TRANSITIONS_BY_PARTY: Readonly<Record<Party, Transitions>> = {
  customer: {
    payment_pending: ["cancelled"],
    booked: ["cancelled", "disputed"],
    in_progress: ["disputed"],
    delivered: ["completed", "changes_requested", "disputed"],
    changes_requested: ["disputed"],
    completed: ["disputed"],
  },
  provider: {
    payment_pending: ["cancelled"],
    booked: ["in_progress", "delivered", "cancelled"],
    in_progress: ["delivered", "cancelled"],
    changes_requested: ["delivered"],
  },
  manager: { disputed: ["completed", "cancelled"] },
};

export function listActorParties(job: JobDoc, actor: Actor): Party[] {
  const side = getActorSide(job, actor);
  // A manager may not decide a dispute if they ordered the job, did the work or opened the dispute. Another manager may
  // decide, even if the building is the customer.
  const isNeutral = ![job.customerId, job.providerUserId, job.disputedById].includes(
    actor.userId,
  );
  const mayDecide = isNeutral && isManagerOf(actor, job.buildingId);
  return [...(side ? [side] : []), ...(mayDecide ? (["manager"] as const) : [])];
}

export const canSee = (job: JobDoc, actor: Actor): boolean =>
  listActorParties(job, actor).length > 0;

/** Returns whether the agreed time has begun, although the provider has reported no work. */
export const isAwaitingProvider = ({ status, from }: JobDoc, now: Date): boolean =>
  status === "booked" && from <= now;

export function listAllowedStatuses(
  job: JobDoc,
  parties: readonly Party[],
  now: Date,
): JobStatus[] {
  const mayDispute =
    job.status === "booked" ? isAwaitingProvider(job, now) : !job.decidedAt;
  const statuses = parties.flatMap(
    (party) => TRANSITIONS_BY_PARTY[party][job.status] ?? [],
  );
  return [...new Set(statuses)].filter((status) => status !== "disputed" || mayDispute);
}

export interface AutomaticTransition {
  to: JobStatus;
  at: Date;
  reason: string | null;
}

/**
 * Returns true if an unpaid job should have begun more than 5 minutes ago. A payment that arrives now must not book the
 * job, because the provider was never told to come. The 5 minutes allow for the delay of the event about a last-moment
 * payment.
 */
export const isTooLateToBook = ({ from }: JobDoc, now: Date): boolean =>
  later(from, PAYMENT_GRACE_MINUTES * MINUTE_MS) < now;

/** Returns the job's next automatic change of status and its time, or undefined if the current status has no deadline. */
export function computeNextTransition(job: JobDoc): AutomaticTransition | undefined {
  switch (job.status) {
    case "payment_pending":
      return {
        to: "cancelled",
        at: later(job.payBefore ?? job.from, PAYMENT_GRACE_MINUTES * MINUTE_MS),
        reason: REASONS.notPaidInTime,
      };
    case "booked":
    case "in_progress":
      return {
        to: "disputed",
        at: later(job.to, AUTO_DISPUTE_DAYS * DAY_MS),
        reason: REASONS.workNotReported,
      };
    case "delivered":
      return {
        to: "completed",
        at: later(job.stepAt, AUTO_COMPLETE_DAYS * DAY_MS),
        reason: null,
      };
    case "changes_requested":
      return {
        to: "disputed",
        at: later(job.stepAt, AUTO_DISPUTE_DAYS * DAY_MS),
        reason: REASONS.changesNotReported,
      };
    default:
      return undefined;
  }
}

function viewDispute(job: JobDoc, actor: Actor) {
  const isOpen = job.status === "disputed";
  if (!isOpen && !job.decidedAt) return {};
  const dispute = {
    complaint: translateReason(
      isOpen ? job.reason : (job.complaint ?? null),
      actor.locale,
    ),
    answer: job.answer ?? null,
  };
  return { dispute };
}

export const viewJob = viewOf(
  JobSchema,
  (doc: JobDoc, actor: Actor, contact: Contact | null = null) => ({
    forBuilding: doc.forBuilding === true,
    side: getActorSide(doc, actor) ?? null,
    canDecide:
      doc.status === "disputed" && listActorParties(doc, actor).includes("manager"),
    ...viewDispute(doc, actor),
    onAccount: doc.onAccount === true,
    reasonText: translateReason(doc.reason, actor.locale),
    nextStepAt: computeNextTransition(doc)?.at.toISOString() ?? null,
    proposal: doc.proposal
      ? {
          from: doc.proposal.from.toISOString(),
          to: doc.proposal.to.toISOString(),
          by: doc.proposal.by,
        }
      : null,
    contact,
  }),
);
