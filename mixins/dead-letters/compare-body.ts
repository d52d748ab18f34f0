/** Tells a copy of a dead letter's event from a correction that its sender has given the same id. */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { blankedBody } from "../contracts/personal.ts";
import type { Registry } from "../contracts/registry.ts";
import { canonicalJson } from "../util/values/canonical.ts";
import { contentOf } from "./body.ts";
import type { DeadLetter } from "./dead-letter.ts";

/** `unknown`: what had arrived is lost, by an erasure, or by an edit of a release before 1.4.0. */
export type Likeness = "equal" | "other" | "unknown";

export async function compareBody(
  db: Db,
  letter: DeadLetter,
  content: Buffer,
  registry?: Registry,
): Promise<Likeness> {
  const known = await listBodyHashes(db, letter);
  // The letter has lost its personal fields if their owner's account was deleted.
  const blanked = registry && Buffer.from(blankedBody(content.toString(), registry));
  if ([content, blanked ?? content].some((one) => known.includes(hashBody(one))))
    return "equal";
  const { earlierBodies, edited, bytes } = letter;
  const isLost = earlierBodies ? earlierBodies.length === 0 : edited || bytes === 0;
  return isLost ? "unknown" : "other";
}

/** Of all bodies that the letter has had. Store them as `earlierBodies` when its body is replaced. */
export const listBodyHashes = async (db: Db, letter: DeadLetter): Promise<string[]> => [
  ...new Set([...(letter.earlierBodies ?? []), hashBody(await contentOf(db, letter))]),
];

/** By value, and without the id, which a replay may change. */
function hashBody(content: Buffer): string {
  const hash = createHash("sha256");
  try {
    const { eventId: _, ...rest } = JSON.parse(content.toString().trimStart());
    hash.update(canonicalJson(rest));
  } catch {
    hash.update(content);
  }
  return hash.digest("base64url");
}
