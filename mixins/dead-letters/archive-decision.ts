/** Decides whether a message from a dead-letter queue creates a dead letter, reopens one, or is dropped. */
import { newId } from "../util/values/ids.ts";
import { type AuditEntry, buildFingerprint, type DeadLetter } from "./dead-letter.ts";
import type { IncomingDeadLetter } from "./incoming.ts";

export type ArchiveDecision =
  | { kind: "insert" | "reopen"; document: DeadLetter; audit: AuditEntry }
  /**
   * The message is not stored. The reason is `done` if the consumer has handled the event, and `known` if the archive
   * already has this failure or a later one.
   */
  | { kind: "drop"; because: "done" | "known" };

/**
 * The fields that describe a dead letter's body. The caller computes them, because a large body is stored separately in
 * chunks.
 */
export type StoredBody = Pick<DeadLetter, "body" | "bodyEncoding" | "bytes">;

/**
 * Decides what to do with a message from a dead-letter queue.
 * @param existing the stored dead letter of the same consumer and event, or null
 * @param isHandled whether the consumer's inbox records the event as handled
 * @param isCorrected whether the message's body differs from every body that `existing` has had
 */
export function decideArchiving(
  existing: DeadLetter | null,
  isHandled: boolean,
  incoming: IncomingDeadLetter,
  storedBody: StoredBody,
  now: Date,
  isCorrected = false,
): ArchiveDecision {
  if (isHandled) return { kind: "drop", because: "done" };
  if (!existing)
    return {
      kind: "insert",
      document: buildNewDeadLetter(incoming, storedBody, now),
      audit: buildAuditEntry(incoming, now, false),
    };
  const isReplay =
    existing.status === "replaying" && incoming.episode >= existing.episode;
  // The archive already has the failure of this retry cycle (`episode`). A second copy arrives if the message was
  // duplicated, or if the archiver crashed between its write and its ack.
  if (!isReplay && !isCorrected && incoming.episode <= existing.episode)
    return { kind: "drop", because: "known" };
  return {
    kind: "reopen",
    document: buildReopened(existing, incoming, storedBody, now),
    audit: { ...buildAuditEntry(incoming, now, true), eventId: existing.eventId },
  };
}

function buildNewDeadLetter(
  incoming: IncomingDeadLetter,
  storedBody: StoredBody,
  now: Date,
): DeadLetter {
  const { id, consumer, eventId, eventType, code } = incoming;
  return {
    _id: id,
    consumer,
    eventId,
    replayedAs: [],
    eventType,
    ...toFailureFields(incoming, now),
    fingerprint: buildFingerprint(consumer, code, eventType),
    ...storedBody,
    edited: false,
    firstFailedAt: incoming.firstFailedAt,
    status: "open",
    reason: null,
    version: 1,
    ...incoming.tenant,
    createdAt: now,
  };
}

/**
 * Returns the existing dead letter, open again and with the latest failure and body. The time of its first failure is
 * kept.
 */
function buildReopened(
  existing: DeadLetter,
  incoming: IncomingDeadLetter,
  storedBody: StoredBody,
  now: Date,
): DeadLetter {
  return {
    ...existing,
    ...toFailureFields(incoming, now),
    // The number of the retry cycle must not decrease. A corrected event arrives with the number 1, and after that a
    // late duplicate of an old replay would look like a new failure.
    episode: Math.max(existing.episode, incoming.episode),
    fingerprint: buildFingerprint(existing.consumer, incoming.code, existing.eventType),
    ...storedBody,
    status: "open",
    reason: null,
    version: existing.version + 1,
  };
}

const toFailureFields = (
  { code, message, place, attempts, episode, properties }: IncomingDeadLetter,
  now: Date,
) => ({
  code,
  message,
  place: place ?? null,
  attempts,
  episode,
  properties,
  deadAt: now,
  updatedAt: now,
});

const buildAuditEntry = (
  { id, consumer, eventId, code, episode, attempts }: IncomingDeadLetter,
  at: Date,
  isReopened: boolean,
): AuditEntry => ({
  _id: newId(),
  deadLetterId: id,
  consumer,
  eventId,
  step: "archived",
  at,
  actorId: `system:${consumer}`,
  detail: { code, episode, attempts, again: isReopened },
});
