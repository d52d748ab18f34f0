/** A mailed token can invite to a unit (stored by residency), or to work for a building (stored here). */

import type { Db } from "mongodb";
import type { Call, Tx } from "#backbone";
import { UnavailableError } from "#backbone/basics";
import type { IamDeps } from "../deps.ts";
import { InvitationInvalidError, OwnRoleError } from "../errors.ts";
import { roleGrant } from "../model.ts";
import { appoint } from "../roles/appointments.ts";
import { staffInvitations } from "./staff-invitations.ts";

export interface Opened {
  email: string;
  name: string | null;
  unitName: string | null;
  buildingName: string;
  role: string | null;
  expiresAt: string;
  /** Who has accepted it. */
  acceptedBy: string | null;
}
export interface Accepted {
  buildingId: string;
  residencyId: string | null;
  unitId: string | null;
  status: string | null;
  role: string | null;
}
interface Asking {
  db: Db;
  call: Call;
  now: Date;
}

/** @returns null if it is no longer valid */
export async function openInvitation(
  { db, call, now }: Asking,
  id: string,
): Promise<Opened | null> {
  const work = await staffInvitations(db).findOne({ _id: id, expiresAt: { $gt: now } });
  if (!work) {
    const { invitation } = await call("residency.showInvitation", { id });
    return invitation && { ...invitation, role: null };
  }
  const { name } = await call("residency.buildingName", { id: work.buildingId });
  if (name === null) throw new UnavailableError("The building is currently unavailable.");
  const { email, role, expiresAt } = work;
  const place = { unitName: null, buildingName: name };
  return {
    email,
    name: null,
    ...place,
    role,
    expiresAt: expiresAt.toISOString(),
    acceptedBy: null,
  };
}

/** @throws InvitationInvalidError */
export async function takeHome(
  call: Call,
  id: string,
  userId: string,
): Promise<Accepted> {
  const { residency } = await call("residency.acceptInvitation", { id, userId });
  if (!residency) throw new InvitationInvalidError();
  const { id: residencyId, unitId, buildingId, status } = residency;
  return { buildingId, residencyId, unitId, status, role: null };
}

/** Deleted when the role is granted, so it works once. @throws InvitationInvalidError, OwnRoleError */
export async function takeWork(
  tx: Tx<"iam">,
  deps: IamDeps,
  id: string,
  userId: string,
): Promise<Accepted> {
  const invitations = staffInvitations(tx);
  const found = await invitations.findOne({ _id: id });
  if (!found) throw new InvitationInvalidError();
  // They may have moved their account to the invited address.
  if (found.invitedBy === userId) throw new OwnRoleError();
  await invitations.deleteOne({ _id: id });
  const { buildingId, role, invitedBy } = found;
  await appoint(tx, deps, userId, {
    grant: roleGrant(role, buildingId),
    actorId: invitedBy,
  });
  return { buildingId, residencyId: null, unitId: null, status: null, role };
}
