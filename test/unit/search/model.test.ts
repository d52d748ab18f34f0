/** Tests how the search index stores documents, and who can find them. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { firstIdAt } from "#backbone/basics";
import type { Actor, RoleGrant } from "#shared/actor";
import { buildSearchAccess } from "../../../services/search/access.ts";
import {
  applyChange,
  type Change,
  mergeDocs,
  type SearchDoc,
} from "../../../services/search/model.ts";
import { computeShelf } from "../../../services/search/shelves.ts";

describe("updating a search document", () => {
  const at = new Date("2030-01-01T00:00:00Z");
  const identity = { type: "post", refId: "p1", buildingId: "b1" } as const;
  const text = (version: number, body: string): Change => ({
    ...identity,
    version,
    text: {
      ownerId: "u1",
      audience: "building",
      title: "Hello",
      body,
      status: "visible",
      at,
    },
  });
  const status = (version: number, to: "visible" | "hidden" | "removed"): Change => ({
    ...identity,
    version,
    status: { status: to, listed: to === "visible", removed: to === "removed" },
  });
  const applyAll = (...changes: Change[]) =>
    changes.reduce<SearchDoc | null>(
      (doc, change) => applyChange(doc, change) ?? doc,
      null,
    );

  it("reaches the same document for any order and repetition of changes", async () => {
    const changes = [
      text(1, "one"),
      status(2, "hidden"),
      text(3, "three"),
      status(4, "visible"),
      text(5, "five"),
    ];
    const expected = applyAll(...changes);
    expect(expected).toMatchObject({
      body: "five",
      status: "visible",
      shelf: "home:b1",
      textVersion: 5,
      statusVersion: 4,
    });
    await fc.assert(
      fc.property(
        fc.shuffledSubarray([...changes, ...changes], { minLength: 10 }),
        (shuffled) => {
          expect(applyAll(...shuffled)).toEqual(expected);
        },
      ),
    );
  });

  it("a hidden document can't be found until it is made visible again", () => {
    expect(applyAll(text(1, "one"), status(2, "hidden"))).toMatchObject({
      shelf: null,
      body: "one",
    });
    expect(applyAll(status(2, "hidden"), text(1, "one"))).toMatchObject({ shelf: null });
    expect(
      applyAll(text(1, "one"), status(2, "hidden"), status(3, "visible")),
    ).toMatchObject({ shelf: "home:b1" });
  });

  it("a removed document leaves a tombstone that a late text update does not restore", () => {
    const tombstone = applyAll(text(1, "secret"), status(3, "removed"));
    expect(tombstone).toMatchObject({
      shelf: null,
      title: "",
      body: "",
      words: [],
      titleWords: [],
      removed: true,
    });
    for (const lateText of [text(2, "secret"), text(4, "secret")])
      expect(applyAll(status(3, "removed"), lateText)).toMatchObject({
        shelf: null,
        body: "",
        words: [],
      });
  });

  it("merging a document's versions from two indexes keeps the newer text and the newer status", () => {
    const [older, newer] = [
      applyAll(text(1, "one"), status(4, "hidden")),
      applyAll(text(3, "three")),
    ] as SearchDoc[];
    const merged = mergeDocs(older as SearchDoc, newer as SearchDoc);
    expect(merged).toMatchObject({ body: "three", status: "hidden", shelf: null });
    expect(mergeDocs(newer as SearchDoc, older as SearchDoc)).toEqual(merged);
  });
});

describe("search permissions", () => {
  const actor = (roles: RoleGrant[], homes: [string, string][] = []): Actor => ({
    userId: "me",
    sessionId: "s",
    roles,
    memberships: homes.map(([buildingId, unitId]) => ({
      buildingId,
      unitId,
      relation: "tenant",
    })),
  });
  const movedIn = new Date("2026-03-02T10:00:00Z");
  const doc = (audience: SearchDoc["audience"], buildingId = "a", ownerId = "other") => ({
    buildingId,
    ownerId,
    type: "post",
    shelf: computeShelf(audience, buildingId, true),
    readers: typeof audience === "string" ? [] : audience,
    refId: firstIdAt(movedIn),
    publishedAt: movedIn as Date | undefined,
  });
  type Doc = ReturnType<typeof doc>;
  /** Evaluates a MongoDB filter in memory. It throws on an operator that it doesn't support. */
  const matchesFilter = (filter: Record<string, unknown>, candidate: Doc): boolean =>
    Object.entries(filter).every(([field, expected]) => {
      if (field === "$or")
        return (expected as Record<string, unknown>[]).some((part) =>
          matchesFilter(part, candidate),
        );
      const value = candidate[field as keyof Doc];
      if (typeof expected === "string") return [value].flat().includes(expected);
      const { $eq, $in, $ne, $gte, $exists } = expected as {
        $eq?: unknown;
        $in?: unknown[];
        $ne?: unknown;
        $gte?: Date | string;
        $exists?: boolean;
      };
      if ($eq) return value === $eq;
      if ($gte) return (value as Date | string) >= $gte;
      if ($exists === false) return value === undefined;
      if ($in)
        return Array.isArray(value)
          ? value.some((element) => $in.includes(element))
          : $in.includes(value);
      if ($ne === null) return value !== null;
      throw new Error(`unknown filter ${field}`);
    });
  const canFind = (
    user: Actor,
    candidate: Doc,
    unverifiedBuildingIds: string[] = [],
    onlyBuildingId?: string,
  ): boolean =>
    buildSearchAccess(
      user,
      user.memberships.map((home) => ({ ...home, userId: "me", since: movedIn })),
      unverifiedBuildingIds,
      onlyBuildingId,
    ).filters.some((filter) =>
      matchesFilter(filter as Record<string, unknown>, candidate),
    );

  const nobody = actor([]);
  const resident = actor([], [["a", "u1"]]);
  const elsewhere = actor([], [["b", "u9"]]);
  const staff = actor([{ role: "staff", buildingId: "a" }]);
  const manager = actor([{ role: "manager", buildingId: "a" }]);
  const provider = actor([{ role: "provider", buildingId: "a" }]);
  const admin = actor([{ role: "admin", buildingId: null }]);
  const people = { nobody, elsewhere, resident, provider, staff, manager, admin };

  it.each([
    ["public", "resident staff manager admin"],
    ["building", "resident staff manager admin"],
    ["staff", "staff manager admin"],
    [["unit:u1"], "resident manager admin"],
    [["unit:u2"], "manager admin"],
    [["role:staff"], "staff manager admin"],
    [["role:resident"], "resident manager admin"],
    [["role:provider", "role:staff"], "provider staff manager admin"],
  ] as [SearchDoc["audience"], string][])(
    "a document for the audience %j is found by: %s",
    (audience, expected) => {
      const found = Object.entries(people).filter(([, user]) =>
        canFind(user, doc(audience)),
      );
      expect(found.map(([name]) => name).join(" ")).toBe(expected);
    },
  );

  it("a resident can't find posts addressed to their unit before they moved in, even in an older index", () => {
    const earlier = new Date(movedIn.getTime() - 1);
    const notice = doc(["unit:u1"]);
    const older = { ...notice, publishedAt: undefined };
    expect(canFind(resident, { ...notice, publishedAt: earlier })).toBe(false);
    expect(canFind(resident, { ...notice, refId: firstIdAt(earlier) })).toBe(true);
    expect(canFind(resident, { ...older, refId: firstIdAt(earlier) })).toBe(false);
    expect(canFind(resident, older)).toBe(true);
  });

  it("an unverified resident finds only the public notices of that building", () => {
    expect(canFind(nobody, doc("public"), ["a"])).toBe(true);
    expect(canFind(nobody, doc("public", "b"), ["a"])).toBe(false);
    for (const audience of ["building", "staff", ["role:resident"]] as const)
      expect(canFind(nobody, doc(audience), ["a"])).toBe(false);
  });

  it("a user who has left a building still finds their own tickets but not their posts, and nobody finds hidden content", () => {
    const ownDoc = (type: string) => ({ ...doc("staff", "a", "me"), type });
    expect([
      canFind(resident, ownDoc("ticket")),
      canFind(nobody, ownDoc("ticket")),
      canFind(nobody, ownDoc("post")),
    ]).toEqual([true, true, false]);
    expect(canFind(resident, { ...ownDoc("ticket"), shelf: null })).toBe(false);
    expect(canFind(admin, { ...ownDoc("ticket"), shelf: null })).toBe(false);
  });

  it("a search limited to one building returns results only from that building", () => {
    const inTwoBuildings = actor([{ role: "manager", buildingId: "b" }], [["a", "u1"]]);
    for (const user of [inTwoBuildings, admin]) {
      expect(canFind(user, doc("building", "a"), [], "a")).toBe(true);
      expect(canFind(user, doc("building", "b"), [], "a")).toBe(false);
      expect(canFind(user, doc("public", "b"), ["b"], "a")).toBe(false);
    }
    expect(canFind(nobody, { ...doc("staff", "b", "me"), type: "ticket" }, [], "a")).toBe(
      false,
    );
  });
});
