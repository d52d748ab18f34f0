/** What search stores of a document, and who finds it. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { firstIdAt } from "#backbone/basics";
import type { Actor, RoleGrant } from "#shared/actor";
import { buildSearchAccess } from "../../services/search/access.ts";
import {
  applyChange,
  type Change,
  mergeDocs,
  type SearchDoc,
} from "../../services/search/model.ts";
import { computeShelf } from "../../services/search/shelves.ts";

describe("changes of a document", () => {
  const at = new Date("2030-01-01T00:00:00Z");
  const about = { type: "post", refId: "p1", buildingId: "b1" } as const;
  const text = (version: number, body: string): Change => ({
    ...about,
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
    ...about,
    version,
    status: { status: to, listed: to === "visible", removed: to === "removed" },
  });
  const told = (...changes: Change[]) =>
    changes.reduce<SearchDoc | null>((doc, one) => applyChange(doc, one) ?? doc, null);

  it("in any order and any number of times, come to the same document", () => {
    const all = [
      text(1, "one"),
      status(2, "hidden"),
      text(3, "three"),
      status(4, "visible"),
      text(5, "five"),
    ];
    const wanted = told(...all);
    expect(wanted).toMatchObject({
      body: "five",
      status: "visible",
      shelf: "home:b1",
      textVersion: 5,
      statusVersion: 4,
    });
    fc.assert(
      fc.property(
        fc.shuffledSubarray([...all, ...all], { minLength: 10 }),
        (shuffled) => {
          expect(told(...shuffled)).toEqual(wanted);
        },
      ),
    );
  });

  it("what is hidden is found by nobody, and by everybody again when it is shown", () => {
    expect(told(text(1, "one"), status(2, "hidden"))).toMatchObject({
      shelf: null,
      body: "one",
    });
    expect(told(status(2, "hidden"), text(1, "one"))).toMatchObject({ shelf: null });
    expect(told(text(1, "one"), status(2, "hidden"), status(3, "visible"))).toMatchObject(
      { shelf: "home:b1" },
    );
  });

  it("what is removed leaves a tombstone, which no late text brings back to life", () => {
    const gone = told(text(1, "secret"), status(3, "removed"));
    expect(gone).toMatchObject({
      shelf: null,
      title: "",
      body: "",
      words: [],
      titleWords: [],
      removed: true,
    });
    for (const late of [text(2, "secret"), text(4, "secret")])
      expect(told(status(3, "removed"), late)).toMatchObject({
        shelf: null,
        body: "",
        words: [],
      });
  });

  it("of two generations' states each part is taken from the newer one", () => {
    const [older, newer] = [
      told(text(1, "one"), status(4, "hidden")),
      told(text(3, "three")),
    ] as SearchDoc[];
    const both = mergeDocs(older as SearchDoc, newer as SearchDoc);
    expect(both).toMatchObject({ body: "three", status: "hidden", shelf: null });
    expect(mergeDocs(newer as SearchDoc, older as SearchDoc)).toEqual(both);
  });
});

describe("who finds what", () => {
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
  /** The filters as MongoDB would read them; a shape that it does not know fails. */
  const fits = (filter: Record<string, unknown>, one: Doc): boolean =>
    Object.entries(filter).every(([field, wanted]) => {
      if (field === "$or")
        return (wanted as Record<string, unknown>[]).some((part) => fits(part, one));
      const value = one[field as keyof Doc];
      if (typeof wanted === "string") return [value].flat().includes(wanted);
      const { $eq, $in, $ne, $gte, $exists } = wanted as {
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
          ? value.some((each) => $in.includes(each))
          : $in.includes(value);
      if ($ne === null) return value !== null;
      throw new Error(`unknown filter ${field}`);
    });
  const finds = (who: Actor, one: Doc, waiting: string[] = [], only?: string): boolean =>
    buildSearchAccess(
      who,
      who.memberships.map((home) => ({ ...home, userId: "me", since: movedIn })),
      waiting,
      only,
    ).filters.some((filter) => fits(filter as Record<string, unknown>, one));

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
  ] as [SearchDoc["audience"], string][])("%j: %s", (audience, wanted) => {
    const found = Object.entries(people).filter(([, who]) => finds(who, doc(audience)));
    expect(found.map(([name]) => name).join(" ")).toBe(wanted);
  });

  it("what was addressed to a unit is not found by who moved in later, also in an older index", () => {
    const earlier = new Date(movedIn.getTime() - 1);
    const notice = doc(["unit:u1"]);
    const older = { ...notice, publishedAt: undefined };
    expect(finds(resident, { ...notice, publishedAt: earlier })).toBe(false);
    expect(finds(resident, { ...notice, refId: firstIdAt(earlier) })).toBe(true);
    expect(finds(resident, { ...older, refId: firstIdAt(earlier) })).toBe(false);
    expect(finds(resident, older)).toBe(true);
  });

  it("who waits for the verification finds public notices, of that building only, and nothing else", () => {
    expect(finds(nobody, doc("public"), ["a"])).toBe(true);
    expect(finds(nobody, doc("public", "b"), ["a"])).toBe(false);
    for (const audience of ["building", "staff", ["role:resident"]] as const)
      expect(finds(nobody, doc(audience), ["a"])).toBe(false);
  });

  it("own tickets are found for ever, own posts as long as one belongs there, and nothing that is hidden", () => {
    const mine = (type: string) => ({ ...doc("staff", "a", "me"), type });
    expect([
      finds(resident, mine("ticket")),
      finds(nobody, mine("ticket")),
      finds(nobody, mine("post")),
    ]).toEqual([true, true, false]);
    expect(finds(resident, { ...mine("ticket"), shelf: null })).toBe(false);
    expect(finds(admin, { ...mine("ticket"), shelf: null })).toBe(false);
  });

  it("a question about one building is answered from that one only", () => {
    const both = actor([{ role: "manager", buildingId: "b" }], [["a", "u1"]]);
    for (const who of [both, admin]) {
      expect(finds(who, doc("building", "a"), [], "a")).toBe(true);
      expect(finds(who, doc("building", "b"), [], "a")).toBe(false);
      expect(finds(who, doc("public", "b"), ["b"], "a")).toBe(false);
    }
    expect(finds(nobody, { ...doc("staff", "b", "me"), type: "ticket" }, [], "a")).toBe(
      false,
    );
  });
});
