/** Determines for whom a booking is made: the caller, or a resident chosen by staff. */

import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { NotAResidentError, OnlyStaffBookForOthersError } from "../errors.ts";
import { type Booker, toBooker } from "../model.ts";

interface Caller {
  actor: Actor;
  call: Call;
}

/**
 * Returns the person for whom the booking is made, after checking that they may book in the building.
 * @param userId the resident for whom a member of staff books; undefined if the caller books for themselves
 * @throws OnlyStaffBookForOthersError, NotAResidentError
 * @throws NotFoundError if the caller has moved out
 */
export async function resolveBooker(
  { actor, call }: Caller,
  buildingId: string,
  userId?: string,
): Promise<Booker> {
  if (userId !== undefined && userId !== actor.userId)
    return resolveResidentBooker({ actor, call }, buildingId, userId);
  const booker = toBooker(actor, buildingId);
  if (booker.isStaff || booker.unitId === null) return booker;
  // Ask the residency service whether the caller still lives there. The memberships in `actor` are a copy, which may
  // not yet show that the caller has moved out.
  const { unitIds } = await call("residency.homes", { userId: actor.userId, buildingId });
  if (!unitIds.includes(booker.unitId)) throw new NotFoundError("The resource");
  return booker;
}

/**
 * Returns the booker for a booking that staff make for a resident. The resident's quota and the normal price apply, but
 * the booking needs no approval.
 */
async function resolveResidentBooker(
  { actor, call }: Caller,
  buildingId: string,
  userId: string,
): Promise<Booker> {
  if (!isStaffOf(actor, buildingId)) throw new OnlyStaffBookForOthersError();
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  const [unitId] = unitIds;
  if (unitId === undefined) throw new NotAResidentError();
  return { userId, unitId, isStaff: false, isPreApproved: true, bookedBy: actor.userId };
}
