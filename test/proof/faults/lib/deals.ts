/**
 * Checks that the marketplace's jobs, reserved time slots and money agree with each other. Tests and fault runs use it.
 */
import type { Db } from "mongodb";
import { payable } from "../../../../services/billing/books/ledger/accounts.ts";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../../services/billing/books/ledger/postings.ts";
import type { PaymentDoc } from "../../../../services/billing/documents/card-payments/model.ts";
import { payments } from "../../../../services/billing/documents/card-payments/repository.ts";
import type { EarningDoc } from "../../../../services/billing/sources/payouts/model.ts";
import { earnings } from "../../../../services/billing/sources/payouts/repository.ts";
import {
  CLAIMS,
  type ReservationDoc,
} from "../../../../services/marketplace/jobs/claims.ts";
import type { JobDoc } from "../../../../services/marketplace/jobs/model.ts";
import { JOBS } from "../../../../services/marketplace/repository.ts";

export interface Deals {
  jobs: readonly JobDoc[];
  claims: readonly ReservationDoc[];
  /** Only the payments for marketplace quotes, without those for bookings or invoices. */
  payments: readonly PaymentDoc[];
  earnings: readonly EarningDoc[];
  postings: readonly PostingDoc[];
}

/** Returns a description of each inconsistency between the jobs, their time slots and their money. */
export function findDealErrors(deals: Deals): string[] {
  return [...findSlotErrors(deals), ...findPaymentErrors(deals), ...findJobErrors(deals)];
}

/** Checks that no time slot is reserved twice, and that exactly the jobs that are not cancelled reserve slots. */
function findSlotErrors({ jobs, claims }: Deals): string[] {
  const slots = claims.flatMap((claim) =>
    claim.slots.map((slot) => `${claim.providerId}/${slot}`),
  );
  const doubleBookedCount = slots.length - new Set(slots).size;
  const claimedJobIds = new Set(claims.map(({ _id }) => _id));
  const inconsistentJobs = jobs.filter(
    ({ _id, status }) => claimedJobIds.has(_id) === (status === "cancelled"),
  );
  return [
    ...(doubleBookedCount > 0
      ? [`${doubleBookedCount} quarters of an hour are given twice.`]
      : []),
    ...inconsistentJobs.map(
      ({ _id, status }) =>
        `The job ${_id} is ${status}, and ${claimedJobIds.has(_id) ? "keeps" : "has no"} hours.`,
    ),
  ];
}

/**
 * Checks the refunds of successful payments. A payment without a booked job must be refunded in full, and any other
 * payment by its job's `refundAmount`. A job counts as booked if billing has an earning for it.
 */
function findPaymentErrors({ jobs, payments, earnings }: Deals): string[] {
  const jobsById = new Map(jobs.map((job) => [job._id, job]));
  const jobsByPaymentId = new Map(
    earnings.map(({ _id, paymentId }) => [paymentId, jobsById.get(_id)]),
  );
  return payments.flatMap(({ _id, status, amount, refundedAmount }) => {
    if (status !== "succeeded") return [];
    const job = jobsByPaymentId.get(_id);
    const expectedRefund = job ? (job.refundAmount ?? 0) : amount;
    if (refundedAmount === expectedRefund) return [];
    const purpose = job ? `for a job that is ${job.status}` : "for no job";
    return [
      `The payment ${_id} is ${purpose}: ${expectedRefund} are to go back, and ${refundedAmount} have.`,
    ];
  });
}

/** Checks that each booked job was paid, and that its provider has earned money only if the job is completed. */
function findJobErrors({ jobs, payments, postings }: Deals): string[] {
  const paidPaymentIds = new Set(
    payments.filter(({ status }) => status === "succeeded").map(({ _id }) => _id),
  );
  return jobs.flatMap(({ _id, status, paymentId, providerId, amount, commission }) => {
    if (status === "payment_pending" || status === "cancelled") return [];
    if (paymentId === null || !paidPaymentIds.has(paymentId))
      return [`The job ${_id} is ${status} and was never paid.`];
    const providerPostings = postings.filter(
      ({ cause, account }) =>
        /^job\.(earned|reversed)\//.test(cause) &&
        cause.includes(_id) &&
        account === payable(providerId),
    );
    const earnedAmount = -providerPostings.reduce(
      (sum, posting) => sum + posting.amount,
      0,
    );
    const expectedAmount = status === "completed" ? amount - commission : 0;
    return earnedAmount === expectedAmount
      ? []
      : [
          `The job ${_id} is ${status}: its provider has earned ${earnedAmount}, not ${expectedAmount}.`,
        ];
  });
}

/** Reads the jobs and their money, and describes each inconsistency. Call it only when the product is idle. */
export async function checkDeals(billing: Db, marketplace: Db): Promise<string[]> {
  const [jobs, claims, quotePayments, earningDocs, postings] = await Promise.all([
    marketplace.collection<JobDoc>(JOBS).find().toArray(),
    marketplace.collection<ReservationDoc>(CLAIMS).find().toArray(),
    payments(billing).find({ "subject.type": "quote" }).toArray(),
    earnings(billing).find().toArray(),
    billing
      .collection<PostingDoc>(POSTINGS)
      .find({ cause: /^job\./ })
      .toArray(),
  ]);
  return findDealErrors({
    jobs,
    claims,
    payments: quotePayments,
    earnings: earningDocs,
    postings,
  });
}
