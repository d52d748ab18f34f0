/** Deletes an account. It disappears immediately; other services erase the person's data when they receive the event. */

import { type JobKind, type Tx, untilDone } from "#backbone";
import type { Registry } from "#backbone/contracts";
import { blankAnswersWith, erasePerson } from "#backbone/support";
import { avatars } from "../avatars/avatars.ts";
import { DELETE_AGAIN } from "../contract.ts";
import { deputies } from "../deputies/deputy.ts";
import { staffInvitations } from "../invitations/staff-invitations.ts";
import { isAdminGrant } from "../model.ts";
import { passkeys } from "../passkeys/passkeys.ts";
import { keepAnAdmin, sessions, users } from "../repository.ts";
import { FORGET_ADDRESS } from "./forget-address.ts";

/** @returns false if the account does not exist */
export async function deleteAccount(
  tx: Tx<"iam">,
  registry: Registry,
  userId: string,
): Promise<boolean> {
  const user = await users(tx).findOne({ _id: userId });
  if (!user) return false;
  await users(tx).deleteOne({ _id: userId });
  if (user.roles.some(isAdminGrant)) await keepAnAdmin(tx);
  await sessions(tx).deleteMany({ userId });
  await avatars(tx).deleteOne({ _id: userId });
  await passkeys(tx).deleteMany({ userId });
  await staffInvitations(tx).deleteMany({
    $or: [{ email: user.email }, { invitedBy: userId }],
  });
  const version = user.version + 1;
  await deputies(tx).deleteMany({ userId });
  // They remain until the end of their time, because the buildings now need them.
  await deputies(tx).updateMany({ namedById: userId }, { $set: { namedById: null } });
  await erasePerson(tx, registry, userId);
  await blankAnswersWith(tx, userId, [user.email]);
  await tx.schedule({
    kind: FORGET_ADDRESS,
    key: userId,
    data: { email: user.email, account: { userId, displayName: user.displayName } },
  });
  tx.publish(
    "user.deleted",
    { userId, version },
    { aggregateId: userId, aggregateVersion: version },
  );
  return true;
}

/** Scheduled by a restore, because a backup contains accounts that have been deleted since. */
export const deleteAgain: JobKind<"iam", { userId: string }> = {
  kind: DELETE_AGAIN,
  run:
    async ({ data: { userId } }, { registry }) =>
    async (tx) =>
      void (await deleteAccount(tx, registry, userId)),
  ...untilDone,
};
