import { hasOutbox } from "#backbone/contracts";
import { type EventTrace, gatherFrom } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { buildLoggedHistory } from "../event-history.ts";
import { events } from "../repository.ts";

/**
 * Returns the history of one event. It asks every service that publishes or consumes events what it knows about the
 * event. The response lists the services that were unavailable.
 */
export const showEvent = implement(
  "analytics.showEvent",
  async ({ params: { eventId }, store, call, registry }) => {
    const [logEntry, { answers: traces, unavailable }] = await Promise.all([
      events(store.db).findOne({ _id: eventId }),
      gatherFrom(
        registry.contracts.filter(hasOutbox).map(({ service }) => service),
        (service) => callInternal<EventTrace>(call, `${service}.traceEvent`, { eventId }),
      ),
    ]);
    return buildLoggedHistory(
      { eventId, logEntry, traces, unavailable },
      registry.contracts,
    );
  },
);
