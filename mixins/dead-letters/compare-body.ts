/** Tells a copy of a dead letter's event from a correction that its sender has given the same id. */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { parseTimestamp } from "../amqp/body-text.ts";
import { blankBody } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalJson } from "../util/values/canonical.ts";
import { contentOf } from "./body.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { readable } from "./incoming.ts";

/** `unknown`: what had arrived is lost, by an erasure, or by an edit of a release before 1.4.0. */
export type Likeness = "equal" | "other" | "unknown";

export async function compareBody(
  db: Db,
  letter: DeadLetter,
  content: Buffer,
  registry?: Registry,
): Promise<Likeness> {
  const stored = await contentOf(db, letter);
  const known = [...(letter.earlierBodies ?? []), ...hashBody(stored)];
  // Release 1.4.0 has hashed the timestamp too. An edit keeps it, so the stored body still has it.
  const { timestamp } = readable(stored);
  // The letter has lost its personal fields if their owner's account was deleted.
  const blanked = registry && Buffer.from(blankBody(content.toString(), registry));
  const hashes = [content, ...(blanked ? [blanked] : [])].flatMap((one) =>
    hashBody(one, timestamp),
  );
  if (hashes.some((hash) => known.includes(hash))) return "equal";
  const { earlierBodies, edited, bytes } = letter;
  const isLost = earlierBodies ? earlierBodies.length === 0 : edited || bytes === 0;
  return isLost ? "unknown" : "other";
}

/** The hashes of all bodies that the letter has had. Store them as `earlierBodies` when its body is replaced. */
export const listBodyHashes = async (db: Db, letter: DeadLetter): Promise<string[]> => [
  ...new Set([...(letter.earlierBodies ?? []), ...hashBody(await contentOf(db, letter))]),
];

/**
 * Two bodies are the same event if they have a hash in common. Only type, version and payload count, unless the timestamp is
 * invalid: then a valid one is a correction. The hash of the whole body is also the one that release 1.4.0 looks for.
 */
function hashBody(content: Buffer, timestamp?: unknown): string[] {
  const hash = (data: Buffer | string): string =>
    createHash("sha256").update(data).digest("base64url");
  try {
    // A replay may change the id.
    const { eventId: _, ...whole } = JSON.parse(content.toString().trimStart());
    const forms = [whole];
    if (parseTimestamp(whole.timestamp))
      forms.push([whole.eventType, whole.version, whole.payload]);
    if (parseTimestamp(timestamp)) forms.push({ ...whole, timestamp });
    return forms.map((form) => hash(canonicalJson(form)));
  } catch {
    return [hash(content)];
  }
}
