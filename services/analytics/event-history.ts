/** Adds an event's entry in the event log to the history that the library builds from the services' records. */

import { buildEventHistory, type EventRecords } from "#backbone/operations";
import { matches } from "#backbone/support";
import type { Contract, ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import { viewLoggedEvent } from "./views.ts";

export interface LoggedRecords extends EventRecords {
  /** The event's entry in the event log, or null if it has none. */
  logEntry: EventDoc | null;
}

export function buildLoggedHistory(
  { logEntry, ...records }: LoggedRecords,
  contracts: readonly Contract[],
): ResultOf<"analytics.showEvent"> {
  const history = buildEventHistory({
    ...records,
    eventType: logEntry?.eventType,
    listSubscribers: (eventType) =>
      contracts
        .filter(({ consumes }) => consumes.some((pattern) => matches(pattern, eventType)))
        .map(({ service }) => service),
  });
  if (!logEntry) return { ...history, receivedAt: null, buildingId: null };
  const { producer, timestamp } = logEntry;
  const { committed, published } = history;
  return {
    ...history,
    ...viewLoggedEvent(logEntry),
    payload: JSON.parse(logEntry.payload),
    committed:
      committed ?? (producer ? { service: producer, at: timestamp.toISOString() } : null),
    // A logged event must have been published, even if its outbox row has expired or is not yet marked as published.
    published: published.reason ? published : { ...published, state: "published" },
  };
}
