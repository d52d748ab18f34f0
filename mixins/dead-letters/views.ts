/** Converts documents to what operators see. Lists contain no bodies, because these hold personal data. */

import type { Registry } from "../contracts/registry.ts";
import type { Answer } from "./action-schemas.ts";
import type { AuditEntry, DeadLetter, FailedAttempt } from "./dead-letter.ts";
import { contractVerdict } from "./edit.ts";
import { readable } from "./incoming.ts";
import { legalVerbs } from "./model.ts";
import { tenantOf } from "./tenant.ts";

type ItemView = Answer<"list">["items"][number];
type AuditView = Answer<"audit">["items"][number];
export type DetailView = Answer<"show">;

/** Limit for the shown body, in bytes. */
export const MAX_SHOWN_BYTES = 256 * 1024;

export const itemView = (
  letter: Omit<DeadLetter, "body" | "properties">,
  registry: Registry,
): ItemView => ({
  id: letter._id,
  version: letter.version,
  status: letter.status,
  consumer: letter.consumer,
  eventId: letter.eventId,
  eventType: letter.eventType,
  code: letter.code,
  message: letter.message,
  ...(letter.place && { place: letter.place }),
  ...(letter.compensatedAt && { compensatedAt: letter.compensatedAt.toISOString() }),
  fingerprint: letter.fingerprint,
  attempts: letter.attempts,
  episode: letter.episode,
  bytes: letter.bytes,
  edited: letter.edited,
  ...tenantOf(letter, registry),
  reason: letter.reason,
  firstFailedAt: letter.firstFailedAt.toISOString(),
  deadAt: letter.deadAt.toISOString(),
  createdAt: letter.createdAt.toISOString(),
  updatedAt: letter.updatedAt.toISOString(),
});

export const auditView = ({ _id, at, ...entry }: AuditEntry): AuditView => ({
  id: _id,
  ...entry,
  at: at.toISOString(),
});

export function detailView(
  letter: DeadLetter,
  content: Buffer,
  failures: FailedAttempt[],
  audit: AuditEntry[],
  registry: Registry,
): DetailView {
  const bodyEncoding = letter.bodyEncoding === "chunks" ? "base64" : letter.bodyEncoding;
  return {
    ...itemView(letter, registry),
    replayedAs: letter.replayedAs,
    body: content.subarray(0, MAX_SHOWN_BYTES).toString(bodyEncoding),
    bodyEncoding,
    bodyTruncated: content.length > MAX_SHOWN_BYTES,
    payload:
      content.length > MAX_SHOWN_BYTES ? null : (readable(content).payload ?? null),
    properties: letter.properties,
    errors: failures.map(({ at, ...failure }) => ({
      ...failure,
      at: at.toISOString(),
    })),
    audit: audit.map(auditView),
    contract: contractVerdict(content, registry),
    legal: legalVerbs(letter.status),
  };
}
