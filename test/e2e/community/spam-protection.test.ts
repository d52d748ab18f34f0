/** Tests spam protection through the REST API: posting limits, duplicate texts and silenced members. */
import { describe, expect, it } from "@jest/globals";
import type { ApiResponse, Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, manager, ann, buildingId } = await setUp(async (defer) => {
  // Sets the rate limits, because other tests run with all limits turned off.
  const { rest, admin, buildingId, unitId, manager } = await openHouse(
    defer,
    {
      RATE_LIMIT_PER_MINUTE: 100_000,
      RATE_LIMIT_AUTH_PER_MINUTE: 100_000,
    },
    { services: ["community"] },
  );
  const ann = await rest.newPerson(admin, "Ann");
  await rest.moveIn(ann, manager, unitId);
  return { rest, manager, ann, buildingId };
});

describe("spam protection", () => {
  const post = (by: Person, title: string): Promise<ApiResponse> =>
    rest.as(by).post("/posts", { buildingId, title, body: "In the yard, on Saturday." });

  it("a new resident is limited to three posts on the first day, even concurrently, but a manager is not", async () => {
    const answers = await Promise.all(
      Array.from({ length: 6 }, (_, n) => post(ann, `Flea market ${n}`)),
    );
    const statuses = answers.map(({ status }) => status).sort();
    expect(statuses).toEqual([201, 201, 201, 429, 429, 429]);
    const refused = answers.find(({ status }) => status === 429);
    expect(refused?.body).toMatchObject({
      code: "FIRST_DAY_LIMIT",
      detail: expect.stringContaining("3 posts"),
    });
    expect(Number(refused?.headers.get("retry-after"))).toBeGreaterThan(80_000);
    for (let n = 0; n < 5; n++) await rest.ok(201, post(manager, `Notice ${n}`));
  });

  it("rejects the same comment text under a second post", async () => {
    const { items } = (await rest.as(ann).get(`/posts?buildingId=${buildingId}`)).body;
    const comment = (index: number) =>
      rest.as(ann).post(`/posts/${items[index].id}/comments`, {
        body: "Visit my shop around the corner!",
      });
    await rest.ok(201, comment(0));
    expect(await comment(1)).toMatchObject({ status: 409, body: { code: "SAME_TEXT" } });
  });

  it("a muted resident is notified, and can read but not write until a manager unmutes them", async () => {
    const path = `/buildings/${buildingId}/silences/${ann.id}`;
    const until = new Date(Date.now() + 3_600_000).toISOString();
    const asked = { until, reason: "Advertising." };
    expect((await rest.as(ann).call("PUT", path, asked)).status).toBe(403);
    await rest.ok(200, rest.as(manager).call("PUT", path, asked));
    const { items } = (
      await rest.ok(200, rest.as(ann).get(`/posts?buildingId=${buildingId}`))
    ).body;
    const comment = () =>
      rest.as(ann).post(`/posts/${items[0].id}/comments`, { body: "Why?" });
    expect(await comment()).toMatchObject({
      status: 403,
      body: { code: "SILENCED", detail: expect.stringContaining("Advertising.") },
    });
    await waitFor(
      async () =>
        (await rest.as(ann).get("/notifications")).body.items.some(
          ({ template }: { template: string }) => template === "silenced",
        ),
      { message: "the news of it" },
    );
    const list = await rest.as(manager).get(`/buildings/${buildingId}/silences`);
    expect(list.body.items).toMatchObject([
      { userId: ann.id, name: "Ann", reason: "Advertising." },
    ]);
    const own = { until, reason: "x" };
    expect(
      (
        await rest
          .as(manager)
          .call("PUT", `/buildings/${buildingId}/silences/${manager.id}`, own)
      ).body.code,
    ).toBe("STAFF_NOT_SILENCED");
    await rest.ok(204, rest.as(manager).delete(path));
    await rest.ok(201, comment());
  });
});
