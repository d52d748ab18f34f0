/** The first day: how people come into their flats, whichever of the doors they take. */

import { describe, expect, it } from "@jest/globals";
import type { Answer, Person } from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { DAY_MS, setUpOnboarding } from "../support/fixtures/onboarding.ts";

const { world, rest, admin, home, travel, manager, newUnit, newCode } =
  await setUpOnboarding();

const mailTo = (email: string, subject: RegExp) =>
  waitFor(
    async () => {
      const { items } = (
        await rest.as(admin).get(`/ops/deliveries?to=${encodeURIComponent(email)}`)
      ).body;
      return items.find((one: { subject: string }) => subject.test(one.subject));
    },
    { message: `an e-mail to ${email} about ${subject}` },
  );
const inviteTokenOf = async (email: string): Promise<string> =>
  decodeURIComponent(
    /join#token=(\S+)/.exec((await mailTo(email, /Join/)).text)?.[1] ?? "",
  );

describe("a code", () => {
  it("alone finds the unit and its building, as people type it", async () => {
    const unitId = await newUnit("Code 1");
    const code = await newCode(unitId, { relation: "owner" });
    const ann = await rest.newPerson(admin, "Ann");
    const typed = ` ${code.slice(0, 5).toLowerCase()} - ${code.slice(5)}`;
    expect(await rest.as(ann).post("/residencies", { code: typed })).toMatchObject({
      status: 201,
      body: {
        status: "verified",
        unitId,
        unitName: "Code 1",
        buildingName: "Lime",
        relation: "owner",
        method: "code",
      },
    });
  });

  it("that is wrong is counted for the person, however many come at once; a good one is not", async () => {
    const bob = await rest.newPerson(admin, "Bob");
    const good = await newCode(home.unitId);
    const guess = (code: string) => rest.as(bob).post("/residencies", { code });
    const wrong = (n: number) => guess(`WRONGCODE${n}`);
    const answers = await Promise.all(Array.from({ length: 30 }, (_, n) => wrong(n)));
    // When many come at once, fewer than ten may have been looked at; one after the other makes them full.
    for (let n = 30; n < 41; n++) answers.push(await wrong(n));
    const codes = answers.map(({ body }) => body.code);
    expect(new Set(codes)).toEqual(new Set(["CODE_INVALID", "TOO_MANY_CODES"]));
    expect(codes.filter((code) => code === "CODE_INVALID")).toHaveLength(10);
    expect((await guess(good)).body.code).toBe("TOO_MANY_CODES");
    await travel(16 * 60_000, bob);
    expect((await guess(good)).status).toBe(201);
  });

  it("without one, and without a unit, a claim says what it needs", async () => {
    const answer = await manager().post("/residencies", {});
    expect([answer.status, answer.body.code, answer.body.errors[0].path]).toEqual([
      422,
      "CLAIM_EMPTY",
      "/code",
    ]);
  });
});

describe("without a code, a newcomer", () => {
  const found = async (person: Person, q: string) =>
    (
      await rest.ok(
        200,
        rest.as(person).get(`/buildings/search?q=${encodeURIComponent(q)}`),
      )
    ).body.items;

  it("finds the building by its address, asks for the flat, and a manager decides", async () => {
    const far = { name: "Birch", address: "12 Lime Street", timeZone: "Europe/Berlin" };
    await rest.ok(201, rest.as(admin).post("/buildings", far));
    const unitId = await newUnit("W 7");
    const nina = await rest.newPerson(admin, "Nina");
    const { buildingId } = home;
    const lime = {
      id: buildingId,
      name: "Lime",
      address: "1 Lime Street",
      contact: null,
    };
    for (const q of ["lime st 1", "1, LIME STREETS"])
      expect(await found(nina, q)).toEqual([lime]);
    expect(await found(nina, "lime street")).toHaveLength(2);

    const ask = (unitName: string, by = nina) =>
      rest.as(by).post("/residencies", { buildingId, unitName });
    await manager().patch(`/buildings/${buildingId}`, { contact: "Ms Reed, 030 901820" });
    const unknown = (await ask("Second floor")).body;
    expect(unknown).toMatchObject({ status: 422, code: "UNIT_NAME_UNKNOWN" });
    expect(unknown.detail).toContain("Ms Reed, 030 901820");
    const claim = (await rest.ok(201, ask("Apt. w7"))).body;
    expect(claim).toMatchObject({ status: "pending", unitId, unitName: "W 7" });
    const told = await waitFor(
      async () =>
        (await manager().get("/notifications")).body.items.find(
          (one: { subject: { id: string } | null }) => one.subject?.id === claim.id,
        ),
      { message: "the manager to be told" },
    );
    expect(told.body).toContain("Nina says that they live in W 7");
    // A manager who ends a claim rejects it, so she is told.
    const wrong = (await rest.ok(201, ask("A1"))).body;
    const ended = await rest.ok(200, manager().post(`/residencies/${wrong.id}/end`));
    expect(ended.body.status).toBe("rejected");
    const verified = await manager().post(`/residencies/${claim.id}/verify`);
    expect(verified.body).toMatchObject({ status: "verified", method: "review" });
  });

  it("withdraws a wrong claim, but can't try one flat after the other", async () => {
    const { buildingId } = home;
    const names = Array.from({ length: 6 }, (_, n) => `Try ${n}`);
    for (const name of names) await newUnit(name);
    const max = await rest.newPerson(admin, "Max");
    const answers: string[] = [];
    for (const unitName of names) {
      const { body } = await rest.as(max).post("/residencies", { buildingId, unitName });
      answers.push(body.code ?? body.status);
      if (body.status === "pending")
        await rest.ok(200, rest.as(max).post(`/residencies/${body.id}/end`));
    }
    expect(answers).toEqual([...Array(5).fill("pending"), "TOO_MANY_CLAIMS"]);
    // With a code the way is still open.
    const code = await newCode(home.unitId);
    await rest.ok(201, rest.as(max).post("/residencies", { code }));
  });

  it("does not find a building that its managers have hidden", async () => {
    const { buildingId } = home;
    const one = await rest.newPerson(admin, "Hidden");
    const show = (findable: boolean) =>
      rest.ok(200, manager().patch(`/buildings/${buildingId}`, { findable }));
    await show(false);
    expect(await found(one, "Lime Street 1")).toEqual([]);
    const claim = { buildingId, unitName: "A1" };
    expect((await rest.as(one).post("/residencies", claim)).status).toBe(404);
    await show(true);
    expect(await found(one, "Lime Street 1")).toHaveLength(1);
  });
});

describe("a list", () => {
  it("offers the flat to who has verified the address, before and after the list was made", async () => {
    const unitId = await newUnit("Offer 1");
    const early = await rest.newPerson(admin, "Early");
    const entry = (email: string) =>
      manager().post(`/units/${unitId}/contacts`, { email, relation: "family" });
    await rest.ok(201, entry(early.email));
    await rest.ok(201, entry("late@example.com"));
    const late = await rest.newPerson(admin, "Late");
    for (const person of [early, late]) {
      const told = await waitFor(
        async () => {
          const { items } = (await rest.as(person).get("/notifications")).body;
          return items.find(
            (one: { template: string }) => one.template === "residency_offered",
          );
        },
        { message: "news of the offer" },
      );
      expect(told).toMatchObject({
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

  it("is the manager's: entries are read, changed and withdrawn, by nobody else", async () => {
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

describe("an invitation", () => {
  const accept = (token: string, more: object = {}) =>
    rest.post("/auth/accept-invitation", { token, ...more });
  const invited = async (
    email: string,
    unit: string,
  ): Promise<{ unitId: string; contact: Answer }> => {
    const unitId = await newUnit(unit);
    const contact = await rest.ok(
      201,
      manager().post(`/units/${unitId}/contacts`, { email, name: "Ida", invite: true }),
    );
    return { unitId, contact };
  };

  it("ends in an account with the flat, and works once", async () => {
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
    // Once more changes neither the account nor the flat.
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
    // Who has moved out does not come back by the old link.
    const { items } = (await rest.as(ida).get("/residencies")).body;
    await rest.ok(200, rest.as(ida).post(`/residencies/${items[0].id}/end`));
    expect((await accept(token)).body.code).toBe("INVITATION_INVALID");
  });

  it("gives nothing to who has registered with the address before its owner", async () => {
    const stranger = {
      email: "jon@example.com",
      password: "a long password of a stranger",
      displayName: "Jon",
    };
    await rest.ok(201, rest.post("/auth/register", stranger));
    await invited(stranger.email, "Invite 2");
    const token = await inviteTokenOf(stranger.email);
    const owner = { password: "a long password of Jon", displayName: "Jon" };
    expect((await accept(token, owner)).body).toMatchObject({ created: true });
    const { email, password } = stranger;
    expect((await rest.post("/auth/login", { email, password })).status).toBe(401);
    await rest.login(email, owner.password);
  });

  it("that was withdrawn, has expired, or was made up is one and the same: not valid", async () => {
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

  it("is sent again once a day, and the link of the first e-mail works then", async () => {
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

  it("goes to a whole list, once to each; its secret is in no event", async () => {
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
