/**
 * Decides who may see an event. Each event is stored with keys that name its audience, such as `user:<id>`, so that a
 * query can find the events for one person.
 */
import { type Actor, buildingsOf, isAdmin, staffBuildingsOf } from "#shared/actor";

export interface Audience {
  /** The keys of the people who may see the event: `user:<id>`, `staff:<building id>` or `admin`. */
  audience: string[];
  /**
   * The id of the building to which the event is restricted, or null. If it is set, a person in `audience` sees the
   * event only while they have access to that building.
   */
  within: string | null;
}

/** Describes which events a person may see with their current rights. */
export interface AudienceAccess {
  /** The audience keys that apply to the person, such as `user:<id>` and `staff:<building id>`. */
  keys: readonly string[];
  buildings: readonly string[] | "all";
}

export const getAudienceAccess = (actor: Actor): AudienceAccess => ({
  keys: [
    `user:${actor.userId}`,
    ...new Set(staffBuildingsOf(actor).map((id) => `staff:${id}`)),
    ...(isAdmin(actor) ? ["admin"] : []),
  ],
  buildings: buildingsOf(actor, "visit"),
});

export const isInAudience = (
  { keys, buildings }: AudienceAccess,
  { audience, within: requiredBuildingId }: Audience,
) =>
  audience.some((key) => keys.includes(key)) &&
  (requiredBuildingId === null ||
    buildings === "all" ||
    buildings.includes(requiredBuildingId));
