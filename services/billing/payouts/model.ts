/** Derives providers' earnings from the status of their jobs. Pure. */
import { HOUR_MS, later } from "#backbone/basics";
import type { PayloadOf } from "#shared/contract";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { computeShare } from "../basics/money.ts";
import type { DisputeStatus, PaymentDoc } from "../card-payments/model.ts";
import { EarningSchema } from "./schemas.ts";
import type { earningStates } from "./states.ts";

export type EarningStatus = StateOf<typeof earningStates>;
/** The common payload of `job.booked` and `job.status_changed`. */
export type JobStep = Omit<PayloadOf<"job.booked">, "from" | "to" | "paymentId"> &
  Pick<PayloadOf<"job.status_changed">, "from" | "to" | "refundAmount" | "paymentId">;

export interface EarningDoc {
  /** The job's id. */
  _id: string;
  quoteId: string;
  paymentId: string;
  providerId: string;
  /** null: the provider has deleted their account. */
  providerUserId: string | null;
  buildingId: string;
  title: string;
  currency: string;
  /** The customer's payment, less refunds. */
  amount: number;
  commission: number;
  status: EarningStatus;
  /** The status of a chargeback, if there is one. */
  dispute: DisputeStatus | null;
  /** When the dispute window closes and it can be paid out. */
  dueAt: Date | null;
  runId: string | null;
  /** The job's version, used to ignore stale events. */
  version: number;
  createdAt: Date;
  updatedAt: Date;
}

/** A completed job can be disputed for two days; the extra hour allows for events in flight. */
const DUE_HOURS = 2 * 24 + 1;

/** A job's amount and commission after a refund. */
export function keptOf({
  amount,
  commission,
  refundAmount,
}: Pick<JobStep, "amount" | "commission" | "refundAmount">) {
  const kept = amount - (refundAmount ?? 0);
  return {
    amount: kept,
    commission: amount === 0 ? 0 : computeShare(commission, kept, amount),
  };
}

/** Job events no longer change an earning that was paid out or refunded. */
const isOver = ({ status }: Pick<EarningDoc, "status">): boolean =>
  status === "paid_out" || status === "returned";

/** @returns undefined if nothing changes: the event is stale, or the job was never paid */
export function earningAfter(
  before: EarningDoc | null,
  step: JobStep,
  now: Date,
): EarningDoc | undefined {
  if (
    step.paymentId === null ||
    (step.from === "payment_pending" && step.to !== "booked")
  )
    return undefined;
  if (before && (before.version >= step.version || isOver(before))) return undefined;
  const {
    quoteId,
    paymentId,
    providerId,
    providerUserId,
    buildingId,
    title,
    currency,
    version,
  } = step;
  const status = statusAfter(step);
  return {
    _id: step.jobId,
    quoteId,
    paymentId,
    providerId,
    providerUserId,
    buildingId,
    title,
    currency,
    ...keptOf(step),
    status,
    dispute: before?.dispute ?? null,
    dueAt: status === "payable" ? later(now, DUE_HOURS * HOUR_MS) : null,
    runId: null,
    version,
    createdAt: before?.createdAt ?? now,
    updatedAt: now,
  };
}

function statusAfter(step: JobStep): EarningStatus {
  if (step.to === "completed") return "payable";
  if (step.to === "disputed") return "stopped";
  if (step.to !== "cancelled") return "held";
  return keptOf(step).amount > 0 ? "payable" : "returned";
}

/** Deducts refunds from the earning and its commission. @returns the same object if they are already deducted */
export function afterRefunds(
  earning: EarningDoc,
  payment: Pick<PaymentDoc, "amount" | "refundedAmount">,
  now: Date,
): EarningDoc {
  const amount = payment.amount - payment.refundedAmount;
  if (amount >= earning.amount) return earning;
  const commission = computeShare(earning.commission, amount, earning.amount);
  const isAll = amount === 0 && { status: "returned" as const, dueAt: null };
  return { ...earning, amount, commission, ...isAll, updatedAt: now };
}

export const netOf = ({
  amount,
  commission,
}: Pick<EarningDoc, "amount" | "commission">): number => amount - commission;

export const viewEarning = viewOf(EarningSchema, (doc: EarningDoc) => ({
  net: netOf(doc),
}));

/** Earnings in an export. */
export const MAX_ROWS = 10_000;
/** The PDF is read by people, so its limit is lower. */
export const MAX_PRINTED = 1_000;
