/**
 * Converts stored dead letters and audit entries to the responses that operators get. Lists leave out the bodies,
 * because bodies contain personal data.
 */

import type { Registry } from "../base/contracts/registry.ts";
import type { DeadLetterResult } from "./action-schemas.ts";
import { hideConfidential } from "./confidential.ts";
import type { AuditEntry, DeadLetter, FailedAttempt } from "./dead-letter.ts";
import { validateContent } from "./edit.ts";
import { parseEnvelopeFields } from "./incoming.ts";
import { listAllowedVerbs } from "./model.ts";
import { readTenant } from "./tenant.ts";

type ItemView = DeadLetterResult<"list">["items"][number];
type AuditView = DeadLetterResult<"audit">["items"][number];
export type DetailView = DeadLetterResult<"show">;

/** A longer body is cut off in responses. */
export const MAX_RETURNED_BODY_BYTES = 256 * 1024;

export const toItemView = (
  deadLetter: Omit<DeadLetter, "body" | "properties">,
  registry: Registry,
): ItemView => ({
  id: deadLetter._id,
  version: deadLetter.version,
  status: deadLetter.status,
  consumer: deadLetter.consumer,
  eventId: deadLetter.eventId,
  eventType: deadLetter.eventType,
  code: deadLetter.code,
  message: deadLetter.message,
  ...(deadLetter.place && { place: deadLetter.place }),
  ...(deadLetter.compensatedAt && {
    compensatedAt: deadLetter.compensatedAt.toISOString(),
  }),
  fingerprint: deadLetter.fingerprint,
  attempts: deadLetter.attempts,
  episode: deadLetter.episode,
  bytes: deadLetter.bytes,
  edited: deadLetter.edited,
  ...readTenant(deadLetter, registry),
  reason: deadLetter.reason,
  firstFailedAt: deadLetter.firstFailedAt.toISOString(),
  deadAt: deadLetter.deadAt.toISOString(),
  createdAt: deadLetter.createdAt.toISOString(),
  updatedAt: deadLetter.updatedAt.toISOString(),
});

export const toAuditView = ({ _id, at, ...entry }: AuditEntry): AuditView => ({
  id: _id,
  ...entry,
  at: at.toISOString(),
});

export function toDetailView(
  deadLetter: DeadLetter,
  content: Buffer,
  failures: FailedAttempt[],
  audit: AuditEntry[],
  registry: Registry,
): DetailView {
  const bodyEncoding =
    deadLetter.bodyEncoding === "chunks" ? "base64" : deadLetter.bodyEncoding;
  const shownContent = hideConfidential(content, deadLetter.eventType, registry);
  return {
    ...toItemView(deadLetter, registry),
    replayedAs: deadLetter.replayedAs,
    body: shownContent.subarray(0, MAX_RETURNED_BODY_BYTES).toString(bodyEncoding),
    bodyEncoding,
    bodyTruncated: shownContent.length > MAX_RETURNED_BODY_BYTES,
    payload:
      shownContent.length > MAX_RETURNED_BODY_BYTES
        ? null
        : (parseEnvelopeFields(shownContent).payload ?? null),
    properties: deadLetter.properties,
    errors: failures.map(({ at, ...failure }) => ({
      ...failure,
      at: at.toISOString(),
    })),
    audit: audit.map(toAuditView),
    contract: validateContent(content, registry),
    legal: listAllowedVerbs(deadLetter.status),
  };
}
