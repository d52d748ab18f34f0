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
      (doc) => toCurrentVersion(doc, registry, logger),
      { order: "oldest" },
    );
    return {
      items: page.items.filter((item) => item !== null),
      nextCursor: page.nextCursor,
    };
  },
);

/**
 * Returns a logged event with its payload converted to the current version of its schema. Logs a warning and returns
 * null if the event type is unknown or the payload can't be converted.
 */
function toCurrentVersion(
  { _id, eventType, timestamp, payload, payloadVersion, version }: EventDoc,
  registry: Registry,
  logger: Logger,
) {
  const registeredEvent = registry.event(eventType);
  const parseResult = registeredEvent?.read(
    payloadVersion ?? registeredEvent.def.current,
    JSON.parse(payload),
  );
  if (parseResult?.ok)
    return {
      eventId: _id,
      eventType,
      timestamp: timestamp.toISOString(),
      payload: parseResult.payload,
    };
  logger.warn(
    `analytics: ${eventType} ${version} ${_id} in the event log can't be read any more`,
  );
  return null;
}
