/** Deletes an account. It disappears immediately; other services erase the person's data when they receive the event. */

import { type JobKind, type Tx, untilDone } from "#backbone";
import type { Registry } from "#backbone/contracts";
import { blankAnswersWith, erasePerson } from "#backbone/support";
import { AVATARS, type AvatarDoc } from "../avatars/avatars.ts";
import { DELETE_AGAIN } from "../contract.ts";
import { DEPUTIES, type DeputyDoc } from "../deputies/deputy.ts";
import {
  STAFF_INVITATIONS,
  type StaffInvitationDoc,
} from "../invitations/staff-invitations.ts";
import { isAdminGrant, type SessionDoc, type UserDoc } from "../model.ts";
import type { PasskeyDoc } from "../passkeys/passkeys.ts";
import { keepAnAdmin } from "../repository.ts";
import { FORGET_ADDRESS } from "./forget-address.ts";

/** @returns false if the account does not exist */
export async function deleteAccount(
  tx: Tx<"iam">,
  registry: Registry,
  userId: string,
): Promise<boolean> {
  const users = tx.collection<UserDoc>("users");
  const user = await users.findOne({ _id: userId });
  if (!user) return false;
  await users.deleteOne({ _id: userId });
  if (user.roles.some(isAdminGrant)) await keepAnAdmin(tx);
  await tx.collection<SessionDoc>("sessions").deleteMany({ userId });
  await tx.collection<AvatarDoc>(AVATARS).deleteOne({ _id: userId });
  await tx.collection<PasskeyDoc>("passkeys").deleteMany({ userId });
  await tx
    .collection<StaffInvitationDoc>(STAFF_INVITATIONS)
    .deleteMany({ $or: [{ email: user.email }, { invitedBy: userId }] });
  const version = user.version + 1;
  const deputies = tx.collection<DeputyDoc>(DEPUTIES);
  await deputies.deleteMany({ userId });
  // They remain until the end of their time, because the buildings now need them.
  await deputies.updateMany({ namedById: userId }, { $set: { namedById: null } });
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
