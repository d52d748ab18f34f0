/** Tests that content addressed to a flat is visible only to the people who lived there at the time. */
import { describe, expect, it } from "@jest/globals";
import { type Body, type Person, PNG } from "#harness/product";
import { ensureVerifiedAt } from "../../../services/residency/migrations/verified-at.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const scene = await setUp(async (defer) => {
  const house = await openHouse(
    defer,
    {},
    { services: ["ai", "community", "search", "tickets"] },
  );
  const { rest, admin, manager, buildingId, unitId } = house;
  const [old, mate, next] = (await Promise.all(
    ["Olga", "Mate", "Nina"].map((name) => rest.newPerson(admin, name)),
  )) as [Person, Person, Person];
  await rest.moveIn(old, manager, unitId);
  await rest.moveIn(mate, manager, unitId);
  const create = async (who: Person, path: string, body: unknown): Promise<string> =>
    (await rest.ok(201, rest.as(who).post(path, body))).body.id;
  const announce = (title: string, more: object = {}): Promise<string> =>
    create(manager, "/posts", {
      kind: "announcement",
      audience: { type: "unit", unitIds: [unitId] },
      title,
      body: `${title} amount to 2,400 EUR.`,
      ...more,
    });
  const upload = { "content-type": "image/png" };
  const fileId: string = (
    await rest.ok(201, rest.as(manager).post("/files?name=letter.png", PNG, upload))
  ).body.id;
  const notice = await announce("Arrears", { fileIds: [fileId] });
  await create(old, `/posts/${notice}/comments`, { body: "I am in hospital." });
  const herPost = await create(old, "/posts", { title: "Bike", body: "For sale." });
  const incident = (title: string): Promise<string> =>
    create(manager, `/buildings/${buildingId}/incidents`, {
      title,
      text: "We are at it.",
      unitIds: [unitId],
    });
  const [over, open] = [await incident("Bedbugs"), await incident("No water")];
  await rest.ok(
    200,
    rest.as(manager).post(`/incidents/${over}/resolve`, { resolution: "Done." }),
  );
  await rest.moveOut(old);
  const claim = await create(next, "/residencies", { unitId, relation: "tenant" });
  const meanwhile = await announce("Damages");
  await rest.ok(200, rest.as(manager).post(`/residencies/${claim}/verify`));
  await rest.settled();
  // Editing the post after the next tenant has moved in must not make it visible to them.
  await rest.ok(200, rest.as(manager).patch(`/posts/${notice}`, { title: "Arrears!" }));
  const welcome = await announce("Deposits");
  await rest.settled();
  const posts = { notice, meanwhile, welcome, herPost };
  return { ...house, ...posts, old, mate, next, fileId, over, open, create };
});
const { rest, world, manager, buildingId, old, mate, next, notice, welcome } = scene;

const listIds = async (who: Person, path: string): Promise<string[]> =>
  (await rest.ok(200, rest.as(who).get(path))).body.items.map(({ id }: Body) => id);

/** Returns whether the person can reach the announcement through each feature that could reveal it. */
async function checkAccessPaths(who: Person): Promise<Record<string, boolean>> {
  const as = rest.as(who);
  const question = { buildingId, question: "What do the arrears amount to?" };
  const mention = { body: `Please note, ${who.email}.`, mentions: [who.id] };
  const comments = `/posts/${notice}/comments`;
  const sync = "/posts?updatedSince=2020-01-01T00:00:00Z";
  const links = await rest.ok(200, as.post("/file-links", { ids: [scene.fileId] }));
  const answer = await rest.ok(200, as.post("/ai/questions", question));
  return {
    feed: (await listIds(who, "/posts")).includes(notice),
    sync: (await listIds(who, sync)).includes(notice),
    post: (await as.get(`/posts/${notice}`)).status !== 404,
    comments: (await as.get(comments)).status !== 404,
    file: links.body.items.length > 0,
    search: (await listIds(who, "/search?q=arrears")).includes(notice),
    answer: /arrears/i.test(JSON.stringify(answer.body)),
    summary:
      (await as.post("/ai/summaries", { type: "post", id: notice })).status !== 404,
    mention: (await rest.as(manager).post(comments, mention)).status === 201,
  };
}
const listAccessPaths = async (who: Person, isOpen: boolean): Promise<string[]> =>
  Object.entries(await checkAccessPaths(who)).flatMap(([way, works]) =>
    works === isOpen ? way : [],
  );

describe("announcements addressed to a flat", () => {
  it("the next tenant can't reach an earlier announcement through any feature", async () => {
    expect(await listAccessPaths(next, true)).toEqual([]);
  });

  it("a flatmate who has lived there since before the announcement can still reach it through every feature", async () => {
    expect(await listAccessPaths(mate, false)).toEqual([]);
  });

  it("the next tenant sees announcements made after their verification, but not those made while it was pending", async () => {
    expect(await listIds(next, "/posts")).toEqual([welcome, scene.herPost]);
    expect(await listIds(next, "/search?q=amount")).toEqual([welcome]);
  });

  it("a residency stored by an earlier release without `verifiedAt` follows the same visibility rules", async () => {
    const db = world.client.db(`${world.env.DB_PREFIX}_residency`);
    await db.collection("residencies").updateMany({}, { $unset: { verifiedAt: "" } });
    await ensureVerifiedAt(db);
    const [{ id }] = (await rest.as(next).get("/residencies")).body.items;
    for (const relation of ["owner", "tenant"]) {
      expect(await listIds(next, "/posts")).toEqual([welcome, scene.herPost]);
      expect(await listIds(mate, "/posts")).toEqual(
        expect.arrayContaining([notice, scene.meanwhile]),
      );
      await rest.ok(200, rest.as(manager).patch(`/residencies/${id}`, { relation }));
    }
  });
});

it("the next tenant sees an earlier incident of the flat only if it was still open when they moved in", async () => {
  const path = `/buildings/${buildingId}/incidents`;
  expect(await listIds(next, path)).toEqual([scene.open]);
  expect(await listIds(mate, path)).toEqual([scene.open, scene.over]);
  expect((await rest.as(next).get(`/incidents/${scene.over}`)).status).toBe(404);
  expect((await rest.as(next).get(`/incidents/${scene.open}`)).status).toBe(200);
});

it("a tenant who joins late reaches what was addressed to her flat since her first day", async () => {
  const { unitId } = scene;
  const lena = await rest.newPerson(scene.admin, "Lena");
  const entry = { name: "Lena", email: lena.email, from: "2012-01-01" };
  await scene.create(manager, `/units/${unitId}/contacts`, entry);
  await scene.create(lena, "/residencies", { unitId });
  await rest.settled();
  expect(await listAccessPaths(lena, false)).toEqual([]);
  expect(await listIds(lena, `/buildings/${buildingId}/incidents`)).toContain(scene.over);
});

it("a former resident is not notified of new comments on their post", async () => {
  const own = await scene.create(mate, "/posts", {
    title: "Sofa",
    body: "To give away.",
  });
  for (const id of [scene.herPost, own])
    await scene.create(next, `/posts/${id}/comments`, { body: `Call me about ${id}.` });
  await rest.settled();
  const readInbox = async (who: Person): Promise<string> =>
    JSON.stringify((await rest.ok(200, rest.as(who).get("/notifications"))).body);
  expect(await readInbox(mate)).toContain("Call me");
  expect(await readInbox(old)).not.toContain("Call me");
});
