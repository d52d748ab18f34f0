/**
 * Tests data export and erasure with a canary person, whose data consists of recognisable strings. The person uses
 * every feature, exports their data and deletes the account. Afterwards their personal data must be in no database or
 * log. What they wrote to others stays, under "Former resident", and so does their name in the firm's record of the
 * tenancy.
 */

import { describe, expect, it } from "@jest/globals";
import { own, received, said, withheld } from "../../support/fixtures/canary-life.ts";
import { setUpCanaryPerson } from "../../support/fixtures/canary-person.ts";

const { node, home, person, exported, found } = await setUpCanaryPerson();

describe("export and erasure of a person's data", () => {
  it("the export contains the person's data and texts from every service", () => {
    const expectedTexts = { ...own, ...said, ...received };
    // Two strings are not expected in the export: the original name, which the person has changed, and a post that was
    // removed.
    const missing = Object.entries(expectedTexts).filter(
      ([, text]) => !exported.includes(text),
    );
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
    expect(services.booking.calendarFeeds).toHaveLength(1);
  });

  it("the export leaves out internal notes, managers' notes and other people's reports", () => {
    expect(Object.values(withheld).filter((text) => exported.includes(text))).toEqual([]);
  });

  it("after the account's deletion, the person's name remains only in the flat's contact list, where a manager can erase it", async () => {
    expect(await found(own)).toEqual(["residency.contacts: the new name"]);
    const office = node.rest.as(home.manager);
    const { body } = await office.get(
      `/buildings/${home.buildingId}/people?unitId=${home.unitId}`,
    );
    const [{ contactId }] = body.items[0].people;
    await node.rest.ok(204, office.delete(`/contacts/${contactId}`));
    expect(await found(own)).toEqual([]);
  });

  it("posts, comments, messages and tickets remain, without their author", async () => {
    expect(await found(said)).toEqual([
      "billing.postings: a bank transfer",
      "billing.transfers: a bank transfer",
      "community.comments: a comment",
      "community.messages: a private message",
      "community.posts: a post",
      "search.documents_1: a post",
      "search.documents_1: a ticket",
      "tickets.comments: a comment of a ticket",
      "tickets.history: a reason for reopening",
      "tickets.tickets: a reason for reopening",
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

  it("no log line contains the person's data", () => {
    expect(node.logs().split("\n").length).toBeGreaterThan(50);
    const loggedTexts = Object.entries({ ...own, ...said }).filter(([, text]) =>
      node.logs().toLowerCase().includes(text.toLowerCase()),
    );
    expect(loggedTexts.map(([name]) => name)).toEqual([]);
  });

  it("the deleted person can't log in, and their e-mail address can be registered again", async () => {
    const { email, password } = person;
    expect((await node.rest.post("/auth/login", { email, password })).status).toBe(401);
    expect((await node.rest.as(person).get("/users/me")).status).toBe(401);
    const registration = { email, displayName: "Somebody else" };
    expect((await node.rest.post("/auth/register", registration)).status).toBe(201);
  });
});
