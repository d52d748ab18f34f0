import type { BatchHandler } from "#backbone";
import { newId, tableOf } from "#backbone/basics";
import { findPersonId } from "#backbone/contracts";
import { UNHURRIED } from "#shared/flow/lingering";
import { newDeliveryJob } from "../deliver.ts";
import type { DeliveryDoc } from "../model.ts";
import { deliveries, endpoints } from "../repository.ts";
import { WEBHOOK_EVENTS, type WebhookEvent } from "../schemas.ts";

/** Creates a delivery with its job for each endpoint that has subscribed to the event. */
const send: BatchHandler<WebhookEvent, "integrations"> = {
  ...UNHURRIED,
  async handleAll(arrivals, { registry }) {
    const [{ tx }] = arrivals;
    const buildingIds = [
      ...new Set(arrivals.map(({ event }) => event.payload.buildingId)),
    ];
    const asking = await endpoints(tx)
      .find({ buildingIds: { $in: buildingIds }, status: "active" })
      .toArray();
    for (const { event, tx: own } of arrivals) {
      const { eventId, eventType, timestamp, payload } = event;
      const person = findPersonId(registry.event(eventType)?.def, payload);
      const made = asking
        .filter(
          (one) =>
            one.buildingIds.includes(payload.buildingId) &&
            one.eventTypes.includes(eventType),
        )
        .map(
          ({ _id: endpointId }): DeliveryDoc => ({
            _id: newId(),
            endpointId,
            eventId,
            eventType,
            occurredAt: timestamp,
            payload,
            ...(person && { person }),
            status: "waiting",
            tries: [],
            createdAt: tx.now,
          }),
        );
      if (made.length === 0) continue;
      deliveries(own).later.insertMany(made);
      await own.schedule(...made.map(({ _id }) => newDeliveryJob(_id)));
    }
  },
};

export const onEvent = tableOf(WEBHOOK_EVENTS, () => send);
