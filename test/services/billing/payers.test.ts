/**
 * Tests who pays a flat's fees. Only a sale or a move changes the payer, and a correction is the right charge less what
 * was already charged.
 */
import { describe, expect, it } from "@jest/globals";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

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

describe("correcting a payer's name", () => {
  it.each(["today", "by release 1.2.0"])(
    "keeps the payer account and the e-mail address of a fee issued %s",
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

  it("correcting a name by import keeps the payer account, and marks existing draft invoices as outdated", async () => {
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

  it("keeps the opening balance and later fees on one account", async () => {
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

  it("renaming a unit's payer keeps the account if the request has the payer's id, and otherwise creates a new payer", async () => {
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

describe("identifying the payer", () => {
  it("the first joint owner stays the payer when either owner's details are corrected", async () => {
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

  it("a person who is listed twice as a unit's payer gets one account", async () => {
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

  it("a buyer with the same name as the seller gets a separate account", async () => {
    const house = await openCharged({ name: "Jan Berg", email: "senior@example.com" });
    await records("updateContact", { id: house.contactId, to: "2025-03-10" });
    await house.list(house.unitId, { name: "Jan Berg", email: "junior@example.com" });
    await house.correct();
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Jan Berg 10000", "Jan Berg 52000"]);
  });

  it("an owner whose contact is deleted and recreated keeps the same account", async () => {
    const house = await openCharged();
    await records("deleteContact", { id: house.contactId });
    expect(await house.corrections()).toEqual([]);
    await house.list(house.unitId, { name: "Anna Meier" });
    expect(await house.corrections()).toEqual([]);
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(["Anna Meier 62000"]);
  });

  it("a seller whose contact is deleted still pays for the days before the sale", async () => {
    const house = await openCharged();
    await records("deleteContact", { id: house.contactId });
    await house.list(house.unitId, { name: "Bert Buyer", from: "2025-03-11" });
    await house.correct();
    expect(await house.balances()).toEqual(["Anna Meier 10000", "Bert Buyer 21000"]);
    expect([await house.corrections(), await listSplitAccounts(house)]).toEqual([[], []]);
  });
});

describe("changing a contact's name and start date together", () => {
  const bert = { name: "Bert Buyer", email: "bert@example.com", from: "2025-04-01" };
  const SALE = { isSamePerson: false };
  const SEPARATE_BALANCES = ["Anna Meier 31000", "Bert Buyer 31000"];

  it("after a sale, the buyer gets none of the seller's invoices", async () => {
    const house = await openCharged();
    const [{ id }] = await house.invoices();
    await records("updateContact", { id: house.contactId, ...bert, ...SALE });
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

  it("a sale can also be entered by an import or in a unit's payer list", async () => {
    const listed = await openCharged({ name: "Anna Meier", email: bert.email });
    await records("importHouse", {
      id: listed.id,
      rows: [{ unit: "A1", ...bert }],
      ...SALE,
    });
    const entered = await openHouse();
    const { unitId } = await entered.addFlat("A1");
    const enter = (holder) =>
      bill("putFeeUnits", { id: entered.id, units: [{ unitId, holders: [holder] }] });
    await enter({ name: "Anna Meier" });
    await entered.charge(MARCH);
    const [holder] = (await bill("listFeeUnits", { id: entered.id })).items[0].holders;
    await enter({ ...holder, ...bert, ...SALE });
    for (const house of [listed, entered]) {
      await house.charge(APRIL);
      expect([await house.balances(), await house.corrections()]).toEqual([
        SEPARATE_BALANCES,
        [],
      ]);
    }
  });

  it("a sale can be entered only after the residency of the contact's user account has ended", async () => {
    const house = await openHouse();
    const { unitId, contactId: id } = await house.addFlat("A1", { name: "Anna Meier" });
    const residency = await join(unitId, "Anna Meier");
    const otto = await house.list(unitId, { name: "Otto" });
    const ottos = await join(unitId, "Otto");
    await house.charge(MARCH);
    await records("updateContact", {
      id: otto.id,
      name: "Otto Oak",
      from: "2015-05-01",
      isSamePerson: true,
    });
    const sale = { id, name: bert.name, from: bert.from, ...SALE };
    await expect(records("updateContact", sale)).rejects.toMatchObject({
      code: "SUCCESSOR_UNCLEAR",
    });
    expect(await previewCharges(house, APRIL)).toEqual(["Anna Meier 31000"]);
    for (const stay of [residency, ottos])
      await records("endResidency", { id: stay.id, on: "2025-03-31" });
    await records("deleteContact", { id: otto.id });
    await records("updateContact", sale);
    await house.charge(APRIL);
    expect([await house.balances(), await house.corrections()]).toEqual([
      SEPARATE_BALANCES,
      [],
    ]);
  });

  describe.each(["contact", "import", "fee unit"])(
    "the change is made through: %s",
    (way) => {
      it.each([
        [true, "2025-03-11", ["Anna Mayer 21000"], undefined],
        [false, "2025-03-01", ["Anna Mayer 31000", "Anna Meier 0"], undefined],
        [
          undefined,
          "2025-03-11",
          ["Anna Meier 31000"],
          {
            contact: "SAME_PERSON_UNCLEAR",
            import: "IMPORT_UNCLEAR",
            "fee unit": "HOLDER_UNCLEAR",
          }[way],
        ],
      ])(
        "the parameter isSamePerson (%s) decides whether the change is a name correction or a sale",
        async (isSamePerson, from, balances, code) => {
          const anna = { name: "Anna Meier", email: "anna@example.com" };
          const { id, unitId, contactId, ...house } = await openCharged(anna);
          const change = { ...anna, name: "Anna Mayer", from };
          const samePersonAnswer = isSamePerson === undefined ? {} : { isSamePerson };
          const enter = (holder) =>
            bill("putFeeUnits", { id, units: [{ unitId, holders: [holder] }] });
          const outcome = await {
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
          }
            [way]()
            .catch((error) => error);
          await house.correct();
          expect([await house.balances(), outcome.code]).toEqual([balances, code]);
        },
      );
    },
  );

  it("a name correction that was mistaken for a sale can be undone, and isSamePerson is rejected where it can't apply", async () => {
    const { id, unitId, contactId, ...house } = await openCharged();
    const change = { id: contactId, name: "Anna Mayer", from: "2025-03-11" };
    await records("updateContact", { ...change, ...SALE });
    await expect(
      records("updateContact", { ...change, isSamePerson: true }),
    ).rejects.toMatchObject({ code: "SALE_CONFIRMED" });
    await rename(contactId, "Anna Meier");
    await rename(contactId, "Anna Mayer");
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
  ])(
    "after a name change with %o, the contact keeps the e-mail address and phone number: %s",
    async (answer, isKept) => {
      const { contactId: id } = await (await openHouse()).addFlat("A1", { name: "Anna" });
      const contactDetails = { email: `${id}@example.com`, phone: "+4915123456789" };
      await records("updateContact", { id, ...contactDetails });
      const change = { id, name: "Bert", from: "2025-03-11", ...answer };
      expect(await records("updateContact", change)).toMatchObject(
        isKept ? contactDetails : { email: null, phone: null },
      );
    },
  );

  it.each([
    [{}, {}],
    [{ email: "bert@example.com" }, {}],
    [{}, { phone: null }],
  ])(
    "undoing a sale (buyer's details: %o) restores the seller's e-mail and phone, unless overridden (%o)",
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

  it("a unit's payer is overwritten without a question if that changes nothing, and a buyer doesn't get the seller's address", async () => {
    const { id, addFlat } = await openHouse();
    const { unitId } = await addFlat("A1");
    async function enter(changes) {
      const [holder] = (await bill("listFeeUnits", { id })).items[0]?.holders ?? [];
      await bill("putFeeUnits", {
        id,
        units: [{ unitId, holders: [{ ...holder, ...changes }] }],
      });
      return (await bill("listFeeUnits", { id })).items[0].holders[0];
    }
    await enter({ name: "Ana" });
    await enter({ name: "Anna", from: "2020-01-01", email: "anna@example.com" });
    const sale = { name: "Bert", from: bert.from };
    await expect(enter(sale)).rejects.toMatchObject({ code: "HOLDER_UNCLEAR" });
    expect(await enter({ ...sale, ...SALE })).toMatchObject({
      name: "Bert",
      email: null,
    });
  });

  it("the seller keeps her opening balance after the sale", async () => {
    const house = await openHouse();
    const { contactId: id } = await house.addFlat("A1", { name: "Anna Meier" });
    const rows = [{ unit: "A1", amount: 31_000 }];
    await bill("importOpeningBalances", { id: house.id, day: "2025-01-01", rows });
    await records("updateContact", { id, ...bert, ...SALE });
    await house.charge(APRIL);
    expect(await house.balances()).toEqual(SEPARATE_BALANCES);
  });

  it("a corrected name and first day keep the payer account", async () => {
    const house = await openCharged();
    const id = house.contactId;
    await records("updateContact", {
      id,
      name: "Anna Mayer",
      from: "2015-05-01",
      isSamePerson: true,
    });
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

describe("joint owners", () => {
  async function openJoint() {
    const house = await openCharged({ name: "Jan" });
    const { id } = await house.list(house.unitId, { name: "Jana" });
    await records("updateContact", { id, from: "2015-05-01" });
    return house;
  }

  it("the joint owner who was charged first stays the payer until leaving, even if start dates are edited later", async () => {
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

  it("when one joint owner leaves and the other takes over, each pays for their own days on a separate account", async () => {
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

  it("seller and buyer are not mistaken for joint owners after a wrong end date cancelled all the seller's fees", async () => {
    const house = await openCharged({ name: "Sam" });
    await house.list(house.unitId, { name: "Bea" });
    for (const to of ["2025-02-10", "2025-03-10"]) {
      await records("updateContact", { id: house.contactId, to });
      await house.correct();
    }
    expect(await house.balances()).toEqual(["Bea 21000", "Sam 10000"]);
  });

  it("the joint owner with the earlier start date pays if neither has been charged yet", async () => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1", { name: "Jan" });
    await house.list(unitId, { name: "Jana", from: "2015-05-01" });
    expect(await previewCharges(house, APRIL)).toEqual(["Jana 31000"]);
  });

  it("seller and buyer are not treated as joint owners when the seller is entered after the buyer was charged", async () => {
    const house = await openCharged({ name: "Bea" });
    const { id } = await house.list(house.unitId, { name: "Sam" });
    await records("updateContact", { id, to: "2025-03-10" });
    await house.correct();
    expect(await house.balances()).toEqual(["Bea 21000", "Sam 10000"]);
  });
});

describe("payers entered manually in a unit's fee settings", () => {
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
  ])("the manually entered payer %s", async (_, listed, holders, payers) => {
    const house = await openHouse();
    const { unitId } = await house.addFlat("A1");
    for (const person of listed) await house.list(unitId, person);
    const enter = () =>
      bill("putFeeUnits", { id: house.id, units: [{ unitId, holders }] });
    // A payer without a relation can be entered only while all plans charge the same side.
    if (!holders[0].relation) await enter();
    const { id } = await bill("createPlan", { id: house.id, ...HEATING });
    const { code } = await enter().catch((error) => error);
    expect(code).toBe(holders[0].relation ? undefined : "RELATION_UNCLEAR");
    const previews = [
      await house.preview(MARCH),
      await bill("previewPlan", { id, period: MARCH }),
    ];
    expect(previews.flatMap(({ charges }) => charges.map(({ name }) => name))).toEqual(
      payers,
    );
  });

  it("if no fee plan charges tenants, entering the tenant as payer gives a warning, but entering someone else does not", async () => {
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

  it("a manually entered payer keeps paying a fee plan for tenants if they were already charged under it", async () => {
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

describe("duplicate payer accounts", () => {
  it("concurrent issuing, importing and account creation create only one account for a payer", async () => {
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

  it("a duplicate account from an earlier release is listed as split and can be merged", async () => {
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

describe("accounts that release 1.2.0 split after a name change", () => {
  async function openSplit() {
    const house = await openCharged();
    await removeRecordIds(house);
    await residency.db
      .collection("contacts")
      .updateOne({ id: house.contactId }, { $set: { name: "Anna Mayer" } });
    return house;
  }

  it.each([false, true])(
    "a payer's duplicate accounts are listed until they are merged (fees corrected first: %s)",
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

  it("a manager can mark a suspected duplicate account as a different person, which removes it from the list", async () => {
    const house = await openSplit();
    const [{ accountId: id }] = await listSplitAccounts(house);
    await bill("updatePayerAccount", { id, isSeparate: true });
    expect(await listSplitAccounts(house)).toEqual([]);
  });
});

describe("removed flats", () => {
  it("the owner is charged up to the flat's last day, with or without a user account", async () => {
    const house = await openCharged();
    const other = await house.addFlat("A2");
    await records("updateUnit", { id: other.unitId, firstDay: "2025-04-01" });
    await join(other.unitId, "Ben");
    const lastDay = `${nextYear}-01-10`;
    await records("retireUnit", { id: house.unitId, affected: { contacts: 1 }, lastDay });
    await records("retireUnit", {
      id: other.unitId,
      affected: { residents: 1 },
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
    "a restored flat's fees continue on the same account when its owner is entered again: %j",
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

  it("for a flat removed under release 1.2.0, a fee correction identifies the owner from earlier invoices", async () => {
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

  it("if the remaining shares don't total 100 %, only the removed flat is corrected until the shares are fixed", async () => {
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

describe("the list of a month's fees", () => {
  const listPreviews = async ({ id }, month) =>
    (await bill("listFees", { buildingIds: [id], month, preview: true })).items.map(
      (item) => item.preview,
    );

  it("omits a plan in the months before its start and after its end", async () => {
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

  it("a retired building has no future fees, but its past fees are still charged", async () => {
    const house = await openCharged();
    await records("retireBuilding", { id: house.id, affected: { contacts: 1 } });
    expect(await listPreviews(house, `${nextYear}-06`)).toEqual([
      { invoices: 0, total: 0, open: [] },
    ]);
    expect(await previewCharges(house, APRIL)).toEqual(["Anna Meier 31000"]);
  });
});

describe("a sale that is recorded late", () => {
  it.each([31_000, 34_000])(
    "a credit note on a fee of %d cents does not lower the seller's debt if it is no discount",
    async (amount) => {
      const house = await openCharged({ name: "Anna" }, { amount });
      await bill("updatePlan", { id: house.planId, amount: 31_000 });
      const [{ id }] = await house.invoices();
      await bill("creditInvoice", { id, amount: 3_000, reason: "Agreed" });
      await records("updateContact", { id: house.contactId, to: "2025-03-10" });
      await house.list(house.unitId, { name: "Bert", from: "2025-03-11" });
      await expect(house.correct()).rejects.toMatchObject({
        code: "NOTE_ANSWER_INVALID",
      });
      await house.answer(() => 0, { runId: house.runId });
      expect(await house.balances()).toEqual(["Anna 10000", "Bert 21000"]);
    },
  );

  it("publishes charge_run.outdated once, and two concurrent calls correct each invoice and draft once", async () => {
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

it("a fee plan's new amount applies to issued fees only if the correction is requested with their runId", async () => {
  const house = await openCharged();
  await bill("updatePlan", { id: house.planId, amount: 40_000 });
  expect(await house.corrections()).toEqual([]);
  await house.correct({ runId: house.runId });
  expect(await house.balances()).toEqual(["Anna Meier 40000"]);
});

it("the buyer pays the originally charged price, unless a correction is requested with the runId", async () => {
  const house = await openCharged({ name: "Anna" });
  await bill("updatePlan", { id: house.planId, amount: 62_000 });
  await records("updateContact", { id: house.contactId, to: "2025-03-10" });
  await house.list(house.unitId, { name: "Bert", from: "2025-03-11" });
  await house.correct();
  expect(await house.balances()).toEqual(["Anna 10000", "Bert 21000"]);
  await house.correct({ runId: house.runId });
  expect(await house.balances()).toEqual(["Anna 20000", "Bert 42000"]);
});

it("an undated change of a flat's area does not affect an already invoiced period, even in a later correction", async () => {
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

it("a backdated change of a flat's area does not affect the periods before its date", async () => {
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

describe("moving in and out", () => {
  it("a move within the building splits the fee between the two flats on the day of the move", async () => {
    const house = await openHouse({ payer: "tenant" });
    const [from, to] = [await house.addFlat("A1"), await house.addFlat("A2")];
    const { id } = await join(from.unitId, "Max", { relation: "tenant" });
    await records("moveResident", { id, unitId: to.unitId, on: "2025-03-10" });
    expect((await house.preview(MARCH)).charges).toMatchObject([
      { unitName: "A1", from: "2025-03-01", to: "2025-03-10" },
      { unitName: "A2", from: "2025-03-10", to: "2025-03-31" },
    ]);
  });

  it("rejects a move-out date before the move-in date", async () => {
    const { id } = await join((await (await openHouse()).addFlat("A1")).unitId, "Ida");
    await records("updateResidency", { id, from: "2025-03-01" });
    await expect(records("endResidency", { id, on: "2025-02-28" })).rejects.toMatchObject(
      { code: "STAY_EMPTY" },
    );
  });
});

describe("residents who join with a code", () => {
  it("a tenant who is already on the resident list is not charged again after joining", async () => {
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

  it("a user who joins under the owner's name is suggested as a match for the owner's account, but not linked automatically", async () => {
    const house = await openCharged({ name: "Nora" });
    const { userId } = await join(house.unitId, "Nora", { relation: "tenant" });
    const [{ id: accountId, payerId }] = await house.accounts();
    expect(payerId).toBeNull();
    expect((await bill("listPayerLinks", { id: house.id })).items).toMatchObject([
      { status: "suggested", accountId, payerId: userId },
    ]);
  });
});
