/**
 * A job bill is what a building owes for a job that it pays later by bank transfer. The cost is posted to the ledger
 * account `outgoing` when the job ends. Importing the bank statement posts the payment there too, so settling the bill
 * reverses the cost to avoid counting it twice.
 */
import type { PayloadOf } from "#shared/contract";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { outgoing, payable } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";
import { BillSchema, type billStates } from "./contract.ts";

/** The bill for a job that the building pays by bank transfer. `_id` is the job's id. */
export interface BillDoc extends ResourceDoc {
  quoteId: string;
  buildingId: string;
  providerId: string;
  /** The service provider's user id, or null if they have deleted their user account. */
  providerUserId: string | null;
  title: string;
  status: StateOf<typeof billStates>;
  amount: number;
  currency: string;
  reference: string;
  /** The day on which the job was ordered, in the building's time zone. */
  orderedOn: string;
  /** The day on which the cost was last set, in the building's time zone. */
  costOn: string;
  /** The job's version in the last applied event. Events without a higher version are ignored. */
  jobVersion: number;
  /**
   * The id of the ledger entry for the bank debit that paid the bill. Absent if the bill is unpaid, or a manager has
   * settled it manually.
   */
  paidBy?: string;
  /**
   * The ledger entries of bank debits that a manager has rejected as this bill's payment. They are not matched with the
   * bill again.
   */
  notPaidBy?: string[];
}

type JobEvent = PayloadOf<"job.status_changed">;

/** Returns what the job costs the building, or undefined if the job is neither completed nor cancelled. */
function computeCost({ to, amount, refundAmount }: JobEvent): number | undefined {
  if (to === "completed") return amount;
  return to === "cancelled" ? amount - (refundAmount ?? 0) : undefined;
}

/**
 * Creates or updates the bill for a change of its job's status.
 * @returns undefined if the event is outdated
 */
export function applyJobEventToBill(
  before: BillDoc | null,
  jobEvent: JobEvent,
  now: Date,
  today: string,
): BillDoc | undefined {
  if (before && before.jobVersion >= jobEvent.version) return undefined;
  const { jobId, quoteId, buildingId, providerId, providerUserId, title, currency } =
    jobEvent;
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
  const amount = computeCost(jobEvent);
  const revisedBill = revise(bill, now, { jobVersion: jobEvent.version });
  if (amount === undefined) return revisedBill;
  const status = bill.status === "paid" ? "paid" : amount > 0 ? "open" : "void";
  return { ...revisedBill, amount, status, costOn: today };
}

const buildBillEntry = (bill: BillDoc, cause: string, amount: number): Entry => ({
  cause,
  lines: [
    debit(outgoing(bill.buildingId), amount),
    credit(payable(bill.providerId), amount),
  ],
  subject: { type: "quote", id: bill.quoteId },
  currency: bill.currency,
  buildingId: bill.buildingId,
  caption: { document: bill.reference, text: bill.title },
});

/** Builds the ledger entry for the difference between the bill's amount and the cost that was already posted. */
export const buildCostEntry = (bill: BillDoc, postedCost: number): Entry =>
  buildBillEntry(
    bill,
    `job.cost/${bill._id}/${bill.jobVersion}`,
    bill.amount - postedCost,
  );

/**
 * Builds the ledger entry that settles the bill.
 * @param debitedOn the day of the bank debit. The entry gets this day or the day of the cost, whichever is later.
 * Without it, the entry is dated today.
 */
export const buildSettlementEntry = (bill: BillDoc, debitedOn?: string): Entry => ({
  ...buildBillEntry(bill, `job.settled/${bill._id}/${bill.version}`, -bill.amount),
  ...(debitedOn && { movedOn: debitedOn > bill.costOn ? debitedOn : bill.costOn }),
});

export const buildReopeningEntry = (bill: BillDoc): Entry =>
  buildBillEntry(bill, `job.reopened/${bill._id}/${bill.version}`, bill.amount);

export const viewBill = viewOf(BillSchema);
