/** Invitations to work for a building. They are deleted when accepted or withdrawn; only the event remains. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_MS, ForbiddenError, NotFoundError } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf, type Role } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import type { UserDoc } from "../model.ts";
import { users } from "../repository.ts";
import { StaffInvitationSchema } from "../roles/contract.ts";

export interface StaffInvitationDoc {
  _id: string;
  buildingId: string;
  /** In canonical form. */
  email: string;
  role: "staff" | "provider" | "manager";
  invitedBy: string;
  sentAt: Date;
  /** Used by the TTL index. */
  expiresAt: Date;
}

export const staffInvitations =
  declareCollection<StaffInvitationDoc>("staff_invitations");

export const STAFF_INVITATION_LIFE_MS = 14 * DAY_MS;
export const AGAIN_AFTER_MS = DAY_MS;

export const viewStaffInvitation = viewOf(StaffInvitationSchema);

/** @throws NotFoundError */
export function checkManages(actor: Actor, buildingId: string): void {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
}

type Invited = Pick<StaffInvitationDoc, "role" | "buildingId">;

const mayInvite = (
  inviter: Pick<Actor, "roles">,
  { role, buildingId }: Invited,
): boolean => (role === "manager" ? isAdmin(inviter) : isManagerOf(inviter, buildingId));

/** Also for replacing or withdrawing an invitation. @throws ForbiddenError */
export function checkMayInvite(actor: Actor, invited: Invited): void {
  if (!mayInvite(actor, invited))
    throw new ForbiddenError("Only administrators decide who is invited as a manager.");
}

/** Restricted to people in the manager's buildings, so that managers can't look up others by id. @throws NotFoundError */
export async function findKnown(
  tx: Tx<"iam">,
  manager: Actor,
  userId: string,
): Promise<UserDoc> {
  const user = await users(tx).findOne({ _id: userId });
  const isKnown = [...(user?.roles ?? []), ...(user?.residencies ?? [])].some(
    ({ buildingId }) => buildingId !== null && isManagerOf(manager, buildingId),
  );
  if (!user || !(isKnown || isAdmin(manager)))
    throw new NotFoundError("A person with this userId in your buildings");
  return user;
}

/** Call it after revoking a role. It ends the invitations that the person could not send without that role. */
export async function endInvitations(tx: Tx<"iam">, inviter: UserDoc): Promise<void> {
  const invitations = staffInvitations(tx);
  const sent = await invitations.find({ invitedBy: inviter._id }).toArray();
  const ended = sent.filter((invitation) => !mayInvite(inviter, invitation));
  if (ended.length > 0)
    await invitations.deleteMany({ _id: { $in: ended.map(({ _id }) => _id) } });
}

/** An invitation that a later decision has overtaken must not give a role. */
export async function dropInvitationsTo(
  tx: Tx<"iam">,
  userId: string,
  buildingId: string | null,
  roles: readonly Role[],
): Promise<void> {
  if (buildingId === null) return;
  const user = await users(tx).findOne({ _id: userId });
  const overtaken: object = { buildingId, email: user?.email, role: { $in: roles } };
  if (user) await staffInvitations(tx).deleteMany(overtaken);
}

/** Migration: earlier versions kept the invitations of people who had lost the role or deleted their account. */
export async function dropUnbackedInvitations(db: Db): Promise<void> {
  for await (const { _id, invitedBy, buildingId } of staffInvitations(db).find()) {
    const inviter = await users(db).findOne({ _id: invitedBy });
    if (!inviter || !isManagerOf(inviter, buildingId))
      await staffInvitations(db).deleteOne({ _id, invitedBy });
  }
}
