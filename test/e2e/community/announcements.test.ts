/** Tests the life cycle of announcements: scheduling, pinning, read counts, expiry and undo. */
import { describe, expect, it } from "@jest/globals";
import { createTestClock } from "#harness/clock";
import {
  type Body,
  createProductWorld,
  type Person,
  PNG,
  startProduct,
} from "#harness/product";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const HOUR = 3_600_000;

const clock = createTestClock();

const { rest, admin, manager, ann, bob, buildingId } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { rest } = await startProduct(world, {
    clock,
    services: ["community", "search"],
  });
  const admin = await rest.admin();
  const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
  const upstairs = { name: "B 2.01", floor: 2 };
  const unit = await rest.ok(
    201,
    rest.as(manager).post(`/buildings/${buildingId}/units`, upstairs),
  );
  // Ann lives on the first floor, Bob on the second in section B.
  const [ann, bob] = await Promise.all([
    rest.newPerson(admin, "Ann"),
    rest.newPerson(admin, "Bob"),
  ]);
  await Promise.all([
    rest.moveIn(ann, manager, unitId),
    rest.moveIn(bob, manager, unit.body.id),
  ]);
  return { rest, admin, manager, ann, bob, buildingId };
});

describe("announcements", () => {
  const inMs = (ms: number): string => new Date(clock().getTime() + ms).toISOString();
  const wait = async (ms: number): Promise<void> => {
    await clock.advance(ms);
    await rest.renew(admin, manager, ann, bob);
  };
  const announce = async (
    title: string,
    more: object = {},
    by = manager,
  ): Promise<Body> => {
    const sent = {
      buildingId,
      kind: "announcement",
      title,
      body: "Please note.",
      ...more,
    };
    return (await rest.ok(201, rest.as(by).post("/posts", sent))).body;
  };
  const feed = async (person: Person, query = ""): Promise<string[]> =>
    (
      await rest.ok(200, rest.as(person).get(`/posts?buildingId=${buildingId}${query}`))
    ).body.items.map(({ title }: Body) => title);
  const waitForInFeed = (person: Person, title: string, query = "") =>
    rest.whenSettled(
      async () => (await feed(person, query)).includes(title),
      `${title} in the feed`,
    );
  const mails = async (person: Person, subject: string): Promise<Body[]> =>
    (
      await rest.as(admin).get(`/ops/deliveries?channel=email&to=${person.email}`)
    ).body.items.filter((one: Body) => one.subject.includes(subject));
  const waitForMail = (person: Person, subject: string) =>
    rest.whenSettled(
      async () => (await mails(person, subject)).length > 0,
      `the e-mail ${subject}`,
    );

  it("a scheduled announcement is hidden and notifies nobody until its time, and is then shown and e-mailed", async () => {
    const post = await announce("Chimney sweep", { publishAt: inMs(2 * HOUR) });
    expect(post).toMatchObject({ status: "hidden", publishAt: expect.any(String) });
    expect((await rest.as(ann).get(`/posts/${post.id}`)).status).toBe(404);
    expect(await feed(manager)).not.toContain("Chimney sweep");
    expect(await feed(manager, "&scheduled=true")).toEqual(["Chimney sweep"]);
    expect(await feed(ann, "&scheduled=true")).toEqual([]);
    await rest.ok(
      200,
      rest.as(manager).patch(`/posts/${post.id}`, { title: "Chimney sweep at nine" }),
    );
    expect(
      (await rest.as(manager).post(`/posts/${post.id}/comments`, { body: "Hm." })).body
        .code,
    ).toBe("NOT_PUBLISHED");
    await announce("Written later");
    await wait(16_000);
    await waitForMail(ann, "Written later");
    for (const resident of [ann, bob]) {
      const inbox = JSON.stringify((await rest.as(resident).get("/notifications")).body);
      expect(inbox).toContain("Written later");
      expect(inbox).not.toContain("Chimney sweep");
      expect(await mails(resident, "Chimney sweep")).toEqual([]);
    }
    await wait(2 * HOUR + 1_000);
    await waitForInFeed(ann, "Chimney sweep at nine");
    expect((await feed(ann))[0]).toBe("Chimney sweep at nine");
    await wait(16_000);
    await waitForMail(ann, "Chimney sweep at nine");
  });

  it("an announcement can be undone within 15 seconds, so that no e-mail is sent", async () => {
    const wrong = await announce("Wrong house");
    expect(Date.parse(wrong.undoUntil) - Date.parse(wrong.publishedAt)).toBe(15_000);
    const isInApp = async (): Promise<boolean> =>
      (await rest.as(ann).get("/notifications")).body.items.some(
        (one: Body) => one.title === "Wrong house",
      );
    await rest.whenSettled(isInApp, "the news in the app");
    await rest.ok(200, rest.as(manager).post(`/posts/${wrong.id}/undo`));
    expect(await feed(ann)).not.toContain("Wrong house");
    // Waits until the undo is processed, because the e-mail must be dropped before advancing the clock makes it due.
    await rest.whenSettled(async () => !(await isInApp()), "the news to go");
    const right = await announce("Right house");
    await wait(16_000);
    await waitForMail(ann, "Right house");
    expect(await mails(ann, "Wrong house")).toEqual([]);
    expect((await rest.as(manager).post(`/posts/${right.id}/undo`)).body.code).toBe(
      "UNDO_TOO_LATE",
    );
  });

  it("a pinned announcement stays on top, and an expired one leaves the feed and the search", async () => {
    await announce("Lift out of order", {
      expiresAt: inMs(3 * HOUR),
      pinnedUntil: inMs(HOUR),
    });
    const newer = await announce("Cake");
    expect((await feed(ann)).slice(0, 2)).toEqual(["Lift out of order", "Cake"]);
    const first = (await rest.as(ann).get(`/posts?buildingId=${buildingId}&limit=1`))
      .body;
    expect((await feed(ann, `&limit=1&cursor=${first.nextCursor}`))[0]).toBe("Cake");
    const found = async () =>
      (await rest.as(ann).get("/search?q=lift")).body.items.length;
    await rest.settled();
    expect(await found()).toBe(1);
    await wait(HOUR + 1_000);
    await rest.settled();
    expect((await feed(ann))[0]).toBe("Cake");
    await rest.ok(200, rest.as(manager).call("PUT", `/posts/${newer.id}/pin`, {}));
    await announce("Newest");
    expect((await feed(ann))[0]).toBe("Cake");
    await rest.ok(204, rest.as(manager).delete(`/posts/${newer.id}/pin`));
    expect((await feed(ann))[0]).toBe("Newest");
    await wait(2 * HOUR);
    await waitForInFeed(ann, "Lift out of order", "&expired=true");
    expect(await feed(ann)).not.toContain("Lift out of order");
    await rest.settled();
    expect(await found()).toBe(0);
  });

  it("an announcement can target a floor or section, and its author sees how many have read it", async () => {
    const upstairs = await announce("Your balconies", {
      audience: { type: "floor", floors: [2], sections: ["b"] },
    });
    expect(upstairs.audience).toMatchObject({
      type: "unit",
      unitIds: [expect.any(String)],
      floors: [2],
    });
    expect([(await feed(ann))[0], (await feed(bob))[0]]).not.toContain(undefined);
    expect(await feed(ann)).not.toContain("Your balconies");
    for (let n = 0; n < 2; n++)
      await rest.ok(200, rest.as(bob).post(`/posts/${upstairs.id}/read`));
    expect((await rest.as(manager).get(`/posts/${upstairs.id}`)).body.readCount).toBe(1);
    expect((await rest.as(bob).get(`/posts/${upstairs.id}`)).body.readCount).toBeNull();
    const nowhere = {
      buildingId,
      title: "x",
      body: "y",
      audience: { type: "floor", floors: [9] },
    };
    expect((await rest.as(manager).post("/posts", nowhere)).body.code).toBe(
      "FLOOR_EMPTY",
    );
    expect((await rest.as(ann).post("/posts", nowhere)).body.code).toBe("MANAGERS_ONLY");
  });

  it("an announcement for several buildings reports where it was rejected, and notifies a resident of two of them only once", async () => {
    const oak = await rest.newBuilding(admin, "Oak");
    const elm = await rest.newBuilding(admin, "Elm");
    const role = { role: "manager", buildingId: oak.buildingId };
    await rest.ok(200, rest.as(admin).post(`/users/${manager.id}/roles`, role));
    const cleo = await rest.newPerson(admin, "Cleo");
    await rest.moveIn(cleo, oak.manager, oak.unitId);
    await rest.moveIn(ann, oak.manager, oak.unitId);
    await rest.renew(manager);
    const plan = await rest.ok(
      201,
      rest.as(manager).call("POST", "/files?name=plan.png", PNG),
    );
    const notice = {
      buildingIds: [buildingId, oak.buildingId, elm.buildingId],
      title: "Meters are read",
      body: "On Monday, from eight.",
      fileIds: [plan.body.id],
    };
    const send = () =>
      rest.ok(
        200,
        rest.as(manager).post("/announcements", notice, { "idempotency-key": "meters" }),
      );
    const [sent, again] = [(await send()).body, (await send()).body];
    expect(again).toEqual(sent);
    expect(sent.refused).toMatchObject([{ id: elm.buildingId, code: "NOT_FOUND" }]);
    const inApp = async (person: Person): Promise<number> =>
      (await rest.as(person).get("/notifications")).body.items.filter(
        ({ title }: Body) => title === notice.title,
      ).length;
    // Ann lives in both buildings, so she is notified along with either Bob's building or Cleo's.
    await rest.settled();
    expect((await inApp(bob)) + (await inApp(cleo))).toBe(2);
    expect(await inApp(ann)).toBe(1);

    const late = { body: "On Tuesday, from eight.", everywhere: true };
    await rest.ok(200, rest.as(manager).patch(`/posts/${sent.posts[0].id}`, late));
    const [here, there] = await Promise.all(
      sent.posts.map(
        async ({ id }: Body) => (await rest.as(manager).get(`/posts/${id}`)).body,
      ),
    );
    expect([here.body, there.body]).toEqual([late.body, late.body]);
    const fetchFileStatus = async (person: Person, post: Body): Promise<number> => {
      const ids = post.files.map(({ id }: Body) => id);
      const { items } = (await rest.as(person).post("/file-links", { ids })).body;
      return items.length === 0 ? 0 : (await fetch(rest.url + items[0].url)).status;
    };
    expect([await fetchFileStatus(bob, here), await fetchFileStatus(bob, there)]).toEqual(
      [200, 0],
    );
    await rest.ok(204, rest.as(manager).delete(`/files/${here.files[0].id}`));
    expect(await fetchFileStatus(cleo, there)).toBe(200);

    const ids = [...sent.posts.map(({ id }: Body) => id), buildingId];
    const undone = await rest.ok(200, rest.as(manager).post("/posts/undo", { ids }));
    expect(undone.body).toMatchObject({
      withdrawn: [here.id, there.id],
      refused: [{ id: buildingId, code: "NOT_FOUND" }],
    });
    expect(await feed(bob)).not.toContain(notice.title);
  });

  it("a caretaker reads and is notified of an announcement for a staircase only if it names the staff", async () => {
    const caretaker = await newStaff(rest, admin, "Dora", buildingId);
    await rest.settled();
    const audience = { type: "floor", sections: ["B"] };
    const shared = await announce("No water in B", {
      audience: { ...audience, roles: ["staff"] },
    });
    const unshared = await announce("Noise in B", { audience });
    await wait(20_000);
    await rest.settled();
    const notices = JSON.stringify((await rest.as(caretaker).get("/notifications")).body);
    const read = async (person: Person, { id, title }: Body) => [
      (await rest.as(person).get(`/posts/${id}`)).status,
      (await feed(person)).includes(title),
    ];
    expect(await read(caretaker, shared)).toEqual([200, true]);
    expect(await read(bob, shared)).toEqual([200, true]);
    expect(await read(ann, shared)).toEqual([404, false]);
    expect(await read(caretaker, unshared)).toEqual([404, false]);
    expect(notices).toContain(shared.id);
    expect(notices).not.toContain(unshared.id);
  });

  it("a caretaker can post an emergency alert, but not an ordinary announcement", async () => {
    const caretaker = await rest.newPerson(admin, "Carl");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${caretaker.id}/roles`, { role: "staff", buildingId }),
    );
    await rest.renew(caretaker);
    const asked = { buildingId, title: "Gas", body: "Leave the house." };
    expect(
      (await rest.as(caretaker).post("/posts", { ...asked, kind: "announcement" })).body
        .code,
    ).toBe("MANAGERS_ONLY");
    await rest.ok(
      201,
      rest.as(caretaker).post("/posts", { ...asked, kind: "emergency" }),
    );
    await waitForMail(ann, "EMERGENCY: Gas");
  });
});
