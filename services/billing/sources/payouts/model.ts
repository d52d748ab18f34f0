/** Pure functions that derive a service provider's earning from the events of a marketplace job. */
import { HOUR_MS, later } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { computeShare } from "../../documents/basics/money.ts";
import type { DisputeStatus, PaymentDoc } from "../../documents/card-payments/model.ts";
import { EarningSchema } from "./schemas.ts";
import type { earningStates } from "./states.ts";

export type EarningStatus = StateOf<typeof earningStates>;
/** The common payload of `job.booked` and `job.status_changed`. */
export type JobEvent = Omit<PayloadOf<"job.booked">, "from" | "to" | "paymentId"> &
  Pick<
    PayloadOf<"job.status_changed">,
    "from" | "to" | "refundAmount" | "paymentId" | "startsAt"
  >;

export interface EarningDoc {
  /** The job's id. */
  _id: string;
  quoteId: string;
  paymentId: string;
  providerId: string;
  /** The service provider's user id, or null if they have deleted their user account. */
  providerUserId: string | null;
  buildingId: string;
  title: string;
  /** The start of the work, in ISO 8601. */
  startsAt?: string;
  currency: string;
  /** The customer's payment, less refunds. */
  amount: number;
  commission: number;
  /** The service provider's share of the refunds that were made after the payout, until it is repaid or written off. */
  overpaid?: number;
  status: EarningStatus;
  /** The status of the dispute, if the customer's bank has disputed the payment. */
  dispute: DisputeStatus | null;
  /**
   * The earliest time at which the earning can be paid out, which is after the customer's two days for disputing the
   * job.
   */
  dueAt: Date | null;
  runId: string | null;
  /** The job's version in the last applied event. Events without a higher version are ignored. */
  version: number;
  createdAt: Date;
  updatedAt: Date;
}

/**
 * The time from the end of a job until its earning can be paid out. The customer can dispute the job for two days. The
 * extra hour gives the event of a last-minute dispute time to reach billing.
 */
const PAYOUT_DELAY_HOURS = 2 * 24 + 1;

/**
 * Returns a job's amount and commission after a refund. The commission shrinks in proportion: after a refund of €20,
 * €80 with a commission of €8 becomes €60 with €6.
 */
export function computeAmountsAfterRefund({
  amount,
  commission,
  refundAmount,
}: Pick<JobEvent, "amount" | "commission" | "refundAmount">) {
  const remainder = amount - (refundAmount ?? 0);
  return {
    amount: remainder,
    commission: amount === 0 ? 0 : computeShare(commission, remainder, amount),
  };
}

/** Returns whether the earning was paid out or fully refunded. Job events don't change such an earning. */
const isFinal = ({ status }: Pick<EarningDoc, "status">): boolean =>
  status === "paid_out" || status === "returned";

/**
 * Creates or updates the earning for an event of its job.
 * @returns undefined if nothing changes, because the job was never paid, the event is outdated, or the earning is final
 */
export function applyJobEventToEarning(
  previousEarning: EarningDoc | null,
  jobEvent: JobEvent,
  now: Date,
): EarningDoc | undefined {
  if (
    jobEvent.paymentId === null ||
    (jobEvent.from === "payment_pending" && jobEvent.to !== "booked")
  )
    return undefined;
  if (
    previousEarning &&
    (previousEarning.version >= jobEvent.version || isFinal(previousEarning))
  )
    return undefined;
  const {
    quoteId,
    paymentId,
    providerId,
    providerUserId,
    buildingId,
    title,
    currency,
    version,
  } = jobEvent;
  const status = toEarningStatus(jobEvent);
  return {
    _id: jobEvent.jobId,
    quoteId,
    paymentId,
    providerId,
    providerUserId,
    buildingId,
    title,
    startsAt: jobEvent.startsAt,
    currency,
    ...computeAmountsAfterRefund(jobEvent),
    status,
    dispute: previousEarning?.dispute ?? null,
    dueAt: status === "payable" ? later(now, PAYOUT_DELAY_HOURS * HOUR_MS) : null,
    runId: null,
    version,
    createdAt: previousEarning?.createdAt ?? now,
    updatedAt: now,
  };
}

function toEarningStatus(jobEvent: JobEvent): EarningStatus {
  if (jobEvent.to === "completed") return "payable";
  if (jobEvent.to === "disputed") return "stopped";
  if (jobEvent.to !== "cancelled") return "held";
  return computeAmountsAfterRefund(jobEvent).amount > 0 ? "payable" : "returned";
}

/**
 * Reduces the earning and its commission to what is left of the payment after its refunds.
 * @returns the same object if the refunds are already deducted
 */
export function deductRefunds(
  earning: EarningDoc,
  payment: Pick<PaymentDoc, "amount" | "refundedAmount">,
  now: Date,
): EarningDoc {
  const amount = payment.amount - payment.refundedAmount;
  if (amount >= earning.amount) return earning;
  const commission = computeShare(earning.commission, amount, earning.amount);
  const fullRefundFields = amount === 0 && { status: "returned" as const, dueAt: null };
  return { ...earning, amount, commission, ...fullRefundFields, updatedAt: now };
}

export const computeNetEarning = ({
  amount,
  commission,
}: Pick<EarningDoc, "amount" | "commission">): number => amount - commission;

export const viewEarning = viewOf(EarningSchema, (doc: EarningDoc) => ({
  net: computeNetEarning(doc),
}));

/** The maximum number of earnings in the CSV export. */
export const MAX_CSV_EARNINGS = 10_000;
/** The maximum number of earnings in the PDF statement. It is lower than the CSV limit, because people read the PDF. */
export const MAX_PDF_EARNINGS = 1_000;
