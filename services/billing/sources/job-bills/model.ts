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
import { bank, outgoing, payable } from "../../books/ledger/accounts.ts";
import { credit, debit, type Entry } from "../../books/ledger/postings.ts";
import { sumAmounts } from "../../documents/bank-files/parsed-statement.ts";
import { BillSchema, type billStates } from "./contract.ts";

/** The bill for a job that the building pays by bank transfer. `_id` is the job's id. */
export interface BillDoc extends ResourceDoc {
  quoteId: string;
  buildingId: string;
  providerId: string;
  /** The service provider's user id, or null if they have deleted their user account. */
  providerUserId: string | null;
  title: string;
  /** The start of the work, in ISO 8601. */
  startsAt?: string;
  status: StateOf<typeof billStates>;
  amount: number;
  /** The agreed price, before any decision or cancellation. */
  price?: number;
  isDisputed?: boolean;
  /** What the building has paid beyond `amount`, until it is repaid or written off. */
  overpaid?: number;
  currency: string;
  reference: string;
  /** The day on which the job was ordered, in the building's time zone. */
  orderedOn: string;
  /** The day on which the cost was last set, in the building's time zone. */
  costOn: string;
  /** The job's version in the last applied event. Events with a lower version are ignored. */
  jobVersion: number;
  /**
   * The id of the ledger entry for the bank debit that paid the bill. Absent if the bill is unpaid, or a manager has
   * settled it manually.
   */
  paidBy?: string;
  /** The bank debits that a manager has chosen as the payment, each with the part that paid this bill. */
  debits?: { transferId: string; amount: number }[];
  /** The day and the amount of a payment that a manager has recorded without a bank statement. */
  paidOn?: string;
  paidAmount?: number;
  /**
   * The ledger entries of bank debits that a manager has rejected as this bill's payment. They are not matched with the
   * bill again.
   */
  notPaidBy?: string[];
}

type JobEvent = PayloadOf<"job.status_changed">;

/** Returns what the job costs the building, or undefined if the job is neither completed nor cancelled. */
function computeCost({ to, amount, refundAmount }: JobEvent): number | undefined {
  return to === "completed" || to === "cancelled"
    ? amount - (refundAmount ?? 0)
    : undefined;
}

export function getUnpaidStatus({ isDisputed, amount }: BillDoc): BillDoc["status"] {
  if (isDisputed) return "ordered";
  return amount > 0 ? "open" : "void";
}

/** Returns the part of a paid bill's amount that its debits don't cover, because it was paid with a discount. */
const computeDiscount = ({ amount, debits }: BillDoc): number =>
  debits ? Math.max(0, amount - sumAmounts(debits)) : 0;

/**
 * Returns the part of a reduction that the discount had already taken off. If €196 were paid for €200, and the bill is
 * reduced by €60, that is €4, and the provider must pay back €56.
 */
const computeUsedDiscount = (before: BillDoc, after: BillDoc): number =>
  computeDiscount(before) - computeDiscount(after);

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
  if (before && before.jobVersion > jobEvent.version) return undefined;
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
  const after: BillDoc = revise(bill, now, {
    jobVersion: jobEvent.version,
    startsAt: jobEvent.startsAt,
    price: jobEvent.amount,
    isDisputed: jobEvent.to === "disputed",
    ...(amount !== undefined && { amount, costOn: today }),
  });
  if (bill.status === "paid") {
    const excess = bill.amount - after.amount - computeUsedDiscount(bill, after);
    return { ...after, overpaid: (bill.overpaid ?? 0) + excess };
  }
  return { ...after, status: amount === undefined ? "ordered" : getUnpaidStatus(after) };
}

export const buildBillEntry = (
  bill: BillDoc,
  cause: string,
  lines: Entry["lines"],
): Entry => ({
  cause,
  lines,
  subject: { type: "quote", id: bill.quoteId },
  currency: bill.currency,
  buildingId: bill.buildingId,
  caption: { document: bill.reference, text: bill.title },
});

/** Builds the ledger entry for the difference between the bill's amount and the cost that was already posted. */
export const buildCostEntry = (bill: BillDoc, postedCost: number): Entry =>
  buildBillEntry(bill, `job.cost/${bill._id}/${bill.jobVersion}/${bill.amount}`, [
    debit(outgoing(bill.buildingId), bill.amount - postedCost),
    credit(payable(bill.providerId), bill.amount - postedCost),
  ]);

/** Builds the ledger entry that keeps a discount from lowering the cost a second time when the bill is reduced. */
export function buildDiscountEntry(before: BillDoc, bill: BillDoc): Entry {
  const amount = computeUsedDiscount(before, bill);
  return buildBillEntry(bill, `job.discount/${bill._id}/${bill.version}`, [
    debit(outgoing(bill.buildingId), amount),
    credit(payable(bill.providerId), amount),
  ]);
}

/**
 * Builds the ledger entry that settles the bill. A payment that is on no statement is credited to the bank account, on
 * its own day. Otherwise the entry gets the day of the debit or of the cost, whichever is later.
 */
export function buildSettlementEntry(bill: BillDoc, day: string): Entry {
  const { _id, version, buildingId, providerId, paidOn, costOn } = bill;
  const amount = bill.amount + (bill.overpaid ?? 0);
  return {
    ...buildBillEntry(bill, `job.settled/${_id}/${version}`, [
      debit(payable(providerId), amount),
      credit((paidOn ? bank : outgoing)(buildingId), amount),
    ]),
    movedOn: paidOn || day > costOn ? day : costOn,
  };
}

export const viewBill = viewOf(BillSchema);
