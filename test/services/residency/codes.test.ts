/** Tests what a code allows after a move-out or a sale, personal codes, and the merging of two entries. */
import { buffer } from "node:stream/consumers";
import { describe, expect, it } from "@jest/globals";
import { Context } from "moleculer";
import { DAY_MS, newId } from "#backbone/basics";
import { codes } from "../../../services/residency/repository.ts";
import schema from "../../../services/residency/residency.service.ts";
import { textOfPdf } from "../../support/documents.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const residency = await setUpService(schema, {
  answers: {
    "iam.userExists": { exists: true, displayName: "Ann Oak", email: null },
    "iam.people": { people: [] },
    "iam.verifiedAccounts": { accounts: [] },
  },
});
const asAdmin = residency.as(newActor("admin"));
const newBuilding = async () =>
  (
    await asAdmin("residency.createBuilding", {
      name: "Elm",
      address: "1 Elm Street",
      timeZone: "UTC",
    })
  ).id;
const buildingId = await newBuilding();

const inDays = (days) =>
  new Date(residency.clock().getTime() + days * DAY_MS).toISOString().slice(0, 10);
const newUnit = async () =>
  (await asAdmin("residency.createUnit", { id: buildingId, name: newId() })).id;
const list = async (id, fields = {}) =>
  (
    await asAdmin("residency.createContact", {
      id,
      name: "Karl Kern",
      from: "2020-01-01",
      ...fields,
    })
  ).id;
const change = (id, fields) => asAdmin("residency.updateContact", { id, ...fields });
const newCode = async (id, options = {}) =>
  (await asAdmin("residency.createCode", { id, ...options })).code;
const join = (code, more = {}) =>
  residency.as(newUser())("residency.claim", { code, ...more });
const listPeople = async (unitId) =>
  (await asAdmin("residency.listHouseholds", { id: buildingId, unitId })).items[0].people;
const listStatuses = async (id) =>
  (await asAdmin("residency.listCodes", { id })).items.map(({ status }) => status);
const sell = (id, days) =>
  change(id, { name: "Bea Buyer", from: inDays(days), isSamePerson: false });

describe("a unit's code", () => {
  it.each([
    ["a backdated move-out", (id) => change(id, { to: inDays(-2) })],
    ["a planned move-out", (id) => change(id, { to: inDays(9) })],
    ["a backdated sale", (id) => sell(id, -2)],
    ["a planned sale", (id) => sell(id, 9)],
    ["the deletion of the entry", (id) => asAdmin("residency.deleteContact", { id })],
  ])("only makes a claim after %s of a listed person", async (_, leave) => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const code = await newCode(unitId, { relation: "owner" });
    expect(await listStatuses(unitId)).toEqual(["open"]);
    await leave(contactId);
    const { id, ...claim } = await join(code);
    expect(claim).toMatchObject({ status: "pending", relation: "owner" });
    expect(await listStatuses(unitId)).toEqual(["claim_only"]);
    expect(await residency.published("residency.created", { unitId })).toMatchObject([
      { status: "pending" },
    ]);
    expect((await asAdmin("residency.verifyResidency", { id })).status).toBe("verified");
  });

  it.each([-2, 9])(
    "only makes a claim after a resident's last day in %i days is recorded, unlike a newer code",
    async (days) => {
      const unitId = await newUnit();
      const code = await newCode(unitId, { maxUses: 5 });
      const { id } = await join(code);
      expect((await join(code)).status).toBe("verified");
      await asAdmin("residency.endResidency", { id, on: inDays(days) });
      expect((await join(code)).status).toBe("pending");
      expect((await join(await newCode(unitId))).status).toBe("verified");
    },
  );

  it.each([
    ["move-out", (id) => change(id, { to: inDays(2) })],
    ["sale", (id) => sell(id, 3)],
  ])(
    "that is created before a listed person's planned %s only makes a claim, also afterwards",
    async (_, plan) => {
      const unitId = await newUnit();
      await plan(await list(unitId));
      const code = await newCode(unitId);
      expect((await join(code)).status).toBe("pending");
      await residency.clock.advance(4 * DAY_MS);
      expect((await join(code)).status).toBe("pending");
      expect((await join(await newCode(unitId))).status).toBe("verified");
    },
  );

  it("still admits after a correction, a new person and a withdrawn claim", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const code = await newCode(unitId);
    await change(contactId, { name: "Carl Kern", email: "carl@example.com" });
    await list(unitId, { name: "Nina Noll" });
    const stranger = residency.as(newUser());
    await stranger("residency.endResidency", {
      id: (await stranger("residency.claim", { unitId })).id,
    });
    expect((await join(code)).status).toBe("verified");
  });

  it("of an earlier release admits, unless a listed person has a last day", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const code = await newCode(unitId, { maxUses: 2 });
    await codes(residency.db).updateMany({ unitId }, { $unset: { listed: "" } });
    expect((await join(code)).status).toBe("verified");
    await change(contactId, { to: inDays(-2) });
    expect((await join(code)).status).toBe("pending");
  });
});

it.each([
  ["owner", undefined, "pending"],
  ["owner", "tenant", "pending"],
  ["owner", "owner", "verified"],
  ["family", "tenant", "verified"],
])(
  "whoever calls themselves %s, with a code or an entry for a %s, is %s",
  async (relation, given, status) => {
    const unitId = await newUnit();
    const fields = given ? { relation: given } : {};
    const byCode = await join(await newCode(unitId, fields), { relation });
    const email = `${newId()}@example.com`;
    await list(unitId, { email, ...fields });
    residency.answers["iam.userExists"] = { exists: true, displayName: "Karl", email };
    const byList = await residency.as(newUser())("residency.claim", { unitId, relation });
    expect([byCode, byList]).toMatchObject(Array(2).fill({ relation, status }));
  },
);

describe("a personal code", () => {
  it("joins its entry once, with the entry's relation and days, although somebody else leaves", async () => {
    const unitId = await newUnit();
    const stay = { relation: "owner", from: "2020-01-01", to: inDays(90) };
    const contactId = await list(unitId, { name: "Paula Paper", ...stay });
    const code = await newCode(unitId, { contactId });
    await change(await list(unitId), { to: inDays(-1) });
    await change(contactId, { name: "Paula Papier" });
    expect((await asAdmin("residency.listCodes", { id: unitId })).items).toMatchObject([
      { contactId, status: "open" },
    ]);
    const { userId, ...joined } = await join(code, { relation: "tenant" });
    expect(joined).toMatchObject({ status: "verified", ...stay });
    expect(await listPeople(unitId)).toMatchObject([
      { contactId, userId, name: "Paula Papier", status: "joined" },
      { status: "left" },
    ]);
    expect(
      await residency.call("residency.listedAs", {
        buildingId,
        unitId,
        userId,
        email: null,
        displayName: "P.",
      }),
    ).toMatchObject({ recordIds: [contactId] });
    await expect(join(code)).rejects.toMatchObject({ code: "CODE_USED_UP" });
  });

  it("gives access only from the entry's first day", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId, { from: inDays(9) });
    expect((await join(await newCode(unitId, { contactId }))).status).toBe("upcoming");
  });

  it.each([
    ["last day has passed", (id) => change(id, { to: inDays(-1) })],
    ["person is replaced", (id) => sell(id, 9)],
    ["entry is deleted", (id) => asAdmin("residency.deleteContact", { id })],
    [
      "person has joined with another code",
      async (contactId, unitId) => join(await newCode(unitId, { contactId })),
    ],
  ])("ends when its %s", async (_, end) => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const code = await newCode(unitId, { contactId });
    await end(contactId, unitId);
    await expect(join(code)).rejects.toMatchObject({ code: "CODE_INVALID" });
    expect(new Set(await listStatuses(unitId))).toEqual(new Set(["ended"]));
  });

  it("can't be created with a unit's options, for another unit, or for somebody who has left", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const rejects = (request, code) => expect(request).rejects.toMatchObject({ code });
    await rejects(newCode(unitId, { contactId, maxUses: 2 }), "PERSONAL_CODE_OPTIONS");
    await rejects(
      asAdmin("residency.createCodeSheet", {
        id: buildingId,
        contactIds: [contactId],
        unitIds: [unitId],
      }),
      "PERSONAL_CODE_OPTIONS",
    );
    await rejects(newCode(await newUnit(), { contactId }), "NOT_FOUND");
    await change(contactId, { to: inDays(-1) });
    await rejects(newCode(unitId, { contactId }), "CONTACT_LEFT");
  });
});

it("prints the units' codes in the order of the letter boxes, and personal codes apart from them, by name", async () => {
  const id = await newBuilding();
  const unitIds = [];
  for (const [name, floor, staircase] of [
    ["Flat 1", 0, "B"],
    ["Flat 10", 1, "A"],
    ["Flat 3", 2, "A"],
  ])
    unitIds.push(
      (await asAdmin("residency.createUnit", { id, name, floor, staircase })).id,
    );
  const contactIds = [await list(unitIds[0], { name: "Paula Paper", relation: "owner" })];
  const print = async (params) =>
    textOfPdf(
      await buffer(await asAdmin("residency.createCodeSheet", { id, ...params })),
    );
  const sheet = await print({});
  expect(sheet.match(/Flat \d+|Paula/g)).toEqual(["Flat 3", "Flat 10", "Flat 1"]);
  const letter = await print({ contactIds });
  expect(letter.match(/Flat \d+|Paula Paper|only for you/g)).toEqual([
    "Paula Paper",
    "Flat 1",
    "only for you",
  ]);
  const code = letter.replaceAll(" ", "").match(/[A-Z0-9]{5}-[A-Z0-9]{5}/)[0];
  expect(await join(code)).toMatchObject({ relation: "owner", from: "2020-01-01" });
});

it("stores no codes if the time of the request for a sheet is up", async () => {
  const id = await newBuilding();
  const { id: unitId } = await asAdmin("residency.createUnit", { id, name: "1" });
  const options = { timeout: 60_000, meta: { actor: newActor("admin") } };
  const ctx = Context.create(residency.broker, null, { id }, options);
  ctx.startHrTime = [process.hrtime()[0] - 60, 0];
  const printing = residency.broker.call("residency.createCodeSheet", { id }, { ctx });
  await expect(printing).rejects.toMatchObject({ type: "OVERLOADED" });
  expect(await listStatuses(unitId)).toEqual([]);
});

describe("merging two entries", () => {
  const merge = (id, otherId) => asAdmin("residency.mergeContact", { id, otherId });

  it("makes one owner of a listed owner who has joined as a tenant, and keeps her planned last day", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId, { name: "Paula Paper", relation: "owner" });
    const { id, userId } = await join(await newCode(unitId));
    await asAdmin("residency.endResidency", { id, on: inDays(9) });
    await merge(contactId, id);
    const person = { userId, relation: "owner", from: "2020-01-01", to: inDays(9) };
    expect(await listPeople(unitId)).toMatchObject([
      { ...person, contactId, name: "Paula Paper" },
    ]);
    expect(
      await residency.published("residency.updated", { userId, relation: "owner" }),
    ).toHaveLength(1);
    const { people } = await residency.call("residency.occupancy", { buildingId });
    expect(people.filter((occupant) => occupant.unitId === unitId)).toMatchObject([
      { ...person, recordId: contactId },
    ]);
  });

  it("takes over the address, the invitation and the name of a second contact", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId);
    const otherId = await list(unitId, {
      name: "K. Kern",
      email: "kern@example.com",
      invite: true,
    });
    await merge(contactId, otherId);
    expect(await listPeople(unitId)).toMatchObject([
      { contactId, name: "Karl Kern", email: "kern@example.com", status: "invited" },
    ]);
    const { people } = await residency.call("residency.occupancy", { buildingId });
    expect(people.find((occupant) => occupant.unitId === unitId).knownAs).toEqual([
      "K. Kern",
    ]);
  });

  it("replaces the contact with which the resident has joined", async () => {
    const unitId = await newUnit();
    const contactId = await list(unitId, { relation: "owner" });
    const { id } = await join(
      await newCode(unitId, { contactId: await list(unitId, { name: "K. Kern" }) }),
    );
    await merge(contactId, id);
    expect(await listPeople(unitId)).toMatchObject([
      { contactId, residencyId: id, relation: "owner" },
    ]);
  });

  it("changes nothing for another unit's entry, a recorded sale, or a last day that has passed", async () => {
    const unitId = await newUnit();
    const [contactId, soldId] = [
      await list(unitId),
      await list(unitId, { name: "Sam Seller" }),
    ];
    const { id } = await join(await newCode(unitId));
    await sell(soldId, -9);
    await change(contactId, { to: inDays(-1) });
    const before = await listPeople(unitId);
    for (const [otherId, code] of [
      [await list(await newUnit()), "NOT_FOUND"],
      [contactId, "NOT_FOUND"],
      [soldId, "MERGE_IMPOSSIBLE"],
      [id, "STAY_OVER"],
    ])
      await expect(merge(contactId, otherId)).rejects.toMatchObject({ code });
    expect(await listPeople(unitId)).toEqual(before);
  });
});

describe("an invitation", () => {
  it("also accepts the address's other invitations to the building, but joins no other unit", async () => {
    const owner = { email: "carl@example.org", relation: "owner" };
    const [flat, garage, sold, uninvited] = [
      await newUnit(),
      await newUnit(),
      await newUnit(),
      await newUnit(),
    ];
    for (const id of [flat, garage]) await list(id, { ...owner, invite: true });
    await change(await list(sold, { ...owner, invite: true }), { to: inDays(-1) });
    await list(uninvited, owner);
    const { userId } = newUser();
    const [{ invitationId: id }] = await residency.published("invitation.created", {
      unitId: flat,
    });
    await residency.call("residency.acceptInvitation", { id, userId });
    const { unitIds } = await residency.call("residency.homes", { userId, buildingId });
    expect(unitIds.sort()).toEqual([flat, garage].sort());
  });

  it("takes the place of the notification that offers the unit", async () => {
    const email = "nina@example.org";
    const [invited, listed] = [await newUnit(), await newUnit()];
    await list(invited, { email, invite: true });
    await list(listed, { email });
    const { userId } = newUser();
    residency.answers["iam.userExists"] = { exists: true, displayName: "Nina", email };
    await residency.deliver("user.email_verified", { userId, version: 2 });
    expect(await residency.published("residency.offered", { userId })).toMatchObject([
      { unitId: listed },
    ]);
  });
});
