import type { Registry } from "../../../mixins/contracts/registry.ts";
import { implement } from "../../../mixins/domain/implement.ts";
import type { Logger } from "../../../mixins/kit/tools.ts";
import { findPage } from "../../../mixins/mongo/find-page.ts";
import type { EventDoc } from "../event-doc.ts";
import { EVENTS } from "../repository.ts";

export const readLog = implement(
  "analytics.readLog",
  async ({ params, store, registry, logger }) => {
    const { eventTypes, ...request } = params;
    const events = store.db.collection<EventDoc>(EVENTS);
    const filter = { eventType: { $in: eventTypes } };
    const page = await findPage(
      events,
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
