/** The job that sends an event to an endpoint until it is accepted or a day has passed. */

import type { JobKind, NewJob } from "#backbone";
import { whyUnbacked } from "./backing.ts";
import { NotTakenError } from "./errors.ts";
import { type DeliveryDoc, isFailing, pauseAfter, signedMessage } from "./model.ts";
import { post, type Sent } from "./post.ts";
import { deliveries, disable, endpoints } from "./repository.ts";

export interface DeliverData {
  deliveryId: string;
}
const KIND = "webhook";
/** Separate, because slow external servers must not delay other jobs. */
export const LANE = "webhooks";
const TRIES_KEPT = 20;
const GONE = 410;

export const sendJob = (deliveryId: string): NewJob<DeliverData> => ({
  kind: KIND,
  key: deliveryId,
  data: { deliveryId },
  lane: LANE,
});

const isTaken = ({ answer }: Sent): boolean =>
  answer !== null && answer >= 200 && answer < 300;

export const deliver: JobKind<"integrations", DeliverData> = {
  kind: KIND,
  whilePaused: "No webhooks are sent.",
  async run({ data: { deliveryId } }, { store: { db }, deps, call }) {
    const delivery = await deliveries(db).findOne({ _id: deliveryId });
    const endpoint =
      delivery && (await endpoints(db).findOne({ _id: delivery.endpointId }));
    if (!delivery || !endpoint || endpoint.status === "disabled") return drop(deliveryId);
    const reason = await whyUnbacked({ db, call, now: deps.clock() }, endpoint);
    if (reason)
      return async (tx) => {
        await disable(tx, endpoint._id, reason);
        await drop(deliveryId)(tx);
      };
    const at = deps.clock();
    const sent = await post(
      endpoint.url,
      signedMessage(delivery, endpoint, at),
      deps.isPrivateAllowed,
    );
    // Recorded immediately, because the job may continue for a day.
    await deliveries(db).updateOne(
      { _id: deliveryId },
      { $push: { tries: { $each: [{ at, ...sent }], $slice: -TRIES_KEPT } } },
    );
    if (isTaken(sent)) return delivered(delivery);
    if (sent.answer === GONE)
      return async (tx) => {
        await disable(tx, endpoint._id, "gone");
        await drop(deliveryId)(tx);
      };
    throw new NotTakenError(
      `The endpoint did not accept it: ${sent.fault ?? sent.answer}.`,
    );
  },
  retryAfter: pauseAfter,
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
        await disable(tx, endpoint._id, "failing");
    },
};

type Settled = Awaited<ReturnType<typeof deliver.run>>;

const drop =
  (deliveryId: string): Settled =>
  async (tx) => {
    await deliveries(tx).updateOne({ _id: deliveryId }, { $set: { status: "dropped" } });
  };

const delivered =
  ({ _id, endpointId }: DeliveryDoc): Settled =>
  async (tx) => {
    await deliveries(tx).updateOne({ _id }, { $set: { status: "delivered" } });
    await endpoints(tx).updateOne({ _id: endpointId }, { $set: { deliveredAt: tx.now } });
  };
