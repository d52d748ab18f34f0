/** Decides who can see a post, for a single post and as a query filter. Both must give the same result. */

import type { Filter } from "mongodb";
import { type Home, livedIn } from "#shared/access/homes";
import { can, type Facts, listBuildings } from "#shared/access/rights";
import { type Actor, hasRole, isAdmin, isManagerOf, isResidentOf } from "#shared/actor";
import { unitKey } from "#shared/text/name-key";
import {
  AudienceNotForKindError,
  AudienceUnnamedError,
  PublicNotForAllError,
} from "../errors.ts";
import type { Audience, AudienceRole, Place, PostDoc, PostKind } from "./content.ts";

export type { Audience, AudienceRole, Place } from "./content.ts";

export type AudienceParams = {
  type: Audience["type"] | "floor";
  unitIds?: string[];
  roles?: AudienceRole[];
} & Place;

/** @throws AudienceUnnamedError, AudienceNotForKindError (emergencies are for everybody) */
export function audienceOf(asked: AudienceParams | undefined, kind: PostKind): Audience {
  const {
    type,
    unitIds = [],
    roles = [],
    floors = [],
    sections = [],
  } = asked ?? { type: "building" };
  if (kind === "emergency" && type !== "building") throw new AudienceNotForKindError();
  if (type === "floor") {
    if (floors.length + sections.length === 0) throw new AudienceUnnamedError("floors");
    const place = {
      ...(floors.length > 0 && { floors }),
      ...(sections.length > 0 && { sections }),
    };
    // residency determines the units.
    return { type: "unit", unitIds: [], roles: [], ...place };
  }
  if (type === "unit" && unitIds.length === 0) throw new AudienceUnnamedError("unitIds");
  if (type === "role" && roles.length === 0) throw new AudienceUnnamedError("roles");
  return {
    type,
    unitIds: type === "unit" ? unitIds : [],
    roles: type === "role" ? roles : [],
  };
}

/** Compares whole numbers and words: `A 1` matches `a 1.03`, but not `A 10`. */
function beginsWith(name: string, section: string): boolean {
  const [whole, part] = [unitKey(name), unitKey(section)];
  const border = part.slice(-1) + whole.charAt(part.length);
  return whole.startsWith(part) && !/\d\d|\p{L}\p{L}/u.test(border);
}

/** Matches one of the floors and one of the sections, if they are given. */
export const liesIn =
  ({ floors, sections }: Place) =>
  ({ name, floor }: { name: string; floor: number | null }): boolean =>
    (!floors || (floor !== null && floors.includes(floor))) &&
    (!sections || sections.some((section) => beginsWith(name, section)));

/** Emergencies are public by default. @throws PublicNotForAllError */
export function isPublic(
  asked: boolean | undefined,
  kind: PostKind,
  audience: Audience,
): boolean {
  const wanted = asked ?? kind === "emergency";
  if (wanted && (kind === "post" || audience.type !== "building"))
    throw new PublicNotForAllError();
  return wanted;
}

const AUDIENCE_ROLES: readonly AudienceRole[] = ["staff", "manager", "provider"];
const rolesIn = (actor: Facts, buildingId: string): AudienceRole[] => [
  ...(isResidentOf(actor, buildingId) ? (["resident"] as const) : []),
  ...AUDIENCE_ROLES.filter((role) => hasRole(actor, buildingId, [role])),
];

/** A person with access. `waiting`: buildings in which their claim is not verified yet. */
export interface Viewer {
  actor: Actor;
  waiting: readonly string[];
  homes: readonly Home[];
}

type Seen = Pick<
  PostDoc,
  "authorId" | "buildingId" | "audience" | "public" | "status" | "publishedAt"
>;

/**
 * Managers see everything, authors their own posts, and others visible posts addressed to them. A post to a unit is
 * addressed to those who lived there when it was published.
 */
export function canSee(
  {
    actor,
    waiting,
    homes,
  }: Omit<Viewer, "actor"> & { actor: Facts & { userId: string } },
  post: Seen,
): boolean {
  const { buildingId, audience, status } = post;
  if (isManagerOf(actor, buildingId)) return true;
  const roles = rolesIn(actor, buildingId);
  if (roles.length > 0 && post.authorId === actor.userId) return true;
  if (status === "hidden") return false;
  if (post.public && waiting.includes(buildingId)) return true;
  if (audience.type === "building") return can(actor, "community", buildingId);
  if (audience.type === "unit") return livedIn(homes, audience.unitIds, post.publishedAt);
  return audience.roles.some((role) => roles.includes(role));
}

/**
 * The same rule as a filter for the feed, without removed posts.
 * @param withGone include hidden and removed posts as placeholders, for clients that keep a copy
 */
export function feedFilter(
  { actor, waiting, homes }: Viewer,
  withGone = false,
): Filter<PostDoc> {
  const there = withGone
    ? {}
    : { status: { $in: ["visible" as const, "hidden" as const] } };
  if (isAdmin(actor)) return there;
  const mine = listBuildings(actor, "visit");
  const visible = withGone ? {} : { status: "visible" as const };
  const managed = mine.filter((buildingId) => isManagerOf(actor, buildingId));
  // An alternative without buildings would keep MongoDB from using an index for each of the others.
  const among = (ids: readonly string[], filter: Filter<PostDoc>): Filter<PostDoc>[] =>
    ids.length > 0 ? [{ ...filter, buildingId: { $in: [...ids] } }] : [];
  return {
    buildingId: { $in: [...mine, ...waiting] },
    $or: [
      ...among(managed, there),
      { ...there, buildingId: { $in: mine }, authorId: actor.userId },
      ...among(listBuildings(actor, "community"), {
        ...visible,
        "audience.type": "building",
      }),
      ...homes.map(({ unitId, since }) => ({
        ...visible,
        "audience.unitIds": unitId,
        publishedAt: { $gte: since },
      })),
      ...mine.map((buildingId) => ({
        ...visible,
        buildingId,
        "audience.roles": { $in: rolesIn(actor, buildingId) },
      })),
      ...among(waiting, { ...visible, public: true }),
    ],
  };
}
