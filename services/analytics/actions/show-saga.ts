import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { findSaga, loadEvents, MAX_EVENTS } from "../saga/find.ts";
import { sagas, viewIntervention } from "../saga/saga-state.ts";
import { buildTimeline } from "../saga/story.ts";
import { viewLoggedEvent } from "../views.ts";

/**
 * Returns the events that one request has caused. If they belong to a saga (a process such as a paid booking), also
 * returns all steps of that saga, including those of other requests.
 */
export const showSaga = implement(
  "analytics.showSaga",
  async ({ params: { correlationId }, store: { db }, now }) => {
    const { events, sagaId } = await findSaga(db, correlationId);
    const story = sagaId === null ? null : await loadTimeline(db, sagaId, now);
    const items = events.slice(0, MAX_EVENTS).map(viewLoggedEvent);
    return { correlationId, items, truncated: events.length > MAX_EVENTS, story };
  },
);

async function loadTimeline(db: Db, sagaId: string, now: Date) {
  const [events, saga] = await Promise.all([
    loadEvents(db, { sagaId }),
    sagas(db).findOne({ _id: sagaId }),
  ]);
  return {
    ...buildTimeline(sagaId, events, now),
    intervention: viewIntervention(saga ?? {}),
  };
}
