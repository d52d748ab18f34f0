/** Finds sagas by any id that operators may have. */
import type { Db, Filter } from "mongodb";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";
import { SAGA_KINDS } from "./chapters.ts";

/** A saga normally has some dozen events; more than this indicates a loop. */
export const MAX_EVENTS = 500;

/** Ordered, and one more than the maximum. */
export const eventsOf = (db: Db, filter: Filter<EventDoc>): Promise<EventDoc[]> =>
  events(db)
    .find(filter)
    .sort({ _id: 1 })
    .limit(MAX_EVENTS + 1)
    .toArray();

/**
 * @param correlationId of a request, or the id of a booking, quote or invoice
 * @returns all events caused by the request, and the saga it belongs to
 */
export async function findSaga(
  db: Db,
  correlationId: string,
): Promise<{ events: EventDoc[]; sagaId: string | null }> {
  const events = await eventsOf(db, { correlationId });
  const named = { sagaId: { $in: SAGA_KINDS.map((kind) => `${kind}/${correlationId}`) } };
  const [first] =
    events.length > 0 ? events.filter(({ sagaId }) => sagaId) : await eventsOf(db, named);
  return { events, sagaId: first?.sagaId ?? null };
}
