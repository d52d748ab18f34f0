/** Types and permissions of jobs. */

import type { Static } from "typebox";
import { DAY_MS, later, MINUTE_MS } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { REASONS, translateReason } from "#shared/reasons";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { Policy } from "../listings/model.ts";
import type { Span } from "../quotes/decisions.ts";
import { type Offer, type QuoteDoc, sideOf } from "../quotes/model.ts";
import { jobStates } from "../states.ts";
import { IllegalJobStepError } from "./errors.ts";
import { partOf } from "./policy.ts";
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
  /** The building is the customer: the job is for a ticket, or on account. Who pays any other has ordered it for themselves. */
  forBuilding?: true;
  byCaretaker?: true;
  /** Who has opened the latest dispute. */
  disputedById?: string | null;
  buildingId: string;
  unitId: string | null;
  ticketId: string | null;
  status: JobStatus;
  reason: string | null;
  amount: number;
  currency: string;
  commission: number;
  cancellation: Policy;
  refundAmount: number | null;
  /** Total refunds, for any reason. */
  refundedAmount: number;
  /** The customer's bank disputes the payment. */
  chargeback: "opened" | "won" | "lost" | null;
  paymentId: string | null;
  /** The building has ordered it, and there is no payment. */
  onAccount?: true;
  payBefore: Date | null;
  /** Time of the last change of status. */
  stepAt: Date;
  completedAt: Date | null;
  /** Another time that one side has proposed, and the other has not accepted yet. */
  proposal?: Proposal | null;
}
export interface Proposal extends Span {
  by: "customer" | "provider";
}

export const ENDED: readonly JobStatus[] = ["completed", "cancelled"];

/** How long the hours are reserved for an unpaid job. */
const PAY_MINUTES = 15;
/** billing normally reports the end of a payment. After this additional time, the job ends without that event. */
export const PAY_GRACE_MINUTES = 5;
/** Delivered work is completed automatically after this time. */
export const ACCEPT_DAYS = 7;
/** If the provider does not respond for this long after the planned end, a manager must decide. */
export const SILENT_DAYS = 14;
/** How long completed work can be disputed before it is paid out. */
export const DISPUTE_DAYS = 2;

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
  commission: partOf(offer.amount, quote.commissionRate, 10_000),
  cancellation: quote.cancellation,
  refundAmount: null,
  refundedAmount: 0,
  chargeback: null,
  paymentId: null,
  payBefore: new Date(
    Math.min(now.getTime() + PAY_MINUTES * MINUTE_MS, span.from.getTime()),
  ),
  stepAt: now,
  completedAt: null,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** @param legal the steps permitted for the caller @throws IllegalJobStepError */
export function step(
  job: JobDoc,
  status: JobStatus,
  changes: Partial<JobDoc>,
  now: Date,
  legal: readonly JobStatus[] = jobStates.steps[job.status],
): JobDoc {
  if (!legal.includes(status)) throw new IllegalJobStepError(job.status, status, legal);
  return revise(job, now, {
    reason: null,
    proposal: null,
    ...changes,
    status,
    stepAt: now,
  });
}

export type Party = "customer" | "provider" | "manager";
type Steps = Readonly<Partial<Record<JobStatus, readonly JobStatus[]>>>;
/** Managers of the building decide disputes. Everything else is between customer and provider. */
const STEPS: Readonly<Record<Party, Steps>> = {
  customer: {
    payment_pending: ["cancelled"],
    booked: ["cancelled"],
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

export function partiesOf(job: JobDoc, actor: Actor): Party[] {
  const side = sideOf(job, actor);
  // Managers can't decide their own cases, but a colleague can decide one of the building.
  const isNeutral = ![job.customerId, job.providerUserId, job.disputedById].includes(
    actor.userId,
  );
  const decides = isNeutral && isManagerOf(actor, job.buildingId);
  return [...(side ? [side] : []), ...(decides ? (["manager"] as const) : [])];
}

export const canSee = (job: JobDoc, actor: Actor): boolean =>
  partiesOf(job, actor).length > 0;

export const legalSteps = (job: JobDoc, parties: readonly Party[]): JobStatus[] => [
  ...new Set(parties.flatMap((party) => STEPS[party][job.status] ?? [])),
];

export interface Due {
  to: JobStatus;
  at: Date;
  reason: string | null;
}

/** Nobody has told the provider to come, and even a payment of the last moment would have arrived by now. */
export const hasBegunUnpaid = ({ from }: JobDoc, now: Date): boolean =>
  later(from, PAY_GRACE_MINUTES * MINUTE_MS) < now;

/** The next automatic change of status. */
export function dueOf(job: JobDoc): Due | undefined {
  switch (job.status) {
    case "payment_pending":
      return {
        to: "cancelled",
        at: later(job.payBefore ?? job.from, PAY_GRACE_MINUTES * MINUTE_MS),
        reason: REASONS.notPaidInTime,
      };
    case "booked":
    case "in_progress":
      return {
        to: "disputed",
        at: later(job.to, SILENT_DAYS * DAY_MS),
        reason: REASONS.workNotReported,
      };
    case "delivered":
      return {
        to: "completed",
        at: later(job.stepAt, ACCEPT_DAYS * DAY_MS),
        reason: null,
      };
    case "changes_requested":
      return {
        to: "disputed",
        at: later(job.stepAt, SILENT_DAYS * DAY_MS),
        reason: REASONS.changesNotReported,
      };
    default:
      return undefined;
  }
}

/** The job was booked at some point, so both sides can see each other's contact details. */
export const isOn = ({ status, paymentId, onAccount }: JobDoc): boolean =>
  status !== "payment_pending" && (paymentId !== null || onAccount === true);

export const viewJob = viewOf(
  JobSchema,
  (doc: JobDoc, actor: Actor, contact: Contact | null = null) => ({
    forBuilding: doc.forBuilding === true,
    side: sideOf(doc, actor) ?? null,
    canDecide: doc.status === "disputed" && partiesOf(doc, actor).includes("manager"),
    onAccount: doc.onAccount === true,
    reasonText: translateReason(doc.reason, actor.locale),
    nextStepAt: dueOf(doc)?.at.toISOString() ?? null,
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
