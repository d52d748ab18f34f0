import type { DeadLetter } from "#backbone/operations";
import {
  buildDeadLetterId,
  buildFingerprint,
} from "../../mixins/dead-letters/dead-letter.ts";

const tenantFields = { buildingId: null };

/** Builds an open dead letter for the event, in the form in which the archiver stores it. */
export function buildOpenDeadLetter<E extends { eventId: string; eventType: string }>(
  consumer: string,
  code: string,
  envelope: E,
): DeadLetter {
  const { eventId, eventType } = envelope;
  const body = JSON.stringify(envelope);
  const now = new Date();
  return {
    _id: buildDeadLetterId(consumer, eventId),
    consumer,
    eventId,
    replayedAs: [],
    eventType,
    code,
    message: "no",
    fingerprint: buildFingerprint(consumer, code, eventType),
    body,
    bodyEncoding: "utf8",
    bytes: body.length,
    edited: false,
    properties: {},
    attempts: 6,
    episode: 1,
    firstFailedAt: now,
    deadAt: now,
    status: "open",
    reason: null,
    version: 1,
    ...tenantFields,
    createdAt: now,
    updatedAt: now,
  };
}
