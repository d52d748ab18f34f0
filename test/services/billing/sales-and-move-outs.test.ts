/** Tests that a sale or a move-out ends a person's fees and access, and that no import undoes it. */
import { describe, expect, it } from "@jest/globals";
import { confirmFirstDays } from "../../../services/residency/migrations/first-days.ts";
import { markVacatedResidencies } from "../../../services/residency/migrations/retirements.ts";
import { endOfDay } from "../../../services/residency/residencies/stay.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { billing, residency, records, openHouse, join } =
  await setUpBillingWithResidency();
const nextYear = Number(billing.day().slice(0, 4)) + 1;
const SAM = {
  unit: "1",
  name: "Sam",
  email: "sam@example.com",
  relation: "owner",
  from: "2020-01-01",
};
const BEA = { ...SAM, name: "Bea", email: "bea@example.com", from: "2025-04-01" };
const TOM = { ...SAM, name: "Tom", email: "tom@example.com", relation: "tenant" };

/** Opens a building with one imported person, who has also joined if `hasJoined` is set. */
async function openWith(row, hasJoined = false) {
  const house = await openHouse({ payer: row.relation });
  const { id } = house;
  const send = (rows, options = {}) => records("importHouse", { id, rows, ...options });
  const flat = async () => (await records("listHouseholds", { id })).items[0];
  await send([row]);
  const { unitId, people } = await flat();
  const user = newUser();
  const { userId } = user;
  billing.users.set(userId, { displayName: row.name, email: row.email });
  async function claim() {
    const result = await residency.as(user)("residency.claim", { unitId });
    // The next call as the manager delivers the claim's events to billing.
    await flat();
    return result;
  }
  return {
    ...house,
    send,
    claim,
    unitId,
    userId,
    contactId: people[0].contactId,
    residencyId: hasJoined ? (await claim()).id : undefined,
    people: async () => (await flat()).people,
    payers: async (period) =>
      (await house.preview(period)).charges.map(({ name }) => name),
    questions: async () => (await records("listSaleQuestions", { id })).items,
  };
}

const moveOut = ({ residencyId, contactId }, day = "2025-03-31") =>
  residencyId
    ? records("endResidency", { id: residencyId, on: day })
    : records("updateContact", { id: contactId, to: day });

const readKept = async (unitId) =>
  JSON.stringify([
    await residency.db.collection("former_stays").find({ unitId }).toArray(),
    await residency.db.collection("residencies").find({ unitId }).toArray(),
  ]);

describe.each([
  ["is only listed", false],
  ["has joined", true],
])("a person who %s", (_, hasJoined) => {
  it("is asked about when an import omits them as an owner, and a sale ends their fees", async () => {
    const house = await openWith(SAM, hasJoined);
    const personId = house.residencyId ?? house.contactId;
    const sale = { lastDay: "2025-03-31", losesAccess: hasJoined };
    await expect(house.send([BEA], { partial: true })).rejects.toMatchObject({
      code: "IMPORT_UNCLEAR",
      data: { errors: [{ code: "OWNER_OMITTED", values: { personId, ...sale } }] },
    });
    const answers = `${personId}:sold`;
    expect(await house.send([BEA], { answers, dryRun: true })).toMatchObject({
      sellers: [{ name: "Sam", ...sale }],
      addedPeople: [{ unitName: "1", name: "Bea" }],
    });
    expect(await house.people()).toMatchObject([{ name: "Sam", to: null }]);
    await house.send([BEA], { answers });
    expect([await house.payers("2025-03"), await house.payers("2025-04")]).toEqual([
      ["Sam"],
      ["Bea"],
    ]);
    expect(await house.questions()).toEqual([]);
    expect((await house.send([SAM])).leftOut).toMatchObject([{ code: "PERSON_LEFT" }]);
    expect((await house.claim()).status).toBe("pending");
  });

  it("stays the payer, and is not asked about again, if the new owner is a joint owner", async () => {
    const house = await openWith(SAM, hasJoined);
    await house.send([BEA], { answers: `${house.residencyId ?? house.contactId}:joint` });
    await house.send([BEA]);
    expect([await house.payers("2025-05"), await house.questions()]).toEqual([
      ["Sam"],
      [],
    ]);
  });

  it("does not pass their address on to a buyer who is typed over them", async () => {
    const house = await openWith(SAM, hasJoined);
    const rows = [{ ...BEA, email: SAM.email }];
    await expect(house.send(rows)).rejects.toMatchObject({ code: "IMPORT_UNCLEAR" });
    const answers = `${house.residencyId ?? house.contactId}:sold`;
    await house.send(rows, { isSamePerson: false, answers });
    await house.send(rows);
    expect(await house.people()).toMatchObject([{ name: "Bea", email: null }]);
    expect([await house.payers("2025-03"), await house.payers("2025-04")]).toEqual([
      ["Sam"],
      ["Bea"],
    ]);
    expect((await house.claim()).status).toBe("pending");
  });

  it("is left out of the unchanged file after moving out, while the next tenant is added", async () => {
    const house = await openWith(TOM, hasJoined);
    await moveOut(house);
    const nina = { ...TOM, name: "Nina", email: "nina@example.com" };
    expect(await house.send([{ ...TOM, to: `${nextYear}-12-31` }, nina])).toMatchObject({
      addedPeople: [{ name: "Nina" }],
      leftOut: [{ code: "PERSON_LEFT", values: { name: "Tom", lastDay: "2025-03-31" } }],
    });
    expect((await house.claim()).status).toBe("pending");
  });

  it("is left out under the name that was corrected before they moved out", async () => {
    const house = await openWith(TOM, hasJoined);
    const rows = [{ ...TOM, email: "" }];
    await records("updateContact", { id: house.contactId, name: "Thomas" });
    billing.users.set(house.userId, { displayName: "T.", email: null });
    expect((await house.send(rows)).leftOut).toMatchObject([{ code: "NAME_CORRECTED" }]);
    await moveOut(house);
    for (const to of ["", "2025-03-31"])
      expect(await house.send([{ ...rows[0], to }])).toMatchObject({
        people: { added: 0 },
        leftOut: [{ code: "PERSON_LEFT", values: { name: "Thomas" } }],
      });
  });

  it("is left out after moving out, although their contact is deleted", async () => {
    const house = await openWith(TOM, hasJoined);
    if (!hasJoined) await moveOut(house);
    await records("deleteContact", { id: house.contactId });
    billing.users.set(house.userId, { displayName: "T.", email: null });
    if (hasJoined) await moveOut(house);
    expect((await house.send([TOM])).leftOut).toMatchObject([{ code: "PERSON_LEFT" }]);
    expect((await house.send([{ ...TOM, from: "2025-04-01" }])).people.added).toBe(1);
  });

  it("is asked about after their account is deleted, row by row, unless the row begins later", async () => {
    const house = await openWith(TOM, hasJoined);
    const { userId, unitId } = house;
    await moveOut(house);
    if (!hasJoined) await records("deleteContact", { id: house.contactId });
    const exported = await residency.call("residency.exportPerson", { userId });
    expect([...exported.formerContacts, ...exported.formerStays]).toContainEqual(
      expect.objectContaining({ name: "Tom", email: TOM.email }),
    );
    billing.users.delete(userId);
    const account = { userId, displayName: "Tom" };
    await residency.call("residency.forgetAddress", { email: TOM.email, account });
    expect(await readKept(unitId)).not.toMatch(/tom/i);
    const rows = [
      TOM,
      { unit: "1", name: "Nina" },
      { unit: "1", name: "Lea", from: "2025-04-01" },
      { unit: "1", name: "Olga", relation: "owner" },
    ];
    const { warnings } = await house.send(rows, { dryRun: true });
    expect(warnings).toMatchObject(
      ["Tom", "Nina"].map((name) => ({
        code: "PERSON_MAY_HAVE_LEFT",
        values: { name, lastDay: "2025-03-31" },
      })),
    );
    const [tom, nina] = warnings.map(({ values }) => values.personId);
    expect(await house.send(rows, { answers: `${tom}:left,${nina}:new` })).toMatchObject({
      addedPeople: [{ name: "Nina" }, { name: "Lea" }, { name: "Olga" }],
      leftOut: [{ code: "PERSON_LEFT" }],
    });
  });

  it("is shown to managers as a former resident when they ask to join again", async () => {
    const house = await openWith(TOM, hasJoined);
    await moveOut(house);
    async function ask(displayName, email = null, relation = "tenant") {
      const user = newUser();
      billing.users.set(user.userId, { displayName, email });
      const { id } = await residency.as(user)("residency.claim", {
        unitId: house.unitId,
        relation,
      });
      expect(
        await residency.as(user)("residency.getResidency", { id }),
      ).not.toHaveProperty("movedOut");
      return (await records("getResidency", { id })).movedOut;
    }
    const lastDay = "2025-03-31";
    if (hasJoined) billing.users.set(house.userId, { displayName: "T.", email: null });
    const { id } = await house.claim();
    expect((await records("getResidency", { id })).movedOut).toEqual({
      lastDay,
      isCertain: true,
    });
    expect(await ask("Tom")).toEqual({ lastDay, isCertain: false });
    expect(await ask("Nina")).toBeUndefined();
    billing.users.delete(house.userId);
    const account = { userId: house.userId, displayName: "Tom" };
    await residency.call("residency.forgetAddress", { email: TOM.email, account });
    expect(await ask("Nina")).toEqual({ lastDay, isCertain: false });
    expect(await ask("Olga", null, "owner")).toBeUndefined();
  });

  it("returns with a first day after their last day, and keeps the earlier stay", async () => {
    const house = await openWith(TOM, hasJoined);
    await house.charge("2025-03");
    await moveOut(house);
    billing.clock.advance(1_000);
    const back = { ...TOM, from: "2025-06-01" };
    expect((await house.send([back])).addedPeople).toMatchObject([{ name: "Tom" }]);
    expect((await house.send([TOM, back])).people).toEqual({
      added: 0,
      changed: 0,
      unchanged: 1,
    });
    expect((await house.claim()).status).toBe("verified");
    await house.charge("2025-06");
    expect([
      await house.payers("2025-04"),
      await house.corrections(),
      await house.balances(),
    ]).toEqual([[], [], ["Tom 62000"]]);
  });

  it.each([
    ["bought", "verified"],
    ["left", "pending"],
  ])(
    "is asked about as a former tenant who is listed as the owner: %s",
    async (answer, status) => {
      const house = await openWith(TOM, hasJoined);
      await moveOut(house);
      billing.clock.advance(1_000);
      const rows = [{ ...TOM, relation: "owner" }];
      const personId = house.residencyId ?? house.contactId;
      await expect(house.send(rows)).rejects.toMatchObject({
        data: { errors: [{ code: "TENANT_NOW_OWNER", values: { personId } }] },
      });
      await house.send(rows, { answers: `${personId}:${answer}` });
      expect((await house.claim()).status).toBe(status);
    },
  );
});

describe("importing the same file again", () => {
  it("recognises a seller whose account has another name and address, until the account is deleted", async () => {
    const seller = { ...SAM, phone: "+4930901820" };
    const house = await openWith(seller, true);
    const { userId } = house;
    billing.users.set(userId, { displayName: "S. S.", email: "new@example.com" });
    await moveOut(house);
    const { leftOut } = await house.send([seller, { ...BEA, phone: seller.phone }]);
    expect(leftOut).toMatchObject([
      { code: "PERSON_LEFT" },
      { code: "DETAIL_OF_PREDECESSOR" },
    ]);
    expect(await house.people()).toMatchObject([{ name: "Bea", phone: null }]);
    const exportContacts = async () =>
      (await residency.call("residency.exportPerson", { userId })).formerContacts;
    expect(await exportContacts()).toMatchObject([{ name: "Sam", phone: seller.phone }]);
    await residency.deliver("user.deleted", { userId, actorId: userId, version: 2 });
    expect(await exportContacts()).toEqual([]);
  });

  it.each([
    ["without a last day", "", "", 1],
    ["whose lease ends later", `${nextYear}-06-30`, `${nextYear}-06-30`, 1],
    ["whose coming move-out the file lacks", `${nextYear}-06-30`, "", 0],
  ])(
    "adds a deleted contact only if no move-out is undone: one %s",
    async (_, stored, to, added) => {
      const house = await openWith({ ...TOM, to: stored });
      await records("deleteContact", { id: house.contactId });
      expect((await house.send([{ ...TOM, to }])).people.added).toBe(added);
    },
  );

  it("asks about a former tenant whose details a manager has erased, also after deleting the contact", async () => {
    const house = await openWith(TOM);
    await moveOut(house);
    await records("deleteContact", { id: house.contactId });
    const { id } = await records("createContact", { id: house.unitId, name: "Tom" });
    await records("deleteContact", { id, erase: true });
    expect(await readKept(house.unitId)).not.toMatch(/tom/i);
    await expect(house.send([TOM])).rejects.toMatchObject({
      data: { errors: [{ code: "PERSON_MAY_HAVE_LEFT" }] },
    });
  });

  it("does not add a seller whose buyer's contact is deleted", async () => {
    const house = await openWith(SAM);
    const { contactId: id } = house;
    await records("updateContact", {
      id,
      name: "Bea",
      from: BEA.from,
      isSamePerson: false,
    });
    await records("deleteContact", { id });
    expect(await house.send([SAM, BEA])).toMatchObject({
      addedPeople: [{ name: "Bea" }],
      leftOut: [{ code: "PERSON_LEFT" }],
    });
  });

  it("refills a retired building only with the family members who had not left", async () => {
    const house = await openWith({ ...TOM, relation: "tenant" });
    const rows = ["Kim", "Lou"].map((name) => ({ unit: "1", name, relation: "family" }));
    await house.send([
      { ...rows[0], to: "2025-03-31" },
      { ...rows[1], to: `${nextYear}-06-30` },
    ]);
    const { id } = house;
    const { affected } = await records("previewBuildingRetirement", { id });
    await records("retireBuilding", { id, affected });
    await records("restoreBuilding", { id });
    expect((await house.send(rows)).addedPeople).toMatchObject([{ name: "Lou" }]);
  });

  it("does not add a tenant whose stay was cancelled before it began", async () => {
    const row = { ...TOM, from: `${nextYear}-06-01` };
    const house = await openWith(row, true);
    await records("endResidency", { id: house.residencyId });
    expect((await house.send([row])).leftOut).toMatchObject([{ code: "PERSON_LEFT" }]);
  });

  it("keeps a last day that a manager has brought forward, but takes a new one", async () => {
    const row = { ...TOM, to: `${nextYear + 1}-12-31` };
    const house = await openWith(row);
    await moveOut(house, `${nextYear}-06-30`);
    expect((await house.send([row])).leftOut).toMatchObject([
      { code: "LAST_DAY_CHANGED" },
    ]);
    expect(await house.people()).toMatchObject([{ to: `${nextYear}-06-30` }]);
    await house.send([{ ...row, to: `${nextYear}-09-30` }]);
    expect(await house.people()).toMatchObject([{ to: `${nextYear}-09-30` }]);
  });

  it("recognises a person whom a manager has added again by hand", async () => {
    const house = await openWith(TOM, true);
    await moveOut(house);
    await house.list(house.unitId, { name: "Tom", email: TOM.email });
    expect(await house.send([TOM])).toMatchObject({ leftOut: [], people: { added: 0 } });
  });

  it.each(["this release", "an earlier release"])(
    "refills a building that %s has retired",
    async (release) => {
      const { id, send } = await openWith(TOM, true);
      const { affected } = await records("previewBuildingRetirement", { id });
      await records("retireBuilding", { id, affected });
      await records("restoreBuilding", { id });
      if (release !== "this release") {
        await residency.db
          .collection("residencies")
          .updateMany({ buildingId: id }, { $unset: { isVacated: "" } });
        await markVacatedResidencies(residency.db);
      }
      expect(await send([TOM])).toMatchObject({ leftOut: [], people: { added: 1 } });
    },
  );
});

it("billing charges the units that a list has named after their staircases", async () => {
  const { id } = await openHouse();
  const rows = ["1", "2"].map((staircase) => ({
    unit: "7",
    staircase,
    relation: "owner",
  }));
  const first = rows.slice(0, 1).map((row) => ({ ...row, name: "Ann" }));
  const second = rows.slice(1).map((row) => ({ ...row, name: "Bob" }));
  await records("importHouse", { id, rows: first });
  await expect(records("importHouse", { id, rows: second })).rejects.toMatchObject({
    code: "IMPORT_UNCLEAR",
  });
  expect(
    await records("importHouse", { id, rows: second, isSameUnit: false }),
  ).toMatchObject({ addedUnits: ["2/7"] });
  const charge = { unit: "7", text: "Key", amount: 500, due: billing.day() };
  const { charges } = await billing.as(newActor("manager", id))("billing.importCharges", {
    id,
    dryRun: true,
    rows: rows.map(({ staircase }) => ({ ...charge, staircase })),
  });
  expect(charges).toMatchObject([
    { unitName: "7", name: "Ann" },
    { unitName: "2/7", name: "Bob" },
  ]);
});

describe("the time since which a resident reads their flat's posts", () => {
  const NINA = { ...TOM, name: "Nina", email: "nina@example.com" };
  const edit = (changes) => (house) =>
    records("updateContact", { id: house.contactId, ...changes });
  const send =
    (...rows) =>
    (house) =>
      house.send(rows);
  const loadSince = async ({ userId }) =>
    (await residency.call("residency.residentSince", { userIds: [userId] })).homes[0]
      .since;
  const countsFirstDay = async (house) => (await loadSince(house)) < "2022";
  const { name, email } = NINA;

  it.each([
    ["has a corrected address", edit({ email }), true],
    [
      "has a name that is confirmed as a correction",
      edit({ name, email, isSamePerson: true }),
      true,
    ],
    [
      "was overwritten with a first day",
      edit({ name, email, from: "2021-01-01", isSamePerson: false }),
      true,
    ],
    ["was imported next to a flatmate's", send(TOM, NINA), true],
    ["was overwritten without a first day", edit({ name, email }), false],
    ["was typed over the previous person's row", send(NINA), false],
    ["got another name from an import", send({ ...TOM, name }), false],
  ])(
    "is the first day of an entry only if it is hers: one that %s",
    async (_, change, counts) => {
      const house = await openWith(TOM);
      await change(house);
      const people = await house.people();
      const entry = people.find((person) => person.email === email) ?? people[0];
      billing.users.set(house.userId, { displayName: "Nina", email: entry.email });
      const { id } = await house.claim();
      expect(await countsFirstDay(house)).toBe(counts);
      expect((await records("getResidency", { id })).isFirstDayUnconfirmed).toBe(
        counts ? undefined : true,
      );
      await records("updateResidency", { id, from: entry.from });
      expect(await countsFirstDay(house)).toBe(true);
    },
  );

  it("is the end of the first day, or the verification if that is earlier, also after a corrected last day", async () => {
    const house = await openWith(TOM, true);
    const { residencyId: id } = house;
    const { timeZone } = await records("getBuilding", { id: house.id });
    expect(await loadSince(house)).toBe(endOfDay(TOM.from, timeZone).toISOString());
    const { createdAt } = await records("updateResidency", { id, from: billing.day() });
    expect(await loadSince(house)).toBe(createdAt);
    await records("endResidency", { id });
    billing.clock.advance(1_000);
    await records("updateResidency", { id, to: null });
    expect(await loadSince(house)).toBe(createdAt);
  });

  it.each([
    ["is unchanged", () => {}, TOM, true],
    ["was overwritten", edit({ name, email }), NINA, false],
    ["was typed over the previous person's row", send(NINA), NINA, false],
  ])(
    "is migrated for an entry of release 2.0.0 that %s",
    async (_, change, person, counts) => {
      const house = await openWith(TOM);
      billing.clock.advance(1_000);
      await change(house);
      billing.users.set(house.userId, { displayName: person.name, email: person.email });
      await house.claim();
      for (const collection of ["contacts", "residencies"])
        await residency.db
          .collection(collection)
          .updateMany(
            { unitId: house.unitId },
            { $unset: { confirmedFrom: "", isFirstDayOwn: "" } },
          );
      await confirmFirstDays(residency.db);
      expect(await countsFirstDay(house)).toBe(counts);
    },
  );
});

describe("a sale on the contact list", () => {
  it("drops the seller's address even if the request repeats it, until a manager enters it for an heir", async () => {
    const house = await openWith(SAM);
    const details = { id: house.contactId, email: SAM.email };
    const sale = { ...details, name: "Bea", from: BEA.from, isSamePerson: false };
    for (const request of [sale, sale])
      expect((await records("updateContact", request)).email).toBeNull();
    expect((await records("updateContact", details)).email).toBe(SAM.email);
    expect(await house.questions()).toEqual([]);
  });
});

describe("stored records that may hide a sale", () => {
  /** Overwrites Sam with Bea as release 1.9.0 did, which kept Sam's address. */
  async function openOverwritten(predecessor = {}) {
    const house = await openWith(SAM);
    await house.charge("2025-03");
    const replacedAt = new Date(billing.clock().getTime() + 1_000);
    const { name, relation, from } = SAM;
    const predecessors = [
      {
        name,
        relation,
        from,
        to: null,
        replacedAt,
        replacedFrom: BEA.from,
        ...predecessor,
      },
    ];
    await residency.db.collection("contacts").updateOne(
      { id: house.contactId },
      {
        $set: {
          name: "Bea",
          from: BEA.from,
          recordId: crypto.randomUUID(),
          predecessors,
        },
      },
    );
    return house;
  }

  it.each([
    [false, null, ["Bea 31000", "Sam 31000"]],
    [true, SAM.email, ["Bea 62000"]],
  ])(
    "an unconfirmed predecessor is listed until isSamePerson (%s) is sent",
    async (isSamePerson, email, balances) => {
      const house = await openOverwritten();
      const id = house.contactId;
      expect(await house.questions()).toMatchObject([
        { kind: "unconfirmed", contactId: id, name: "Bea", formerName: "Sam" },
      ]);
      expect(await records("updateContact", { id, isSamePerson })).toMatchObject({
        email,
      });
      await house.charge("2025-04");
      expect([await house.questions(), await house.balances()]).toEqual([[], balances]);
    },
  );

  it("a predecessor's address is listed until it is changed", async () => {
    const house = await openOverwritten({
      isConfirmed: true,
      contactDetails: { email: SAM.email, phone: null },
    });
    expect(await house.questions()).toMatchObject([{ kind: "shared_details" }]);
    await records("updateContact", { id: house.contactId, email: BEA.email });
    expect(await house.questions()).toEqual([]);
  });

  it.each([
    ["the previous person's", [{ name: "Bea", email: null, status: "listed" }]],
    ["her own", []],
  ])(
    "revoking somebody who has joined with %s address leaves the buyer listed only in the first case",
    async (_, people) => {
      const isSeller = people.length > 0;
      const house = await openOverwritten(isSeller ? {} : { replacedAt: new Date(0) });
      const { id } = await house.claim();
      await records("revokeResidency", { id, reason: "Sold" });
      expect(await house.people()).toMatchObject(people);
      if (isSeller) expect(await house.payers("2025-05")).toEqual(["Bea"]);
      expect((await house.claim()).status).toBe("pending");
    },
  );

  it("a seller's family is listed until they get a last day, but not the buyer's or a tenant's", async () => {
    const sue = { unit: "1", name: "Sue", relation: "family", from: SAM.from };
    const [house, letHouse] = [await openWith(SAM), await openWith(SAM)];
    await house.send([SAM, sue]);
    await letHouse.send([SAM, sue, TOM]);
    expect(await house.questions()).toEqual([]);
    for (const { send, contactId } of [house, letHouse])
      await send([BEA, { ...sue, name: "Ben", from: BEA.from }], {
        answers: `${contactId}:sold`,
      });
    expect([await house.questions(), await letHouse.questions()]).toMatchObject([
      [{ kind: "earlier_family", name: "Bea", formerName: "Sue" }],
      [],
    ]);
    await house.send([{ ...sue, to: "2025-03-31" }]);
    expect(await house.questions()).toEqual([]);
  });

  it("the question about earlier family names a new tenant who is not on the contact list", async () => {
    const house = await openWith(SAM);
    await house.send([{ ...TOM, relation: "family" }]);
    await records("deleteContact", { id: house.contactId });
    billing.users.set(house.userId, { displayName: "Nina", email: "nina@example.com" });
    await records("verifyResidency", { id: (await house.claim()).id, from: BEA.from });
    expect(await house.questions()).toMatchObject([{ name: "Nina", formerName: "Tom" }]);
  });

  it("a later owner is listed until a manager dismisses that, but one with the same first day is not", async () => {
    const house = await openWith(SAM, true);
    await house.list(house.unitId, { name: "Sue", from: SAM.from });
    await join(house.unitId, "Sam's partner");
    expect(await house.questions()).toEqual([]);
    await house.list(house.unitId, { name: "Bea", from: BEA.from });
    const questions = await house.questions();
    expect(questions).toMatchObject([
      { kind: "later_owner", unitName: "1", name: "Bea", formerName: "Sam" },
    ]);
    const dismiss = () =>
      records("dismissSaleQuestion", { id: house.unitId, questionId: questions[0].id });
    await dismiss();
    expect(await house.questions()).toEqual([]);
    await expect(dismiss()).rejects.toMatchObject({ code: "NOT_FOUND" });
  });
});

describe("correcting a last day that has ended a residency", () => {
  it.each([`${nextYear}-03-31`, null])(
    "to %s gives the access back, without a gap in the fees",
    async (to) => {
      const house = await openWith(TOM, true);
      await house.charge("2025-05");
      await moveOut(house);
      expect((await house.claim()).status).toBe("pending");
      const correct = () => records("updateResidency", { id: house.residencyId, to });
      expect(await correct()).toMatchObject({ status: "verified", from: TOM.from, to });
      expect([await house.payers("2025-04"), await house.corrections()]).toEqual([
        ["Tom"],
        [],
      ]);
      expect((await house.send([TOM])).leftOut).toEqual([]);
      await expect(correct()).rejects.toMatchObject({ code: "ILLEGAL_RESIDENCY_STEP" });
    },
  );

  it("brings back the listed name and phone number, by which an import finds the person", async () => {
    const row = { ...SAM, phone: "+4930901820" };
    const house = await openWith(row, true);
    billing.users.set(house.userId, { displayName: "S. S.", email: "new@example.com" });
    await moveOut(house);
    await records("updateResidency", { id: house.residencyId, to: null });
    expect(await house.people()).toMatchObject([{ name: "Sam", phone: row.phone }]);
    expect((await house.send([row])).people).toMatchObject({ added: 0 });
  });

  it.each(["revoked", "deleted"])(
    "gives no access back to somebody whose residency or account was %s",
    async (way) => {
      const { residencyId: id, userId } = await openWith(TOM, true);
      if (way === "revoked")
        await records("revokeResidency", { id, reason: "Not in the lease" });
      else {
        await records("endResidency", { id });
        billing.users.delete(userId);
      }
      await expect(records("updateResidency", { id, to: null })).rejects.toMatchObject({
        code: "ILLEGAL_RESIDENCY_STEP",
      });
    },
  );
});
