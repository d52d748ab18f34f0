/**
 * Decides who can see a post. `canSee` checks a single post, and `buildFeedFilter` expresses the same rule as a MongoDB
 * filter, so the two functions must be changed together.
 */

import type { Filter } from "mongodb";
import { type Home, hasLivedIn } from "#shared/access/homes";
import { type AccessProfile, can, listBuildings } from "#shared/access/rights";
import { type Actor, hasRole, isAdmin, isManagerOf, isResidentOf } from "#shared/actor";
import { unitKey } from "#shared/text/name-key";
import {
  AudienceNotForKindError,
  AudienceUnnamedError,
  PublicNotForAllError,
} from "../errors.ts";
import type {
  Audience,
  AudienceRole,
  PostDoc,
  PostKind,
  UnitLocation,
} from "./content.ts";

export type { Audience, AudienceRole, UnitLocation } from "./content.ts";

export type AudienceParams = {
  type: Audience["type"] | "floor";
  unitIds?: string[];
  roles?: AudienceRole[];
} & UnitLocation;

/**
 * Validates the `audience` parameter of a new post, and converts it to the stored form. The default is the whole
 * building.
 * @throws AudienceUnnamedError if the list that the audience's type needs is empty
 * @throws AudienceNotForKindError if an emergency is not addressed to the whole building
 */
export function parseAudience(
  params: AudienceParams | undefined,
  kind: PostKind,
): Audience {
  const {
    type,
    unitIds = [],
    roles = [],
    floors = [],
    sections = [],
  } = params ?? { type: "building" };
  if (kind === "emergency" && type !== "building") throw new AudienceNotForKindError();
  // Beside units, `resident` means their residents. As a role, it would open the post to the whole building.
  const otherRoles = roles.filter((role) => role !== "resident");
  if (type === "floor") {
    if (floors.length + sections.length === 0) throw new AudienceUnnamedError("floors");
    const location = {
      ...(floors.length > 0 && { floors }),
      ...(sections.length > 0 && { sections }),
    };
    // `unitIds` is filled in later, when the residency service has been asked for the matching units.
    return { type: "unit", unitIds: [], roles: otherRoles, ...location };
  }
  if (type === "unit" && unitIds.length === 0) throw new AudienceUnnamedError("unitIds");
  if (type === "role" && roles.length === 0) throw new AudienceUnnamedError("roles");
  if (type === "unit") return { type, unitIds, roles: otherRoles };
  return { type, unitIds: [], roles: type === "role" ? roles : [] };
}

/**
 * Returns whether a unit's name begins with `section`, without splitting a number or a word. For example, the section
 * `A 1` matches the unit `a 1.03`, but not the unit `A 10`.
 */
function beginsWith(name: string, section: string): boolean {
  const [nameKey, sectionKey] = [unitKey(name), unitKey(section)];
  const boundaryChars = sectionKey.slice(-1) + nameKey.charAt(sectionKey.length);
  return nameKey.startsWith(sectionKey) && !/\d\d|\p{L}\p{L}/u.test(boundaryChars);
}

/**
 * Returns a predicate for units that are on one of the `floors` and in one of the `sections`. An absent list matches
 * every unit.
 */
export const matchesLocation =
  ({ floors, sections }: UnitLocation) =>
  ({ name, floor }: { name: string; floor: number | null }): boolean =>
    (!floors || (floor !== null && floors.includes(floor))) &&
    (!sections || sections.some((section) => beginsWith(name, section)));

/**
 * Returns whether a new post is public, which means that unverified residents can see it too. Emergencies are public by
 * default.
 * @throws PublicNotForAllError if a public post is not an announcement or emergency for the whole building
 */
export function resolvePublic(
  requestedPublic: boolean | undefined,
  kind: PostKind,
  audience: Audience,
): boolean {
  const isPublic = requestedPublic ?? kind === "emergency";
  if (isPublic && (kind === "post" || audience.type !== "building"))
    throw new PublicNotForAllError();
  return isPublic;
}

const AUDIENCE_ROLES: readonly AudienceRole[] = ["staff", "manager", "provider"];
const listAudienceRoles = (actor: AccessProfile, buildingId: string): AudienceRole[] => [
  ...(isResidentOf(actor, buildingId) ? (["resident"] as const) : []),
  ...AUDIENCE_ROLES.filter((role) => hasRole(actor, buildingId, [role])),
];

/** A caller, with the additional data that decide which posts they can see. */
export interface Viewer {
  actor: Actor;
  /** The buildings in which the caller says they live, but no manager has verified that yet. */
  unverifiedBuildingIds: readonly string[];
  /** The units (flats) in which the caller lives, each with the time at which the caller moved in. */
  homes: readonly Home[];
}

type VisibilityFields = Pick<
  PostDoc,
  "authorId" | "buildingId" | "audience" | "public" | "status" | "publishedAt"
>;

/**
 * Returns whether a viewer may see a post. Managers see all posts of their building, and authors see their own while
 * they belong to the building. Other people see a post if it is addressed to them and not hidden. A post to a unit is
 * addressed to the residents who already lived there when the post was published, and to the roles that it names.
 */
export function canSee(
  {
    actor,
    unverifiedBuildingIds,
    homes,
  }: Omit<Viewer, "actor"> & { actor: AccessProfile & { userId: string } },
  post: VisibilityFields,
): boolean {
  const { buildingId, audience, status } = post;
  if (isManagerOf(actor, buildingId)) return true;
  const roles = listAudienceRoles(actor, buildingId);
  if (roles.length > 0 && post.authorId === actor.userId) return true;
  if (status === "hidden") return false;
  if (post.public && unverifiedBuildingIds.includes(buildingId)) return true;
  if (audience.type === "building") return can(actor, "community", buildingId);
  return (
    audience.roles.some((role) => roles.includes(role)) ||
    hasLivedIn(homes, audience.unitIds, post.publishedAt)
  );
}

/**
 * Builds the MongoDB filter for the posts that a viewer may see in the feed. It follows the rule of `canSee`, but
 * leaves out removed posts by default.
 * @param includeInvisible true to match hidden and removed posts too, so that a syncing client learns to drop them
 */
export function buildFeedFilter(
  { actor, unverifiedBuildingIds, homes }: Viewer,
  includeInvisible = false,
): Filter<PostDoc> {
  const statusFilter = includeInvisible
    ? {}
    : { status: { $in: ["visible" as const, "hidden" as const] } };
  if (isAdmin(actor)) return statusFilter;
  const buildingIds = listBuildings(actor, "visit");
  const visibleFilter = includeInvisible ? {} : { status: "visible" as const };
  const managedIds = buildingIds.filter((buildingId) => isManagerOf(actor, buildingId));
  // Returns an `$or` branch for the given buildings, or no branch if the list is empty. A branch with an empty `$in`
  // would keep MongoDB from using an index for each of the other branches.
  const inBuildings = (
    ids: readonly string[],
    filter: Filter<PostDoc>,
  ): Filter<PostDoc>[] =>
    ids.length > 0 ? [{ ...filter, buildingId: { $in: [...ids] } }] : [];
  return {
    buildingId: { $in: [...buildingIds, ...unverifiedBuildingIds] },
    $or: [
      ...inBuildings(managedIds, statusFilter),
      { ...statusFilter, buildingId: { $in: buildingIds }, authorId: actor.userId },
      ...inBuildings(listBuildings(actor, "community"), {
        ...visibleFilter,
        "audience.type": "building",
      }),
      ...homes.map(({ unitId, since }) => ({
        ...visibleFilter,
        "audience.unitIds": unitId,
        publishedAt: { $gte: since },
      })),
      ...buildingIds.map((buildingId) => ({
        ...visibleFilter,
        buildingId,
        "audience.roles": { $in: listAudienceRoles(actor, buildingId) },
      })),
      ...inBuildings(unverifiedBuildingIds, { ...visibleFilter, public: true }),
    ],
  };
}
