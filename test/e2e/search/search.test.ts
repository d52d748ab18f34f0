/** Tests search through the REST API: matching, visibility, pagination, and rebuilding the index while it is in use. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import type { Doc } from "#backbone/support";
import type { Body, Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import { WORD_RULES_VERSION } from "#shared/text/words";
import {
  documentCollection,
  indexes,
  readIndex,
} from "../../../services/search/generation.ts";
import searchService from "../../../services/search/search.service.ts";
import { findJobs } from "../../support/find-jobs.ts";
import { setUpSearch } from "../../support/fixtures/search.ts";

const {
  clock,
  world,
  broker,
  rest,
  admin,
  home,
  away,
  people,
  ids,
  post,
  search,
  titles,
} = await setUpSearch();

describe("search", () => {
  it.each([
    ["ann", ["Dark stairs", "For everybody", "For unit A1", "Lantern party"]],
    ["bob", ["For everybody", "Lantern party"]],
    ["staff", ["Dark stairs", "For everybody", "For staff", "Lantern party"]],
    [
      "manager",
      ["Dark stairs", "For everybody", "For staff", "For unit A1", "Lantern party"],
    ],
    ["waiting", ["For everybody"]],
    ["stranger", ["Elsewhere"]],
  ])(
    "the user %s finds exactly %j, whatever spelling the query uses",
    async (name, wanted) => {
      const who = name === "manager" ? home.manager : (people[name] as Person);
      for (const q of ["lantern", "LANTERNS", "lant", "lantren", "lanterne"])
        expect([q, await titles(who, `q=${q}`)]).toEqual([q, wanted]);
      const elsewhere = name === "stranger" ? home.buildingId : away.buildingId;
      expect(await titles(who, `q=lantern&buildingId=${elsewhere}`)).toEqual([]);
    },
  );

  it("returns documents with all query words, or with some of them if no document has all", async () => {
    expect(await titles(home.manager, "q=lantern+cellar")).toEqual(["For staff"]);
    expect(await titles(home.manager, "q=the+lantern+in+the+cellar")).toEqual([
      "For staff",
    ]);
    expect(await titles(home.manager, "q=cellar+unicorn")).toEqual(["For staff"]);
    expect(await titles(home.manager, "q=unicorn")).toEqual([]);
  });

  it("snippets highlight the matched words, including inflected forms", async () => {
    const { items } = await search(home.manager, "q=lantern+count");
    expect(items[0].snippet).toBe(
      "<mark>Count</mark> the <mark>lanterns</mark> in the cellar.",
    );
  });

  it("returns facet counts by type, status and building, and filters by type and status", async () => {
    const { facets } = await search(home.manager, "q=lantern");
    expect(facets).toEqual({
      type: [
        { value: "post", count: 4 },
        { value: "ticket", count: 1 },
      ],
      status: [
        { value: "visible", count: 4 },
        { value: "open", count: 1 },
      ],
      buildingId: [{ value: home.buildingId, count: 5 }],
    });
    expect(await titles(home.manager, "q=lantern&type=ticket")).toEqual(["Dark stairs"]);
    expect(await titles(home.manager, "q=lantern&status=open")).toEqual(["Dark stairs"]);
    const filtered = await search(home.manager, "q=lantern&type=ticket");
    expect(filtered.facets.type).toHaveLength(2);
  });

  it("pagination has no gaps or duplicates while new documents are indexed", async () => {
    const whole = (await search(home.manager, "q=lantern")).items.map(
      ({ id }: Body) => id,
    );
    const seen: string[] = [];
    let cursor: string | null = "";
    while (cursor !== null) {
      const page: Body = await search(
        home.manager,
        `q=lantern&limit=2${cursor && `&cursor=${cursor}`}`,
      );
      seen.push(...page.items.map(({ id }: Body) => id));
      cursor = page.nextCursor;
      if (seen.length === 2) {
        await post("Lantern lantern", home.manager, { body: "A newer lantern." });
        await rest.settled();
        expect(await titles(home.manager, "q=newer")).toHaveLength(1);
      }
    }
    expect(seen).toEqual(whole);
    expect(
      (await rest.as(home.manager).get("/search?q=lantern&cursor=bm9uc2Vuc2U")).status,
    ).toBe(422);
  });

  it("finds text in any script, and despite differences in compounds, punctuation, accents or spelling", async () => {
    const written = [
      "Personenaufzug",
      "Wi-Fi",
      "O’Brien",
      "Batterie leer",
      "Łódź",
      "电梯坏了",
      "मीटर",
      "Auf\u00adgang",
      "🔥",
    ];
    for (const title of written)
      await post(title, home.manager, { kind: "announcement", body: "Ж" });
    await rest.settled();
    expect(await titles(home.manager, "q=%D0%96")).toHaveLength(written.length);
    const asked: [string, string[]][] = [
      ["Aufzug", ["Personenaufzug"]],
      ["wifi", ["Wi-Fi"]],
      ["O'Brien", ["O’Brien"]],
      ["obrien", ["O’Brien"]],
      ["baterie", ["Batterie leer"]],
      ["lodz", ["Łódź"]],
      ["电梯", ["电梯坏了"]],
      ["坏", ["电梯坏了"]],
      ["水", []],
      ["मीटर", ["मीटर"]],
      ["मूटर", []],
      ["Aufgang", ["Auf\u00adgang", "Dark stairs"]],
      ["🔥", ["🔥"]],
    ];
    for (const [q, wanted] of asked)
      expect([q, await titles(home.manager, `q=${encodeURIComponent(q)}`)]).toEqual([
        q,
        wanted,
      ]);
  });

  it("finds a ticket by its number, with or without #", async () => {
    const { number } = (await rest.as(home.manager).get(`/tickets/${ids["Dark stairs"]}`))
      .body;
    for (const q of [`${number}`, `%23${number}`])
      expect((await search(home.manager, `q=${q}`)).items[0]).toMatchObject({
        title: "Dark stairs",
      });
  });

  it("ticket comments and direct messages are neither searchable nor stored in the search database", async () => {
    const path = `/tickets/${ids["Dark stairs"]}/comments`;
    for (const visibility of ["internal", "public"])
      await rest.ok(
        201,
        rest
          .as(home.manager)
          .post(path, { body: "Xylophone behind the wall", visibility }),
      );
    const asAnn = rest.as(people.ann as Person);
    const { body: conversation } = await rest.ok(
      201,
      asAnn.post("/conversations", { participantIds: [people.bob?.id] }),
    );
    await rest.ok(
      201,
      asAnn.post(`/conversations/${conversation.id}/messages`, {
        body: "Xylophone for sale",
      }),
    );
    await post("Afterwards", home.manager, { body: "Something to wait for." });
    await rest.settled();
    expect(await titles(home.manager, "q=afterwards")).toHaveLength(1);
    for (const who of [home.manager, admin, people.ann as Person])
      expect(await titles(who, "q=xylophone")).toEqual([]);
    const collections = await world.client
      .db(`${world.env.DB_PREFIX}_search`)
      .collections();
    expect(collections.length).toBeGreaterThan(0);
    for (const collection of collections)
      expect(JSON.stringify(await collection.find().toArray())).not.toMatch(/xylophone/i);
  });

  it("search stays available while the index is rebuilt, and the rebuild restores missing documents", async () => {
    const db = broker.backbone.database("search");
    const all = async () =>
      (await search(admin, "q=lantern&limit=100")).items.map(({ id }: Body) => id).sort();
    const before = await all();
    // Removes one post from the event log, and another post from the live index.
    const events = broker.backbone.database("analytics").collection("events");
    await events.deleteMany({ payload: { $regex: ids["For staff"] as string } });
    const live = documentCollection(db, (await readIndex(db)).live);
    await live.deleteOne({ refId: ids["For everybody"] as string });
    expect((await all()).length).toBe(before.length - 1);

    const started = await rest.as(admin).post("/ops/search/rebuild");
    expect(started).toMatchObject({
      status: 202,
      body: { state: "running", phase: "log" },
    });
    expect(await rest.as(admin).post("/ops/search/rebuild")).toMatchObject({
      status: 409,
      body: { code: "REBUILD_RUNNING" },
    });
    await post("During", home.manager, {
      body: "A lantern that comes during the rebuild.",
    });
    await rest.settled();
    expect(await titles(home.manager, "q=during")).toHaveLength(1);
    const step = { to: "in_progress" };
    await rest.ok(
      200,
      rest.as(home.manager).post(`/tickets/${ids["Dark stairs"]}/transitions`, step),
    );
    await waitFor(
      async () => {
        expect((await all()).length).toBeGreaterThanOrEqual(before.length - 1);
        const { body } = await rest.as(admin).get("/ops/search/rebuild");
        if (body.phase === "merge") await clock.setAhead(11_000);
        return body.state === "idle";
      },
      { message: "the end of the rebuild" },
    );
    expect(await all()).toEqual([...before, ids.During].sort());
    expect((await search(home.manager, "q=stairs")).items[0].status).toBe("in_progress");
    expect((await readIndex(db)).live).toBe(2);
    await clock.setAhead(90_000);
    await rest.whenSettled(async () => {
      const names = (await db.listCollections().toArray()).map(({ name }) => name);
      return !names.some((name) => name.endsWith("_1"));
    }, "the end of the generation before");
  });

  it("an index rebuild that keeps failing on one batch stops and reports why, and the next rebuild succeeds", async () => {
    const db = broker.backbone.database("search");
    const before = await titles(admin, "q=lantern&limit=100");
    const { live } = await readIndex(db);
    const events = broker.backbone.database("analytics").collection<Doc>("events");
    const eventType = "ticket.created";
    const broken = { _id: newId(), eventType, payload: "{", timestamp: clock() };
    await events.insertOne(broken);
    const jobs = db.collection<JobDoc>(JOBS);
    const now = async () => (await rest.as(admin).get("/ops/search/rebuild")).body;
    const start = () => rest.ok(202, rest.as(admin).post("/ops/search/rebuild"));
    /** Starts a rebuild, lets it fail once, skips to its last attempt, and expects it to end with the given reason. */
    const endsAfter = async (tries: Partial<JobDoc>, reason: RegExp) => {
      await start();
      const failing = { kind: "rebuild", lastError: { $ne: null } };
      await rest.whenSettled(() => jobs.findOne(failing), "the first failure");
      expect(await now()).toMatchObject({ state: "running", failure: null });
      await jobs.updateOne(failing, { $set: { ...tries, dueAt: new Date(0) } });
      await findJobs(broker);
      await rest.settled();
      expect((await now()).state).toBe("failed");
      expect((await now()).failure).toMatch(reason);
      expect(await jobs.countDocuments({ kind: "rebuild" })).toBe(0);
    };
    await endsAfter({ failures: 9 }, /JSON/);
    await endsAfter({ lapses: 10 }, /process ended/);
    expect(await titles(admin, "q=lantern&limit=100")).toEqual(before);

    await events.deleteOne({ _id: broken._id });
    await start();
    await waitFor(async () => (await now()).phase === "merge", {
      message: "the log is read",
    });
    // Meanwhile, the index generations of the failed rebuilds are deleted, but not the generation that is being filled.
    await clock.advance(90_000);
    expect((await now()).state).toBe("idle");
    expect(await jobs.countDocuments({ kind: "drop" })).toBe(1);
    expect((await readIndex(db)).live).toBe(live + 3);
    expect(await titles(admin, "q=lantern&limit=100")).toEqual(before);
    await clock.advance(90_000);
    expect(await jobs.countDocuments({ kind: "drop" })).toBe(0);
    const names = (await db.listCollections().toArray()).map(({ name }) => name);
    expect(names.filter((name) => name.startsWith("documents_"))).toEqual([
      `documents_${live + 3}`,
    ]);
  });

  it("an index built with older tokenising rules is rebuilt automatically at startup, and stays searchable", async () => {
    const db = broker.backbone.database("search");
    const { live } = await readIndex(db);
    // The index is made to look as an earlier release left it.
    await indexes(db).updateMany({}, { $unset: { rules: 1 } });
    await db.collection("migrations").deleteMany({});
    await documentCollection(db, live).updateMany({}, { $pull: { words: "wifi" } });
    expect(await titles(home.manager, "q=wifi")).toEqual([]);
    await broker.destroyService("search");
    broker.createService(searchService);
    await broker.waitForServices("search");
    await waitFor(async () => (await readIndex(db)).rebuild?.phase === "merge", {
      message: "the log is read",
    });
    expect(await titles(home.manager, "q=lantern&type=ticket")).toEqual(["Dark stairs"]);
    await clock.advance(11_000);
    expect((await readIndex(db)).live).toBe(live + 1);
    expect(await readIndex(db)).toMatchObject({
      rules: WORD_RULES_VERSION,
      rebuild: null,
    });
    expect(await titles(home.manager, "q=wifi")).toEqual(["Wi-Fi"]);
  });
});
