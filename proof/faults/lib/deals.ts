/** Checks that marketplace jobs, time slots and money are consistent, in tests and after fault runs. */
import type { Db } from "mongodb";
import type { PaymentDoc } from "../../../services/billing/card-payments/model.ts";
import { payments } from "../../../services/billing/card-payments/repository.ts";
import { payable } from "../../../services/billing/ledger/accounts.ts";
import { POSTINGS, type PostingDoc } from "../../../services/billing/ledger/postings.ts";
import type { EarningDoc } from "../../../services/billing/payouts/model.ts";
import { earnings } from "../../../services/billing/payouts/repository.ts";
import { CLAIMS, type ClaimDoc } from "../../../services/marketplace/jobs/claims.ts";
import type { JobDoc } from "../../../services/marketplace/jobs/model.ts";
import { JOBS } from "../../../services/marketplace/repository.ts";

export interface Deals {
  jobs: readonly JobDoc[];
  claims: readonly ClaimDoc[];
  /** Payments of quotes only. */
  payments: readonly PaymentDoc[];
  earnings: readonly EarningDoc[];
  postings: readonly PostingDoc[];
}

/** Describes each inconsistency; empty if there are none. Pure. */
export function dealFaults(deals: Deals): string[] {
  return [...hourFaults(deals), ...paymentFaults(deals), ...jobFaults(deals)];
}

function hourFaults({ jobs, claims }: Deals): string[] {
  const slots = claims.flatMap((claim) =>
    claim.slots.map((slot) => `${claim.providerId}/${slot}`),
  );
  const twice = slots.length - new Set(slots).size;
  const claimed = new Set(claims.map(({ _id }) => _id));
  const odd = jobs.filter(
    ({ _id, status }) => claimed.has(_id) === (status === "cancelled"),
  );
  return [
    ...(twice > 0 ? [`${twice} quarters of an hour are given twice.`] : []),
    ...odd.map(
      ({ _id, status }) =>
        `The job ${_id} is ${status}, and ${claimed.has(_id) ? "keeps" : "has no"} hours.`,
    ),
  ];
}

/** Every successful payment must have a job or be refunded. Billing has an earning for exactly the jobs that were booked. */
function paymentFaults({ jobs, payments, earnings }: Deals): string[] {
  const jobOf = new Map(jobs.map((job) => [job._id, job]));
  const booked = new Map(
    earnings.map(({ _id, paymentId }) => [paymentId, jobOf.get(_id)]),
  );
  return payments.flatMap(({ _id, status, amount, refundedAmount }) => {
    if (status !== "succeeded") return [];
    const job = booked.get(_id);
    const owed = job ? (job.refundAmount ?? 0) : amount;
    if (refundedAmount === owed) return [];
    const about = job ? `for a job that is ${job.status}` : "for no job";
    return [
      `The payment ${_id} is ${about}: ${owed} are to go back, and ${refundedAmount} have.`,
    ];
  });
}

function jobFaults({ jobs, payments, postings }: Deals): string[] {
  const paid = new Set(
    payments.filter(({ status }) => status === "succeeded").map(({ _id }) => _id),
  );
  return jobs.flatMap(({ _id, status, paymentId, providerId, amount, commission }) => {
    if (status === "payment_pending" || status === "cancelled") return [];
    if (paymentId === null || !paid.has(paymentId))
      return [`The job ${_id} is ${status} and was never paid.`];
    const theirs = postings.filter(
      ({ cause, account }) =>
        /^job\.(earned|reversed)\//.test(cause) &&
        cause.includes(_id) &&
        account === payable(providerId),
    );
    const earned = -theirs.reduce((sum, posting) => sum + posting.amount, 0);
    const wanted = status === "completed" ? amount - commission : 0;
    return earned === wanted
      ? []
      : [
          `The job ${_id} is ${status}: its provider has earned ${earned}, not ${wanted}.`,
        ];
  });
}

/** Call this when the product is idle. */
export async function readDeals(billing: Db, marketplace: Db): Promise<string[]> {
  const [jobs, claims, charged, earned, postings] = await Promise.all([
    marketplace.collection<JobDoc>(JOBS).find().toArray(),
    marketplace.collection<ClaimDoc>(CLAIMS).find().toArray(),
    payments(billing).find({ "subject.type": "quote" }).toArray(),
    earnings(billing).find().toArray(),
    billing
      .collection<PostingDoc>(POSTINGS)
      .find({ cause: /^job\./ })
      .toArray(),
  ]);
  return dealFaults({ jobs, claims, payments: charged, earnings: earned, postings });
}
