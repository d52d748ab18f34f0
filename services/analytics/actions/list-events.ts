import type { Db, Filter } from "mongodb";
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

/** No index finds the end of an id, so a search for one reads at most this many events. */
const MAX_SEARCHED_EVENTS = 100_000;
const ID_FIELDS = ["_id", "correlationId", "aggregateId", "actorId", "buildingId"];

async function buildShortIdFilter(db: Db, shortId: string): Promise<Filter<EventDoc>> {
  const newestSkipped = await events(db).findOne(
    {},
    { projection: { _id: 1 }, sort: { _id: -1 }, skip: MAX_SEARCHED_EVENTS },
  );
  const matches = ID_FIELDS.map((field) => ({ [field]: { $regex: `${shortId}$` } }));
  return { $and: [{ _id: { $gt: newestSkipped?._id ?? "" } }, { $or: matches }] };
}

export const listEvents = implement("analytics.listEvents", async ({ params, store }) => {
  const { eventType, correlationId, aggregateId, shortId, from, to } = params;
  const filter: Filter<EventDoc> = {
    ...(eventType !== undefined && { eventType }),
    ...(correlationId !== undefined && { correlationId }),
    ...(aggregateId !== undefined && { aggregateId }),
    ...(shortId !== undefined && (await buildShortIdFilter(store.db, shortId))),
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
