/** Builds the documents of the event log and of the daily event counts. */
import type { IncomingEvent } from "#backbone";
import { canonicalIds, isId } from "#backbone/basics";
import {
  blankConfidential,
  blankStoredPayload,
  findPersonIds,
  type Registry,
  type Version,
} from "#backbone/contracts";
import type { EventDef } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import type { CountDoc } from "./repository.ts";
import { findSagaId } from "./saga/saga-steps.ts";

export type AnyEvent = Pick<
  IncomingEvent,
  "eventId" | "version" | "timestamp" | "meta"
> & {
  eventType: string;
  payload: unknown;
};

/**
 * Returns the payload's JSON without personal data, with its version. Only the fields that the event's contract declares
 * as personal are blanked, so the payload stays valid. The payload of an unknown event type is emptied completely.
 */
export function erasePayload(
  {
    eventType,
    payload,
    payloadVersion,
  }: Pick<EventDoc, "eventType" | "payload" | "payloadVersion">,
  registry: Registry,
): Pick<EventDoc, "payload" | "payloadVersion"> {
  const event = registry.event(eventType);
  if (!event) return { payload: "{}" };
  const version = payloadVersion ?? event.def.current;
  const blanked = blankStoredPayload(event, { version, payload: JSON.parse(payload) });
  return {
    payload: JSON.stringify(blanked.payload),
    payloadVersion: blanked.version as Version,
  };
}

export const toPersonField = (ids: string[]): EventDoc["personId"] =>
  ids.length > 1 ? ids : (ids[0] ?? null);

const readText = (payload: unknown, field: string): string | null => {
  const value = (payload as Record<string, unknown> | null)?.[field];
  return typeof value === "string" && value.length <= 200 ? value : null;
};

const readId = (payload: unknown, field: string): string | null => {
  const value = readText(payload, field);
  return isId(value) ? canonicalIds(value) : null;
};

/**
 * Builds the event log's document for an event.
 * @param def the event's definition, or undefined for an external service's event. Such an event does not declare its
 * personal data, so its whole payload is erased when the account in its `userId` is deleted.
 */
export function buildEventDoc(
  { eventId, eventType, version, timestamp, payload, meta }: AnyEvent,
  def: EventDef | undefined,
  now: Date,
): EventDoc {
  return {
    _id: eventId,
    eventType,
    version,
    timestamp,
    receivedAt: now,
    producer: meta.producer ?? null,
    correlationId: meta.correlationId ?? null,
    causationId: meta.causationId ?? null,
    actorId: meta.actorId ?? null,
    aggregateId: meta.aggregateId ?? null,
    aggregateVersion: meta.aggregateVersion ?? null,
    buildingId: (def ? readText : readId)(payload, "buildingId"),
    personId: def
      ? toPersonField(findPersonIds(def, payload))
      : readId(payload, "userId"),
    sagaId: def ? findSagaId(eventType, payload) : null,
    payload: JSON.stringify(blankConfidential(def, payload)),
    payloadVersion: def?.current ?? version,
  };
}

/**
 * Returns the id and key fields of the counter to which an event is added. There is one counter for each UTC day,
 * building and event type.
 */
function buildCounterKey({
  eventType,
  buildingId,
  timestamp,
}: Pick<EventDoc, "eventType" | "buildingId" | "timestamp">): Omit<CountDoc, "count"> {
  const day = timestamp.toISOString().slice(0, 10);
  return { _id: `${day}|${buildingId ?? ""}|${eventType}`, day, buildingId, eventType };
}

/** Counts the events by day, building and type. Returns the amount to add to each stored counter. */
export function computeCounts(docs: readonly EventDoc[]): CountDoc[] {
  const counts = new Map<string, CountDoc>();
  for (const doc of docs) {
    const counterKey = buildCounterKey(doc);
    counts.set(counterKey._id, {
      ...counterKey,
      count: (counts.get(counterKey._id)?.count ?? 0) + 1,
    });
  }
  return [...counts.values()];
}
