import type { Call } from "#backbone";
import { NotFoundError, UnavailableError } from "#backbone/basics";
import { hasOutbox } from "#backbone/contracts";
import type { EventTrace } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { implement } from "#shared/domain/implement";
import { buildEventHistory } from "../event-history.ts";
import { events } from "../repository.ts";

/** Asks every service that publishes or consumes events, and reports those that are unavailable. */
export const showEvent = implement(
  "analytics.showEvent",
  async ({ params: { eventId }, store, call, registry }) => {
    const services = registry.contracts.filter(hasOutbox);
    const [logged, ...answers] = await Promise.all([
      events(store.db).findOne({ _id: eventId }),
      ...services.map(({ service }) => traceIn(call, service, eventId)),
    ]);
    const traces = answers.filter((answer) => typeof answer !== "string");
    const unavailable = answers.filter((answer) => typeof answer === "string");
    const history = buildEventHistory(
      { eventId, logged, traces, unavailable },
      registry.contracts,
    );
    if (history) return history;
    if (unavailable.length > 0)
      throw new UnavailableError(
        `The event is unknown, but ${unavailable.join(", ")} did not answer.`,
      );
    throw new NotFoundError("The event");
  },
);

/** @returns the service's data, or its name if it is unavailable */
async function traceIn(
  call: Call,
  service: string,
  eventId: string,
): Promise<EventTrace | string> {
  try {
    // A backbone action that is in no contract (services/shared/domain/backbone-actions.ts).
    return await callInternal<EventTrace>(call, `${service}.traceEvent`, { eventId });
  } catch (error) {
    if (isAppError(error) && error.status === 503) return service;
    throw error;
  }
}
