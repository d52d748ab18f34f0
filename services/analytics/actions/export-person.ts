import { implement } from "#shared/domain/implement";
import { events } from "../repository.ts";
import { viewLoggedEvent } from "../views.ts";

/** The export includes only this many of the latest events, because it must fit into a single response. */
const MAX_EVENTS = 5_000;

/**
 * Returns the logged events that the user's actions have caused, without their payloads, for the export of the user's
 * personal data.
 */
export const exportPerson = implement(
  "analytics.exportPerson",
  async ({ params: { userId }, store }) => {
    const eventDocs = await events(store.db)
      .find({ actorId: userId }, { projection: { payload: 0 } })
      .sort({ _id: -1 })
      .limit(MAX_EVENTS)
      .toArray();
    return { events: eventDocs.map(viewLoggedEvent) };
  },
);
