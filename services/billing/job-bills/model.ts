/**
 * What a building owes for a job on account. The cost is outgoing money from the day on which the job ends. A statement
 * books the payment as outgoing money too, so settling the bill takes the cost out again. Pure.
 */
import type { PayloadOf } from "#shared/contract";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { outgoing, payable } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";
import { BillSchema, type billStates } from "./contract.ts";

/** `_id` is the job's id. */
export interface BillDoc extends ResourceDoc {
  quoteId: string;
  buildingId: string;
  providerId: string;
  /** null: the provider has deleted their account. */
  providerUserId: string | null;
  title: string;
  status: StateOf<typeof billStates>;
  amount: number;
  currency: string;
  reference: string;
  /** Days of the building: of the order, and of the last change of the cost. */
  orderedOn: string;
  costOn: string;
  /** Used to ignore stale events. */
  jobVersion: number;
  /** The ledger entry of the bank debit that has settled it. */
  paidBy?: string;
  /** Those of which a manager has said that they are not its payment. */
  notPaidBy?: string[];
}

type Step = PayloadOf<"job.status_changed">;

/** @returns undefined while the job is not over, or is disputed */
function costOf({ to, amount, refundAmount }: Step): number | undefined {
  if (to === "completed") return amount;
  return to === "cancelled" ? amount - (refundAmount ?? 0) : undefined;
}

/** @returns undefined for a stale event */
export function billAfter(
  before: BillDoc | null,
  step: Step,
  now: Date,
  today: string,
): BillDoc | undefined {
  if (before && before.jobVersion >= step.version) return undefined;
  const { jobId, quoteId, buildingId, providerId, providerUserId, title, currency } =
    step;
  const bill: BillDoc = before ?? {
    _id: jobId,
    quoteId,
    buildingId,
    providerId,
    providerUserId,
    title,
    status: "ordered",
    amount: 0,
    currency,
    reference: `JOB${jobId.slice(-8).toUpperCase()}`,
    orderedOn: today,
    costOn: today,
    jobVersion: 0,
    version: 0,
    createdAt: now,
    updatedAt: now,
  };
  const amount = costOf(step);
  const next = revise(bill, now, { jobVersion: step.version });
  if (amount === undefined) return next;
  const status = bill.status === "paid" ? "paid" : amount > 0 ? "open" : "void";
  return { ...next, amount, status, costOn: today };
}

const entry = (bill: BillDoc, cause: string, spent: number): Entry => ({
  cause,
  lines: [
    debit(outgoing(bill.buildingId), spent),
    credit(payable(bill.providerId), spent),
  ],
  subject: { type: "quote", id: bill.quoteId },
  currency: bill.currency,
  buildingId: bill.buildingId,
  caption: { document: bill.reference, text: bill.title },
});

/** @param before the cost that is posted already */
export const entryOfCost = (bill: BillDoc, before: number): Entry =>
  entry(bill, `job.cost/${bill._id}/${bill.jobVersion}`, bill.amount - before);

/** @param debitedOn default: today */
export const entryOfSettling = (bill: BillDoc, debitedOn?: string): Entry => ({
  ...entry(bill, `job.settled/${bill._id}/${bill.version}`, -bill.amount),
  ...(debitedOn && { movedOn: debitedOn > bill.costOn ? debitedOn : bill.costOn }),
});

export const entryOfReopening = (bill: BillDoc): Entry =>
  entry(bill, `job.reopened/${bill._id}/${bill.version}`, bill.amount);

export const viewBill = viewOf(BillSchema);
