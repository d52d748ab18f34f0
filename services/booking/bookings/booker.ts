/** Determines for whom a booking is made: the caller, or a resident chosen by staff. */

import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { NotAResidentError, OnlyStaffBookForOthersError } from "../errors.ts";
import { type Booker, bookerOf } from "../model.ts";

interface Caller {
  actor: Actor;
  call: Call;
}

/**
 * @param userId undefined: the caller
 * @throws OnlyStaffBookForOthersError, NotAResidentError, NotFoundError (the caller has moved out)
 */
export async function bookerFor(
  { actor, call }: Caller,
  buildingId: string,
  userId?: string,
): Promise<Booker> {
  if (userId !== undefined && userId !== actor.userId)
    return residentFor({ actor, call }, buildingId, userId);
  const booker = bookerOf(actor, buildingId);
  if (booker.staff || booker.unitId === null) return booker;
  // Asks residency, because the event about a move may not have arrived yet.
  const { unitIds } = await call("residency.homes", { userId: actor.userId, buildingId });
  if (!unitIds.includes(booker.unitId)) throw new NotFoundError("The resource");
  return booker;
}

/** The resident's quota and price apply; approval is implied. */
async function residentFor(
  { actor, call }: Caller,
  buildingId: string,
  userId: string,
): Promise<Booker> {
  if (!isStaffOf(actor, buildingId)) throw new OnlyStaffBookForOthersError();
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  const [unitId] = unitIds;
  if (unitId === undefined) throw new NotAResidentError();
  return { userId, unitId, staff: false, approved: true, bookedBy: actor.userId };
}
