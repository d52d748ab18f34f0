/**
 * A person lives in the house, uses everything, takes their data along, and deletes the account: afterwards nothing that
 * was theirs is found in any database, queue or line of the log. What they said in public stays, under "former resident",
 * and their name in the firm's record of the tenancy.
 */

import { describe, expect, it } from "@jest/globals";
import { own, said } from "../../support/fixtures/canary-life.ts";
import { setUpCanaryPerson } from "../../support/fixtures/canary-person.ts";

const { node, home, person, exported, found } = await setUpCanaryPerson();

describe("a canary person", () => {
  it("takes everything along that was theirs or that they said, from every service", () => {
    const kept = { ...own, ...said };
    // The first name was given up, the removed post and the earlier text were taken back.
    const missing = Object.entries(kept).filter(([, text]) => !exported.includes(text));
    expect(
      missing
        .map(([name]) => name)
        .filter((name) => !["the name", "a removed post"].includes(name)),
    ).toEqual([]);
    const { services } = JSON.parse(exported);
    expect(Object.keys(services).sort()).toEqual([
      "ai",
      "analytics",
      "billing",
      "booking",
      "community",
      "integrations",
      "marketplace",
      "notifications",
      "residency",
      "stream",
      "tickets",
    ]);
    expect(services.residency.contacts).toMatchObject([
      { claimed: true },
      { claimed: false },
    ]);
    expect(services.analytics.events.length).toBeGreaterThan(5);
  });

  it("stays on the flat's list by name until a manager erases that, and is in no database afterwards", async () => {
    expect(await found(own)).toEqual(["residency.contacts: the new name"]);
    const office = node.rest.as(home.manager);
    const { body } = await office.get(
      `/buildings/${home.buildingId}/people?unitId=${home.unitId}`,
    );
    const [{ contactId }] = body.items[0].people;
    await node.rest.ok(204, office.delete(`/contacts/${contactId}`));
    expect(await found(own)).toEqual([]);
  });

  it("leaves behind what they said to others, without an author", async () => {
    expect(await found(said)).toEqual([
      "community.comments: a comment",
      "community.messages: a private message",
      "community.posts: a post",
      "search.documents_1: a post",
      "search.documents_1: a ticket",
      "tickets.comments: a comment of a ticket",
      "tickets.tickets: a ticket",
    ]);
    const { items } = (await node.rest.as(home.manager).get("/search?q=sings")).body;
    expect(items).toHaveLength(1);
    const { body } = await node.rest.as(home.manager).get(`/posts/${items[0].id}`);
    expect(body).toMatchObject({
      authorId: null,
      authorName: "Former resident",
      body: said["a post"],
    });
  });

  it("is in no line of the log", () => {
    expect(node.logs().split("\n").length).toBeGreaterThan(50);
    const seen = Object.entries({ ...own, ...said }).filter(([, text]) =>
      node.logs().toLowerCase().includes(text.toLowerCase()),
    );
    expect(seen.map(([name]) => name)).toEqual([]);
  });

  it("can't log in, and the address is free again", async () => {
    const { email, password } = person;
    expect((await node.rest.post("/auth/login", { email, password })).status).toBe(401);
    expect((await node.rest.as(person).get("/users/me")).status).toBe(401);
    const again = { email, password, displayName: "Somebody else" };
    expect((await node.rest.post("/auth/register", again)).status).toBe(201);
  });
});
