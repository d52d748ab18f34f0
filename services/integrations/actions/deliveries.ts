import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { newDeliveryJob } from "../deliver.ts";
import { EndpointDisabledError } from "../errors.ts";
import { viewDelivery } from "../model.ts";
import { deliveries, findEndpoint } from "../repository.ts";

export const listDeliveries = implement(
  "integrations.listDeliveries",
  async ({ params, actor, store: { db } }) => {
    const { id, ...page } = params;
    await findEndpoint(db, id, actor);
    return findPage(deliveries(db), { endpointId: id }, page, viewDelivery);
  },
);

/**
 * Sends a webhook delivery again, immediately. The message keeps its `webhook-id`, so that the receiver can recognise
 * it as a duplicate.
 */
export const resend = implement(
  "integrations.resend",
  async ({ params: { id, deliveryId }, actor, store }) => {
    const { status } = await findEndpoint(store.db, id, actor);
    if (status === "disabled") throw new EndpointDisabledError();
    return store.inTransaction(async (tx) => {
      const update = { $set: { status: "waiting" } } as const;
      const delivery = await deliveries(tx).findOneAndUpdate(
        { _id: deliveryId, endpointId: id },
        update,
      );
      if (!delivery) throw new NotFoundError("The delivery");
      await tx.reschedule(newDeliveryJob(deliveryId));
      return viewDelivery(delivery);
    });
  },
);
