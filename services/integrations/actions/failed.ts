import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { FailedDelivery } from "#shared/operations/failed-deliveries";
import { newDeliveryJob } from "../deliver.ts";
import { EndpointDisabledError } from "../errors.ts";
import type { DeliveryDoc } from "../model.ts";
import { deliveries, endpoints } from "../repository.ts";

function viewFailedDelivery({
  _id,
  eventType,
  endpointId,
  tries,
  createdAt,
}: DeliveryDoc): FailedDelivery {
  const lastAttempt = tries.at(-1);
  return {
    id: _id,
    channel: "webhook",
    what: eventType,
    recipientId: endpointId,
    cause: lastAttempt?.answer
      ? `HTTP_${lastAttempt.answer}`
      : (lastAttempt?.fault ?? "NOT_SENT"),
    failedAt: (lastAttempt?.at ?? createdAt).toISOString(),
  };
}

export const listFailed = implement(
  "integrations.listFailed",
  async ({ params: { before, limit }, store }) => {
    const cursor = deliveries(store.db).find(
      { status: "failed", ...(before !== undefined && { _id: { $lt: before } }) },
      { sort: { _id: -1 }, limit, projection: { payload: 0 } },
    );
    return { items: (await cursor.toArray()).map(viewFailedDelivery) };
  },
);

export const retryFailed = implement("integrations.retryFailed", ({ params, store }) =>
  store.inTransaction(async (tx) => {
    const delivery = await deliveries(tx).findOneAndUpdate(
      { _id: params.id, status: "failed" },
      { $set: { status: "waiting" } },
    );
    if (!delivery) throw new NotFoundError("The failed delivery");
    const endpoint = await endpoints(tx).findOne({ _id: delivery.endpointId });
    if (endpoint?.status !== "active") throw new EndpointDisabledError();
    await tx.reschedule(newDeliveryJob(delivery._id));
    return viewFailedDelivery(delivery);
  }),
);
