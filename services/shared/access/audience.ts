/** The people whom an event concerns, as keys that are stored with it and used for lookups. */
import { type Actor, buildingsOf, isAdmin, staffBuildingsOf } from "#shared/actor";

export interface Audience {
  /** `user:<id>`, `staff:<building>`, `admin`. */
  audience: string[];
  /** Only people who still belong to this building may see it. */
  within: string | null;
}

/** What a person may see with their current rights. */
export interface Hearing {
  /** The audience keys that apply to them. */
  keys: readonly string[];
  buildings: readonly string[] | "all";
}

export const hearingOf = (actor: Actor): Hearing => ({
  keys: [
    `user:${actor.userId}`,
    ...new Set(staffBuildingsOf(actor).map((id) => `staff:${id}`)),
    ...(isAdmin(actor) ? ["admin"] : []),
  ],
  buildings: buildingsOf(actor, "visit"),
});

export const mayHear = ({ keys, buildings }: Hearing, { audience, within }: Audience) =>
  audience.some((key) => keys.includes(key)) &&
  (within === null || buildings === "all" || buildings.includes(within));
