/** Tests who can read which posts through the REST API: audiences, the feed and a building's member list. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body, Person } from "#harness/product";
import { setUpCommunity } from "../../support/fixtures/community.ts";

const {
  rest,
  admin,
  manager,
  staff,
  ann,
  bob,
  buildingId,
  unitId,
  oak,
  stranger,
  post,
  comment,
  ids,
} = await setUpCommunity();

describe("community", () => {
  describe("audiences", () => {
    it("a post is visible only to its audience (building, unit or role), its author and managers", async () => {
      const toAll = await post(ann);
      const toUnit = await post(staff, { audience: { type: "unit", unitIds: [unitId] } });
      const toStaff = await post(ann, { audience: { type: "role", roles: ["staff"] } });
      const sees = async (person: Person) => {
        const seen = await ids(person);
        return [toAll, toUnit, toStaff].map(({ id }) => seen.includes(id));
      };
      expect(await sees(ann)).toEqual([true, true, true]);
      expect(await sees(bob)).toEqual([true, false, false]);
      expect(await sees(staff)).toEqual([true, true, true]);
      expect(await sees(manager)).toEqual([true, true, true]);
      expect(await sees(stranger)).toEqual([false, false, false]);
      for (const { id } of [toUnit, toStaff]) {
        expect((await rest.as(bob).get(`/posts/${id}`)).status).toBe(404);
        expect((await rest.as(bob).get(`/posts/${id}/comments`)).status).toBe(404);
        expect(
          (await rest.as(bob).post(`/posts/${id}/comments`, { body: "?" })).status,
        ).toBe(404);
      }
    });

    it("rejects invalid audiences and announcements by non-managers, each with a specific error code", async () => {
      const send = (person: Person, more: object) =>
        rest.as(person).post("/posts", { title: "News", body: "Text.", ...more });
      const refused = async (person: Person, more: object): Promise<unknown[]> => {
        const { status, body } = await send(person, more);
        return [status, body.code];
      };
      expect(await refused(ann, { kind: "announcement" })).toEqual([
        403,
        "MANAGERS_ONLY",
      ]);
      expect(await refused(staff, { kind: "announcement" })).toEqual([
        403,
        "MANAGERS_ONLY",
      ]);
      expect(await refused(ann, { audience: { type: "unit" } })).toEqual([
        422,
        "AUDIENCE_UNNAMED",
      ]);
      expect(await refused(ann, { audience: { type: "role" } })).toEqual([
        422,
        "AUDIENCE_UNNAMED",
      ]);
      expect(
        await refused(ann, { audience: { type: "unit", unitIds: [oak.unitId] } }),
      ).toEqual([422, "UNIT_UNKNOWN"]);
      expect(
        await refused(ann, { audience: { type: "unit", unitIds: [newId()] } }),
      ).toEqual([422, "UNIT_UNKNOWN"]);
      expect(await refused(ann, { public: true })).toEqual([422, "NOT_PUBLIC"]);
      const some = { type: "role", roles: ["staff"] };
      expect(await refused(manager, { kind: "emergency", audience: some })).toEqual([
        422,
        "EMERGENCY_FOR_ALL",
      ]);
      expect(
        await refused(manager, { kind: "announcement", audience: some, public: true }),
      ).toEqual([422, "NOT_PUBLIC"]);
      expect(await refused(admin, {})).toEqual([422, "BUILDING_UNNAMED"]);
      expect(await refused(ann, { buildingId: oak.buildingId })).toEqual([
        404,
        "NOT_FOUND",
      ]);
    });

    it("an unverified resident sees only the building's public notices, and can't comment on or flag a post", async () => {
      const waiting = await rest.newPerson(admin, "Wanda");
      const [plain, notice, open, alarm] = [
        await post(ann),
        await post(manager, { kind: "announcement", title: "Meeting" }),
        await post(manager, { kind: "announcement", title: "Water", public: true }),
        await post(manager, {
          kind: "emergency",
          title: "Gas",
          body: "Leave the house.",
        }),
      ];
      expect(await ids(waiting)).toEqual([]);
      expect((await rest.as(waiting).get(`/posts?buildingId=${buildingId}`)).status).toBe(
        404,
      );
      await rest.ok(
        201,
        rest.as(waiting).post("/residencies", { unitId, relation: "family" }),
      );
      const seen = await rest.whenSettled(async () => {
        const found = await ids(waiting);
        return found.length > 0 ? found : undefined;
      }, "the public notices");
      expect(seen).toEqual([alarm.id, open.id]);
      for (const { id } of [plain, notice])
        expect((await rest.as(waiting).get(`/posts/${id}`)).status).toBe(404);
      expect((await rest.as(waiting).get(`/posts/${open.id}`)).status).toBe(200);
      const answer = await rest
        .as(waiting)
        .post(`/posts/${open.id}/comments`, { body: "Hello?" });
      expect([answer.status, answer.body.code]).toEqual([403, "MEMBERS_ONLY"]);
      await rest.ok(
        201,
        rest.as(ann).post(`/posts/${open.id}/comments`, { body: "I am at home." }),
      );
      expect((await rest.as(waiting).get(`/posts/${open.id}/comments`)).status).toBe(403);
      const { items } = (await rest.as(waiting).get(`/posts?buildingId=${buildingId}`))
        .body;
      expect(items.map((one: { commentCount: number }) => one.commentCount)).toEqual([
        0, 0,
      ]);
      const report = await rest
        .as(waiting)
        .post(`/posts/${open.id}/flags`, { reason: "spam" });
      expect([report.status, report.body.code]).toEqual([403, "MEMBERS_ONLY"]);
      const claims = await rest.as(waiting).get("/residencies");
      const { id } = claims.body.items[0];
      await rest.ok(
        200,
        rest.as(manager).post(`/residencies/${id}/reject`, { reason: "Unknown." }),
      );
      await rest.settled();
      expect(await ids(waiting)).toHaveLength(0);
    });
  });

  describe("feed", () => {
    it("pagination has no gaps or duplicates while new posts arrive", async () => {
      const made: string[] = [];
      for (let n = 0; n < 12; n++) made.push((await post(ann, { title: `Nr ${n}` })).id);
      const seen: string[] = [];
      let cursor: string | null = null;
      do {
        const query: string = cursor === null ? "" : `&cursor=${cursor}`;
        const { body } = await rest.ok(200, rest.as(bob).get(`/posts?limit=5${query}`));
        seen.push(...body.items.map(({ id }: Body) => id));
        cursor = body.nextCursor;
        await Promise.all([
          post(ann, { title: "In between" }),
          post(manager, { title: "In between" }),
        ]);
      } while (cursor !== null && seen.length < 60);
      expect(new Set(seen).size).toBe(seen.length);
      expect(seen.slice(0, 12)).toEqual([...made].reverse());
    });

    it("the feed filters by kind and author, and shows comment counts and authors' current names", async () => {
      const { id } = await post(ann, { title: "Party" });
      await comment(bob, id, "I come.");
      await comment(ann, id, "Fine.");
      const { body } = await rest.ok(
        200,
        rest.as(bob).get(`/posts?kind=post&authorId=${ann.id}&limit=1`),
      );
      expect(body.items[0]).toMatchObject({
        id,
        authorId: ann.id,
        authorName: "Ann",
        commentCount: 2,
        kind: "post",
      });
      expect((await ids(bob, "&kind=emergency")).length).toBeGreaterThan(0);
      await rest.ok(200, rest.as(ann).patch("/users/me", { displayName: "Ann of A1" }));
      await rest.settled();
      expect((await rest.as(bob).get(`/posts/${id}`)).body.authorName).toBe("Ann of A1");
      const { items } = (await rest.as(bob).get(`/posts/${id}/comments`)).body;
      expect(items.map(({ body: text, authorName }: Body) => [text, authorName])).toEqual(
        [
          ["Fine.", "Ann of A1"],
          ["I come.", "Bob"],
        ],
      );
    });
  });

  it("a building's members can be searched by name prefix, but residents don't see which unit each lives in", async () => {
    const find = async (q: string) =>
      (await rest.as(bob).get(`/members?q=${encodeURIComponent(q)}`)).body.items.map(
        ({ userId, roles }: Body) => [userId, roles],
      );
    expect(await find("sa")).toEqual([[staff.id, ["staff"]]]);
    expect(await find("Bo")).toEqual([[bob.id, ["resident"]]]);
    expect(await find("olga")).toEqual([]);
    expect(await find(".*")).toEqual([]);
    const inFlat = (by: Person) => rest.as(by).get(`/members?unitId=${unitId}`);
    expect((await inFlat(staff)).body.items).toMatchObject([
      { userId: ann.id, unitIds: [unitId] },
    ]);
    expect((await rest.as(bob).get("/members?q=Ann")).body.items[0]).not.toHaveProperty(
      "unitIds",
    );
    expect((await inFlat(bob)).status).toBe(403);
    expect(
      (await rest.as(stranger).get(`/members?buildingId=${buildingId}`)).status,
    ).toBe(404);
  });
});
