/**
 * Finds a saga (a process such as a paid booking) by a request's correlation id, or by the id of its booking, quote or
 * invoice.
 */
import type { Db, Filter } from "mongodb";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";
import { SAGA_KINDS } from "./saga-steps.ts";

/**
 * The maximum number of events that are shown for a request or saga. A saga normally has a few dozen events, so more
 * than this indicates a loop.
 */
export const MAX_EVENTS = 500;

/**
 * Loads the matching events, oldest first. It loads one more than `MAX_EVENTS`, so that the caller can tell whether the
 * list is truncated.
 */
export const loadEvents = (db: Db, filter: Filter<EventDoc>): Promise<EventDoc[]> =>
  events(db)
    .find(filter)
    .sort({ _id: 1 })
    .limit(MAX_EVENTS + 1)
    .toArray();

/**
 * Returns the events that have this correlation id, and the id of the saga to which they belong.
 * @param correlationId a request's correlation id. The id of a booking, quote or invoice finds its saga too.
 */
export async function findSaga(
  db: Db,
  correlationId: string,
): Promise<{ events: EventDoc[]; sagaId: string | null }> {
  const events = await loadEvents(db, { correlationId });
  const sagaFilter = {
    sagaId: { $in: SAGA_KINDS.map((kind) => `${kind}/${correlationId}`) },
  };
  const [firstEvent] =
    events.length > 0
      ? events.filter(({ sagaId }) => sagaId)
      : await loadEvents(db, sagaFilter);
  return { events, sagaId: firstEvent?.sagaId ?? null };
}
