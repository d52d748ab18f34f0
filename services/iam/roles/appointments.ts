/** Gives and takes roles, with all that follows. It is the same whichever route, event or invitation asks for it. */
import type { Tx } from "#backbone";
import type { IamDeps } from "../deps.ts";
import { endDeputies, endNamedBy, keepRole } from "../deputies/terms.ts";
import { dropInvitationsTo } from "../invitations/staff-invitations.ts";
import { isAdminGrant, type RoleChange, type UserDoc } from "../model.ts";
import { keepAnAdmin } from "../repository.ts";
import { changeRole } from "./change-role.ts";

type Appointment = Omit<RoleChange, "to" | "until">;

/** @returns undefined if nothing changes, or they no longer exist */
export async function appoint(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  appointment: Appointment,
): Promise<UserDoc | undefined> {
  const { role, buildingId } = appointment.grant;
  if (role === "manager" && buildingId !== null) await keepRole(tx, userId, buildingId);
  await dropInvitationsTo(tx, userId, buildingId, [role]);
  return changeRole(tx, deps, userId, { ...appointment, to: "granted" });
}

/** @returns false if they do not have the role @throws LastAdminError */
export async function dismiss(
  tx: Tx<"iam">,
  deps: IamDeps,
  userId: string,
  appointment: Appointment,
): Promise<boolean> {
  const { grant, actorId } = appointment;
  const { role, buildingId } = grant;
  const user = await changeRole(tx, deps, userId, { ...appointment, to: "revoked" });
  if (role === "manager" && buildingId !== null)
    await endDeputies(tx, deps, userId, buildingId, actorId);
  if (!user) return false;
  // An invitation to manage is an administrator's decision, which the end of a lower role does not undo.
  await dropInvitationsTo(tx, userId, buildingId, [role, "staff", "provider"]);
  if (isAdminGrant(grant)) {
    await keepAnAdmin(tx);
    await endNamedBy(tx, deps, user, actorId);
  }
  return true;
}
