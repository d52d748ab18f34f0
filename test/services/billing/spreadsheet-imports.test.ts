/** Tests the import of opening balances, per-unit amounts and lists of charges from spreadsheets. */
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling({
  answers: { "residency.placeNames": { names: [] } },
});
const day = "2026-03-01";
const FEE = {
  name: "Fee",
  amount: 10_000,
  interval: "month",
  from: "2026-01-01",
} as const;

/** Opens a building in which Sam has sold flat 1 to Ann. Bob has a user account, and owns flat 2 and the garage. */
async function openHouse() {
  const house = await billing.openHouse();
  const { id, asManager, addUnit, occupancy } = house;
  addUnit("1", { name: "Sam Seller", to: "2025-12-31" });
  occupancy.people.push(
    ...occupancy.people.map((sam) => ({
      ...sam,
      name: "Ann Müller",
      from: "2026-01-01",
      to: null,
    })),
  );
  const userId = newId();
  billing.users.set(userId, { displayName: "Bob Baker", email: null });
  for (const unit of ["2", "Garage"]) addUnit(unit, { userId });
  const plan = await asManager("billing.createPlan", { id, ...FEE, basis: "unit" });
  return {
    ...house,
    plan,
    sendBalances: (csv: string, more: object = {}) =>
      asManager("billing.importOpeningBalances", { id, day, csv, ...more }),
    sendAmounts: (period: string, rows: string, dryRun = false) =>
      asManager("billing.importUnitAmounts", {
        id: plan.id,
        period,
        dryRun,
        csv: `Wohnung;Hausgeld\n${rows}`,
      }),
    preview: async (period: string) =>
      (await asManager("billing.previewPlan", { id: plan.id, period })).charges.map(
        ({ amount }) => amount,
      ),
    listAccounts: async () =>
      (await asManager("billing.listPayerAccounts", { id })).items
        .map(({ name, balances }) => `${name} ${balances[0]?.balance}`)
        .sort(),
    listSteps: async () =>
      (await billing.published("books.corrected", { buildingId: id })).map(
        ({ step }) => step,
      ),
  };
}

describe("importing opening balances", () => {
  it("books each balance once, on the same account that later fees are charged to", async () => {
    const { asManager, plan, sendBalances, listAccounts, listSteps } = await openHouse();
    const csv =
      "Wohnung;Eigentümer;Rückstand;Guthaben\n1;Seller;1.250,00;\n1;MUELLER, Ann;;30,00\n2;Bob Baker;5,00;\nGarage;;2,00;\nLinde GmbH";
    expect(await sendBalances(csv, { dryRun: true })).toMatchObject({
      debt: 125_700,
      credit: 3_000,
      rejected: [],
    });
    expect(await listAccounts()).toEqual([]);
    await sendBalances(csv);
    expect(await sendBalances(csv)).toMatchObject({ changes: [], unchanged: 3 });
    const { id } = await asManager("billing.createRun", {
      id: plan.id,
      period: "2026-03",
    });
    await asManager("billing.issueRun", { id });
    expect(await listAccounts()).toEqual([
      "Ann Müller 7000",
      "Bob Baker 20700",
      "Sam Seller 125000",
    ]);
    expect(await listSteps()).toEqual(["opening_balances_imported"]);
  });

  it("importing with the option `replace` fully undoes earlier balances that had the wrong sign and date", async () => {
    const { sendBalances, balances } = await openHouse();
    const csv = "flat,balance\n1,-80.00\n2,30.00";
    await sendBalances(csv, { day: "2026-02-01" });
    await expect(sendBalances(csv, { positive: "credit" })).rejects.toMatchObject({
      code: "AMOUNTS_INVALID",
    });
    await sendBalances(csv, { positive: "credit", replace: true });
    expect(await balances("2026-02-28")).toEqual({});
    expect(await balances(day)).toEqual({ receivable: 5_000, opening: -5_000 });
    await sendBalances("flat,balance\n1,0\n2,0", { replace: true });
    expect(await balances(day)).toEqual({});
  });

  it("reads the sign from a debit/credit column, and finds the balance column next to debit and credit totals", async () => {
    const { sendBalances } = await openHouse();
    for (const csv of [
      "WE;Saldo;S/H\n1;8,00;S\n2;3,00;H",
      "WE;Soll;Haben;Saldo\n1;9;1;8\n2;1;4;-3\nGarage;5;5;",
    ])
      expect(await sendBalances(csv, { dryRun: true })).toMatchObject({
        debt: 800,
        credit: 300,
      });
  });

  it("rejects the whole file if any cell is wrong, and names each wrong cell", async () => {
    const { sendBalances, listAccounts } = await openHouse();
    const csv = "flat,name,balance\n9,,1\nGarage,,much\n1,Otto Other,1\n2,,1\n2,,1";
    const { rejected } = await sendBalances(csv, { dryRun: true });
    expect(rejected.map(({ path }) => path)).toEqual([
      "line 2, column unit",
      "line 3, column amount",
      "line 4, column name",
      "line 6, column unit",
    ]);
    await expect(sendBalances(csv)).rejects.toMatchObject({ code: "AMOUNTS_INVALID" });
    await expect(sendBalances("flat,other\n1,5")).rejects.toThrow(/columns=amount/);
    expect(await listAccounts()).toEqual([]);
  });
});

describe("importing per-unit amounts", () => {
  it("an imported amount applies from its start period until a later imported amount replaces it", async () => {
    const { sendAmounts, preview, listSteps } = await openHouse();
    expect(await sendAmounts("2026-01", "1;5,00", true)).toMatchObject({
      changes: [{ unitName: "1", before: 10_000, amount: 500 }],
      unlisted: 2,
      total: 20_500,
    });
    await sendAmounts("2026-03", "1;2.505,00\n2;310,00\n2;\nGarage;0");
    await sendAmounts("2026-06", "1;260,00\n2;\nGarage;0");
    await sendAmounts("2026-03", "1;250,50\nGarage;9,00");
    expect(await preview("2026-02")).toEqual([10_000, 10_000, 10_000]);
    expect(await preview("2026-05")).toEqual([25_050, 31_000, 900]);
    expect(await preview("2026-06")).toEqual([26_000, 10_000]);
    expect(await listSteps()).toEqual(Array(3).fill("unit_amounts_imported"));
  });

  it("drafting a run again after an import issues the imported amounts", async () => {
    const { asManager, plan, sendAmounts, listAccounts } = await openHouse();
    const draft = () =>
      asManager("billing.createRun", { id: plan.id, period: "2026-03" });
    await draft();
    await sendAmounts("2026-03", "1;250,00\nGarage;0");
    await asManager("billing.issueRun", { id: (await draft()).id });
    expect(await listAccounts()).toEqual(["Ann Müller 25000", "Bob Baker 10000"]);
  });

  it("rejects negative or contradictory amounts, and rejects any import for a share-based fee plan", async () => {
    const { id, asManager, sendAmounts } = await openHouse();
    for (const rows of ["1;-5,00", "1;5,00\n1;6,00"])
      await expect(sendAmounts("2026-03", rows)).rejects.toMatchObject({
        code: "AMOUNTS_INVALID",
      });
    const plan = await asManager("billing.createPlan", { id, ...FEE, basis: "share" });
    await expect(
      asManager("billing.importUnitAmounts", {
        id: plan.id,
        period: "2026-03",
        rows: [{ unit: "1" }],
      }),
    ).rejects.toMatchObject({ code: "PLAN_BASIS" });
  });
});

it("listUnitFigures shows each unit's own fees, and counts a payer's other debts for only one of the payer's units", async () => {
  const { id, asManager, plan, occupancy, sendBalances } = await openHouse();
  const unitIds = occupancy.units.map((unit) => unit.id);
  const list = async () =>
    (
      await billing.call("billing.listUnitFigures", {
        buildingId: id,
        unitIds,
        inOrder: unitIds,
      })
    ).units;
  await asManager("billing.putFeeUnits", {
    id,
    units: [{ unitId: unitIds[1], area: 7250 }],
  });
  await sendBalances(
    "Wohnung;Eigentümer;Rückstand;Guthaben\n1;Ann Müller;;30,00\n2;Bob Baker;5,00;",
  );
  expect(await list()).toMatchObject([
    { area: null, balances: [{ currency: "EUR", balance: -3_000, overdue: 0 }] },
    { area: 7250, balances: [{ balance: 500, overdue: 500 }] },
    { balances: [] },
  ]);
  const run = await asManager("billing.createRun", { id: plan.id, period: "2026-03" });
  await asManager("billing.issueRun", { id: run.id });
  expect((await list()).map(({ balances }) => balances[0].balance)).toEqual([
    7_000, 10_500, 10_000,
  ]);
});

describe("tables with several amount columns", () => {
  it("rejects the table and names the candidate columns until the caller chooses one", async () => {
    const { sendBalances, plan, asManager } = await openHouse();
    const csv = "Nr;Wohnung;Soll;Ist;Differenz\n7;1;3000;2750;250";
    const errorData = await sendBalances(csv).catch(({ data }) => data);
    expect(errorData.errors).toMatchObject([
      { code: "COLUMN_UNDECIDED", values: { columns: "D (Ist), E (Differenz)" } },
    ]);
    expect(errorData.table.columns.map(({ readAs }) => readAs)).toEqual([
      null,
      "unit",
      null,
      null,
      null,
    ]);
    expect((await sendBalances(csv, { columns: "amount:E" })).debt).toBe(25_000);
    const amounts = {
      id: plan.id,
      period: "2026-03",
      csv: "Wohnung;Fläche;Hausgeld;Hausgeld neu\n1;72,5;240,00;270,00",
    };
    await expect(asManager("billing.importUnitAmounts", amounts)).rejects.toThrow(
      /in B \(Fläche\) and D \(Hausgeld neu\);/,
    );
  });

  it("remembers the chosen column for that building and layout, but not from a dry run", async () => {
    const { sendBalances } = await openHouse();
    const csv = "Wohnung;Soll;Ist lfd. Jahr;Offen\n1;3000,00;2750,00;250,00";
    await sendBalances(csv, { columns: "amount:D", dryRun: true });
    await expect(sendBalances(csv)).rejects.toThrow(/not understood/);
    await sendBalances(csv, { columns: "amount:D" });
    const next = csv.replace("\n1", "\n2");
    expect((await sendBalances(next)).debt).toBe(25_000);
    await expect((await openHouse()).sendBalances(next)).rejects.toThrow(
      /not understood/,
    );
  });

  it("remembers the amount column of every earlier bank file layout, not only the latest", async () => {
    const { upload } = await billing.openHouse();
    const file = (head, date, last) => `Datum;${head}\n${date}.3.26;5,00;${last}`;
    await upload(file("Betrag;Original", 1, ""));
    await upload(file("Brutto;Netto", 2, "4,00"), { columns: "amount:C" });
    await upload(file("Was;Wieviel", 3, "3,00"), { columns: "amount:C" });
    const read = async (head) =>
      (await upload(file(head, 4, "7,00"), { dryRun: true })).preview[0].amount;
    expect([await read("Betrag;Original"), await read("Brutto;Netto")]).toEqual([
      500, 700,
    ]);
  });

  it("suggests no amount column when the table is rejected because a column is missing", async () => {
    const { sendBalances } = await openHouse();
    const csv = "Was;Soll;Ist;Differenz\n1;3000;2750;250";
    const errorData = await sendBalances(csv).catch(({ data }) => data);
    expect(errorData.errors).toMatchObject([{ code: "COLUMN_MISSING" }]);
    expect(errorData.table.columns[1]).toMatchObject({
      readAs: null,
      code: "COLUMN_UNCHOSEN",
    });
  });

  it("picks the balance column automatically only if it equals the difference between debit and credit", async () => {
    const { sendBalances } = await openHouse();
    const send = (balance) =>
      sendBalances(`Wohnung;Soll;Haben;Saldo\n1;3.000,00;2.750,00;${balance}`, {
        dryRun: true,
      });
    for (const balance of ["250,00", "-250,00"])
      expect((await send(balance)).debt).toBe(25_000);
    await expect(send("300,00")).rejects.toThrow(/may be one of several/);
  });
});

it("importing the same opening balances again changes nothing after two accounts were merged", async () => {
  const { id, asManager, addUnit, sendBalances, balances } = await openHouse();
  for (const unit of ["3", "4"]) addUnit(unit, { name: "Ida Test" });
  const csv = "unit,amount\n3,100\n4,200";
  await sendBalances(csv);
  const [firstAccount, secondAccount] = (
    await asManager("billing.listPayerAccounts", { id })
  ).items;
  await asManager("billing.mergePayerAccounts", {
    id: firstAccount.id,
    accountId: secondAccount.id,
  });
  for (const file of [csv, "unit,amount\n4,200"])
    expect((await sendBalances(file)).changes).toEqual([]);
  await expect(
    sendBalances("unit,amount\n4,250", { replace: true }),
  ).rejects.toMatchObject({
    data: { errors: [{ code: "BALANCE_INCOMPLETE", values: { units: "3" } }] },
  });
  const { changes } = await sendBalances("unit,amount\n3,100\n4,250", { replace: true });
  expect(changes).toMatchObject([{ before: 30_000, amount: 35_000 }]);
  expect((await balances()).receivable).toBe(35_000);
});

it("the opening balance of an owner of two flats is replaced only by a file that has an amount for both", async () => {
  const { addUnit, sendBalances, balances } = await openHouse();
  const userId = newId();
  billing.users.set(userId, { displayName: "Carl Cedar", email: null });
  for (const unit of ["3", "G1"]) addUnit(unit, { userId });
  await sendBalances("unit,amount\n1,10\n3,100\nG1,50");
  const replace = (rows, more) =>
    sendBalances(`unit,amount\n${rows}`, { replace: true, ...more });
  for (const rows of ["3,120", "3,120\nG1,"])
    expect((await replace(rows, { dryRun: true })).rejected).toMatchObject([
      {
        path: "line 2, column amount",
        code: "BALANCE_INCOMPLETE",
        values: { units: "G1" },
      },
    ]);
  await expect(replace("3,120")).rejects.toMatchObject({ code: "AMOUNTS_INVALID" });
  await replace("1,20");
  expect((await balances()).receivable).toBe(17_000);
  await replace("3,120\nG1,0");
  expect((await balances()).receivable).toBe(14_000);
});

it("negative imported charges become credit notes, which are undone when the fee run is credited", async () => {
  const { id, asManager, balances, listAccounts } = await openHouse();
  const csv =
    "unit,text,amount,due\n1,Heating,-45.00,2026-03-31\n1,Key,10.00,2026-03-31\n2,Heating,60.00,2026-03-31";
  const send = () => asManager("billing.importCharges", { id, csv, taxRate: 1900 });
  const { runId, total } = await send();
  expect([total, (await asManager("billing.getRun", { id: runId })).draftTotal]).toEqual([
    2_500, 2_500,
  ]);
  await asManager("billing.issueRun", { id: runId });
  expect(await listAccounts()).toEqual(["Ann Müller -3500", "Bob Baker 6000"]);
  expect(await balances()).toEqual({ receivable: 2_500, revenue: -2_100, tax: -400 });
  expect(await send()).toMatchObject({ added: 0, unchanged: 3 });
  await asManager("billing.creditRun", { id: runId, reason: "The wrong year." });
  expect(await balances()).toEqual({});
  expect(await send()).toMatchObject({ added: 3 });
});

it("lists debtors as of a past day, and lists a payer's invoices that name no flat under the payer's flat", async () => {
  const { id, asManager, occupancy, sendBalances, charge } = await openHouse();
  await sendBalances("unit,amount\n1,300\nGarage,-20");
  const accounts = (await asManager("billing.listPayerAccounts", { id })).items;
  const ann = accounts.find(({ name }) => name === "Ann Müller").id;
  await asManager("billing.createAccountReceipt", {
    id: ann,
    way: "cash",
    day: "2026-04-01",
    amount: 30_000,
  });
  const invoice = await charge(2_500, "Ann Müller", { accountId: ann });
  expect(
    await asManager("billing.listDebtors", { id, date: "2026-03-31" }),
  ).toMatchObject({
    items: [{ accountId: ann, open: 30_000, overdue: 30_000 }],
    totals: [{ balance: 28_000, open: 30_000, credit: 2_000, prepaid: 0 }],
  });
  const tomorrow = new Date(billing.clock().getTime() + 86_400_000)
    .toISOString()
    .slice(0, 10);
  expect(await asManager("billing.listDebtors", { id, date: tomorrow })).toEqual(
    await asManager("billing.listDebtors", { id }),
  );
  const list = async ({ id: unitId }) =>
    (await asManager("billing.listInvoices", { buildingId: id, unitId })).items;
  expect([await list(occupancy.units[0]), await list(occupancy.units[1])]).toMatchObject([
    [{ id: invoice.id }],
    [],
  ]);
});

it("an unpaid opening balance counts as the debtor's oldest due date", async () => {
  const { id, asManager, sendBalances, charge } = await openHouse();
  await sendBalances("unit,amount\n1,300");
  const [{ accountId }] = (await asManager("billing.listDebtors", { id })).items;
  const { dueAt } = await charge(2_500, "Ann Müller", { accountId });
  const date = new Date(billing.clock().getTime() + 86_400_000)
    .toISOString()
    .slice(0, 10);
  async function listDue() {
    const lists = [];
    for (const when of [{}, { date }])
      lists.push(
        await asManager("billing.listDebtors", { id, ...when }),
        await asManager("billing.listAllDebtors", { buildingIds: [id], ...when }),
      );
    return lists.map(({ items: [debtor] }) => [debtor.oldestDueAt, debtor.invoices]);
  }
  expect(await listDue()).toEqual(Array(4).fill([expect.stringMatching(`^${day}T2`), 1]));
  await asManager("billing.createAccountReceipt", {
    id: accountId,
    way: "cash",
    day: "2026-04-01",
    amount: 30_000,
  });
  expect(await listDue()).toEqual(Array(4).fill([dueAt, 1]));
});

it("an automatic fee plan that was blocked by a missing area drafts the missed period once the area is imported", async () => {
  const { id, asManager, addUnit } = await billing.openHouse();
  const unitId = addUnit("1", { name: "Ida Test" });
  const plan = await asManager("billing.createPlan", {
    id,
    ...FEE,
    basis: "area",
    automatic: "draft",
  });
  const now = billing.clock();
  await billing.clock.advance(
    Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 1, 3) - now.getTime(),
  );
  await billing.deliver("unit_areas.imported", {
    buildingId: id,
    units: [{ unitId, area: 7_250 }],
    from: null,
  });
  await asManager("billing.updatePlan", { id: plan.id, to: "2099-12-31" });
  await billing.clock.advance(2 * 86_400_000);
  expect((await asManager("billing.listRuns", { id })).items).toMatchObject([
    { draftTotal: 725_000 },
  ]);
});

describe("importing a list of charges", () => {
  const year = billing.clock().getUTCFullYear() + 1;
  async function open() {
    const { id, asManager, addUnit, occupancy } = await billing.openHouse();
    addUnit("A1", { name: "Sam", to: `${year}-03-31` });
    occupancy.people.push({
      ...occupancy.people[0],
      name: "Bea",
      from: `${year}-04-01`,
      to: null,
    });
    occupancy.units.push({ id: newId(), name: "Empty", share: null });
    return {
      asManager,
      send: (sent) => asManager("billing.importCharges", { id, ...sent }),
      listInvoices: async () =>
        (await asManager("billing.listInvoices", { buildingId: id })).items,
    };
  }

  it("drafts the previewed charges exactly once, each for the flat's owner on the due date", async () => {
    const { asManager, send, listInvoices } = await open();
    const csv = [
      "Nachzahlungen",
      "Wohnung;Buchungstext;Betrag;Fällig am;Konto",
      `a 1;Heizung für Mai;1.234,50 €;15.03.${year};8400`,
      `A1;Schlüssel;15;15.04.${year};8400`,
      `A1;Schlüssel;15;15.04.${year};8400`,
      `A1;Wasser;0,00;15.04.${year};8400`,
      "Summe;;1.264,50;;",
    ].join("\r\n");
    const file = Buffer.from(csv).toString("base64");
    const dryRun = await send({ file, dryRun: true });
    expect(dryRun).toMatchObject({
      runId: null,
      added: 3,
      total: 126_450,
      rejected: [],
      leftOutCount: 3,
    });
    expect(dryRun.charges).toMatchObject([
      {
        line: 3,
        name: "Sam",
        text: "Heizung für Mai",
        amount: 123_450,
        due: `${year}-03-15`,
      },
      { name: "Bea" },
      { name: "Bea" },
    ]);
    expect(dryRun.table.columns.map(({ readAs }) => readAs)).toEqual([
      "unit",
      "text",
      "amount",
      "due",
      null,
    ]);
    expect(await listInvoices()).toEqual([]);

    const results = await Promise.all([send({ csv }), send({ csv })]);
    const [repeated, first] = results.toSorted((a, b) => a.added - b.added);
    expect(first.charges).toEqual(dryRun.charges);
    expect(repeated).toMatchObject({ runId: null, added: 0, unchanged: 3 });
    const rows = [{ unit: "A1", text: "Schlüssel", amount: 1_500, due: `${year}-04-15` }];
    expect(await send({ rows })).toMatchObject({ added: 0, unchanged: 1 });
    await asManager("billing.issueRun", { id: first.runId });
    expect(await asManager("billing.getRun", { id: first.runId })).toMatchObject({
      imported: true,
      status: "issued",
      issued: 3,
    });
    const heating = (await listInvoices()).find(({ total }) => total === 123_450);
    expect(heating).toMatchObject({
      buyer: { name: "Sam" },
      lines: [{ text: "Heizung für Mai, A1" }],
      dueAt: expect.stringContaining(`${year}-03-15T`),
    });

    const corrected = { csv: csv.replace("1.234,50", "1.200,00") };
    expect(await send(corrected).catch(({ data }) => data.errors)).toMatchObject([
      { path: "line 3, column amount", message: expect.stringContaining(heating.number) },
    ]);
    await asManager("billing.creditInvoice", { id: heating.id, reason: "An error" });
    expect(await send(corrected)).toMatchObject({
      added: 1,
      unchanged: 2,
      total: 120_000,
    });
  });

  it("names every wrong cell, and imports the valid rows only with partial: true", async () => {
    const { send, listInvoices } = await open();
    const csv = [
      "Objekt;Was;Wieviel;Wann",
      `A1;Key;11,90;${year}-01-31`,
      `Z9;Key;1;${year}-01-31`,
      `A1;;five;${year}-02-30`,
      `Empty;Key;1;${year}-01-31`,
    ].join("\n");
    await expect(send({ csv })).rejects.toMatchObject({ code: "INVALID_INPUT" });
    const columns = "unit:Objekt,text:B,amount:Wieviel,due:D";
    const { code, data } = await send({ csv, columns }).catch((error) => error);
    expect(code).toBe("CHARGES_INVALID");
    expect(data.errors.map(({ path }) => path)).toEqual([
      "line 3, column unit",
      "line 4, column text",
      "line 4, column amount",
      "line 4, column due",
      "line 5, column unit",
    ]);
    expect(await listInvoices()).toEqual([]);
    expect(await send({ csv, columns, partial: true, taxRate: 1900 })).toMatchObject({
      added: 1,
      rejected: data.errors,
    });
    expect(await listInvoices()).toMatchObject([
      { status: "draft", total: 1_190, tax: 190 },
    ]);
  });
});

it("asks if a status column may distinguish debts from credits, and remembers how the caller maps it", async () => {
  const { id, asManager, addUnit } = await billing.openHouse();
  for (const name of ["1", "2"]) addUnit(name, { name: `Owner ${name}` });
  const send = (first, second, options = {}) =>
    asManager("billing.importOpeningBalances", {
      id,
      day: "2026-01-01",
      replace: true,
      ...options,
      csv: `unit,balance,status\n1,150.00,${first}\n2,40.00,${second}`,
    });
  const expectedWarning = {
    credit: 0,
    warnings: [{ message: expect.stringContaining('"In credit"') }],
  };
  await expect(send("In arrears", "In credit")).rejects.toMatchObject({
    status: 422,
    data: { errors: expectedWarning.warnings },
  });
  expect(await send("In arrears", "In credit", { dryRun: true })).toMatchObject(
    expectedWarning,
  );
  const answer = {
    columns: "direction:C",
    debtWord: "In arrears",
    creditWord: "In credit",
  };
  expect(await send("In arrears", "In credit", answer)).toMatchObject({ credit: 4_000 });
  expect(await send("in credit", "In credit")).toMatchObject({
    credit: 19_000,
    warnings: [],
  });
  expect(await send("In arrears", "Ahead", { dryRun: true })).toMatchObject({
    rejected: [{ code: "BALANCE_SIDE_INVALID" }],
    warnings: [{ code: "SIGNS_POSSIBLE" }],
  });
});

it("charges with a column that may mark credit are imported only when the request says what it is", async () => {
  const { id, asManager } = await openHouse();
  const csv =
    "unit,text,amount,due,result\n1,Heating,45.00,2026-03-31,To pay\n2,Heating,60.00,2026-03-31,Paid too much";
  const send = (options) => asManager("billing.importCharges", { id, csv, ...options });
  await expect(send({ partial: true })).rejects.toMatchObject({
    data: { errors: [{ code: "SIGNS_POSSIBLE" }] },
  });
  expect(await send({ columns: "ignore:E" })).toMatchObject({ added: 2, total: 10_500 });
});
