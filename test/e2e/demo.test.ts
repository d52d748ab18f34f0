/** The demo building of `npm start` is made once, by the calls that a user would make. */
import { describe, expect, it } from "@jest/globals";
import { ADMIN, createProductWorld, startProduct } from "../../proof/world/product.ts";
import { demoAccounts, seedDemo } from "../../scripts/lib/demo.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const rest = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { rest } = await startProduct(world);
  return rest;
});

describe("the demo building", () => {
  const password = "a password of the demo";

  it("is made once, and each of its accounts can log in and sees what is theirs", async () => {
    const seed = () => seedDemo({ url: rest.url, admin: ADMIN, password });
    expect(await seed()).toBe(true);
    expect(await seed()).toBe(false);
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
      // Providers see their own affairs, and none of the house.
      if (role === "provider" || role === "handyman") continue;
      const [{ id }] = buildings.body.items;
      expect(
        (await rest.as(person).get(`/buildings/${id}/resources`)).body.items,
      ).toHaveLength(4);
      const booked = (await rest.as(person).get("/bookings")).body.items;
      expect([role, booked.length]).toEqual([
        role,
        { resident: 2, neighbour: 4 }[role] ?? 6,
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
});
