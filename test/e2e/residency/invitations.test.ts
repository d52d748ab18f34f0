/** Tests how a manager brings people in: through the contact list, and by inviting residents and staff. */

import { describe, expect, it } from "@jest/globals";
import type { ApiResponse } from "#harness/product";
import { DAY_MS, setUpOnboarding } from "../../support/fixtures/onboarding.ts";

const { world, rest, admin, home, travel, manager, newUnit, mailTo, inviteTokenOf } =
  await setUpOnboarding();

const path = (rest: string): string => `/buildings/${home.buildingId}/${rest}`;
const accept = (token: string, more: object = {}) =>
  rest.post("/auth/accept-invitation", { token, ...more });

describe("contact list", () => {
  it("a user whose e-mail address is in a unit's contact list is invited to join it, whenever they registered", async () => {
    const unitId = await newUnit("Offer 1");
    const early = await rest.newPerson(admin, "Early");
    const entry = (email: string) =>
      manager().post(`/units/${unitId}/contacts`, { email, relation: "family" });
    await rest.ok(201, entry(early.email));
    await rest.ok(201, entry("late@example.com"));
    const late = await rest.newPerson(admin, "Late");
    for (const person of [early, late]) {
      const notification = await rest.whenSettled(async () => {
        const { items } = (await rest.as(person).get("/notifications")).body;
        return items.find(
          (one: { template: string }) => one.template === "residency_offered",
        );
      }, "news of the offer");
      expect(notification).toMatchObject({
        title: "Offer 1 in Lime is ready for you",
        subject: { type: "unit", id: unitId },
      });
      const { items } = (await rest.as(person).get("/residencies/offers")).body;
      expect(items).toMatchObject([
        { unitId, unitName: "Offer 1", buildingName: "Lime", relation: "family" },
      ]);
      expect(await rest.as(person).post("/residencies", { unitId })).toMatchObject({
        status: 201,
        body: { status: "verified", method: "contact", relation: "family" },
      });
      expect((await rest.as(person).get("/residencies/offers")).body.items).toEqual([]);
    }
  });

  it("a manager can read, update and delete a contact, which other users can't read", async () => {
    const unitId = await newUnit("List 1");
    const made = await rest.ok(
      201,
      manager().post(`/units/${unitId}/contacts`, {
        name: "Old Tom",
        phone: "+4930901820",
      }),
    );
    const path = made.headers.get("location")?.replace("/api/v1", "") ?? "";
    expect((await manager().get(path)).body).toMatchObject({
      name: "Old Tom",
      email: null,
      unitName: "List 1",
    });
    const changed = await manager().patch(path, {
      email: "tom@example.com",
      relation: "owner",
    });
    expect(changed.body).toMatchObject({
      id: made.body.id,
      email: "tom@example.com",
      relation: "owner",
    });
    expect(
      await manager().post(`/units/${unitId}/contacts`, { email: "Tom@Example.com" }),
    ).toMatchObject({
      status: 409,
      body: { code: "CONTACT_EXISTS" },
    });
    expect((await manager().patch(path, { email: null, name: null })).body.code).toBe(
      "CONTACT_EMPTY",
    );
    const tom = await rest.newPerson(admin, "Tom");
    expect((await rest.as(tom).get(path)).status).toBe(403);
    expect((await manager().delete(path)).status).toBe(204);
    expect((await manager().get(path)).status).toBe(404);
    expect((await rest.as(tom).post("/residencies", { unitId })).body.status).toBe(
      "pending",
    );
  });
});

describe("resident invitations", () => {
  const invited = async (
    email: string,
    unit: string,
  ): Promise<{ unitId: string; contact: ApiResponse }> => {
    const unitId = await newUnit(unit);
    const contact = await rest.ok(
      201,
      manager().post(`/units/${unitId}/contacts`, { email, name: "Ida", invite: true }),
    );
    return { unitId, contact };
  };

  it("accepting creates an account with a verified residency, and the link can't be reused", async () => {
    const { unitId } = await invited("ida@example.com", "Invite 1");
    const token = await inviteTokenOf("ida@example.com");
    expect((await rest.post("/auth/show-invitation", { token })).body).toMatchObject({
      email: "ida@example.com",
      name: "Ida",
      unitName: "Invite 1",
      buildingName: "Lime",
      hasAccount: false,
    });
    expect((await accept(token)).body).toMatchObject({
      status: 422,
      code: "ACCOUNT_NEEDED",
    });
    const account = { displayName: "Ida", password: "a long password of Ida" };
    expect(await accept(token, account)).toMatchObject({
      status: 200,
      body: { created: true, unitId, status: "verified" },
    });
    const ida = await rest.login("ida@example.com", account.password);
    expect((await rest.as(ida).get("/residencies")).body.items).toMatchObject([
      { unitId, status: "verified" },
    ]);
    // Accepting again changes neither the account nor the flat.
    const again = await accept(token, {
      displayName: "Eve",
      password: "a long password of Eve",
    });
    expect(again.body).toMatchObject({ created: false, unitId });
    expect(
      (
        await rest.post("/auth/login", {
          email: ida.email,
          password: "a long password of Eve",
        })
      ).status,
    ).toBe(401);
    expect((await rest.as(ida).get("/users/me")).body.displayName).toBe("Ida");
    // The old link does not bring back a resident who has moved out.
    const { items } = (await rest.as(ida).get("/residencies")).body;
    await rest.ok(200, rest.as(ida).post(`/residencies/${items[0].id}/end`));
    expect((await accept(token)).body.code).toBe("INVITATION_INVALID");
  });

  it("accepting takes over an unverified account that a stranger has registered with the invited address", async () => {
    const stranger = { email: "jon@example.com", displayName: "Jon" };
    await rest.ok(201, rest.post("/auth/register", stranger));
    await invited(stranger.email, "Invite 2");
    const token = await inviteTokenOf(stranger.email);
    const owner = { password: "a long password of Jon", displayName: "Jon" };
    expect((await accept(token, owner)).body).toMatchObject({ created: true });
    await rest.login(stranger.email, owner.password);
  });

  it("withdrawn, expired and forged invitations all get the same error", async () => {
    const { contact } = await invited("kim@example.com", "Invite 3");
    await invited("leo@example.com", "Invite 4");
    const [kim, leo] = [
      await inviteTokenOf("kim@example.com"),
      await inviteTokenOf("leo@example.com"),
    ];
    await rest.ok(204, manager().delete(`/contacts/${contact.body.id}`));
    const forged = `${leo.slice(0, 36)}.${kim.slice(37)}`;
    await travel(31 * DAY_MS);
    for (const token of [kim, leo, forged, "x".repeat(80)]) {
      const { status, body } = await accept(token, {
        displayName: "X",
        password: "a long password of nobody",
      });
      expect([status, body.code]).toEqual([422, "INVITATION_INVALID"]);
    }
  });

  it("an invitation can be resent once a day, and the first e-mail's link stays valid", async () => {
    const { contact } = await invited("mia@example.com", "Invite 5");
    const token = await inviteTokenOf("mia@example.com");
    const again = () => manager().post(`/contacts/${contact.body.id}/invite`);
    const soon = await again();
    expect([soon.status, soon.body.code]).toEqual([429, "INVITED_ALREADY"]);
    expect(Number(soon.headers.get("retry-after"))).toBeGreaterThan(80_000);
    await travel(DAY_MS);
    await rest.ok(200, again());
    expect(
      (await accept(token, { displayName: "Mia", password: "a long password of Mia" }))
        .status,
    ).toBe(200);
    expect((await again()).body.code).toBe("CONTACT_CLAIMED");
  });

  it("a bulk invitation invites each contact once, and no event contains the token or address", async () => {
    const unitId = await newUnit("Invite all");
    const rows = Array.from({ length: 5 }, (_, n) => ({
      unit: "Invite all",
      email: `guest-${n}@example.com`,
    }));
    await rest.ok(200, manager().post(`/buildings/${home.buildingId}/import`, { rows }));
    const all = () =>
      manager().post(`/buildings/${home.buildingId}/invitations`, { locale: "de" });
    const first = await rest.ok(200, all());
    expect(first.body.invited).toBeGreaterThanOrEqual(5);
    expect((await all()).body).toEqual({ invited: 0, left: 0 });
    const mail = await mailTo("guest-4@example.com", /Willkommen in Lime/);
    const token = decodeURIComponent(/join#token=(\S+)/.exec(mail.text)?.[1] ?? "");
    expect((await rest.post("/auth/show-invitation", { token })).body.unitName).toBe(
      "Invite all",
    );
    const rowsOfOutbox = world.client
      .db(`${world.env.DB_PREFIX}_residency`)
      .collection<{ body: string }>("outbox");
    const bodies = (await rowsOfOutbox.find().toArray())
      .map(({ body }) => body)
      .join("\n");
    expect(bodies).toContain(unitId);
    expect(bodies).not.toContain(token.slice(37));
    expect(bodies).not.toContain("guest-4@example.com");
  });
});

it("a manager invites staff by e-mail, and the response doesn't reveal whether they have an account", async () => {
  const bob = await rest.newPerson(admin, "Bob");
  for (const email of [bob.email, "cleo@example.com"]) {
    const { status, body } = await manager().post(path("staff-invitations"), {
      email,
      role: "staff",
    });
    expect([status, Object.keys(body).sort()]).toEqual([
      201,
      ["buildingId", "email", "expiresAt", "id", "isLapsed", "role", "sentAt"],
    ]);
  }
  const again = await manager().post(path("staff-invitations"), {
    email: bob.email,
    role: "staff",
  });
  expect(again.body.code).toBe("STAFF_INVITED_ALREADY");
  const tokenOf = (email: string) => inviteTokenOf(email, /^Work with Lime$/);
  const token = await tokenOf(bob.email);
  expect((await accept(token)).body).toMatchObject({
    created: false,
    role: "staff",
    unitId: null,
  });
  expect((await rest.as(bob).get(path("units"))).status).toBe(200);
  expect((await accept(token)).body.code).toBe("INVITATION_INVALID");
  const account = { displayName: "Cleo", password: "a long password of Cleo" };
  expect((await accept(await tokenOf("cleo@example.com"), account)).body).toMatchObject({
    created: true,
    role: "staff",
  });
  const cleo = await rest.login("cleo@example.com", account.password);
  expect((await rest.as(cleo).get(path("units"))).status).toBe(200);
  expect((await manager().get(path("staff-invitations"))).body.items).toEqual([]);
});
