import type { Filter } from "mongodb";
import { firstIdAt } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";
import { loggedEvent } from "../views.ts";

/** Maximum difference between the time in an event's id and its timestamp, including clock differences. Milliseconds. */
const SLACK_MS = 3_600_000;

export const listEvents = implement("analytics.listEvents", ({ params, store }) => {
  const { eventType, correlationId, aggregateId, from, to } = params;
  const filter: Filter<EventDoc> = {
    ...(eventType !== undefined && { eventType }),
    ...(correlationId !== undefined && { correlationId }),
    ...(aggregateId !== undefined && { aggregateId }),
    ...((from !== undefined || to !== undefined) && {
      // Ids are UUIDv7, so no separate index for the time is needed.
      _id: {
        ...(from !== undefined && {
          $gte: firstIdAt(new Date(Date.parse(from) - SLACK_MS)),
        }),
        ...(to !== undefined && { $lt: firstIdAt(new Date(Date.parse(to) + SLACK_MS)) }),
      },
      timestamp: {
        ...(from !== undefined && { $gte: new Date(from) }),
        ...(to !== undefined && { $lt: new Date(to) }),
      },
    }),
  };
  return findPage(events(store.db), filter, params, loggedEvent, {
    projection: { payload: 0 },
  });
});
