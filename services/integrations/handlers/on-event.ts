import type { BatchHandler } from "#backbone";
import { buildRecord, newId } from "#backbone/basics";
import { findPersonIds } from "#backbone/contracts";
import { LONG_LINGER } from "#shared/flow/lingering";
import { newDeliveryJob } from "../deliver.ts";
import type { DeliveryDoc } from "../model.ts";
import { deliveries, endpoints } from "../repository.ts";
import { WEBHOOK_EVENTS, type WebhookEvent } from "../schemas.ts";

/**
 * Creates a webhook delivery, and the job that sends it, for each active endpoint that has subscribed to the event's
 * type and building.
 */
const createDeliveries: BatchHandler<WebhookEvent, "integrations"> = {
  ...LONG_LINGER,
  async handleAll(batch, { registry }) {
    const [{ tx }] = batch;
    const buildingIds = [...new Set(batch.map(({ event }) => event.payload.buildingId))];
    const activeEndpoints = await endpoints(tx)
      .find({ buildingIds: { $in: buildingIds }, status: "active" })
      .toArray();
    for (const { event, tx: eventTx } of batch) {
      const { eventId, eventType, timestamp, payload } = event;
      const personIds = findPersonIds(registry.event(eventType)?.def, payload);
      const newDeliveries = activeEndpoints
        .filter(
          (endpoint) =>
            endpoint.buildingIds.includes(payload.buildingId) &&
            endpoint.eventTypes.includes(eventType),
        )
        .map(
          ({ _id: endpointId }): DeliveryDoc => ({
            _id: newId(),
            endpointId,
            eventId,
            eventType,
            occurredAt: timestamp,
            payload,
            ...(personIds.length > 0 && { person: personIds }),
            status: "waiting",
            tries: [],
            createdAt: tx.now,
          }),
        );
      if (newDeliveries.length === 0) continue;
      deliveries(eventTx).later.insertMany(newDeliveries);
      await eventTx.schedule(...newDeliveries.map(({ _id }) => newDeliveryJob(_id)));
    }
  },
};

export const onEvent = buildRecord(WEBHOOK_EVENTS, () => createDeliveries);
