/** Builds actors, the descriptions of a caller that the gateway passes to a service. */
import { newId } from "#backbone/basics";
import type { Actor, Role } from "#shared/actor";

/** Returns a logged-in user without any role or residency. */
export const newUser = (): Actor => ({
  userId: newId(),
  sessionId: newId(),
  roles: [],
  memberships: [],
});

export const newActor = (role: Role, buildingId: string | null = null): Actor => ({
  ...newUser(),
  roles: [{ role, buildingId }],
});

export const newResident = (
  buildingId: string,
  unitId: string = newId(),
  relation = "owner",
): Actor => ({
  ...newActor("resident", buildingId),
  memberships: [{ buildingId, unitId, relation }],
});
