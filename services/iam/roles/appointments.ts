/**
 * Grants and revokes roles, and updates the deputies and invitations that depend on them. The routes for roles, the
 * event handlers and the invitations share these functions, so their role changes have the same effects.
 */
import type { Tx } from "#backbone";
import type { Role } from "#shared/actor";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { BuildingRetiredError } from "#shared/domain/errors";
import type { IamDeps } from "../deps.ts";
import { deputies } from "../deputies/deputy.ts";
import {
  cancelRoleRevocation,
  endDeputies,
  endDeputiesOfFormerAdmin,
} from "../deputies/terms.ts";
import { endUntrustedTerms } from "../deputies/trust.ts";
import { deleteInvitationsToUser } from "../invitations/staff-invitations.ts";
import { isAdminGrant, type RoleChange, type UserDoc } from "../model.ts";
import { checkAdminRemains, users } from "../repository.ts";
import { changeRole } from "./change-role.ts";

type Appointment = Omit<RoleChange, "to" | "until">;

/** The roles that end when their building is retired. */
export const WORKER_ROLES: readonly Role[] = ["staff", "provider"];

/**
 * Grants a role permanently, and deletes the user's open invitation to that role.
 * @returns the updated user, or undefined if nothing changed or the account does not exist
 * @throws BuildingRetiredError
 */
export async function appoint(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  appointment: Appointment,
): Promise<UserDoc | undefined> {
  const { role, buildingId } = appointment.grant;
  // The shared check lets a write through while the residency service is down, and this role would outlast that time.
  if (
    WORKER_ROLES.includes(role) &&
    (await loadRetiredIds(tx)).includes(buildingId ?? "")
  ) {
    // An admission arrives as an event, so there is no caller to reject.
    if (appointment.followsAdmission) return undefined;
    throw new BuildingRetiredError();
  }
  if (role === "manager" && buildingId !== null)
    await cancelRoleRevocation(tx, userId, buildingId);
  await deleteInvitationsToUser(tx, userId, buildingId, [role]);
  return changeRole(tx, deps, userId, { ...appointment, to: "granted" });
}

/**
 * Revokes a role, and ends the deputies' terms and the invitations that depended on it.
 * @returns false if the user does not have the role
 * @throws LastAdminError
 */
export async function dismiss(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  appointment: Appointment,
): Promise<boolean> {
  const { grant, actorId } = appointment;
  const { role, buildingId } = grant;
  // Taking a deputy's role away ends the term only in that building, because the person loses no job.
  const isJob =
    role !== "manager" ||
    !(await deputies(tx).findOne({ userId, granted: buildingId ?? "" }));
  const user = await changeRole(tx, deps, userId, { ...appointment, to: "revoked" });
  if (role === "manager" && buildingId !== null)
    await endDeputies(tx, deps, userId, buildingId, actorId);
  if (!user) return false;
  if (isJob) await endUntrustedTerms(tx, deps, { userId, buildingId, actorId });
  // An administrator's invitation to become a manager is kept only while the user has another role in the building.
  const isStaying = await users(tx).findOne({
    _id: userId,
    "roles.buildingId": buildingId,
  });
  await deleteInvitationsToUser(tx, userId, buildingId, [
    isStaying ? role : "manager",
    ...WORKER_ROLES,
  ]);
  if (isAdminGrant(grant)) {
    await checkAdminRemains(tx);
    await endDeputiesOfFormerAdmin(tx, deps, user, actorId);
  }
  return true;
}
