/**
 * Finds out since when people have lived in their units (flats), by asking the residency service. The dates are needed
 * because a post or document that is addressed to a unit is meant only for the people who lived there at that time.
 */

import type { Call } from "#backbone";
import type { Actor } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";

/** A unit in which a user is verified to live, with the time since which they have lived there. */
export interface Home {
  userId: string;
  buildingId: string;
  unitId: string;
  since: Date;
}

export async function loadHomesOfPeople(
  call: Call,
  userIds: readonly string[],
): Promise<Home[]> {
  const { homes } = await call("residency.residentSince", { userIds: [...userIds] });
  return homes.map((home) => ({ ...home, since: new Date(home.since) }));
}

/**
 * Returns the units in which the caller lives, each with the time since which they have lived there. Units that are not
 * in the caller's `actor.memberships` are left out.
 * @throws an error with status 503 if the residency service is unavailable
 */
export async function loadHomes(call: Call, actor: Actor): Promise<Home[]> {
  if (actor.memberships.length === 0) return [];
  const homes = await loadHomesOfPeople(call, [actor.userId]);
  return homes.filter(({ unitId }) =>
    actor.memberships.some((membership) => membership.unitId === unitId),
  );
}

/**
 * Returns the caller's homes, or an empty list if the residency service is unavailable. During such an outage, the
 * caller can then still read the content that is addressed to the whole building.
 */
export const loadHomesOrEmpty = (call: Call, actor: Actor): Promise<Home[]> =>
  loadHomes(call, actor).catch((error: unknown) =>
    isAppError(error) && error.status === 503 ? [] : Promise.reject(error),
  );

/**
 * Returns whether the person already lived in one of the units (`unitIds`) at `time`.
 * @param homes the units in which the person lives now
 */
export const hasLivedIn = (
  homes: readonly Home[],
  unitIds: readonly string[],
  time: Date,
): boolean =>
  homes.some(
    ({ unitId, since: movedInAt }) => movedInAt <= time && unitIds.includes(unitId),
  );
