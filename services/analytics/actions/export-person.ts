import { implement } from "#shared/domain/implement";
import { events } from "../repository.ts";
import { loggedEvent } from "../views.ts";

/** Only the latest events, because an export is a single response. */
const MAX_EVENTS = 5_000;

/** The logged events of somebody's actions. */
export const exportPerson = implement(
  "analytics.exportPerson",
  async ({ params: { userId }, store }) => {
    const found = await events(store.db)
      .find({ actorId: userId }, { projection: { payload: 0 } })
      .sort({ _id: -1 })
      .limit(MAX_EVENTS)
      .toArray();
    return { events: found.map(loggedEvent) };
  },
);
