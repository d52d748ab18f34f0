import type { DeadLetter } from "#backbone/operations";
import {
  buildDeadLetterId,
  buildFingerprint,
} from "../../mixins/dead-letters/dead-letter.ts";

const tenant = { buildingId: null };

/** A dead letter as the archiver would have written it. */
export function openLetter<E extends { eventId: string; eventType: string }>(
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
    ...tenant,
    createdAt: now,
    updatedAt: now,
  };
}
