/**
 * Deletes a user account. The account is gone at once, and the other services erase the user's data when they receive
 * `user.deleted`.
 */

import { type JobKind, type Tx, untilDone } from "#backbone";
import type { Registry } from "#backbone/contracts";
import { blankAnswersWith, erasePerson } from "#backbone/support";
import { avatars } from "../avatars/avatars.ts";
import { DELETE_AGAIN_JOB } from "../contract.ts";
import { deputies } from "../deputies/deputy.ts";
import { staffInvitations } from "../invitations/staff-invitations.ts";
import { isAdminGrant } from "../model.ts";
import { passkeys } from "../passkeys/passkeys.ts";
import { checkAdminRemains, sessions, users } from "../repository.ts";
import { FORGET_ADDRESS_JOB } from "./forget-address.ts";

/**
 * Deletes the account with its sessions, picture, passkeys and invitations, and publishes `user.deleted`.
 * @returns false if the account does not exist
 */
export async function deleteAccount(
  tx: Tx<"iam">,
  registry: Registry,
  userId: string,
  requestedBy?: "owner" | "administrator",
): Promise<boolean> {
  const user = await users(tx).findOne({ _id: userId });
  if (!user) return false;
  await users(tx).deleteOne({ _id: userId });
  if (user.roles.some(isAdminGrant)) await checkAdminRemains(tx);
  await sessions(tx).deleteMany({ userId });
  await avatars(tx).deleteOne({ _id: userId });
  await passkeys(tx).deleteMany({ userId });
  await staffInvitations(tx).deleteMany({
    $or: [{ email: user.email }, { invitedBy: userId }],
  });
  const version = user.version + 1;
  await deputies(tx).deleteMany({ userId });
  // If this user was a manager, the deputies (temporary managers) whom they appointed keep their role until their term
  // ends, because the buildings still need a manager. Only the reference to the appointer is cleared.
  await deputies(tx).updateMany({ namedById: userId }, { $set: { namedById: null } });
  await erasePerson(tx, registry, userId);
  await blankAnswersWith(tx, userId, [user.email]);
  await tx.schedule({
    kind: FORGET_ADDRESS_JOB,
    key: userId,
    data: { email: user.email, account: { userId, displayName: user.displayName } },
  });
  tx.publish(
    "user.deleted",
    { userId, version, ...(user.emailVerifiedAt && requestedBy && { requestedBy }) },
    { aggregateId: userId, aggregateVersion: version },
  );
  return true;
}

/**
 * The job that deletes an account a second time. Restoring a backup schedules it, because the backup brings back
 * accounts that were deleted after it was made.
 */
export const deleteAgainJob: JobKind<"iam", { userId: string }> = {
  kind: DELETE_AGAIN_JOB,
  run:
    async ({ data: { userId } }, { registry }) =>
    async (tx) => {
      // The deletion is recorded even if this backup lacks the account, because a later backup may still be restored.
      if (!(await deleteAccount(tx, registry, userId)))
        await erasePerson(tx, registry, userId);
    },
  ...untilDone,
};
