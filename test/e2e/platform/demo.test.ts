/** Tests that the demo building of `npm start` is seeded only once, through the public API. */
import { describe, expect, it } from "@jest/globals";
import { ADMIN, createProductWorld, startProduct } from "#harness/product";
import { demoAccounts, seedDemo } from "../../../cli/demo/demo.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

// Allows 503 responses: no payment provider is configured, and the seed finds this out by trying to pay.
allowServerErrors(503);

const services = [
  "tickets",
  "booking",
  "community",
  "marketplace",
  "billing",
  "integrations",
  "ops",
];
const password = "a password of the demo";
const seed = (url: string) => seedDemo({ url, admin: ADMIN, password });

const { rest, seeded } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { rest } = await startProduct(world, { services });
  return { rest, seeded: [await seed(rest.url), await seed(rest.url)] };
});

describe("demo building", () => {
  it("the demo is seeded only once, and each demo account can log in and sees the data for its role", async () => {
    expect(seeded).toEqual([true, false]);
    for (const { role, email } of demoAccounts) {
      const person = await rest.login(email, password);
      const buildings = await rest.as(person).get("/buildings");
      const tickets = await rest.as(person).get("/tickets");
      expect([role, buildings.body.items.length, tickets.status]).toEqual([role, 1, 200]);
      const quotes = (await rest.as(person).get("/quotes")).body.items;
      expect([role, quotes.length]).toEqual([
        role,
        role === "manager" || role === "staff" ? 0 : 1,
      ]);
      // Tradespeople see only their own business, so the checks of the building's data are skipped for them.
      if (role === "provider" || role === "handyman") continue;
      const [{ id }] = buildings.body.items;
      expect(
        (await rest.as(person).get(`/buildings/${id}/resources`)).body.items,
      ).toHaveLength(4);
      const booked = (await rest.as(person).get("/bookings")).body.items;
      expect([role, booked.length]).toEqual([
        role,
        { resident: 5, neighbour: 4 }[role] ?? 9,
      ]);
      const posts = (await rest.as(person).get("/posts")).body.items;
      const lives = role === "resident" || role === "neighbour";
      expect([role, posts.length]).toEqual([role, lives ? 3 : 4]);
      const documents = (await rest.as(person).get(`/buildings/${id}/documents`)).body;
      expect(documents.items).toMatchObject([{ title: "House rules" }]);
      const talks = (await rest.as(person).get("/conversations")).body.items;
      expect([role, talks.length]).toEqual([role, lives ? 1 : 0]);
      if (role === "manager") {
        const cases = (await rest.as(person).get("/moderation/cases?status=pending")).body
          .items;
        expect(cases).toMatchObject([
          { source: "flags", content: { title: "Couch for sale" } },
        ]);
      }
    }
  });

  it("the demo contains an example of each manager feature, but no webhook endpoint", async () => {
    const manager = rest.as(await rest.login("mara.manager@example.com", password));
    const read = async (path: string) => (await rest.ok(200, manager.get(path))).body;
    const list = async (path: string) => (await read(path)).items;
    const building = `/buildings/${(await list("/buildings"))[0].id}`;
    expect(await read(`${building}/service`)).toMatchObject({
      holidays: { region: "BE" },
    });
    expect(await read(`${building}/mail-appearance`)).toMatchObject({
      senderName: "Linden Property Management",
    });
    for (const [path, item] of [
      [`${building}/incidents`, { title: "The heating is weak", status: "open" }],
      [`${building}/units`, { name: "A 2.02" }],
      [`${building}/contacts`, { name: "Ida Invited", invitedAt: expect.any(String) }],
      [`${building}/staff-invitations`, { email: "carl.caretaker@example.com" }],
      [`${building}/silences`, { reason: expect.stringContaining("Insults") }],
      ["/bookings", { seriesId: expect.any(String) }],
      ["/calendar-feeds", { resourceId: expect.any(String) }],
      ["/posts", { files: [expect.objectContaining({ name: "work-plan.pdf" })] }],
      ["/api-keys", { name: "Screen in the lobby" }],
    ] as const)
      expect(await list(path)).toContainEqual(expect.objectContaining(item));
    expect(await list("/webhook-endpoints")).toEqual([]);
    const ned = rest.as(await rest.login("ned.neighbour@example.com", password));
    expect((await ned.get("/waiting")).body.items).toMatchObject([{ status: "waiting" }]);
  });
});
