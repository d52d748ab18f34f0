/** What is addressed to a unit belongs to those who lived there at that time. residency knows since when they do. */

import type { Call } from "#backbone";
import type { Actor } from "#shared/actor";
import { isAppError } from "#shared/domain/app-error-regenerator";

/** A verified residency. */
export interface Home {
  userId: string;
  buildingId: string;
  unitId: string;
  since: Date;
}

export async function homesOfPeople(
  call: Call,
  userIds: readonly string[],
): Promise<Home[]> {
  const { homes } = await call("residency.residentSince", { userIds: [...userIds] });
  return homes.map((home) => ({ ...home, since: new Date(home.since) }));
}

/** Only those that the caller's memberships confirm. @throws an error with status 503 if residency is unavailable */
export async function homesOf(call: Call, actor: Actor): Promise<Home[]> {
  if (actor.memberships.length === 0) return [];
  const homes = await homesOfPeople(call, [actor.userId]);
  return homes.filter(({ unitId }) =>
    actor.memberships.some((membership) => membership.unitId === unitId),
  );
}

/** Empty if residency is unavailable, so that what is addressed to everybody can still be read. */
export const homesOrNone = (call: Call, actor: Actor): Promise<Home[]> =>
  homesOf(call, actor).catch((error: unknown) =>
    isAppError(error) && error.status === 503 ? [] : Promise.reject(error),
  );

export const livedIn = (
  homes: readonly Home[],
  unitIds: readonly string[],
  at: Date,
): boolean => homes.some(({ unitId, since }) => since <= at && unitIds.includes(unitId));
