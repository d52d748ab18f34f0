/** Follows one event, or all events of one request, through the services of the cluster. */
import { MAX_REQUEST_EVENTS, type RequestSearch } from "../../outbox/action-schemas.ts";
import type { EventTrace, Outcome, RequestTrace } from "../../service/trace-actions.ts";
import {
  buildEventHistory,
  computeState,
  describePublication,
  type EventHistory,
  listConsumers,
} from "./event-history.ts";
import { gatherFrom } from "./gather.ts";
import type { AskService } from "./outboxes.ts";

export type RequestHistory = Awaited<ReturnType<typeof loadRequestHistory>>;

export async function loadEventHistory(
  services: string[],
  ask: AskService,
  { eventId }: { eventId: string },
): Promise<EventHistory> {
  const { answers: traces, unavailable } = await gatherFrom(
    services,
    (service) => ask(service, "traceEvent", { eventId }) as Promise<EventTrace>,
  );
  return buildEventHistory({ eventId, traces, unavailable });
}

/** Returns the events that a request has caused, oldest first, each with its outcome in every consumer. */
export async function loadRequestHistory(
  services: string[],
  ask: AskService,
  search: RequestSearch,
) {
  const { answers: traces, unavailable } = await gatherFrom(
    services,
    (service) => ask(service, "traceRequest", search) as Promise<RequestTrace>,
  );
  // Services that share a database return the same rows.
  const rowsById = new Map(
    traces.flatMap(({ rows, subscribers }) =>
      rows.map((row) => [
        row._id,
        { row, subscribers: subscribers[row.eventType] ?? [] },
      ]),
    ),
  );
  const events = [...rowsById.values()]
    .sort((a, b) => (a.row._id < b.row._id ? -1 : 1))
    .slice(0, MAX_REQUEST_EVENTS);
  const eventIds = events.map(({ row }) => row._id);
  const handling = await gatherFrom(
    services.filter((service) => eventIds.length > 0 && !unavailable.includes(service)),
    async (service) => ({
      service,
      outcomes: (await ask(service, "traceOutcomes", { eventIds })) as Outcome[],
    }),
  );
  const items = events.map(({ row, subscribers }, index) => {
    const outcomes = new Map(
      handling.answers.map(({ service, outcomes }) => [service, outcomes[index]]),
    );
    return {
      eventId: row.eventId,
      eventType: row.eventType,
      timestamp: new Date(row.timestamp).toISOString(),
      producer: row.meta.producer ?? null,
      causationId: row.meta.causationId ?? null,
      published: describePublication(row),
      consumers: listConsumers(subscribers, outcomes).map((service) =>
        describeOutcome(service, outcomes.get(service)),
      ),
    };
  });
  return {
    requestId: search.requestId,
    // Each outbox may begin its search at another time, and the result is complete only from the latest of them.
    from:
      traces
        .flatMap(({ from }) => from ?? [])
        .sort()
        .at(-1) ?? null,
    to: search.to ?? null,
    items,
    truncated: rowsById.size > MAX_REQUEST_EVENTS,
    unavailable: [...unavailable, ...handling.unavailable],
  };
}

function describeOutcome(service: string, outcome: Outcome | undefined) {
  const state = computeState(outcome);
  const { deadLetter, failures = [] } = outcome ?? {};
  return {
    service,
    state,
    code: state === "done" ? null : (deadLetter?.code ?? failures.at(-1)?.code ?? null),
    isCompensated: deadLetter?.compensatedAt !== undefined,
    replayedAs: deadLetter?.replayedAs ?? [],
  };
}
