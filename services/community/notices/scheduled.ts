/** A scheduled announcement or emergency ends with the right to write it. */

import type { Tx } from "#backbone";
import type { Role } from "#shared/actor";
import { step } from "../model.ts";
import { saveStep } from "../moderation/steps.ts";
import { type PersonDoc, rolesOf } from "../people/people.ts";
import { posts } from "../repository.ts";
import type { PostKind } from "../texts/content.ts";
import { setPostTimer } from "./post-timers.ts";

const WRITERS: Record<Exclude<PostKind, "post">, readonly Role[]> = {
  announcement: ["admin", "manager"],
  emergency: ["admin", "manager", "staff"],
};

/** @param buildingId where the person has lost a role; null: for the whole platform */
export async function withdrawScheduled(
  tx: Tx<"community">,
  person: PersonDoc,
  buildingId: string | null,
  actorId: string,
): Promise<void> {
  const scheduled = await posts(tx)
    .find({
      authorId: person._id,
      ...(buildingId !== null && { buildingId }),
      publishAt: { $exists: true },
      status: { $ne: "removed" },
    })
    .toArray();
  for (const before of scheduled) {
    const { kind } = before;
    const roles = rolesOf(person, before.buildingId);
    if (kind === "post" || WRITERS[kind].some((role) => roles.includes(role))) continue;
    const after = step(before, "removed", tx.now);
    await saveStep(tx, "post", before, after, actorId);
    await setPostTimer(tx, after);
  }
}
