/** Who sees a post. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import type { Home } from "#shared/access/homes";
import type { Actor, Role } from "#shared/actor";
import { mayRead, newPost, type PostDoc } from "../../services/community/model.ts";
import {
  newPerson,
  type PersonDoc,
  withResidency,
  withRole,
} from "../../services/community/people/people.ts";
import {
  type Audience,
  buildFeedFilter,
  canSee,
  parseAudience,
  resolvePublic,
} from "../../services/community/texts/audience.ts";
import { isInAudience } from "../../services/community/texts/mentions.ts";
import { resolveBuildingId } from "../../services/community/texts/resolve-building.ts";

const now = new Date("2026-03-02T10:00:00Z");

const HOUSES = ["lime", "oak"] as const;

const ROLES: readonly Role[] = ["manager", "staff", "provider", "admin"];

const actor = (userId: string, changes: Partial<Actor> = {}): Actor => ({
  userId,
  sessionId: "s",
  roles: [],
  memberships: [],
  ...changes,
});

const livesIn = (userId: string, unitId = "lime-1") =>
  actor(userId, {
    memberships: [
      { buildingId: unitId.split("-")[0] as string, unitId, relation: "tenant" },
    ],
  });

const manager = actor("manager", { roles: [{ role: "manager", buildingId: "lime" }] });

const asked = { title: "Bikes", body: "The cellar is full." };

const post = (changes: Partial<PostDoc> = {}): PostDoc => ({
  ...newPost("p", asked, "lime", livesIn("ann"), now),
  ...changes,
});

const homesOf = ({ userId, memberships }: Actor, since = now): Home[] =>
  memberships.map(({ buildingId, unitId }) => ({ userId, buildingId, unitId, since }));

/** Before, at and after the publication. */
const movingIn = fc.constantFrom(-1, 0, 1).map((ms) => new Date(now.getTime() + ms));

/** What of MongoDB's language the feed's filter uses. */
function matches(doc: object, filter: object): boolean {
  return Object.entries(filter).every(([key, wanted]) => {
    if (key === "$or") return (wanted as object[]).some((one) => matches(doc, one));
    const found = key
      .split(".")
      .reduce<unknown>((value, name) => (value as Record<string, unknown>)[name], doc);
    const { $gte } = wanted as { $gte?: Date };
    if ($gte) return (found as Date) >= $gte;
    const values = Array.isArray(found) ? found : [found];
    const choices =
      wanted && typeof wanted === "object"
        ? (wanted as { $in: unknown[] }).$in
        : [wanted];
    return values.some((value) => choices.includes(value));
  });
}

const house = fc.constantFrom(...HOUSES);

const unit = fc
  .tuple(house, fc.constantFrom("1", "2"))
  .map(([home, nr]) => `${home}-${nr}`);

const someActor = fc
  .record({
    userId: fc.constantFrom("ann", "bob"),
    units: fc.uniqueArray(unit, { maxLength: 2 }),
    roles: fc.array(fc.record({ role: fc.constantFrom(...ROLES), home: house }), {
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

const somePost = fc
  .record({
    buildingId: house,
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
      roles: type === "role" ? [role] : [],
    } as Audience;
    return post({
      buildingId,
      authorId,
      audience,
      public: open && type === "building",
      status,
    } as Partial<PostDoc>);
  });

/** The directory's idea of the same person. */
const personOf = ({ userId, memberships, roles }: Actor): PersonDoc => {
  const homes = memberships.map(({ buildingId, unitId }, n) => ({
    residencyId: `r${n}`,
    buildingId,
    unitId,
    state: "verified" as const,
    version: 1,
  }));
  const granted = roles.map((one) => ({ ...one, granted: true, version: 1 }));
  return granted.reduce(withRole, homes.reduce(withResidency, newPerson(userId)));
};

describe("who sees a post", () => {
  it("is the same asked of one post and as the filter of the feed", () => {
    fc.assert(
      fc.property(
        someActor,
        somePost,
        fc.uniqueArray(house, { maxLength: 2 }),
        movingIn,
        (who, doc, waiting, since) => {
          const viewer = {
            actor: who,
            unverifiedBuildingIds: waiting,
            homes: homesOf(who, since),
          };
          expect(matches(doc, buildFeedFilter(viewer))).toBe(canSee(viewer, doc));
        },
      ),
      { numRuns: 3_000 },
    );
  });

  it("and may be mentioned in it: the directory says what the token says", () => {
    fc.assert(
      fc.property(someActor, somePost, movingIn, (who, doc, since) => {
        const homes = homesOf(who, since);
        const other = {
          ...doc,
          authorId: null,
          status: "visible" as const,
          public: false,
        };
        expect(isInAudience(personOf(who), other, homes)).toBe(
          canSee({ actor: who, unverifiedBuildingIds: [], homes }, other),
        );
      }),
      { numRuns: 3_000 },
    );
  });

  it("what is hidden is seen by its author and managers only", () => {
    const doc = post({ status: "hidden" });
    const sees = (who: Actor) => [
      canSee({ actor: who, unverifiedBuildingIds: ["lime"], homes: homesOf(who) }, doc),
      mayRead(doc, who),
    ];
    expect(sees(livesIn("ann"))).toEqual([true, true]);
    expect(sees(manager)).toEqual([true, true]);
    expect(sees(livesIn("bob"))).toEqual([false, false]);
    expect(
      canSee({ actor: actor("ann"), unverifiedBuildingIds: [], homes: [] }, doc),
    ).toBe(false);
  });

  it("an audience without anybody, an emergency for some, a public post are refused", () => {
    expect(() => parseAudience({ type: "unit" }, "post")).toThrow(
      expect.objectContaining({ code: "AUDIENCE_UNNAMED" }),
    );
    expect(() => parseAudience({ type: "role", roles: [] }, "post")).toThrow(
      expect.objectContaining({ code: "AUDIENCE_UNNAMED" }),
    );
    expect(() => parseAudience({ type: "role", roles: ["staff"] }, "emergency")).toThrow(
      expect.objectContaining({ code: "EMERGENCY_FOR_ALL" }),
    );
    const all = parseAudience(undefined, "emergency");
    expect(resolvePublic(undefined, "emergency", all)).toBe(true);
    expect(resolvePublic(false, "emergency", all)).toBe(false);
    expect(resolvePublic(undefined, "announcement", all)).toBe(false);
    expect(() => resolvePublic(true, "post", all)).toThrow(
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

  it("who belongs to one building need not name it", () => {
    expect(resolveBuildingId(livesIn("ann"), undefined)).toBe("lime");
    expect(resolveBuildingId(livesIn("ann"), "lime")).toBe("lime");
    expect(() => resolveBuildingId(livesIn("ann"), "oak")).toThrow(
      expect.objectContaining({ code: "NOT_FOUND" }),
    );
    const both = { ...manager, memberships: livesIn("x", "oak-1").memberships };
    for (const who of [
      both,
      actor("nobody"),
      actor("root", { roles: [{ role: "admin", buildingId: null }] }),
    ])
      expect(() => resolveBuildingId(who, undefined)).toThrow(
        expect.objectContaining({ code: "BUILDING_UNNAMED" }),
      );
  });
});
