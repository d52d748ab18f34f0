import type { Filter } from "mongodb";
import { firstIdAt } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";
import { viewLoggedEvent } from "../views.ts";

/**
 * The largest expected difference between an event's timestamp and the time in its UUIDv7 id, including differences
 * between clocks. A search by time widens its range of ids by this much.
 */
const MAX_ID_SKEW_MS = 3_600_000;

export const listEvents = implement("analytics.listEvents", ({ params, store }) => {
  const { eventType, correlationId, aggregateId, from, to } = params;
  const filter: Filter<EventDoc> = {
    ...(eventType !== undefined && { eventType }),
    ...(correlationId !== undefined && { correlationId }),
    ...(aggregateId !== undefined && { aggregateId }),
    ...((from !== undefined || to !== undefined) && {
      // The ids are UUIDv7 and sort by time, so a range of `_id` narrows the search without an index on `timestamp`.
      _id: {
        ...(from !== undefined && {
          $gte: firstIdAt(new Date(Date.parse(from) - MAX_ID_SKEW_MS)),
        }),
        ...(to !== undefined && {
          $lt: firstIdAt(new Date(Date.parse(to) + MAX_ID_SKEW_MS)),
        }),
      },
      timestamp: {
        ...(from !== undefined && { $gte: new Date(from) }),
        ...(to !== undefined && { $lt: new Date(to) }),
      },
    }),
  };
  return findPage(events(store.db), filter, params, viewLoggedEvent, {
    projection: { payload: 0 },
  });
});
