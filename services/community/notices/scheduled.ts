/** Withdraws a scheduled announcement or emergency when its author loses the role that is needed to write it. */

import type { Tx } from "#backbone";
import type { Role } from "#shared/actor";
import { withStatus } from "../model.ts";
import { saveStatusChange } from "../moderation/case-changes.ts";
import { listRoles, type PersonDoc } from "../people/people.ts";
import { posts } from "../repository.ts";
import type { PostKind } from "../texts/content.ts";
import { setPostTimer } from "./post-timers.ts";

const ALLOWED_ROLES: Record<Exclude<PostKind, "post">, readonly Role[]> = {
  announcement: ["admin", "manager"],
  emergency: ["admin", "manager", "staff"],
};

/**
 * Removes the person's scheduled announcements and emergencies that their remaining roles don't allow.
 * @param buildingId the building in which the person has lost a role, or null for a platform-wide role
 */
export async function withdrawScheduled(
  tx: Tx<"community">,
  person: PersonDoc,
  buildingId: string | null,
  actorId: string,
): Promise<void> {
  const scheduledPosts = await posts(tx)
    .find({
      authorId: person._id,
      ...(buildingId !== null && { buildingId }),
      publishAt: { $exists: true },
      status: { $ne: "removed" },
    })
    .toArray();
  for (const before of scheduledPosts) {
    const { kind } = before;
    const roles = listRoles(person, before.buildingId);
    if (kind === "post" || ALLOWED_ROLES[kind].some((role) => roles.includes(role)))
      continue;
    const after = withStatus(before, "removed", tx.now);
    await saveStatusChange(tx, "post", before, after, actorId);
    await setPostTimer(tx, after);
  }
}
