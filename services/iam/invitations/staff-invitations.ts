/**
 * Stores invitations to work for a building. An invitation is deleted when it is accepted or withdrawn, so the event
 * log is its only lasting record.
 */
import type { Tx } from "#backbone";
import { DAY_MS, ForbiddenError, NotFoundError, newId } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf, type Role } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import type { UserDoc } from "../model.ts";
import { users } from "../repository.ts";
import { StaffInvitationSchema } from "../roles/contract.ts";

export interface StaffInvitationDoc {
  _id: string;
  buildingId: string;
  /** The invited address, in canonical form (lower case). */
  email: string;
  role: "staff" | "provider" | "manager";
  invitedBy: string;
  sentAt: Date;
  /** True if the sender has stopped managing the building. No link exists for such an invitation. */
  isLapsed?: boolean;
  /** A TTL index deletes the invitation at this time. */
  expiresAt: Date;
}

export const staffInvitations =
  declareCollection<StaffInvitationDoc>("staff_invitations");

export const STAFF_INVITATION_TTL_MS = 14 * DAY_MS;
export const MIN_RESEND_INTERVAL_MS = DAY_MS;

export const viewStaffInvitation = viewOf(
  StaffInvitationSchema,
  (doc: StaffInvitationDoc) => ({
    isLapsed: doc.isLapsed ?? false,
  }),
);

/**
 * Checks that the actor manages the building.
 * @throws NotFoundError otherwise, which does not reveal whether the building exists
 */
export function checkManages(actor: Actor, buildingId: string): void {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
}

type InvitedRole = Pick<StaffInvitationDoc, "role" | "buildingId">;

export const mayInvite = (
  inviter: Pick<Actor, "roles">,
  { role, buildingId }: InvitedRole,
): boolean => (role === "manager" ? isAdmin(inviter) : isManagerOf(inviter, buildingId));

/**
 * Checks that the actor may send, replace or withdraw an invitation for this role. Only administrators may invite
 * managers.
 * @throws ForbiddenError
 */
export function checkMayInvite(actor: Actor, invitedRole: InvitedRole): void {
  if (!mayInvite(actor, invitedRole))
    throw new ForbiddenError("Only administrators decide who is invited as a manager.");
}

/**
 * Loads a user who has a role, or a current or former residency, in one of the manager's buildings. The restriction
 * keeps managers from looking up strangers by id, and does not apply to administrators.
 * @throws NotFoundError
 */
export async function loadManagedUser(
  tx: Tx<"iam">,
  manager: Actor,
  userId: string,
): Promise<UserDoc> {
  const user = await users(tx).findOne({ _id: userId });
  const isInManagedBuilding = [...(user?.roles ?? []), ...(user?.residencies ?? [])].some(
    ({ buildingId }) => buildingId !== null && isManagerOf(manager, buildingId),
  );
  if (!user || !(isInManagedBuilding || isAdmin(manager)))
    throw new NotFoundError("A person with this userId in your buildings");
  return user;
}

/**
 * Ends the staff invitations that this user has sent, if the user's current roles no longer allow sending them. Call it
 * after revoking one of the user's roles. Each gets a new id, which invalidates its link, and stays as a reminder for
 * the other managers.
 */
export async function endUnauthorizedInvitations(
  tx: Tx<"iam">,
  inviter: UserDoc,
): Promise<void> {
  const invitations = staffInvitations(tx);
  const openFilter = { invitedBy: inviter._id, isLapsed: { $ne: true } };
  for (const invitation of await invitations.find(openFilter).toArray()) {
    if (mayInvite(inviter, invitation)) continue;
    await invitations.deleteOne({ _id: invitation._id });
    await invitations.insertOne({ ...invitation, _id: newId(), isLapsed: true });
    const { buildingId } = invitation;
    tx.publish("staff_invitation.lapsed", { buildingId, formerManagerId: inviter._id });
  }
}

/**
 * Deletes the open staff invitation that was sent to this user for the building, if it offers one of these roles. Call
 * it after granting or revoking a role, so that the user can't undo that decision by accepting an older invitation.
 */
export async function deleteInvitationsToUser(
  tx: Tx<"iam">,
  userId: string,
  buildingId: string | null,
  roles: readonly Role[],
): Promise<void> {
  if (buildingId === null) return;
  const user = await users(tx).findOne({ _id: userId });
  const filter: object = { buildingId, email: user?.email, role: { $in: roles } };
  if (user) await staffInvitations(tx).deleteMany(filter);
}
