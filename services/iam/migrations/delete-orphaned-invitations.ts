import type { Db } from "mongodb";
import { isManagerOf } from "#shared/actor";
import { staffInvitations } from "../invitations/staff-invitations.ts";
import { users } from "../repository.ts";

/**
 * A migration that deletes invitations whose sender no longer manages the building or has deleted their account. Only
 * data of earlier releases contain such invitations.
 */
export async function deleteOrphanedInvitations(db: Db): Promise<void> {
  for await (const { _id, invitedBy, buildingId } of staffInvitations(db).find()) {
    const inviter = await users(db).findOne({ _id: invitedBy });
    if (!inviter || !isManagerOf(inviter, buildingId))
      await staffInvitations(db).deleteOne({ _id, invitedBy });
  }
}
