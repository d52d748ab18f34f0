/** Decides whether a message from a dead-letter queue creates a dead letter, reopens one, or is dropped. */
import { newId } from "../base/util/values/ids.ts";
import { type AuditEntry, buildFingerprint, type DeadLetter } from "./dead-letter.ts";
import type { IncomingDeadLetter } from "./incoming.ts";

export type ArchiveDecision =
  | { kind: "insert" | "reopen"; document: DeadLetter; audit: AuditEntry }
  /**
   * The message is not stored. The reason is `done` if the consumer has handled the event, and `known` if the archive
   * already has this failure or a later one.
   */
  | { kind: "drop"; reason: "done" | "known" };

/**
 * The fields that describe a dead letter's body. The caller computes them, because a large body is stored separately in
 * chunks.
 */
export type StoredBody = Pick<DeadLetter, "body" | "bodyEncoding" | "bytes">;

/**
 * Decides whether a message from a dead-letter queue creates a new dead letter, reopens the stored one, or is dropped.
 * @param storedDeadLetter the dead letter of the same consumer and event, or null
 * @param isHandled whether the consumer has already handled the event successfully
 * @param isCorrected whether the message counts as the sender's correction of the event, with a new body
 */
export function decideArchiving(
  storedDeadLetter: DeadLetter | null,
  isHandled: boolean,
  incoming: IncomingDeadLetter,
  storedBody: StoredBody,
  now: Date,
  isCorrected = false,
): ArchiveDecision {
  if (isHandled) return { kind: "drop", reason: "done" };
  if (!storedDeadLetter)
    return {
      kind: "insert",
      document: buildNewDeadLetter(incoming, storedBody, now),
      audit: buildAuditEntry(incoming, now, false),
    };
  const isReplay =
    storedDeadLetter.status === "replaying" &&
    incoming.episode >= storedDeadLetter.episode;
  // Drop the message if its failure is already stored. `episode` numbers the event's retry cycles, and increases with
  // each replay by an operator. A second copy arrives if the message was duplicated, or if the process crashed between
  // storing and acknowledging it.
  if (!isReplay && !isCorrected && incoming.episode <= storedDeadLetter.episode)
    return { kind: "drop", reason: "known" };
  return {
    kind: "reopen",
    document: buildReopenedDeadLetter(storedDeadLetter, incoming, storedBody, now),
    audit: { ...buildAuditEntry(incoming, now, true), eventId: storedDeadLetter.eventId },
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
function buildReopenedDeadLetter(
  storedDeadLetter: DeadLetter,
  incoming: IncomingDeadLetter,
  storedBody: StoredBody,
  now: Date,
): DeadLetter {
  return {
    ...storedDeadLetter,
    ...toFailureFields(incoming, now),
    // `episode` numbers the event's retry cycles, and must not decrease. A corrected event from the sender starts again
    // at 1. If that were stored, a late duplicate from cycle 2 would look like a new failure.
    episode: Math.max(storedDeadLetter.episode, incoming.episode),
    fingerprint: buildFingerprint(
      storedDeadLetter.consumer,
      incoming.code,
      storedDeadLetter.eventType,
    ),
    ...storedBody,
    status: "open",
    reason: null,
    version: storedDeadLetter.version + 1,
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
