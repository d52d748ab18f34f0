/**
 * Decides whether a message is a copy of a dead letter's event, or a correction that the sender has published under the
 * same event id.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { parseTimestamp } from "../base/amqp/body-text.ts";
import { blankBody } from "../base/contracts/personal.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { canonicalJson } from "../base/util/values/canonical.ts";
import { loadContent } from "./body.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { parseEnvelopeFields } from "./incoming.ts";

/**
 * Whether a message has the same body as a stored dead letter (`equal`) or a different one (`other`). The result is
 * `unknown` if the dead letter's original body is lost, because personal data were erased, or because a release before
 * 1.4.0 has edited it.
 */
export type BodyComparison = "equal" | "other" | "unknown";

export async function compareBody(
  db: Db,
  deadLetter: DeadLetter,
  content: Buffer,
  registry?: Registry,
): Promise<BodyComparison> {
  const storedContent = await loadContent(db, deadLetter);
  const knownHashes = [...(deadLetter.earlierBodies ?? []), ...hashBody(storedContent)];
  // The message must match even if it was resent with a new timestamp. But the hashes that release 1.4.0 stored include
  // the timestamp, so the message is also hashed with the stored body's timestamp in place of its own.
  const { timestamp } = parseEnvelopeFields(storedContent);
  // If the person's account was deleted, the stored body has lost its personal fields. So also compare the message
  // without those fields.
  const redactedContent =
    registry && Buffer.from(blankBody(content.toString(), registry));
  const hashes = [content, ...(redactedContent ? [redactedContent] : [])].flatMap(
    (body) => hashBody(body, timestamp),
  );
  if (hashes.some((hash) => knownHashes.includes(hash))) return "equal";
  const { earlierBodies, edited, bytes } = deadLetter;
  const isOriginalLost = earlierBodies
    ? earlierBodies.length === 0
    : edited || bytes === 0;
  return isOriginalLost ? "unknown" : "other";
}

/**
 * Returns the hashes of the dead letter's current body and of all its earlier bodies. Store them as `earlierBodies`
 * when you replace the body.
 */
export const listBodyHashes = async (
  db: Db,
  deadLetter: DeadLetter,
): Promise<string[]> => [
  ...new Set([
    ...(deadLetter.earlierBodies ?? []),
    ...hashBody(await loadContent(db, deadLetter)),
  ]),
];

/**
 * Returns up to three hashes of a message body. Two bodies count as the same event if they have a hash in common:
 * - The hash of all fields except the event id. Dead letters that release 1.4.0 stored have only this hash.
 * - The hash of the type, version and payload, so that a different timestamp doesn't matter. It is left out if the
 *   body's timestamp is invalid, so that a message with a repaired timestamp counts as different.
 * - The first hash again, but with the parameter `timestamp` in place of the body's own.
 */
function hashBody(content: Buffer, timestamp?: unknown): string[] {
  const hash = (data: Buffer | string): string =>
    createHash("sha256").update(data).digest("base64url");
  try {
    // The event id is not hashed, because a replay may give the event a new id.
    const { eventId: _, ...envelope } = JSON.parse(content.toString().trimStart());
    const variants = [envelope];
    if (parseTimestamp(envelope.timestamp))
      variants.push([envelope.eventType, envelope.version, envelope.payload]);
    if (parseTimestamp(timestamp)) variants.push({ ...envelope, timestamp });
    return variants.map((variant) => hash(canonicalJson(variant)));
  } catch {
    return [hash(content)];
  }
}
