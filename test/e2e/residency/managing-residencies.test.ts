/** Tests how residencies change over time: start and end dates, and the manager's moves, imports and retirements. */

import { describe, expect, it } from "@jest/globals";
import type { Person } from "#harness/product";
import { MAX_SHEET_PAGES } from "../../../services/residency/codes/codes.ts";
import { copyUpTo } from "../../support/copies.ts";
import { textOfPdf } from "../../support/documents.ts";
import { DAY_MS, setUpOnboarding } from "../../support/fixtures/onboarding.ts";

const { clock, world, rest, admin, home, travel, manager, newUnit, newCode } =
  await setUpOnboarding();

const day = (days: number): string =>
  new Date(Date.now() + clock.ahead + days * DAY_MS).toISOString().slice(0, 10);

describe("residency dates", () => {
  const fetchStatus = async (person: Person, id: string): Promise<string> =>
    (await rest.as(person).get(`/residencies/${id}`)).body.status;

  it("a resident has access from the residency's first day, and loses it after the last day", async () => {
    const unitId = await newUnit("Calendar 1");
    const [from, to] = [day(3), day(10)];
    await rest.ok(
      201,
      manager().post(`/units/${unitId}/contacts`, { email: "nia@example.com", from, to }),
    );
    const nia = await rest.newPerson(admin, "Nia");
    const claim = await rest.ok(201, rest.as(nia).post("/residencies", { unitId }));
    expect(claim.body).toMatchObject({ status: "upcoming", from, to });
    const ticket = {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    };
    expect((await rest.as(nia).post("/tickets", ticket)).status).toBe(404);
    await travel(4 * DAY_MS, nia);
    const isIn = async () => (await rest.as(nia).post("/tickets", ticket)).status === 201;
    await rest.whenSettled(isIn, "the first day");
    await travel(8 * DAY_MS, nia);
    await rest.settled();
    expect(await fetchStatus(nia, claim.body.id)).toBe("ended");
    expect((await rest.as(nia).post("/tickets", ticket)).status).toBe(404);
  });

  it("a resident can set their move-out date and a manager can change it, even after it has ended the residency", async () => {
    const unitId = await newUnit("Calendar 2");
    const oli = await rest.newPerson(admin, "Oli");
    const { id } = (
      await rest.ok(
        201,
        rest.as(oli).post("/residencies", { code: await newCode(unitId) }),
      )
    ).body;
    expect(
      (await rest.as(oli).post(`/residencies/${id}/end`, { on: day(5) })).body,
    ).toMatchObject({
      status: "verified",
      to: day(5),
    });
    expect((await rest.as(oli).patch(`/residencies/${id}`, { to: null })).status).toBe(
      403,
    );
    expect(
      (await manager().patch(`/residencies/${id}`, { to: day(20), relation: "owner" }))
        .body,
    ).toMatchObject({
      to: day(20),
      relation: "owner",
    });
    expect((await manager().patch(`/residencies/${id}`, { to: day(-3) })).body.code).toBe(
      "STAY_OVER",
    );
    await travel(7 * DAY_MS, oli);
    expect(await fetchStatus(oli, id)).toBe("verified");
    expect(
      (await rest.as(oli).post(`/residencies/${id}/end`, { on: day(-2) })).body.status,
    ).toBe("ended");
    expect(
      (await manager().patch(`/residencies/${id}`, { to: day(20) })).body,
    ).toMatchObject({ status: "verified", to: day(20) });
  });
});

describe("managing units and residents", () => {
  it("a manager can move a resident to another unit now or later, and add a known user to a unit", async () => {
    const [a, b, c] = [
      await newUnit("Move A"),
      await newUnit("Move B"),
      await newUnit("Move C"),
    ];
    const pia = await rest.newPerson(admin, "Pia");
    const first = (
      await rest.ok(201, rest.as(pia).post("/residencies", { code: await newCode(a) }))
    ).body;
    expect(
      (await manager().post(`/residencies/${first.id}/move`, { unitId: a })).body.code,
    ).toBe("SAME_UNIT");
    const second = (
      await rest.ok(200, manager().post(`/residencies/${first.id}/move`, { unitId: b }))
    ).body;
    expect(second).toMatchObject({ unitId: b, status: "verified", method: "review" });
    expect((await manager().get(`/residencies/${first.id}`)).body.status).toBe("ended");
    const third = await manager().post(`/residencies/${second.id}/move`, {
      unitId: c,
      on: day(9),
    });
    expect(third.body).toMatchObject({ unitId: c, status: "upcoming", from: day(9) });
    expect((await manager().get(`/residencies/${second.id}`)).body).toMatchObject({
      status: "verified",
      to: day(9),
    });
    const atOnce = await manager().patch(`/residencies/${third.body.id}`, { from: null });
    expect(atOnce.status).toBe(200);
    const isIn = async () =>
      (await manager().get(`/residencies/${third.body.id}`)).body.status === "verified";
    await rest.whenSettled(isIn, "the move, now");
    expect(
      (await manager().patch(`/residencies/${third.body.id}`, { from: day(2) })).body
        .code,
    ).toBe("STAY_BEGUN");
    const added = await manager().post(`/units/${a}/residents`, {
      userId: pia.id,
      relation: "owner",
    });
    expect([added.status, added.body.status]).toEqual([201, "verified"]);
    expect((await manager().get(`/residencies/${added.body.id}`)).body.claimant).toEqual({
      displayName: "Pia",
      phone: null,
      email: pia.email,
    });
    expect(
      (await rest.as(pia).get(`/residencies/${added.body.id}`)).body,
    ).not.toHaveProperty("claimant");
    const stranger = await rest.newPerson(admin, "Stranger");
    const unknown = await manager().post(`/units/${a}/residents`, {
      userId: stranger.id,
      relation: "owner",
    });
    expect(unknown.status).toBe(404);
    const { buildingId, unitId } = await rest.newBuilding(admin, "Oak");
    expect(
      (await manager().post(`/residencies/${added.body.id}/move`, { unitId })).status,
    ).toBe(404);
    expect(
      (await manager().post(`/buildings/${buildingId}/import`, { rows: [{ unit: "X" }] }))
        .status,
    ).toBe(404);
  });

  it("the printable sheet of access codes is a PDF with one page and one working code for each unit", async () => {
    const unitIds = [await newUnit("Їжак 1"), await newUnit("Sheet 2")];
    const path = `/buildings/${home.buildingId}/code-sheet`;
    const response = await fetch(`${rest.url}/api/v1${path}`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${home.manager.token}`,
        "content-type": "application/json",
      },
      body: JSON.stringify({ unitIds, language: "uk" }),
    });
    expect([response.status, response.headers.get("content-type")]).toEqual([
      200,
      "application/pdf",
    ]);
    const file = Buffer.from(await response.arrayBuffer());
    expect(file.subarray(0, 5).toString()).toBe("%PDF-");
    expect(file.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(2);
    for (const unitId of unitIds)
      expect((await manager().get(`/units/${unitId}/codes`)).body.items).toHaveLength(1);
    // Reads the codes from the PDF's text, as a resident would type them from the paper.
    const text = await textOfPdf(file);
    const printed = [...text.matchAll(/(Їжак 1|Sheet 2) .*?(\w{5}-\w{5})/g)];
    expect(printed).toHaveLength(2);
    const reader = await rest.newPerson(admin, "Reader");
    for (const [, unitName, code] of printed)
      expect(await rest.as(reader).post("/residencies", { code })).toMatchObject({
        status: 201,
        body: { status: "verified", unitName },
      });
    expect((await manager().post(path, { unitIds: [home.buildingId] })).status).toBe(404);
  });

  it("a response header says how many units were left out of the access code PDF because of its page limit", async () => {
    const { buildingId, manager: own } = await rest.newBuilding(admin, "Block");
    await copyUpTo(
      world,
      ["residency", "units"],
      { buildingId },
      MAX_SHEET_PAGES + 2,
      (at) => ({
        nameKey: `b${at}`,
      }),
    );
    const sheet = rest.as(own).post(`/buildings/${buildingId}/code-sheet`);
    expect((await rest.ok(200, sheet)).headers.get("omitted-count")).toBe("2");
  });

  it("one import adds 400 units and 700 people, a dry run previews it, and a repeat changes nothing", async () => {
    const { buildingId, manager: own } = await rest.newBuilding(admin, "Tower");
    const rows = Array.from({ length: 700 }, (_, n) => {
      const unit = n % 400;
      return `T ${unit};${Math.floor(unit / 10)};${100 + unit};Person ${n};person-${n}@example.com;+49 30 ${901_000 + n};owner;1.1.2026;`;
    });
    const header = "Wohnung;Etage;Anteil;Name;E-Mail;Telefon;relation;Einzug;Auszug";
    const send = (query: string, text: string) =>
      rest.as(own).call("POST", `/buildings/${buildingId}/import${query}`, text, {
        "content-type": "text/csv",
      });
    const whole = [header, ...rows].join("\n");
    const counts = {
      units: { added: 400, changed: 0, unchanged: 0 },
      people: { added: 700, changed: 0, unchanged: 0 },
    };
    expect((await send("?dryRun=true", whole)).body).toMatchObject({
      dryRun: true,
      ...counts,
      rejected: [],
    });
    expect(
      (await rest.as(own).get(`/buildings/${buildingId}/contacts`)).body.items,
    ).toEqual([]);
    expect((await send("", whole)).body).toMatchObject({
      dryRun: false,
      ...counts,
      rejected: [],
    });
    const again = (await send("", whole)).body;
    expect([again.units.unchanged, again.people.unchanged]).toEqual([400, 700]);
    const bad = await send("", `${whole}\nT 1;99;;;;;;;\n`);
    expect([bad.status, bad.body.errors]).toMatchObject([
      422,
      [{ path: "line 702, column floor", message: "differs from an earlier row" }],
    ]);
  });

  it("retiring a unit requires confirming the affected residents, ends their residencies, and frees the unit's name", async () => {
    const unitId = await newUnit("Retire 1");
    const quin = await rest.newPerson(admin, "Quin");
    const code = await newCode(unitId, { maxUses: 2 });
    const { id } = (await rest.ok(201, rest.as(quin).post("/residencies", { code })))
      .body;
    const ticket = {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    };
    await rest.settled();
    expect((await rest.as(quin).post("/tickets", ticket)).status).toBe(201);
    const { affected, openTickets } = (
      await manager().get(`/units/${unitId}/retirement-preview`)
    ).body;
    expect([affected, openTickets]).toEqual([
      { residents: 1, claims: 0, codes: 1, contacts: 0 },
      1,
    ]);
    const retire = (body: object) => manager().post(`/units/${unitId}/retire`, body);
    expect((await retire({})).body.code).toBe("RETIREMENT_UNCONFIRMED");
    expect((await retire({ affected })).body.retiredAt).toEqual(expect.any(String));
    expect((await rest.as(quin).get(`/residencies/${id}`)).body.status).toBe("ended");
    expect((await rest.as(quin).post("/residencies", { code })).status).toBe(422);
    expect((await rest.as(quin).post("/residencies", { unitId })).body.code).toBe(
      "UNIT_RETIRED",
    );
    await newUnit("Retire 1");
    expect((await manager().post(`/units/${unitId}/restore`)).body.code).toBe(
      "UNIT_NAME_TAKEN",
    );
    const { items } = (
      await manager().get(`/buildings/${home.buildingId}/units?retired=true`)
    ).body;
    expect(items).toMatchObject([{ id: unitId }]);
  });

  it("a manager can retire (archive) a building, and only an administrator can restore it", async () => {
    const { buildingId, unitId, manager: own } = await rest.newBuilding(admin, "Elm");
    const as = rest.as(own);
    const ray = await rest.newPerson(admin, "Ray");
    await rest.moveIn(ray, own, unitId);
    const { affected } = (await as.get(`/buildings/${buildingId}/retirement-preview`))
      .body;
    expect(affected).toMatchObject({ residents: 1 });
    await rest.ok(200, as.post(`/buildings/${buildingId}/retire`, { affected }));
    expect(
      (await as.post(`/buildings/${buildingId}/units`, { name: "New" })).body.code,
    ).toBe("BUILDING_RETIRED");
    expect((await rest.as(ray).post("/residencies", { unitId })).body.code).toBe(
      "BUILDING_RETIRED",
    );
    expect((await as.get("/buildings")).body.items).toEqual([]);
    expect((await as.get("/buildings?retired=true")).body.items).toMatchObject([
      { id: buildingId },
    ]);
    expect((await as.post(`/buildings/${buildingId}/restore`)).status).toBe(403);
    await rest.ok(200, rest.as(admin).post(`/buildings/${buildingId}/restore`));
    for (const path of [`/buildings/${buildingId}`, `/units/${unitId}`]) {
      const { body } = await rest.ok(409, rest.as(admin).post(`${path}/restore`));
      expect(body.code).toBe("NOT_RETIRED");
    }
    expect((await rest.as(ray).post("/residencies", { unitId })).body.status).toBe(
      "pending",
    );
  });
});
