/**
 * The background job that sends one event to one webhook endpoint. It retries for about a day until the endpoint
 * accepts the event.
 */

import type { JobKind, NewJob } from "#backbone";
import { NotTakenError } from "./errors.ts";
import {
  buildSignedMessage,
  type DeliveryDoc,
  getRetryDelayMs,
  isFailing,
} from "./model.ts";
import { findDisableReason } from "./owner-rights.ts";
import { type PostResult, post } from "./post.ts";
import { deliveries, disableEndpoint, endpoints } from "./repository.ts";

export interface DeliverData {
  deliveryId: string;
}
const KIND = "webhook";
/** Webhook jobs run in their own lane (job queue), so that a slow external server can't delay other jobs. */
export const WEBHOOK_QUEUE = "webhooks";
const MAX_LOGGED_ATTEMPTS = 20;
const HTTP_GONE = 410;

export const newDeliveryJob = (deliveryId: string): NewJob<DeliverData> => ({
  kind: KIND,
  key: deliveryId,
  data: { deliveryId },
  lane: WEBHOOK_QUEUE,
});

const isAccepted = ({ answer }: PostResult): boolean =>
  answer !== null && answer >= 200 && answer < 300;

export const deliver: JobKind<"integrations", DeliverData> = {
  kind: KIND,
  whilePaused: "No webhooks are sent.",
  async run({ data: { deliveryId } }, { store: { db }, deps, call }) {
    const delivery = await deliveries(db).findOne({ _id: deliveryId });
    const endpoint =
      delivery && (await endpoints(db).findOne({ _id: delivery.endpointId }));
    if (!delivery || !endpoint || endpoint.status === "disabled")
      return markDropped(deliveryId);
    const reason = await findDisableReason({ db, call, now: deps.clock() }, endpoint);
    if (reason)
      return async (tx) => {
        await disableEndpoint(tx, endpoint._id, reason);
        await markDropped(deliveryId)(tx);
      };
    const attemptedAt = deps.clock();
    const result = await post(
      endpoint.url,
      buildSignedMessage(delivery, endpoint, attemptedAt),
      deps.isPrivateAllowed,
    );
    // Records the attempt in the delivery's `tries` right away. The job's result is saved only when the job succeeds or
    // is given up, which may be after a day of retries.
    await deliveries(db).updateOne(
      { _id: deliveryId },
      {
        $push: {
          tries: {
            $each: [{ at: attemptedAt, ...result }],
            $slice: -MAX_LOGGED_ATTEMPTS,
          },
        },
      },
    );
    if (isAccepted(result)) return markDelivered(delivery);
    if (result.answer === HTTP_GONE)
      return async (tx) => {
        await disableEndpoint(tx, endpoint._id, "gone");
        await markDropped(deliveryId)(tx);
      };
    throw new NotTakenError(
      `The endpoint did not accept it: ${result.fault ?? result.answer}.`,
    );
  },
  retryAfter: getRetryDelayMs,
  keepFailed: false,
  giveUp:
    ({ data: { deliveryId } }) =>
    async (tx) => {
      const delivery = await deliveries(tx).findOneAndUpdate(
        { _id: deliveryId },
        { $set: { status: "failed" } },
      );
      const endpoint =
        delivery && (await endpoints(tx).findOne({ _id: delivery.endpointId }));
      if (endpoint && isFailing(endpoint, delivery.createdAt))
        await disableEndpoint(tx, endpoint._id, "failing");
    },
};

type Outcome = Awaited<ReturnType<typeof deliver.run>>;

const markDropped =
  (deliveryId: string): Outcome =>
  async (tx) => {
    await deliveries(tx).updateOne({ _id: deliveryId }, { $set: { status: "dropped" } });
  };

const markDelivered =
  ({ _id, endpointId }: DeliveryDoc): Outcome =>
  async (tx) => {
    await deliveries(tx).updateOne({ _id }, { $set: { status: "delivered" } });
    await endpoints(tx).updateOne({ _id: endpointId }, { $set: { deliveredAt: tx.now } });
  };
