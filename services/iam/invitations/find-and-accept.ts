/**
 * Finds and accepts the two types of invitation. An invitation to live in a unit is stored by the residency service. An
 * invitation to work for a building is stored by this service.
 */

import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { UnavailableError } from "#backbone/basics";
import type { IamDeps } from "../deps.ts";
import { InvitationInvalidError, OwnRoleError } from "../errors.ts";
import { buildRoleGrant } from "../model.ts";
import { appoint } from "../roles/appointments.ts";
import { staffInvitations } from "./staff-invitations.ts";

export interface InvitationDetails {
  email: string;
  name: string | null;
  unitName: string | null;
  buildingName: string;
  role: string | null;
  expiresAt: string;
  /** The id of the user who has accepted the invitation, or null if nobody has. */
  acceptedBy: string | null;
}
export interface AcceptResult {
  buildingId: string;
  residencyId: string | null;
  unitId: string | null;
  status: string | null;
  role: string | null;
}
interface LookupContext {
  db: Db;
  call: Call;
  now: Date;
}

/**
 * Looks for a staff invitation with this id, and then for an invitation to a unit.
 * @returns null if there is no valid invitation with this id
 */
export async function findInvitation(
  { db, call, now }: LookupContext,
  id: string,
): Promise<InvitationDetails | null> {
  const staffInvitation = await staffInvitations(db).findOne({
    _id: id,
    expiresAt: { $gt: now },
  });
  if (!staffInvitation) {
    const { invitation } = await call("residency.showInvitation", { id });
    return invitation && { ...invitation, role: null };
  }
  const { name } = await call("residency.buildingName", {
    id: staffInvitation.buildingId,
  });
  if (name === null) throw new UnavailableError("The building is currently unavailable.");
  const { email, role, expiresAt } = staffInvitation;
  const locationFields = { unitName: null, buildingName: name };
  return {
    email,
    name: null,
    ...locationFields,
    role,
    expiresAt: expiresAt.toISOString(),
    acceptedBy: null,
  };
}

/**
 * Asks the residency service to give the user a residency in the unit that they were invited to.
 * @throws InvitationInvalidError
 */
export async function acceptUnitInvitation(
  call: Call,
  id: string,
  userId: string,
): Promise<AcceptResult> {
  const { residency } = await call("residency.acceptInvitation", { id, userId });
  if (!residency) throw new InvitationInvalidError();
  const { id: residencyId, unitId, buildingId, status } = residency;
  return { buildingId, residencyId, unitId, status, role: null };
}

/**
 * Grants the user the role that they were invited to, and deletes the invitation so that it works only once.
 * @throws InvitationInvalidError, OwnRoleError
 */
export async function acceptStaffInvitation(
  tx: Tx<"iam">,
  deps: IamDeps,
  id: string,
  userId: string,
): Promise<AcceptResult> {
  const invitations = staffInvitations(tx);
  const invitation = await invitations.findOne({ _id: id });
  if (!invitation) throw new InvitationInvalidError();
  // The sender may not accept their own invitation. Otherwise they could give themselves a role by changing their
  // account's e-mail address to the invited one.
  if (invitation.invitedBy === userId) throw new OwnRoleError();
  await invitations.deleteOne({ _id: id });
  const { buildingId, role, invitedBy } = invitation;
  await appoint(tx, deps, userId, {
    grant: buildRoleGrant(role, buildingId),
    actorId: invitedBy,
  });
  return { buildingId, residencyId: null, unitId: null, status: null, role };
}
