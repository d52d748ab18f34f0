/** Tests how people claim their flat, with or without an access code, and which claims are rejected. */

import { describe, expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { setUpOnboarding } from "../../support/fixtures/onboarding.ts";

const { clock, rest, admin, home, travel, manager, newUnit, newCode } =
  await setUpOnboarding();

describe("claiming to live in a flat, without an access code", () => {
  const searchBuildings = async (person: Person, q: string) =>
    (
      await rest.ok(
        200,
        rest.as(person).get(`/buildings/search?q=${encodeURIComponent(q)}`),
      )
    ).body.items;

  it("a newcomer finds the building by its address and enters the flat's name, and a manager decides on the claim", async () => {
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
      expect(await searchBuildings(nina, q)).toEqual([lime]);
    expect(await searchBuildings(nina, "lime street")).toHaveLength(2);

    const ask = (unitName: string, by = nina) =>
      rest.as(by).post("/residencies", { buildingId, unitName });
    await manager().patch(`/buildings/${buildingId}`, { contact: "Ms Reed, 030 901820" });
    const unknown = (await ask("Second floor")).body;
    expect(unknown).toMatchObject({ status: 422, code: "UNIT_NAME_UNKNOWN" });
    expect(unknown.detail).toContain("Ms Reed, 030 901820");
    const claim = (await rest.ok(201, ask("Apt. w7"))).body;
    expect(claim).toMatchObject({ status: "pending", unitId, unitName: "W 7" });
    const notification = await rest.whenSettled(
      async () =>
        (await manager().get("/notifications")).body.items.find(
          (one: { subject: { id: string } | null }) => one.subject?.id === claim.id,
        ),
      "the manager to be told",
    );
    expect(notification.body).toContain("Nina says that they live in W 7");
    // When a manager ends a pending claim, it counts as rejected, so that the claimant is notified.
    const wrong = (await rest.ok(201, ask("A1"))).body;
    const ended = await rest.ok(200, manager().post(`/residencies/${wrong.id}/end`));
    expect(ended.body.status).toBe("rejected");
    const verified = await manager().post(`/residencies/${claim.id}/verify`);
    expect(verified.body).toMatchObject({ status: "verified", method: "review" });
  });

  it("a newcomer can withdraw a claim, of which the managers then read nothing, but is blocked after five claims", async () => {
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
    await rest.settled();
    const notices = JSON.stringify((await manager().get("/notifications")).body.items);
    expect(notices).not.toContain("Max says");
    expect(notices).toContain("Nina says");
    // A claim with an access code is still possible.
    const code = await newCode(home.unitId);
    await rest.ok(201, rest.as(max).post("/residencies", { code }));
  });

  it("a building that is hidden from the public search can't be found, and its flats can't be claimed by name", async () => {
    const { buildingId } = home;
    const one = await rest.newPerson(admin, "Hidden");
    const show = (findable: boolean) =>
      rest.ok(200, manager().patch(`/buildings/${buildingId}`, { findable }));
    await show(false);
    expect(await searchBuildings(one, "Lime Street 1")).toEqual([]);
    const claim = { buildingId, unitName: "A1" };
    expect((await rest.as(one).post("/residencies", claim)).status).toBe(404);
    await show(true);
    expect(await searchBuildings(one, "Lime Street 1")).toHaveLength(1);
  });
});

describe("invalid access codes", () => {
  const claim = (person: Person, code: string, unitId = home.unitId) =>
    rest.as(person).post("/residencies", { unitId, relation: "tenant", code });
  const homeCode = async (options: object = {}): Promise<{ id: string; code: string }> =>
    (
      await rest.ok(
        201,
        rest.as(home.manager).post(`/units/${home.unitId}/codes`, options),
      )
    ).body;

  it("rejects a code that is used up, revoked or for another unit, and creates no claim", async () => {
    const elsewhere = await rest.newBuilding(admin, "Oak");
    const neighbour = await rest.newPerson(admin, "Neighbour");
    const used = await homeCode({ maxUses: 1 });
    const third = await rest.newPerson(admin, "Cleo");
    expect((await claim(third, used.code)).status).toBe(201);
    expect(await claim(neighbour, used.code)).toMatchObject({
      status: 422,
      body: { code: "CODE_USED_UP" },
    });
    const revoked = await homeCode();
    const gone = await rest
      .as(home.manager)
      .delete(`/units/${home.unitId}/codes/${revoked.id}`);
    expect(gone.status).toBe(204);
    expect(await claim(neighbour, revoked.code)).toMatchObject({
      status: 422,
      body: { code: "CODE_INVALID" },
    });
    const other = await claim(neighbour, (await homeCode()).code, elsewhere.unitId);
    expect(other).toMatchObject({ status: 422, body: { code: "CODE_INVALID" } });
    expect((await rest.as(neighbour).get("/residencies")).body.items).toEqual([]);
  });

  it("rejects an expired code", async () => {
    const neighbour = await rest.newPerson(admin, "Latecomer");
    const { code } = await homeCode({ expiresInDays: 1 });
    await clock.setAhead(24 * 3_600_000 + 1_000);
    try {
      const late = await rest.login(neighbour.email, neighbour.password);
      expect(await claim(late, code)).toMatchObject({
        status: 422,
        body: { code: "CODE_EXPIRED" },
      });
    } finally {
      await clock.setAhead(0);
    }
  });
});

describe("returning former residents", () => {
  const reusableCode = (unit: string) => newCode(unit, { maxUses: 10 });
  const claim = async (person: Person, unit: string, code: string): Promise<Body> =>
    (
      await rest.ok(
        201,
        rest.as(person).post("/residencies", { unitId: unit, relation: "tenant", code }),
      )
    ).body;

  it.each(["end", "revoke", "reject"] as const)(
    "a resident whom a manager has removed (%s) needs a new access code to be verified again",
    async (verb) => {
      const person = await rest.newPerson(admin, `Sent-${verb}`);
      const unit = await newUnit(`sent ${verb}`);
      const code = await reusableCode(unit);
      // A claim without a code waits for the manager, who may reject it.
      const first =
        verb === "reject"
          ? (
              await rest.ok(
                201,
                rest
                  .as(person)
                  .post("/residencies", { unitId: unit, relation: "tenant" }),
              )
            ).body
          : await claim(person, unit, code);
      await rest.ok(
        200,
        rest
          .as(home.manager)
          .post(
            `/residencies/${first.id}/${verb}`,
            verb === "end" ? {} : { reason: "no" },
          ),
      );
      const again = await claim(person, unit, code);
      expect([again.status, again.method]).toEqual(["pending", null]);
      const fresh = await claim(person, unit, await reusableCode(unit));
      expect([fresh.id, fresh.status, fresh.method]).toEqual([
        again.id,
        "verified",
        "code",
      ]);
    },
  );

  it("a resident who moved out voluntarily only makes a claim with the old code", async () => {
    const person = await rest.newPerson(admin, "Returning");
    const unit = await newUnit("returning");
    const code = await reusableCode(unit);
    const { id } = await claim(person, unit, code);
    await rest.ok(200, rest.as(person).post(`/residencies/${id}/end`));
    expect((await claim(person, unit, code)).status).toBe("pending");
  });
});

it("renaming a unit fails if the name is already used in the building, or if the If-Match version is stale", async () => {
  const as = rest.as(home.manager);
  const { body } = await rest.ok(
    201,
    as.post(`/buildings/${home.buildingId}/units`, { name: "B2" }),
  );
  const taken = { status: 409, body: { code: "UNIT_NAME_TAKEN" } };
  for (const name of ["A1", "a 1", " A1 "])
    expect(await as.patch(`/units/${body.id}`, { name })).toMatchObject(taken);
  expect(
    await as.post(`/buildings/${home.buildingId}/units`, { name: "a1" }),
  ).toMatchObject(taken);
  expect((await as.patch(`/units/${body.id}`, { name: "b2" })).status).toBe(200);
  const renamed = await as.patch(
    `/units/${body.id}`,
    { name: "B3", floor: null },
    { "if-match": '"2"' },
  );
  expect(renamed).toMatchObject({
    status: 200,
    body: { name: "B3", floor: null, version: 3 },
  });
  expect(
    (await as.patch(`/units/${body.id}`, { floor: 3 }, { "if-match": '"1"' })).status,
  ).toBe(412);
});

// These tests come last because they leave the clock ahead.
describe("access codes", () => {
  it("a code alone identifies the unit, and tolerates lower case, spaces and hyphens", async () => {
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

  it("ten wrong codes block a user temporarily, even if they are sent concurrently", async () => {
    const bob = await rest.newPerson(admin, "Bob");
    const good = await newCode(home.unitId);
    const guess = (code: string) => rest.as(bob).post("/residencies", { code });
    const wrong = (n: number) => guess(`WRONGCODE${n}`);
    const answers = [await wrong(30)];
    // A right code in between must not reset the count.
    await rest.ok(201, guess(await newCode(await newUnit("Spare"))));
    answers.push(...(await Promise.all(Array.from({ length: 30 }, (_, n) => wrong(n)))));
    const codes = answers.map(({ body }) => body.code);
    expect(new Set(codes)).toEqual(new Set(["CODE_INVALID", "TOO_MANY_CODES"]));
    expect(codes.filter((code) => code === "CODE_INVALID")).toHaveLength(10);
    expect((await guess(good)).body.code).toBe("TOO_MANY_CODES");
    await travel(16 * 60_000, bob);
    expect((await guess(good)).status).toBe(201);
  });

  it("a claim with neither a code nor a unit gets a 422 that points to the code field", async () => {
    const answer = await manager().post("/residencies", {});
    expect([answer.status, answer.body.code, answer.body.errors[0].path]).toEqual([
      422,
      "CLAIM_EMPTY",
      "/code",
    ]);
  });
});
