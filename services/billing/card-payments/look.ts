/** Schedules the job that polls a payment. */
import type { NewJob } from "#backbone";
import type { PaymentDoc } from "./model.ts";

/** Provider calls have their own job lane, so a slow provider doesn't delay other jobs. */
export const PROVIDER_LANE = "provider";
export const FOLLOW = "follow-payment";

export interface FollowData {
  paymentId: string;
  /** The number of polls since the last notification about the payment. */
  looks: number;
}

/** Correlates the job's effects with the request that created the payment. */
export const causeOf = ({ correlationId }: Pick<PaymentDoc, "correlationId">) => ({
  actorId: "system:billing",
  ...(correlationId !== null && { correlationId }),
});

/** Pass this to `reschedule`, which keeps a run in progress from committing its result. */
export const lookAt = (
  payment: PaymentDoc,
  dueAt: Date,
  looks = 0,
): NewJob<FollowData> => ({
  kind: FOLLOW,
  key: payment._id,
  lane: PROVIDER_LANE,
  dueAt,
  data: { paymentId: payment._id, looks },
  cause: causeOf(payment),
});
