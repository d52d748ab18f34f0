/**
 * Tests who pays a flat's fees. Only a sale or a move changes the payer, and a correction is the right charge less what
 * was already charged.
 */
import { describe, expect, it } from "@jest/globals";
import { setUpBillingWithResidency } from "../support/services/fee-houses.ts";

const { billing, residency, records, bill, openHouse, join } =
  await setUpBillingWithResidency();
const today = billing.day();
const nextYear = Number(today.slice(0, 4)) + 1;
const [MARCH, APRIL, MAY] = ["2025-03", "2025-04", "2025-05"];
const HEATING = {
  name: "Heating",
  basis: "unit",
  amount: 8_000,
  interval: "month",
  from: "2020-01-01",
  payer: "tenant",
};

const rename = (id, name) => records("updateContact", { id, name });
const formatCharge = ({ name, from, to, amount }) => `${name} ${from} ${to} ${amount}`;
const previewCharges = async (house, period) =>
  (await house.preview(period)).charges.map(({ name, amount }) => `${name} ${amount}`);
const listSplitAccounts = async ({ id }) =>
  (await bill("listPayerLinks", { id })).splitAccounts;

async function openCharged(person = { name: "Anna Meier" }, fee = {}) {
  const house = await openHouse(fee);
  const flat = await house.addFlat("A1", person);
  const run = await house.charge(MARCH);
  return { ...house, ...flat, runId: run.id };
}

/** Removes the contact record ids from a building's invoices and accounts, because release 1.2.0 did not store them. */
async function removeRecordIds({ id: buildingId }) {
  for (const name of ["invoices", "payer_accounts"])
    await billing.db
      .collection(name)
      .updateMany({ buildingId }, { $unset: { recordId: "", recordIds: "" } });
}

describe("a corrected name", () => {
  it.each(["today", "by release 1.2.0"])(
    "keeps the account and the address of a fee issued %s",
    async (when) => {
      const house = await openCharged({ name: "Anna Meier", email: "anna@example.com" });
      if (when !== "today") await removeRecordIds(house);
      const [{ id, accountId }] = await house.invoices();
      await bill("createAccountReceipt", {
        id: accountId,
        way: "cash",
        day: today,
        amount: 62_000,
      });
      await rename(house.contactId, "Anna Maier");
      await rename(house.contactId, "Anna Mayer");
      expect(await house.balances()).toEqual(["Anna Mayer -31000"]);
      expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([
        [],
        [],
      ]);
      expect(
        (await billing.call("billing.invoiceAddressee", { id })).addressee?.email,
      ).toBe("anna@example.com");
      await house.charge(APRIL);
      expect(await house.balances()).toEqual(["Anna Mayer 0"]);
      const { userId } = await join(house.unitId, "Anni", { email: "anna@example.com" });
      expect(await house.accounts()).toMatchObject([{ id: accountId, payerId: userId }]);
    },
  );

  it("may come with an imported list, and outdates a draft", async () => {
    const email = "anna@example.com";
    const house = await openCharged({ name: "Anna Meier", email });
    await removeRecordIds(house);
    const { id } = await house.draft(APRIL);
    await records("importHouse", {
      id: house.id,
      rows: [{ unit: "A1", name: "Anna Mayer", email }],
    });
    await expect(bill("issueRun", { id })).rejects.toMatchObject({
      code: "RUN_OUTDATED",
    });
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Anna Mayer 62000"]);
  });

  it("keeps an opening balance with the fees", async () => {
    const house = await openHouse();
    const { unitId, contactId } = await house.addFlat("A1", { name: "Anna Meier" });
    const { id } = await bill("createPayerAccount", {
      id: house.id,
      name: "Anna Meier",
      unitId,
    });
    await bill("createOpeningBalance", { id, day: "2025-01-01", amount: 500 });
    await rename(contactId, "Anna Mayer");
    await house.charge(MARCH);
    expect(await house.balances()).toEqual(["Anna Mayer 31500"]);
  });

  it("of a fee unit's payer needs their id", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    const enter = (holder) =>
      bill("putFeeUnits", { id: house.id, units: [{ unitId, holders: [holder] }] });
    await enter({ name: "Anna Meier" });
    await house.charge(MARCH);
    await removeRecordIds(house);
    const [holder] = (await bill("listFeeUnits", { id: house.id })).items[0].holders;
    await enter({ ...holder, name: "Anna Mayer" });
    await enter({ name: "Anna Mayer" });
    expect(await house.corrections()).toEqual([]);
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Anna Mayer 62000"]);
    const holders = [
      { ...holder, name: "Anna Mayer", to: "2025-03-31" },
      { ...holder, name: "Copied Buyer", from: "2025-04-01" },
    ];
    await bill("putFeeUnits", { id: house.id, units: [{ unitId, holders }] });
    expect(await house.corrections()).toHaveLength(1);
    await enter({ name: "Bert Buyer" });
    expect(await house.corrections()).toHaveLength(2);
  });
});

describe("the payer", () => {
  it("stays the first joint owner, whatever details of the two are corrected", async () => {
    const house = await openHouse();
    const { unitId, contactId } = await house.addFlat("A1", { name: "Olga" });
    const otto = await house.list(unitId, { name: "Otto" });
    const { userId } = await join(unitId, "Otto");
    await house.charge(MARCH);
    await records("updateContact", { id: contactId, email: "olga@example.com" });
    await records("updateContact", {
      id: otto.id,
      name: "Otto Oak",
      email: "otto@example.com",
    });
    billing.users.set(userId, { displayName: "Otti", email: "otti@example.com" });
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Olga 62000"]);
  });

  it("has one account if a fee unit lists them twice", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    const holders = [
      { name: "Anna", address: "1 Old Road", to: "2025-03-10" },
      { name: "Anna", address: "2 New Road", from: "2025-03-11" },
    ];
    await bill("putFeeUnits", { id: house.id, units: [{ unitId, holders }] });
    await house.charge(MARCH);
    expect(await house.balances()).toEqual(["Anna 31000"]);
  });

  it("changes with a sale to a namesake", async () => {
    const house = await openCharged({ name: "Jan Berg", email: "senior@example.com" });
    await records("updateContact", { id: house.contactId, to: "2025-03-10" });
    await house.list(house.unitId, { name: "Jan Berg", email: "junior@example.com" });
    await house.correct();
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Jan Berg 10000", "Jan Berg 52000"]);
  });

  it("stays if their entry is deleted and made again", async () => {
    const house = await openCharged();
    await records("deleteContact", { id: house.contactId });
    expect(await house.corrections()).toEqual([]);
    await house.list(house.unitId, { name: "Anna Meier" });
    expect(await house.corrections()).toEqual([]);
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Anna Meier 62000"]);
  });

  it("keeps the days before a sale if their entry is deleted", async () => {
    const house = await openCharged();
    await records("deleteContact", { id: house.contactId });
    await house.list(house.unitId, { name: "Bert Buyer", from: "2025-03-11" });
    await house.correct();
    expect(await house.balances()).toEqual(["Anna Meier 10000", "Bert Buyer 21000"]);
    expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([[], []]);
  });
});

describe("another name with a first day", () => {
  const bert = { name: "Bert Buyer", email: "bert@example.com", from: "2025-04-01" };
  const SEPARATE_BALANCES = ["Anna Meier 31000", "Bert Buyer 31000"];

  it("after days that were charged is a sale, whose buyer gets nothing of the seller's", async () => {
    const house = await openCharged();
    const [{ id }] = await house.invoices();
    await records("updateContact", { id: house.contactId, ...bert });
    expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([[], []]);
    expect(await previewCharges(house, "2025-02")).toEqual(["Anna Meier 31000"]);
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(SEPARATE_BALANCES);
    const { addressee } = await billing.call("billing.invoiceAddressee", { id });
    expect(addressee?.email).toBeUndefined();
    const { userId } = await join(house.unitId, "Bert", { email: bert.email });
    expect(await house.accounts()).toMatchObject([
      { payerId: null },
      { payerId: userId },
    ]);
    expect(await previewCharges(house, MARCH)).toEqual(["Anna Meier 31000"]);
  });

  it("is a sale in an imported list, and among the payers of a fee unit", async () => {
    const listed = await openCharged({ name: "Anna Meier", email: bert.email });
    await records("importHouse", { id: listed.id, rows: [{ unit: "A1", ...bert }] });
    const entered = await openHouse();
    const { unitId } = await entered.addFlat("A1");
    const enter = (holder) =>
      bill("putFeeUnits", { id: entered.id, units: [{ unitId, holders: [holder] }] });
    await enter({ name: "Anna Meier" });
    await entered.charge(MARCH);
    const [holder] = (await bill("listFeeUnits", { id: entered.id })).items[0].holders;
    await enter({ ...holder, ...bert });
    for (const house of [listed, entered]) {
      await house.charge(APRIL);
      expect([await house.balances(), await house.corrections()]).toEqual([
        SEPARATE_BALANCES,
        [],
      ]);
    }
  });

  it("is the buyer's once the seller's login has left, and until then stays with a login", async () => {
    const house = await openHouse();
    const { unitId, contactId: id } = await house.addFlat("A1", { name: "Anna Meier" });
    const residency = await join(unitId, "Anna Meier");
    const otto = await house.list(unitId, { name: "Otto" });
    const ottos = await join(unitId, "Otto");
    await house.charge(MARCH);
    await records("updateContact", { id: otto.id, name: "Otto Oak", from: "2015-05-01" });
    expect(await previewCharges(house, APRIL)).toEqual(["Anna Meier 31000"]);
    for (const stay of [residency, ottos])
      await records("endResidency", { id: stay.id, on: "2025-03-31" });
    await records("deleteContact", { id: otto.id });
    await records("updateContact", { id, name: bert.name, from: bert.from });
    await house.charge(APRIL);
    expect([await house.balances(), await house.corrections()]).toEqual([
      SEPARATE_BALANCES,
      [],
    ]);
  });

  describe.each(["contact", "import", "fee unit"])("by %s", (way) => {
    it.each([
      [true, "2025-03-11", ["Anna Mayer 21000"], undefined],
      [
        false,
        "2025-03-01",
        ["Anna Mayer 31000", "Anna Meier 0"],
        way === "import" ? "DETAIL_OF_PREDECESSOR" : undefined,
      ],
      [
        undefined,
        "2025-03-11",
        ["Anna Mayer 21000", "Anna Meier 10000"],
        "PERSON_REPLACED",
      ],
    ])("follows isSamePerson: %s", async (isSamePerson, from, balances, code) => {
      const anna = { name: "Anna Meier", email: "anna@example.com" };
      const { id, unitId, contactId, ...house } = await openCharged(anna);
      const change = { ...anna, name: "Anna Mayer", from };
      const samePersonAnswer = isSamePerson === undefined ? {} : { isSamePerson };
      const enter = (holder) =>
        bill("putFeeUnits", { id, units: [{ unitId, holders: [holder] }] });
      const { warnings } = await {
        contact: () =>
          records("updateContact", { id: contactId, ...change, ...samePersonAnswer }),
        import: () =>
          records("importHouse", {
            id,
            rows: [{ unit: "A1", ...change }],
            ...samePersonAnswer,
          }),
        async "fee unit"() {
          await enter(anna);
          const [holder] = (await bill("listFeeUnits", { id })).items[0].holders;
          return enter({ ...holder, ...change, ...samePersonAnswer });
        },
      }[way]();
      await house.correct();
      expect([await house.balances(), warnings?.[0].code]).toEqual([balances, code]);
    });
  });

  it("that was misread as a sale is undone as its warning says, and no answer is ignored", async () => {
    const { id, unitId, contactId, ...house } = await openCharged();
    const change = { id: contactId, name: "Anna Mayer", from: "2025-03-11" };
    await records("updateContact", change);
    expect(
      await records("updateContact", { ...change, isSamePerson: true }),
    ).toHaveProperty("warnings");
    await rename(contactId, "Anna Meier");
    expect(await rename(contactId, "Anna Mayer")).not.toHaveProperty("warnings");
    await house.correct();
    expect(await house.balances()).toEqual(["Anna Mayer 21000"]);
    await expect(
      records("updateContact", { id: contactId, name: "Bert", isSamePerson: false }),
    ).rejects.toMatchObject({ code: "SUCCESSOR_UNCLEAR" });
    const holders = [{ name: "Anna", isSamePerson: true }];
    await expect(
      bill("putFeeUnits", { id, units: [{ unitId, holders }] }),
    ).rejects.toMatchObject({ code: "HOLDER_UNKNOWN" });
  });

  it.each([
    [{ isSamePerson: false }, false],
    [{ isSamePerson: true }, true],
    [{}, true],
  ])("with %o keeps the address and the phone: %s", async (answer, isKept) => {
    const { contactId: id } = await (await openHouse()).addFlat("A1", { name: "Anna" });
    const contactDetails = { email: `${id}@example.com`, phone: "+4915123456789" };
    await records("updateContact", { id, ...contactDetails });
    const change = { id, name: "Bert", from: "2025-03-11", ...answer };
    expect(await records("updateContact", change)).toMatchObject(
      isKept ? contactDetails : { email: null, phone: null },
    );
  });

  it.each([
    [{}, {}],
    [{ email: "bert@example.com" }, {}],
    [{}, { phone: null }],
  ])(
    "with %o gives the seller her address back when it is undone with %o",
    async (buyer, seller) => {
      const { contactId: id } = await (await openHouse()).addFlat("A1", { name: "Anna" });
      const contactDetails = { email: `${id}@example.com`, phone: "+4915123456789" };
      const { name } = await records("updateContact", { id, ...contactDetails });
      const sale = { id, name: "Bert", from: "2025-03-11", isSamePerson: false };
      await records("updateContact", { ...sale, ...buyer });
      expect(await records("updateContact", { id, name: "Berta" })).toMatchObject({
        email: buyer.email ?? null,
      });
      expect(await records("updateContact", { id, name, ...seller })).toMatchObject({
        ...contactDetails,
        ...seller,
      });
    },
  );

  it("leaves the seller her opening balance", async () => {
    const house = await openHouse();
    const { contactId: id } = await house.addFlat("A1", { name: "Anna Meier" });
    const rows = [{ unit: "A1", amount: 31_000 }];
    await bill("importOpeningBalances", { id: house.id, day: "2025-01-01", rows });
    await records("updateContact", { id, ...bert });
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(SEPARATE_BALANCES);
  });

  it("before all days that were charged corrects the same person", async () => {
    const house = await openCharged();
    const id = house.contactId;
    await records("updateContact", { id, name: "Anna Mayer", from: "2015-05-01" });
    await house.charge(APRIL);
    expect([await house.balances(), await house.corrections()]).toEqual([
      ["Anna Mayer 62000"],
      [],
    ]);
    await records("updateContact", { id, from: "2025-03-11" });
    await house.correct();
    expect(await house.balances()).toEqual(["Anna Mayer 52000"]);
  });
});

describe("of joint owners", () => {
  async function openJoint() {
    const house = await openCharged({ name: "Jan" });
    const { id } = await house.list(house.unitId, { name: "Jana" });
    await records("updateContact", { id, from: "2015-05-01" });
    return house;
  }

  it("whoever was charged pays until their last day, whatever first days they get", async () => {
    const house = await openJoint();
    expect(await previewCharges(house, APRIL)).toEqual(["Jan 31000"]);
    await records("updateContact", { id: house.contactId, from: "2018-01-01" });
    expect([await previewCharges(house, APRIL), await house.corrections()]).toEqual([
      ["Jan 31000"],
      [],
    ]);
    await records("updateContact", { id: house.contactId, to: "2025-04-15" });
    expect(await previewCharges(house, APRIL)).toEqual(["Jan 15500", "Jana 15500"]);
  });

  it("the first keeps their days after the second was charged, and no merge is offered", async () => {
    const house = await openHouse();
    const { unitId, contactId: jan } = await house.addFlat("A1", { name: "Jan" });
    const { id: jana } = await house.list(unitId, { name: "Jana" });
    await house.charge(MARCH);
    await records("updateContact", { id: jana, from: "2015-05-01" });
    const leave = (id, to) => records("updateContact", { id, to });
    await leave(jan, "2025-04-15");
    await house.charge(APRIL);
    for (const to of [null, "2025-05-31"]) {
      await leave(jana, to);
      expect(await previewCharges(house, APRIL)).toEqual(["Jan 15500", "Jana 15500"]);
      expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([
        [],
        [],
      ]);
    }
    // Corrects the mistake: Jana left, and Jan stayed.
    await leave(jan, null);
    await leave(jana, "2025-04-15");
    await house.correct();
    expect(await house.balances()).toEqual(["Jan 62000", "Jana 0"]);
    expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([[], []]);
  });

  it("none is assumed if a seller's wrong last day has cancelled all their fees", async () => {
    const house = await openCharged({ name: "Sam" });
    await house.list(house.unitId, { name: "Bea" });
    for (const to of ["2025-02-10", "2025-03-10"]) {
      await records("updateContact", { id: house.contactId, to });
      await house.correct();
    }
    expect(await house.balances()).toEqual(["Bea 21000", "Sam 10000"]);
  });

  it("the earlier one pays while nobody was charged", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1", { name: "Jan" });
    await house.list(unitId, { name: "Jana", from: "2015-05-01" });
    expect(await previewCharges(house, APRIL)).toEqual(["Jana 31000"]);
  });

  it("none is assumed if a seller is entered after the buyer was charged", async () => {
    const house = await openCharged({ name: "Bea" });
    const { id } = await house.list(house.unitId, { name: "Sam" });
    await records("updateContact", { id, to: "2025-03-10" });
    await house.correct();
    expect(await house.balances()).toEqual(["Bea 21000", "Sam 10000"]);
  });
});

describe("a payer who is entered for a fee unit", () => {
  const [OLGA, TOM] = [{ name: "Olga" }, { name: "Tom", relation: "tenant" }];

  it.each([
    ["is the owner whom the flat has", [OLGA, TOM], [OLGA], ["Olga", "Tom"]],
    ["pays no tenant's fee for an empty flat", [OLGA], [OLGA], ["Olga"]],
    ["is the tenant whom the flat has", [OLGA, TOM], [{ name: "Tom" }], ["Olga", "Tom"]],
    ["is otherwise its owner", [OLGA, TOM], [{ name: "Firm" }], ["Firm", "Tom"]],
    ["pays all if nobody else is known", [], [{ name: "Firm" }], ["Firm", "Firm"]],
    [
      "is what the manager says",
      [OLGA, TOM],
      [{ ...OLGA, relation: "tenant" }],
      ["Olga", "Olga"],
    ],
    [
      "is a tenant who pays for the owner",
      [OLGA, TOM],
      [{ ...TOM, relation: "owner" }],
      ["Tom", "Tom"],
    ],
    [
      "may share days with the other",
      [],
      [{ ...OLGA, relation: "owner" }, TOM],
      ["Olga", "Tom"],
    ],
  ])("%s", async (_, listed, holders, payers) => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    for (const person of listed) await house.list(unitId, person);
    const { id } = await bill("createPlan", { id: house.id, ...HEATING });
    const { warnings } = await bill("putFeeUnits", {
      id: house.id,
      units: [{ unitId, holders }],
    });
    expect(warnings?.[0].code).toBe(holders[0].relation ? undefined : "RELATION_ASSUMED");
    const previews = [
      await house.preview(MARCH),
      await bill("previewPlan", { id, period: MARCH }),
    ];
    expect(previews.flatMap(({ charges }) => charges.map(({ name }) => name))).toEqual(
      payers,
    );
  });

  it("gets a warning without a plan for tenants only if they are the tenant", async () => {
    const { id, addFlat } = await openHouse();
    const { unitId } = await addFlat("A1", TOM);
    for (const [holder, code] of [
      [OLGA],
      [{ name: "Tom" }, "RELATION_ASSUMED"],
      [TOM, "RELATION_UNCHARGED"],
    ]) {
      const units = [{ unitId, holders: [holder] }];
      expect((await bill("putFeeUnits", { id, units })).warnings?.[0].code).toBe(code);
    }
  });

  it("goes on paying the tenants' plan for which they were charged", async () => {
    const house = await openHouse({ payer: "tenant" });
    const { unitId } = await house.addFlat("A1", TOM);
    await house.list(unitId, { ...OLGA, relation: "owner" });
    await bill("putFeeUnits", { id: house.id, units: [{ unitId, holders: [OLGA] }] });
    await house.charge(MARCH);
    await bill("createPlan", { id: house.id, ...HEATING, payer: "owner" });
    expect([await previewCharges(house, APRIL), await house.corrections()]).toEqual([
      ["Olga 31000"],
      [],
    ]);
  });
});

describe("one payer's account", () => {
  it("is opened once, whatever runs at the same time", async () => {
    const house = await openHouse();
    const { id } = house;
    const { unitId } = await house.addFlat("A1", { name: "Ann" });
    await house.draft(MARCH);
    const [draft] = await house.invoices();
    await Promise.all([
      bill("issueInvoice", { id: draft.id }),
      bill("importOpeningBalances", {
        id,
        day: "2025-01-01",
        rows: [{ unit: "A1", amount: 500 }],
      }),
      bill("createPayerAccount", { id, name: "Ann", unitId }),
    ]);
    expect(await house.balances()).toEqual(["Ann 31500"]);
  });

  it("that an earlier release has opened twice is among the split accounts", async () => {
    const house = await openCharged({ name: "Ann" });
    const accounts = billing.db.collection("payer_accounts");
    const {
      _id: intoId,
      names,
      marks,
      recordIds,
    } = await accounts.findOne({ buildingId: house.id });
    const { id: accountId } = await bill("createPayerAccount", {
      id: house.id,
      name: "Double",
      unitId: house.unitId,
    });
    await bill("createOpeningBalance", { id: accountId, day: "2025-01-01", amount: 500 });
    await accounts.updateOne(
      { _id: accountId },
      { $set: { name: "Ann", names, marks, recordIds } },
    );
    expect(await listSplitAccounts(house)).toMatchObject([
      { accountId, intoId, name: "Ann" },
    ]);
    await bill("mergePayerAccounts", { id: intoId, accountId });
    expect([await house.balances(), await listSplitAccounts(house)]).toEqual([
      ["Ann 31500"],
      [],
    ]);
  });
});

describe("accounts that release 1.2.0 has split", () => {
  async function openSplit() {
    const house = await openCharged();
    await removeRecordIds(house);
    await residency.db
      .collection("contacts")
      .updateOne({ id: house.contactId }, { $set: { name: "Anna Mayer" } });
    return house;
  }

  it.each([false, true])(
    "are listed until they are merged; its advice was followed: %s",
    async (isFollowed) => {
      const house = await openSplit();
      expect(await listSplitAccounts(house)).toMatchObject([
        { accountName: "Anna Meier", unitName: "A1", name: "Anna Mayer", intoId: null },
      ]);
      if (isFollowed) await house.correct();
      await house.charge(APRIL);
      const [{ accountId, intoId }] = await listSplitAccounts(house);
      await bill("mergePayerAccounts", { id: intoId, accountId });
      expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([
        [],
        [],
      ]);
      await house.charge(MAY);
      expect(await house.balances()).toEqual(["Anna Mayer 93000"]);
    },
  );

  it("can be kept separate", async () => {
    const house = await openSplit();
    const [{ accountId: id }] = await listSplitAccounts(house);
    await bill("updatePayerAccount", { id, isSeparate: true });
    expect(await listSplitAccounts(house)).toEqual([]);
  });
});

describe("a removed flat", () => {
  it("keeps its owner up to its last day, with or without a login", async () => {
    const house = await openCharged();
    const other = await house.addFlat("A2");
    await records("updateUnit", { id: other.unitId, firstDay: "2025-04-01" });
    await join(other.unitId, "Ben");
    const lastDay = `${nextYear}-01-10`;
    await records("retireUnit", { id: house.unitId, affected: { contacts: 1 }, lastDay });
    await records("retireUnit", {
      id: other.unitId,
      affected: { residents: 1, codes: 1 },
      lastDay,
    });
    expect(await previewCharges(house, APRIL)).toEqual(["Anna Meier 31000", "Ben 31000"]);
    expect(await previewCharges(house, `${nextYear}-01`)).toEqual([
      "Anna Meier 10000",
      "Ben 10000",
    ]);
    expect(await house.preview(`${nextYear}-02`)).toMatchObject({
      charges: [],
      open: [],
    });
  });

  it.each([
    [{}, {}, ["Anna Meier 93000"]],
    [{ lastDay: "2025-04-10" }, { firstDay: "2025-05-01" }, ["Anna Meier 72333"]],
  ])(
    "that is restored goes on with the owner who is entered again: %j",
    async (end, start, balances) => {
      const house = await openCharged();
      await records("retireUnit", {
        id: house.unitId,
        affected: { contacts: 1 },
        ...end,
      });
      await records("restoreUnit", { id: house.unitId, ...start });
      await house.list(house.unitId, { name: "Anna Meier" });
      expect(await house.corrections()).toEqual([]);
      for (const period of [APRIL, MAY]) await house.charge(period);
      expect(await house.balances()).toEqual(balances);
    },
  );

  it("of release 1.2.0 has its owner on its invoices", async () => {
    const house = await openCharged();
    await records("retireUnit", {
      id: house.unitId,
      affected: { contacts: 1 },
      lastDay: "2025-03-10",
    });
    await residency.db
      .collection("removed_contacts")
      .deleteMany({ buildingId: house.id });
    await house.correct();
    expect(await house.balances()).toEqual(["Anna Meier 10000"]);
  });

  it("that leaves shares which don't add up is corrected, and the others wait", async () => {
    const house = await openHouse({ basis: "share", amount: 62_000 });
    const flats = [
      await house.addFlat("A1", { name: "Ann" }),
      await house.addFlat("A2", { name: "Ben" }),
    ];
    const [ann, ben] = flats.map(({ unitId }) => ({ unitId, share: 5_000 }));
    await bill("putFeeUnits", { id: house.id, units: [ann, ben] });
    const { id } = await house.charge(MARCH);
    await records("retireUnit", {
      id: ann.unitId,
      affected: { contacts: 1 },
      lastDay: "2025-03-10",
    });
    expect((await house.correct()).unpriced).toMatchObject([
      { id, code: "SHARES_NOT_WHOLE" },
    ]);
    expect(await house.balances()).toEqual(["Ann 10000", "Ben 31000"]);
    await bill("putFeeUnits", {
      id: house.id,
      from: "2025-03-11",
      units: [{ ...ben, share: 10_000 }],
    });
    await house.correct();
    expect(await house.balances()).toEqual(["Ann 10000", "Ben 52000"]);
  });
});

describe("a month's fees", () => {
  const listPreviews = async ({ id }, month) =>
    (await bill("listFees", { buildingIds: [id], month, preview: true })).items.map(
      (item) => item.preview,
    );

  it("leave out a plan that is not in force", async () => {
    const house = await openHouse({
      interval: "year",
      from: "2025-10-01",
      to: "2025-11-01",
    });
    await house.addFlat("A1", { name: "Ann" });
    const months = ["2025-09", "2025-10", "2025-11", "2025-12"];
    const counts = await Promise.all(
      months.map(async (month) => (await listPreviews(house, month)).length),
    );
    expect(counts).toEqual([0, 1, 1, 0]);
  });

  it("end with their building, whose past is still owed", async () => {
    const house = await openCharged();
    await records("retireBuilding", { id: house.id, affected: { contacts: 1 } });
    expect(await listPreviews(house, `${nextYear}-06`)).toEqual([
      { invoices: 0, total: 0, open: [] },
    ]);
    expect(await previewCharges(house, APRIL)).toEqual(["Anna Meier 31000"]);
  });
});

describe("a sale that is recorded late", () => {
  async function sell(house) {
    await records("updateContact", { id: house.contactId, to: "2025-03-10" });
    await house.list(house.unitId, { name: "Bert", from: "2025-03-11" });
    await house.correct();
    expect(await house.preview(MARCH)).toMatchObject({
      missing: [],
      wrong: 0,
      mispriced: 0,
    });
  }

  it.each([
    [34_000, true, 10_000],
    [34_000, false, 10_000],
    [31_000, true, 10_000],
    [31_000, false, 7_000],
  ])(
    "keeps a credit note of 30.00 on %d, unless it was for an overcharge or for the days that leave; mistake: %s",
    async (amount, isMistake, owed) => {
      const house = await openCharged({ name: "Anna" }, { amount });
      await bill("updatePlan", { id: house.planId, amount: 31_000 });
      const [{ id }] = await house.invoices();
      await bill("creditInvoice", { id, amount: 3_000, reason: "Agreed", isMistake });
      await sell(house);
      expect(await house.balances()).toEqual([`Anna ${owed}`, "Bert 21000"]);
    },
  );

  it("is told once, and corrected once by two calls, in invoices and drafts", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    const { id } = await join(unitId, "Sam");
    for (const period of ["2025-02", MARCH, APRIL]) await house.charge(period);
    await house.draft(MAY);
    await house.list(unitId, { name: "Bea", from: "2025-03-11" });
    expect(await records("endResidency", { id, on: "2025-03-12" })).toMatchObject({
      status: "ended",
      to: "2025-03-12",
    });
    await records("updateResidency", { id, to: "2025-03-10" });
    expect(
      await billing.published("charge_run.outdated", { buildingId: house.id }),
    ).toHaveLength(1);
    expect(await house.preview(MARCH)).toMatchObject({ missing: [], wrong: 1 });
    const corrections = await house.corrections();
    expect(corrections.flatMap(({ recharges }) => recharges.map(formatCharge))).toEqual([
      "Sam 2025-03-01 2025-03-10 10000",
      "Bea 2025-03-11 2025-03-31 21000",
      "Bea 2025-04-01 2025-04-30 31000",
      "Bea 2025-05-01 2025-05-31 31000",
    ]);
    const answers = await Promise.all([house.correct(), house.correct()]);
    expect(answers.flatMap((answer) => answer.corrections)).toEqual(corrections);
    expect(
      (await house.invoices()).filter(({ number }) => number === null),
    ).toMatchObject([{ period: { from: "2025-05-01" } }]);
    expect(await house.corrections()).toEqual([]);
    expect(await house.balances()).toEqual(["Bea 52000", "Sam 41000"]);
  });
});

it("corrects a plan's other amount only for a run that is named", async () => {
  const house = await openCharged();
  await bill("updatePlan", { id: house.planId, amount: 40_000 });
  expect(await house.corrections()).toEqual([]);
  await house.correct({ runId: house.runId });
  expect(await house.balances()).toEqual(["Anna Meier 40000"]);
});

it("lets a late buyer take over the days at the price of then, until the run is named", async () => {
  const house = await openCharged({ name: "Anna" });
  await bill("updatePlan", { id: house.planId, amount: 62_000 });
  await records("updateContact", { id: house.contactId, to: "2025-03-10" });
  await house.list(house.unitId, { name: "Bert", from: "2025-03-11" });
  await house.correct();
  expect(await house.balances()).toEqual(["Anna 10000", "Bert 21000"]);
  await house.correct({ runId: house.runId });
  expect(await house.balances()).toEqual(["Anna 20000", "Bert 42000"]);
});

it("does not apply a change without a day to a period that is corrected afterwards", async () => {
  const period = today.slice(0, 7);
  const house = await openHouse({ basis: "area", amount: 100 });
  const { unitId } = await house.addFlat("A1", { name: "Ann" });
  const setArea = (area) =>
    bill("putFeeUnits", { id: house.id, units: [{ unitId, area }] });
  await setArea(5_000);
  const { id: runId } = await house.charge(period);
  await setArea(9_000);
  await bill("updatePlan", { id: house.planId, amount: 200 });
  await house.correct({ runId });
  expect(await house.preview(period)).toMatchObject({ total: 10_000, mispriced: 0 });
});

it("keeps the earlier areas when one is dated back", async () => {
  const house = await openHouse({ basis: "area", amount: 600 });
  const { unitId } = await house.addFlat("A1", { name: "Ann" });
  for (const [area, from] of [
    [4_000],
    [5_000],
    [10_000, "2025-04-01"],
    [5_000, "2025-05-01"],
  ])
    await bill("putFeeUnits", {
      id: house.id,
      ...(from && { from }),
      units: [{ unitId, area }],
    });
  const totals = [MARCH, APRIL, MAY].map(
    async (period) => (await house.preview(period)).total,
  );
  expect(await Promise.all(totals)).toEqual([30_000, 60_000, 30_000]);
});

describe("a move", () => {
  it("within the building keeps its day", async () => {
    const house = await openHouse({ payer: "tenant" });
    const [from, to] = [await house.addFlat("A1"), await house.addFlat("A2")];
    const { id } = await join(from.unitId, "Max", { relation: "tenant" });
    await records("moveResident", { id, unitId: to.unitId, on: "2025-03-10" });
    expect((await house.preview(MARCH)).charges).toMatchObject([
      { unitName: "A1", from: "2025-03-01", to: "2025-03-10" },
      { unitName: "A2", from: "2025-03-10", to: "2025-03-31" },
    ]);
  });

  it("out can't lie before the move in", async () => {
    const { id } = await join((await (await openHouse()).addFlat("A1")).unitId, "Ida");
    await records("updateResidency", { id, from: "2025-03-01" });
    await expect(records("endResidency", { id, on: "2025-02-28" })).rejects.toMatchObject(
      { code: "STAY_EMPTY" },
    );
  });
});

describe("somebody who joins with a code", () => {
  it("is not charged again, and nothing needs correcting", async () => {
    const house = await openHouse({ payer: "tenant" });
    const email = "una@example.com";
    const { unitId } = await house.addFlat("A1", {
      name: "Una Listed",
      email,
      from: "2025-03-11",
    });
    await house.draft(MARCH);
    const { userId } = await join(unitId, "Una", { email, relation: "tenant" });
    expect(await house.preview(MARCH)).toMatchObject({
      charges: [{ payerId: userId, from: "2025-03-11" }],
      missing: [],
      wrong: 0,
    });
  });

  it("is only suggested for the account of the owner whose name they have typed", async () => {
    const house = await openCharged({ name: "Nora" });
    const { userId } = await join(house.unitId, "Nora", { relation: "tenant" });
    const [{ id: accountId, payerId }] = await house.accounts();
    expect(payerId).toBeNull();
    expect((await bill("listPayerLinks", { id: house.id })).items).toMatchObject([
      { status: "suggested", accountId, payerId: userId },
    ]);
  });
});
