import type { Call } from "#backbone";
import { NotFoundError, UnavailableError } from "#backbone/basics";
import { blankConfidential, hasOutbox } from "#backbone/contracts";
import type { EventTrace } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import { buildEventHistory } from "../event-history.ts";
import { events } from "../repository.ts";

/**
 * Returns the history of one event. It asks every service that publishes or consumes events what it knows about the
 * event. The response lists the services that were unavailable.
 */
export const showEvent = implement(
  "analytics.showEvent",
  async ({ params: { eventId }, store, call, registry }) => {
    const services = registry.contracts.filter(hasOutbox);
    const [logEntry, ...responses] = await Promise.all([
      events(store.db).findOne({ _id: eventId }),
      ...services.map(({ service }) => fetchTrace(call, service, eventId)),
    ]);
    const traces = responses.filter((response) => typeof response !== "string");
    const unavailable = responses.filter((response) => typeof response === "string");
    const history = buildEventHistory(
      { eventId, logEntry, traces, unavailable },
      registry.contracts,
    );
    if (history) {
      // The payload may come from an outbox, or from a log entry that an earlier release has written.
      const { def } = registry.event(history.eventType) ?? {};
      return { ...history, payload: blankConfidential(def, history.payload) };
    }
    if (unavailable.length > 0)
      throw new UnavailableError(
        `The event is unknown, but ${unavailable.join(", ")} did not answer.`,
      );
    throw new NotFoundError("The event");
  },
);

/**
 * Asks a service for its records of an event: its outbox row, its inbox entry (the record that it has handled the
 * event) and its dead letter. Returns the service's name instead if the service is unavailable.
 */
async function fetchTrace(
  call: Call,
  service: string,
  eventId: string,
): Promise<EventTrace | string> {
  try {
    // `traceEvent` is added to each service by the shared infrastructure and is not declared in a contract, so it can't
    // be called with the typed `call`.
    return await callInternal<EventTrace>(call, `${service}.traceEvent`, { eventId });
  } catch (error) {
    if (isAppError(error) && error.status === 503) return service;
    throw error;
  }
}
