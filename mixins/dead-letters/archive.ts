/** Decides how a message from a dead-letter queue changes the archive. */
import { newId } from "../util/values/ids.ts";
import { type AuditEntry, type DeadLetter, fingerprintOf } from "./dead-letter.ts";
import type { Incoming } from "./incoming.ts";

export type ArchiveDecision =
  | { kind: "insert" | "reopen"; document: DeadLetter; audit: AuditEntry }
  /** `done`: the consumer has handled the event. `known`: this copy or a newer one is already archived. */
  | { kind: "drop"; because: "done" | "known" };

/** How the body is stored. The caller decides this, because large bodies are stored in chunks. */
export type Stored = Pick<DeadLetter, "body" | "bodyEncoding" | "bytes">;

/**
 * @param existing the document of this consumer and event, or null
 * @param done the event is in the inbox, so it was handled
 * @param isCorrected its body is none that the existing letter has had
 */
export function archiveDecision(
  existing: DeadLetter | null,
  done: boolean,
  incoming: Incoming,
  stored: Stored,
  now: Date,
  isCorrected = false,
): ArchiveDecision {
  if (done) return { kind: "drop", because: "done" };
  if (!existing)
    return {
      kind: "insert",
      document: newDocument(incoming, stored, now),
      audit: archived(incoming, now, false),
    };
  const isReplay =
    existing.status === "replaying" && incoming.episode >= existing.episode;
  // A second copy of an archived retry cycle, after a crash between write and ack or a duplicate message.
  if (!isReplay && !isCorrected && incoming.episode <= existing.episode)
    return { kind: "drop", because: "known" };
  return {
    kind: "reopen",
    document: reopened(existing, incoming, stored, now),
    audit: { ...archived(incoming, now, true), eventId: existing.eventId },
  };
}

function newDocument(incoming: Incoming, stored: Stored, now: Date): DeadLetter {
  const { id, consumer, eventId, eventType, code } = incoming;
  return {
    _id: id,
    consumer,
    eventId,
    replayedAs: [],
    eventType,
    ...failureOf(incoming, now),
    fingerprint: fingerprintOf(consumer, code, eventType),
    ...stored,
    edited: false,
    firstFailedAt: incoming.firstFailedAt,
    status: "open",
    reason: null,
    version: 1,
    ...incoming.tenant,
    createdAt: now,
  };
}

/** Reopens a letter with its latest failure and body. The history of the first failure is kept. */
function reopened(
  existing: DeadLetter,
  incoming: Incoming,
  stored: Stored,
  now: Date,
): DeadLetter {
  return {
    ...existing,
    ...failureOf(incoming, now),
    // A correction arrives in the first retry cycle, and must not make an old replay count again.
    episode: Math.max(existing.episode, incoming.episode),
    fingerprint: fingerprintOf(existing.consumer, incoming.code, existing.eventType),
    ...stored,
    status: "open",
    reason: null,
    version: existing.version + 1,
  };
}

const failureOf = (
  { code, message, place, attempts, episode, properties }: Incoming,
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

const archived = (
  { id, consumer, eventId, code, episode, attempts }: Incoming,
  at: Date,
  again: boolean,
): AuditEntry => ({
  _id: newId(),
  deadLetterId: id,
  consumer,
  eventId,
  step: "archived",
  at,
  actorId: `system:${consumer}`,
  detail: { code, episode, attempts, again },
});
