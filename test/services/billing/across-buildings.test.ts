/** Tests billing across all buildings of a management firm. */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { billingSettings } from "../../../services/billing/documents/invoices/repository.ts";
import { RUNS } from "../../../services/billing/sources/house-fees/repository.ts";
import { payoutAccounts } from "../../../services/billing/sources/payouts/repository.ts";
import { camt, IBAN } from "../../support/camt.ts";
import { textOfPdf } from "../../support/documents.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const month = toLocalDay(billing.clock(), "Europe/Berlin").slice(0, 7);

async function openHouse(owner: string) {
  const house = await billing.openHouse();
  house.addUnit("1", { name: owner });
  const plan = await house.asManager("billing.createPlan", {
    id: house.id,
    name: "Fee",
    basis: "unit",
    amount: 10_000,
    interval: "month",
    from: `${month}-01`,
  });
  return { ...house, planId: plan.id };
}
const [elm, oak, otherFirmsHouse] = [
  await openHouse("Ida Dörfler"),
  await openHouse("Otto Oak"),
  await openHouse("Udo Dörfler"),
];
const asFirm = billing.as({
  ...elm.manager,
  roles: [...elm.manager.roles, ...oak.manager.roles],
});

async function issue({ asManager, planId }) {
  const { id } = await asManager("billing.createRun", { id: planId, period: month });
  await asManager("billing.issueRun", { id });
  return id;
}

it("a manager can preview and print fee runs across all buildings of their firm, but not those of another firm", async () => {
  const [runId, otherFirmsRun] = [await issue(elm), await issue(otherFirmsHouse)];
  const { items } = await asFirm("billing.listFees", { month, preview: true });
  expect(items).toHaveLength(2);
  expect(items.find(({ buildingId }) => buildingId === elm.id)).toMatchObject({
    run: { issuedTotal: 10_000 },
    preview: { invoices: 0, total: 0 },
  });
  expect(items.find(({ buildingId }) => buildingId === oak.id)).toMatchObject({
    run: null,
    preview: { invoices: 1, total: 10_000 },
  });
  const text = await textOfPdf(
    await buffer(
      await asFirm("billing.printRuns", { runIds: [runId, await issue(oak)] }),
    ),
  );
  expect(text).toMatch(/Ida Dörfler.*Otto Oak/s);
  await expect(
    asFirm("billing.printRuns", { runIds: [runId, otherFirmsRun] }),
  ).rejects.toMatchObject({ code: "NOT_FOUND" });
});

it("rejects printing a fee run while its invoices are being issued or credited", async () => {
  const { asManager, planId, addUnit } = await openHouse("Pia Post");
  const id = await issue({ asManager, planId });
  addUnit("2", { name: "Leo Late" });
  await asManager("billing.createRun", { id: planId, period: month });
  const setStatus = (status) =>
    billing.db.collection(RUNS).updateOne({ _id: id }, { $set: { status } });
  for (const status of ["issuing", "crediting"]) {
    await setStatus(status);
    await expect(asManager("billing.printRuns", { runIds: [id] })).rejects.toMatchObject({
      code: "RUN_BUSY",
    });
    expect((await asManager("billing.listAllDebtors", {})).isIssuing).toBe(
      status === "issuing",
    );
  }
  await setStatus("draft");
  await asManager("billing.issueRun", { id });
  // The run's last batch is committed, but its job has not ended yet. Printing is allowed then.
  await setStatus("issuing");
  expect(
    await textOfPdf(await buffer(await asManager("billing.printRun", { id }))),
  ).toMatch(/Pia Post.*Leo Late/s);
  await setStatus("issued");
});

it("the debtor list and the payer search cover only the caller's buildings", async () => {
  await oak.charge(500, "Otto Oak");
  const { items, count, totals } = await asFirm("billing.listAllDebtors", { limit: 1 });
  const debtorLists = await Promise.all(
    [elm, oak].map(({ asManager, id }) => asManager("billing.listDebtors", { id })),
  );
  expect([items.length, count]).toEqual([
    1,
    debtorLists.flatMap((list) => list.items).length,
  ]);
  expect(totals).toMatchObject([{ currency: "EUR", open: 20_500 }]);
  expect((await asFirm("billing.listAllDebtors", { date: "2020-01-01" })).count).toBe(0);
  for (const q of ["doerfler", "Frau Dr. Dörfler, Elm Street 1"])
    expect((await asFirm("billing.findPayers", { q })).items).toMatchObject([
      { name: "Ida Dörfler" },
    ]);
  expect((await asFirm("billing.findPayers", { q: "Elm Street" })).items).toEqual([]);
  await expect(
    asFirm("billing.listAllDebtors", { buildingIds: [otherFirmsHouse.id] }),
  ).rejects.toMatchObject({ code: "NOT_FOUND" });
});

it("detects which building a bank file belongs to, and lists the unmatched transfers of all the caller's buildings", async () => {
  const locate = async (text: string) =>
    (
      await asFirm(
        "billing.locateStatement",
        { sha256: hash("sha256", text) },
        { stream: Readable.from([Buffer.from(text)]) },
      )
    ).accounts;
  const buildStatementXml = (iban: string): string =>
    /<Stmt>.*<\/Stmt>/s.exec(camt([], iban))?.[0] ?? "";
  const file = camt([]).replace(
    buildStatementXml(IBAN),
    [oak.iban, otherFirmsHouse.iban].map(buildStatementXml).join(""),
  );
  expect(await locate(file)).toEqual([
    { account: oak.iban, buildingIds: [oak.id] },
    { account: otherFirmsHouse.iban, buildingIds: [] },
  ]);
  const table = `day;name;text;amount\n${month}-01;Ida;Fee;10,00`;
  expect(await locate(table)).toEqual([]);
  expect(await locate(`IBAN;${elm.iban}\n\n${table}`)).toMatchObject([
    { buildingIds: [elm.id] },
  ]);
  const buildCsv = (day) =>
    `Referenzkonto;${IBAN}\nIBAN;${oak.iban}\n\nWann;Wieviel\n${day};-1.000`;
  await oak.upload(buildCsv("1.3.26"), { columns: "day:Wann,amount:Wieviel" });
  expect(await locate(buildCsv("2.3.26"))).toMatchObject([{ buildingIds: [oak.id] }]);
  for (const { upload } of [elm, oak, otherFirmsHouse])
    await upload([{ amount: "7.00", day: `${month}-01`, name: "Nobody" }]);
  const { items } = await asFirm("billing.listAllTransfers", { status: "open" });
  expect(items.map(({ buildingId }) => buildingId)).toEqual([oak.id, elm.id]);
});

it("rejects a reverse-charge invoice if the buyer has only a national tax number", async () => {
  const { id: buildingId, asManager } = await billing.openHouse();
  const lines = [{ text: "Roof", unitPrice: 100, taxRate: 0, taxCategory: "AE" }];
  const draft = (taxId) =>
    asManager("billing.createInvoice", {
      buildingId,
      buyer: { name: "Ann Lee", address: "1 Lime Street", taxId },
      lines,
    });
  await expect(draft("30/123/45678")).rejects.toMatchObject({ code: "TAX_CATEGORY" });
  expect((await draft("DE123456789")).status).toBe("draft");
});

it("keeps the line breaks of a payer's address, and trims spaces and empty lines", async () => {
  const { accountId: id } = await elm.charge(100, "Lea Lines");
  const changed = await elm.asManager("billing.updatePayerAccount", {
    id,
    address: " Weg 1 \r\n\n10115 Berlin",
  });
  expect(changed.address).toBe("Weg 1\n10115 Berlin");
});

it("lists payer accounts with two queries for postings, whether there are four accounts or twelve", async () => {
  const { id, asManager, charge } = await billing.openHouse();
  for (const name of ["Ann", "Bob", "Cem", "Dan"]) await charge(100, name);
  // As after an upgrade, some accounts list in `earlier` the invoices that an earlier release posted to another ledger
  // account.
  await billing.db
    .collection("payer_accounts")
    .updateMany(
      { buildingId: id, name: { $in: ["Ann", "Bob"] } },
      { $set: { earlier: [newId()] } },
    );
  async function expectListWithTwoQueries(accountCount: number) {
    await billing.db.command({ profile: 2 });
    const { items } = await asManager("billing.listPayerAccounts", { id }).finally(() =>
      billing.db.command({ profile: 0 }),
    );
    expect(items.map(({ balances }) => balances[0]?.balance)).toEqual(
      Array(accountCount).fill(100),
    );
    const profile = billing.db.collection("system.profile");
    expect(await profile.countDocuments({ ns: /postings$/ })).toBe(2);
    await profile.drop();
  }
  await expectListWithTwoQueries(4);
  for (let n = 5; n <= 12; n++) await charge(100, `Payer ${n}`);
  await expectListWithTwoQueries(12);
});

it("the bill for a marketplace job shows the payee's bank account only while the bill is unpaid", async () => {
  const [providerUserId, createdAt] = [newId(), billing.clock()];
  const stamp = { version: 1, createdAt, updatedAt: createdAt };
  const payee = { holder: "Hugo Handy", iban: IBAN };
  await payoutAccounts(billing.db).insertOne({ _id: providerUserId, ...payee, ...stamp });
  const bill = {
    buildingId: elm.id,
    providerId: newId(),
    providerUserId,
    title: "Roof",
    amount: 0,
    currency: "EUR",
    reference: "JOB00000000",
    ...stamp,
  };
  await billing.db
    .collection("job_bills")
    .insertMany(["open", "ordered"].map((status) => ({ _id: newId(), status, ...bill })));
  const { items } = await elm.asManager("billing.listJobBills", { id: elm.id });
  expect(items.map((item) => [item.status, item.payee])).toEqual([
    ["ordered", undefined],
    ["open", payee],
  ]);
});

it("sums up several buildings at once as it sums up each of them, also in different time zones", async () => {
  const [drafted, abroad] = [await openHouse("Dan Draft"), await openHouse("Ari Abroad")];
  await drafted.asManager("billing.createRun", { id: drafted.planId, period: month });
  await abroad.charge(700, "Ari Abroad");
  await billingSettings(billing.db).updateOne(
    { _id: abroad.id },
    { $set: { "house.timeZone": "Pacific/Kiritimati" } },
  );
  const buildingIds = [oak.id, abroad.id, newId(), drafted.id, elm.id];
  const { items } = await billing.call("billing.listOverviews", { buildingIds });
  const overviews = [];
  for (const buildingId of buildingIds)
    overviews.push(await billing.call("billing.getOverview", { buildingId }));
  expect(items).toEqual(overviews);
  expect(items.map(({ draftRuns }) => draftRuns)).toEqual([0, 0, 0, 1, 0]);
  expect(items.map(({ currencies }) => currencies.length)).toEqual([1, 1, 0, 0, 1]);
  expect(items[3].uncharged).toMatchObject([{ planId: drafted.planId, period: month }]);
  const { counts } = await billing.call("billing.countOpenTransfers", { buildingIds });
  expect(counts).toEqual(items.map(({ openTransfers }) => openTransfers));
  expect(counts).toContain(1);
});
