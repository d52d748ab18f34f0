/** Documents of the event log. */
import type { IncomingEvent } from "#backbone";
import { canonicalIds, isId } from "#backbone/basics";
import { blankPayload, findPersonId, type Registry } from "#backbone/contracts";
import type { EventDef } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import type { CountDoc } from "./repository.ts";
import { sagaIdOf } from "./saga/chapters.ts";

export type AnyEvent = Pick<
  IncomingEvent,
  "eventId" | "version" | "timestamp" | "meta"
> & {
  eventType: string;
  payload: unknown;
};

/** Replaces personal data as declared by the contract, so that the event remains readable. */
export function erasedPayload(
  { eventType, payload }: Pick<EventDoc, "eventType" | "payload">,
  registry: Registry,
): string {
  const { def } = registry.event(eventType) ?? {};
  return def ? JSON.stringify(blankPayload(def, JSON.parse(payload))) : "{}";
}

const textOf = (payload: unknown, field: string): string | null => {
  const value = (payload as Record<string, unknown> | null)?.[field];
  return typeof value === "string" && value.length <= 200 ? value : null;
};

const idOf = (payload: unknown, field: string): string | null => {
  const value = textOf(payload, field);
  return isId(value) ? canonicalIds(value) : null;
};

/**
 * @param def undefined for another team's event. Nothing declares its personal data, so the whole payload is erased
 * with the account that its `userId` names.
 */
export function eventDoc(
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
    buildingId: (def ? textOf : idOf)(payload, "buildingId"),
    personId: def ? (findPersonId(def, payload) ?? null) : idOf(payload, "userId"),
    sagaId: def ? sagaIdOf(eventType, payload) : null,
    payload: JSON.stringify(payload),
    payloadVersion: def?.current ?? version,
  };
}

/** The counter for an event, by the UTC day on which it happened. */
function countOf({
  eventType,
  buildingId,
  timestamp,
}: Pick<EventDoc, "eventType" | "buildingId" | "timestamp">): Omit<CountDoc, "count"> {
  const day = timestamp.toISOString().slice(0, 10);
  return { _id: `${day}|${buildingId ?? ""}|${eventType}`, day, buildingId, eventType };
}

/** The numbers to add to each counter. */
export function countsOf(docs: readonly EventDoc[]): CountDoc[] {
  const counts = new Map<string, CountDoc>();
  for (const doc of docs) {
    const about = countOf(doc);
    counts.set(about._id, { ...about, count: (counts.get(about._id)?.count ?? 0) + 1 });
  }
  return [...counts.values()];
}
