/** Tests cursor pagination, syncing with `updatedSince`, and two concurrent decisions on one claim. */
import { describe, expect, it } from "@jest/globals";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, manager, resident, unitId, buildingId } = await setUp(
  async (defer) => {
    const { rest, admin, buildingId, unitId, manager } = await openHouse(
      defer,
      {},
      { services: ["booking", "community", "tickets"] },
    );
    const resident = await rest.newPerson(admin, "Ann");
    await rest.moveIn(resident, manager, unitId);
    return { rest, admin, manager, resident, unitId, buildingId };
  },
);

describe("pagination and concurrent changes", () => {
  const report = async (title: string): Promise<string> => {
    const sent = { unitId, category: "other", title, description: "It drips." };
    return (await rest.ok(201, rest.as(resident).post("/tickets", sent))).body.id;
  };

  it("pagination returns each ticket once, newest first, while new tickets arrive", async () => {
    const before: string[] = [];
    for (let n = 0; n < 9; n++) before.unshift(await report(`Tap ${n}`));
    const seen: string[] = [];
    let cursor: string | null = null;
    do {
      const page = await rest
        .as(resident)
        .get(
          `/tickets?limit=2${cursor === null ? "" : `&cursor=${encodeURIComponent(cursor)}`}`,
        );
      expect(page.status).toBe(200);
      seen.push(...page.body.items.map(({ id }: { id: string }) => id));
      cursor = page.body.nextCursor;
      await report("Another one meanwhile");
    } while (cursor !== null);
    expect(seen).toEqual(before);
  });

  it.each([
    "limit=0",
    "limit=101",
    "limit=two",
    "limit=-1",
    "cursor=rubbish",
    "cursor=AAAA",
    "cursor=",
    "page=2",
  ])("returns 422 for the pagination query %s", async (query) => {
    const { status, body } = await rest.as(resident).get(`/tickets?${query}`);
    expect(status).toBe(422);
    expect(body.code).toMatch(/^[A-Z_]+$/);
  });

  describe("syncing with updatedSince", () => {
    type Item = {
      id: string;
      title?: string | null;
      status?: string;
      readAt?: string | null;
    };
    const fetchChanges = async (path: string, since: string): Promise<Item[]> => {
      const found: Item[] = [];
      for (let cursor = ""; ;) {
        const page = await rest.ok(
          200,
          rest.as(resident).get(`${path}?updatedSince=${since}&limit=1${cursor}`),
        );
        found.push(...page.body.items);
        if (page.body.nextCursor === null) return found;
        cursor = `&cursor=${encodeURIComponent(page.body.nextCursor)}`;
      }
    };

    it("returns each changed post once in order of change, with placeholders for removed posts", async () => {
      const as = rest.as(resident);
      const write = async (title: string): Promise<string> =>
        (
          await rest.ok(
            201,
            as.post("/posts", { buildingId, title, body: `All about ${title}.` }),
          )
        ).body.id;
      const [old, first, second] = [
        await write("Bikes"),
        await write("Plants"),
        await write("Cake"),
      ];
      const since = (await as.get(`/posts/${first}`)).body.updatedAt;
      await rest.ok(200, as.patch(`/posts/${first}`, { title: "More plants" }));
      await rest.ok(204, rest.as(manager).delete(`/posts/${second}`));
      expect(
        (await fetchChanges("/posts", since)).map(({ id, title }) => [id, title]),
      ).toEqual([
        [first, "More plants"],
        [second, null],
      ]);
      expect(
        (await fetchChanges("/posts", "2020-01-01T00:00:00Z")).map(({ id }) => id),
      ).toEqual([old, first, second]);
      const other = await as.get(
        `/posts?updatedSince=${since}&cursor=${Buffer.from(first).toString("base64url")}`,
      );
      expect([other.status, other.body.code]).toEqual([422, "INVALID_INPUT"]);
      const { nextCursor } = (await as.get("/posts?limit=1")).body;
      expect((await as.get(`/posts?cursor=${nextCursor}`)).status).toBe(200);
      expect((await as.get(`/notifications?cursor=${nextCursor}`)).status).toBe(422);
    });

    it("notifications, residencies and bookings can be synced with `updatedSince`, which includes notifications marked as read", async () => {
      const [notification] = (await rest.as(resident).get("/notifications?limit=1")).body
        .items;
      const { body: read } = await rest.ok(
        200,
        rest.as(resident).post(`/notifications/${notification.id}/read`),
      );
      const news = await fetchChanges("/notifications", read.readAt);
      expect(news.map(({ id, readAt }) => [id, readAt])).toContainEqual([
        notification.id,
        read.readAt,
      ]);
      expect(await fetchChanges("/residencies", "2020-01-01T00:00:00Z")).toMatchObject([
        { status: "verified" },
      ]);
      expect(
        await fetchChanges("/residencies", new Date(Date.now() + 60_000).toISOString()),
      ).toEqual([]);
      expect(await fetchChanges("/bookings", "2020-01-01T00:00:00Z")).toEqual([]);
    });
  });

  it("when two managers decide the same residency claim concurrently, one succeeds and the other gets 409", async () => {
    const second = await rest.newPerson(admin, "second-manager");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${second.id}/roles`, { role: "manager", buildingId }),
    );
    await rest.renew(second);
    const person = await rest.newPerson(admin, "Bob");
    const { body: claim } = await rest.ok(
      201,
      rest.as(person).post("/residencies", { unitId, relation: "tenant" }),
    );
    expect(claim.status).toBe("pending");
    const answers = await Promise.all([
      rest.as(manager).post(`/residencies/${claim.id}/verify`),
      rest
        .as(second)
        .post(`/residencies/${claim.id}/reject`, { reason: "Unknown to us." }),
    ]);
    const statuses = answers.map(({ status }) => status).sort();
    expect(statuses).toEqual([200, 409]);
    const { body: now } = await rest.as(person).get(`/residencies/${claim.id}`);
    expect(now.status).toBe(answers[0]?.status === 200 ? "verified" : "rejected");
    // A request whose If-Match has the claim's version from before the decision is rejected as stale.
    const stale = await rest
      .as(manager)
      .post(`/residencies/${claim.id}/verify`, {}, { "if-match": `"${claim.version}"` });
    expect(stale.status).toBe(412);
  });
});
