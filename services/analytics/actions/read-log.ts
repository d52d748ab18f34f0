import type { Logger } from "#backbone";
import type { Registry } from "#backbone/contracts";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";

export const readLog = implement(
  "analytics.readLog",
  async ({ params, store, registry, logger }) => {
    const { eventTypes, ...request } = params;
    const filter = { eventType: { $in: eventTypes } };
    const page = await findPage(
      events(store.db),
      filter,
      request,
      (doc) => current(doc, registry, logger),
      { order: "oldest" },
    );
    return {
      items: page.items.filter((item) => item !== null),
      nextCursor: page.nextCursor,
    };
  },
);

/** @returns null if no contract can read the event any more */
function current(
  { _id, eventType, timestamp, payload, payloadVersion, version }: EventDoc,
  registry: Registry,
  logger: Logger,
) {
  const known = registry.event(eventType);
  const reading = known?.read(payloadVersion ?? known.def.current, JSON.parse(payload));
  if (reading?.ok)
    return {
      eventId: _id,
      eventType,
      timestamp: timestamp.toISOString(),
      payload: reading.payload,
    };
  logger.warn(
    `analytics: ${eventType} ${version} ${_id} in the event log can't be read any more`,
  );
  return null;
}
