import type { Db } from "mongodb";
import { implement } from "#shared/domain/implement";
import { eventsOf, findSaga, MAX_EVENTS } from "../saga/find.ts";
import { sagas, viewIntervention } from "../saga/stories.ts";
import { storyOf } from "../saga/story.ts";
import { loggedEvent } from "../views.ts";

/** Shows everything caused by a request, and the complete saga it belongs to, including later requests. */
export const showSaga = implement(
  "analytics.showSaga",
  async ({ params: { correlationId }, store: { db }, now }) => {
    const { events, sagaId } = await findSaga(db, correlationId);
    const story = sagaId === null ? null : await tell(db, sagaId, now);
    const items = events.slice(0, MAX_EVENTS).map(loggedEvent);
    return { correlationId, items, truncated: events.length > MAX_EVENTS, story };
  },
);

async function tell(db: Db, sagaId: string, now: Date) {
  const [events, saga] = await Promise.all([
    eventsOf(db, { sagaId }),
    sagas(db).findOne({ _id: sagaId }),
  ]);
  return { ...storyOf(sagaId, events, now), intervention: viewIntervention(saga ?? {}) };
}
