/** Tests who can see a community post. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import type { Home } from "#shared/access/homes";
import type { Actor, Role } from "#shared/actor";
import {
  type AudienceRole,
  mayRead,
  newPost,
  type PostDoc,
} from "../../../services/community/model.ts";
import {
  newPerson,
  type PersonDoc,
  withResidency,
  withRole,
} from "../../../services/community/people/people.ts";
import {
  type Audience,
  type AudienceParams,
  buildFeedFilter,
  canSee,
  parseAudience,
  resolvePublic,
} from "../../../services/community/texts/audience.ts";
import { isInAudience } from "../../../services/community/texts/mentions.ts";
import { resolveBuildingId } from "../../../services/community/texts/resolve-building.ts";

const now = new Date("2026-03-02T10:00:00Z");

const BUILDINGS = ["lime", "oak"] as const;

const ROLES: readonly Role[] = ["manager", "staff", "provider", "admin"];

const actor = (userId: string, changes: Partial<Actor> = {}): Actor => ({
  userId,
  sessionId: "s",
  roles: [],
  memberships: [],
  ...changes,
});

const resident = (userId: string, unitId = "lime-1") =>
  actor(userId, {
    memberships: [
      { buildingId: unitId.split("-")[0] as string, unitId, relation: "tenant" },
    ],
  });

const manager = actor("manager", { roles: [{ role: "manager", buildingId: "lime" }] });

const postParams = { title: "Bikes", body: "The cellar is full." };

const post = (changes: Partial<PostDoc> = {}): PostDoc => ({
  ...newPost("p", postParams, "lime", resident("ann"), now),
  ...changes,
});

const toHomes = ({ userId, memberships }: Actor, since = now): Home[] =>
  memberships.map(({ buildingId, unitId }) => ({ userId, buildingId, unitId, since }));

/** Move-in times just before, at and just after the post's publication. */
const moveInTimeArb = fc.constantFrom(-1, 0, 1).map((ms) => new Date(now.getTime() + ms));

/** Evaluates a MongoDB filter in memory. It supports only the operators that the feed's filter uses. */
function matches(doc: object, filter: object): boolean {
  return Object.entries(filter).every(([key, condition]) => {
    if (key === "$or")
      return (condition as object[]).some((branch) => matches(doc, branch));
    const fieldValue = key
      .split(".")
      .reduce<unknown>((value, name) => (value as Record<string, unknown>)[name], doc);
    const { $gte } = condition as { $gte?: Date };
    if ($gte) return (fieldValue as Date) >= $gte;
    const values = Array.isArray(fieldValue) ? fieldValue : [fieldValue];
    const choices =
      condition && typeof condition === "object"
        ? (condition as { $in: unknown[] }).$in
        : [condition];
    return values.some((value) => choices.includes(value));
  });
}

const buildingArb = fc.constantFrom(...BUILDINGS);

const unitArb = fc
  .tuple(buildingArb, fc.constantFrom("1", "2"))
  .map(([home, nr]) => `${home}-${nr}`);

const actorArb = fc
  .record({
    userId: fc.constantFrom("ann", "bob"),
    units: fc.uniqueArray(unitArb, { maxLength: 2 }),
    roles: fc.array(fc.record({ role: fc.constantFrom(...ROLES), home: buildingArb }), {
      maxLength: 2,
    }),
  })
  .map(({ userId, units, roles }) => ({
    ...actor(userId),
    memberships: units.map((unitId) => ({
      buildingId: unitId.split("-")[0] as string,
      unitId,
      relation: "owner",
    })),
    roles: roles.map(({ role, home }) => ({
      role,
      buildingId: role === "admin" ? null : home,
    })),
  }));

const postArb = fc
  .record({
    buildingId: buildingArb,
    authorId: fc.constantFrom("ann", "bob", null),
    type: fc.constantFrom("building", "unit", "role"),
    unitNr: fc.constantFrom("1", "2"),
    role: fc.constantFrom("resident", "staff", "manager", "provider"),
    open: fc.boolean(),
    status: fc.constantFrom("visible", "hidden"),
  })
  .map(({ buildingId, authorId, type, unitNr, role, open, status }) => {
    const audience = {
      type,
      unitIds: type === "unit" ? [`${buildingId}-${unitNr}`] : [],
      roles: type === "role" || (type === "unit" && open) ? [role] : [],
    } as Audience;
    return post({
      buildingId,
      authorId,
      audience,
      public: open && type === "building",
      status,
    } as Partial<PostDoc>);
  });

/** Builds the building directory's record for the same user. */
const toPerson = ({ userId, memberships, roles }: Actor): PersonDoc => {
  const homes = memberships.map(({ buildingId, unitId }, n) => ({
    residencyId: `r${n}`,
    buildingId,
    unitId,
    state: "verified" as const,
    version: 1,
  }));
  const granted = roles.map((grant) => ({ ...grant, granted: true, version: 1 }));
  return granted.reduce(withRole, homes.reduce(withResidency, newPerson(userId)));
};

describe("visibility of posts", () => {
  it("the feed's database filter and canSee agree for every user and post", async () => {
    await fc.assert(
      fc.property(
        actorArb,
        postArb,
        fc.uniqueArray(buildingArb, { maxLength: 2 }),
        moveInTimeArb,
        (user, doc, unverifiedIds, since) => {
          const viewer = {
            actor: user,
            unverifiedBuildingIds: unverifiedIds,
            homes: toHomes(user, since),
          };
          expect(matches(doc, buildFeedFilter(viewer))).toBe(canSee(viewer, doc));
        },
      ),
      { numRuns: 3_000 },
    );
  });

  it("the check of who can be mentioned in a post agrees with canSee", async () => {
    await fc.assert(
      fc.property(actorArb, postArb, moveInTimeArb, (user, doc, since) => {
        const homes = toHomes(user, since);
        const visiblePost = {
          ...doc,
          authorId: null,
          status: "visible" as const,
          public: false,
        };
        expect(isInAudience(toPerson(user), visiblePost, homes)).toBe(
          canSee({ actor: user, unverifiedBuildingIds: [], homes }, visiblePost),
        );
      }),
      { numRuns: 3_000 },
    );
  });

  it("only the author and managers see a hidden post", () => {
    const doc = post({ status: "hidden" });
    const getAccess = (user: Actor) => [
      canSee({ actor: user, unverifiedBuildingIds: ["lime"], homes: toHomes(user) }, doc),
      mayRead(doc, user),
    ];
    expect(getAccess(resident("ann"))).toEqual([true, true]);
    expect(getAccess(manager)).toEqual([true, true]);
    expect(getAccess(resident("bob"))).toEqual([false, false]);
    expect(
      canSee({ actor: actor("ann"), unverifiedBuildingIds: [], homes: [] }, doc),
    ).toBe(false);
  });

  it("rejects an empty audience, an emergency post for only part of the building, and an ordinary post marked as public", () => {
    expect(() => parseAudience({ type: "unit" }, "post")).toThrow(
      expect.objectContaining({ code: "AUDIENCE_UNNAMED" }),
    );
    expect(() => parseAudience({ type: "role", roles: [] }, "post")).toThrow(
      expect.objectContaining({ code: "AUDIENCE_UNNAMED" }),
    );
    expect(() => parseAudience({ type: "role", roles: ["staff"] }, "emergency")).toThrow(
      expect.objectContaining({ code: "EMERGENCY_FOR_ALL" }),
    );
    const wholeBuilding = parseAudience(undefined, "emergency");
    expect(resolvePublic(undefined, "emergency", wholeBuilding)).toBe(true);
    expect(resolvePublic(false, "emergency", wholeBuilding)).toBe(false);
    expect(resolvePublic(undefined, "announcement", wholeBuilding)).toBe(false);
    expect(() => resolvePublic(true, "post", wholeBuilding)).toThrow(
      expect.objectContaining({ code: "NOT_PUBLIC" }),
    );
    expect(
      parseAudience({ type: "building", unitIds: ["x"], roles: ["staff"] }, "post"),
    ).toEqual({
      type: "building",
      unitIds: [],
      roles: [],
    });
  });

  it("a post to units or floors keeps its other roles, but does not go to all residents", () => {
    const roles: AudienceRole[] = ["resident", "staff"];
    const parseRoles = (params: AudienceParams) => parseAudience(params, "post").roles;
    expect(parseRoles({ type: "unit", unitIds: ["x"], roles })).toEqual(["staff"]);
    expect(parseRoles({ type: "floor", floors: [2], roles })).toEqual(["staff"]);
    expect(parseRoles({ type: "role", roles })).toEqual(roles);
  });

  it("the building id is optional only for a user who belongs to exactly one building", () => {
    expect(resolveBuildingId(resident("ann"), undefined)).toBe("lime");
    expect(resolveBuildingId(resident("ann"), "lime")).toBe("lime");
    expect(() => resolveBuildingId(resident("ann"), "oak")).toThrow(
      expect.objectContaining({ code: "NOT_FOUND" }),
    );
    const inTwoBuildings = {
      ...manager,
      memberships: resident("x", "oak-1").memberships,
    };
    for (const user of [
      inTwoBuildings,
      actor("nobody"),
      actor("root", { roles: [{ role: "admin", buildingId: null }] }),
    ])
      expect(() => resolveBuildingId(user, undefined)).toThrow(
        expect.objectContaining({ code: "BUILDING_UNNAMED" }),
      );
  });
});
