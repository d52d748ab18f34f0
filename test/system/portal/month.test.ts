/** Tests one month of a manager's bookkeeping in the portal. Each test depends on the one before. */
import { readFile } from "node:fs/promises";
import { expect, it } from "@jest/globals";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, manager, buildingId, unitId, logIn } = await setUpPortal();

const building = `/buildings/${buildingId}`;
const office = rest.as(manager);
const get = async (path) => (await rest.ok(200, office.get(path))).body;
const post = async (path, body) => (await rest.ok(201, office.post(path, body))).body;
const lastMonth = Temporal.Now.plainDateISO("Europe/Berlin")
  .toPlainYearMonth()
  .subtract({ months: 1 });
const on = (day) => lastMonth.toPlainDate({ day }).toString();

const open = (path, options) =>
  logIn(manager, `/app/money${path}`, { viewport: DESK, ...options });
const button = (page, name) => page.getByRole("button", { name, exact: true }).last();
const link = (page, name) => page.getByRole("main").getByRole("link", { name });
const upload = (page, name, lines) =>
  page
    .locator("[type=file]")
    .setInputFiles({ name, mimeType: "text/csv", buffer: Buffer.from(lines.join("\n")) });
/** Opens a dialog, fills its fields by their labels, and submits it. */
async function inDialog(page, title, fields = {}, submit = title) {
  await button(page, title).click();
  const dialog = page.getByRole("dialog");
  for (const [label, value] of Object.entries(fields))
    await dialog.getByLabel(label).fill(value);
  await button(dialog, submit).click();
  await dialog.waitFor({ state: "detached" });
}
async function downloadText(page, name) {
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    button(page, name).click(),
  ]);
  return readFile(await file.path(), "utf8");
}
const balances = async () =>
  Object.fromEntries(
    (await get(`${building}/payer-accounts`)).items.map(({ name, balances }) => [
      name,
      balances[0]?.balance ?? 0,
    ]),
  );

describeInChromium("a manager's month of bookkeeping", () => {
  it("the manager completes the missing billing settings, and an invalid IBAN is rejected", async () => {
    const page = await open("");
    await page
      .getByText("Invoices still lack: Invoice issuer, Country, IBAN, Currency.")
      .waitFor();
    await link(page, "Complete the settings").click();
    await page.getByLabel("Invoice issuer").fill("Lime Street Owners");
    await page.getByLabel("Country").selectOption({ label: "Germany" });
    await page.getByLabel("Currency").selectOption("EUR");
    await page.getByLabel("Prefix").fill("lime");
    await page.getByLabel("Reminder 1: days").fill("21");
    await page.getByLabel("Reminder 1: fee").fill("2.50");
    await page.getByLabel("Reminder 2: days").fill("7");
    await page.getByLabel("IBAN").fill("DE89 3704 0044 0532 0130 01");
    await button(page, "Save").click();
    await page.getByText("This is not a valid IBAN.").waitFor();
    await page.getByLabel("IBAN").fill("DE89 3704 0044 0532 0130 00");
    await button(page, "Save").click();
    await page.getByText("Saved.").waitFor();
    await look(page, "money-settings");
    expect(await get(`${building}/billing`)).toMatchObject({
      country: "DE",
      prefix: "LIME",
      reminderDays: [7, 21],
      reminderFees: [0, 250],
    });
  });

  it("the manager plans, previews, issues and prints the fees", async () => {
    await post(`/units/${unitId}/contacts`, { relation: "owner", name: "Anna Albrecht" });
    for (const [name, owner] of [["A2", "Bernd Brandt"], ["A3", "Clara Conti"], ["A4"]]) {
      const unit = await post(`${building}/units`, { name });
      if (owner)
        await post(`/units/${unit.id}/contacts`, { relation: "owner", name: owner });
    }
    await rest.settled();
    const page = await open("/fees");
    await button(page, "Add a plan").click();
    await page.getByLabel("Name").fill("House fee");
    await page.getByLabel("Amount (EUR)").fill("310");
    await page.getByLabel("First day").fill(on(1));
    await look(page, "money-plan-new");
    await button(page, "Save").click();
    await page.getByLabel("Period", { exact: true }).selectOption(lastMonth.toString());
    await page.getByText("To charge: 3 invoices, €930.00 in all.").waitFor();
    await page.getByText("no payer is known: A4").waitFor();
    await look(page, "money-plan");
    await button(page, "Draft the invoices").click();
    await page.getByText("Drafted: 3 invoices.").waitFor();
    await link(page, "Clara Conti").waitFor();
    await look(page, "money-run");
    await inDialog(page, "Issue all");
    await page.getByText("Issued: 3 invoices.").waitFor();
    await page.getByText(/LIME-\d+-3/).waitFor();
    expect(await downloadText(page, "Letters to print")).toMatch(/^%PDF/);
  });

  it("the manager imports charges, and discards one of the drafts", async () => {
    const page = await open("/fees");
    await link(page, "Import charges").click();
    const due = lastMonth.add({ months: 3 }).toPlainDate({ day: 1 }).toString();
    await upload(page, "heating.csv", [
      "unit,text,amount,due",
      `A3,Heating,45.50,${due}`,
      `A2,Heating,12.00,${due}`,
    ]);
    await page.getByText("To charge: 2 invoices, €57.50 in all.").waitFor();
    await look(page, "money-charges");
    await button(page, "Draft the invoices").click();
    // Waits for the drafts first. Until they exist, Bernd's name links to his account and not to his draft.
    await page.getByText("Drafted: 2 invoices.").waitFor();
    await link(page, "Bernd Brandt").click();
    await inDialog(page, "Discard the draft");
    await page.goBack();
    await page.getByText("Drafted: 1 invoice.").waitFor();
    await link(page, "Clara Conti").waitFor();
    await link(page, "Bernd Brandt").waitFor({ state: "detached" });
    await inDialog(page, "Issue all");
    await page.getByText("Issued: 1 invoice.").waitFor();
    expect(await balances()).toEqual({
      "Anna Albrecht": 31_000,
      "Bernd Brandt": 31_000,
      "Clara Conti": 35_550,
    });
  });

  it("the manager uploads a statement, maps an unknown column, and assigns the unmatched transfers", async () => {
    const { items } = await get(`/invoices?buildingId=${buildingId}&status=issued`);
    const { reference } = items.find(({ buyer }) => buyer.name === "Anna Albrecht");
    const page = await open("/bank");
    await upload(page, "bank.csv", [
      "Wann;Name;Verwendungszweck;Betrag",
      `${on(3)};A. Albrecht;${reference};310,00`,
      `${on(4)};B. Brandt;Hausgeld;310,00`,
      `${on(5)};Sparkasse;Zinsen;1,20`,
      `${on(6)};Notariat Weiss;Sammelzahlung;150,00`,
      `${on(7)};Stadtwerke;Wasser;-84,00`,
    ]);
    await page.getByLabel("Read “Wann” as").selectOption("day");
    await page.getByRole("button", { name: /^Check/ }).click();
    await page.getByText("New: 4 incoming, 1 outgoing.").waitFor();
    await look(page, "money-bank");
    expect((await get(`${building}/statements`)).items).toEqual([]);
    await button(page, "Book the statement").click();
    await page.getByRole("heading", { name: "Also waiting" }).waitFor();
    await rest.settled();

    await page.goto(`${rest.url}/app/`);
    await link(page, "Transfers to match").click();
    const choose = async (name) => {
      await page.getByRole("group").waitFor();
      if (await link(page, name).count()) await link(page, name).click();
      await page.getByRole("heading", { name }).waitFor();
    };
    const book = async (name) => {
      await button(page, "Book").dblclick();
      await page.getByRole("heading", { name }).waitFor({ state: "detached" });
    };
    await choose("B. Brandt");
    await tabTo(
      page.getByLabel(/Bernd Brandt · .+ · owes €310\.00 \(similar name, amount fits\)/),
    );
    await page.keyboard.press("Space");
    await look(page, "money-transfers");
    await book("B. Brandt");

    await choose("Notariat Weiss");
    await page.getByLabel("Another payer, or several").check();
    await button(page, "Divide: add a payer").click();
    for (const [partIndex, index, amount] of [
      [0, 1, "50"],
      [1, 3, "90"],
    ]) {
      await page
        .getByLabel("Payer", { exact: true })
        .nth(partIndex)
        .selectOption({ index });
      await page.getByLabel("Amount (EUR)").nth(partIndex).fill(amount);
    }
    await button(page, "Book").click();
    await page.getByText("The amounts must add up").waitFor();
    await look(page, "money-divide");
    await page.getByLabel("Amount (EUR)").last().fill("100");
    await book("Notariat Weiss");
    await page.getByLabel("Not from a payer (for example").check();
    await book("Sparkasse");
    await page.getByText("No transfer waits").waitFor();
    expect(await balances()).toEqual({
      "Anna Albrecht": -5_000,
      "Bernd Brandt": 0,
      "Clara Conti": 25_550,
    });

    await page.getByLabel("Show").selectOption("matched");
    await link(page, "Clara Conti").waitFor();
    await look(page, "money-matched");
    await page.getByLabel("Show").selectOption("ignored");
    await page.getByText("Sparkasse").waitFor();
    await inDialog(page, "Reopen");
    expect((await get(`${building}/transfers?status=open`)).items).toMatchObject([
      { name: "Sparkasse" },
    ]);
  });

  it("the manager records a payment, an opening balance, a credit note and a repayment on payer accounts", async () => {
    const page = await open("/payers");
    await link(page, "Clara Conti").waitFor();
    await look(page, "money-debtors");
    await link(page, "Clara Conti").click();
    await inDialog(page, "Record a payment", { Amount: "55.50" });
    await inDialog(page, "Enter an opening balance", { Amount: "80", Date: on(1) });
    await page.getByText("€280.00 to pay").first().waitFor();
    await look(page, "money-account");
    await inDialog(
      page.getByRole("listitem").filter({ hasText: "Opening balance" }),
      "Undo",
      { Reason: "Paid long ago" },
    );
    await link(page, "Heating").click();
    await button(page, "Issue a credit note").waitFor();
    await look(page, "money-invoice");
    await inDialog(page, "Issue a credit note", {
      Amount: "20",
      Reason: "Misread meter",
    });

    await page.goto(`${rest.url}/app/money/payers`);
    await page.getByRole("main").getByRole("searchbox").fill("albrecht");
    await page.keyboard.press("Enter");
    await link(page, "Anna Albrecht").click();
    await page.getByText("€50.00 in credit").first().waitFor();
    await inDialog(page, "Pay back credit");
    expect(await balances()).toEqual({
      "Anna Albrecht": 0,
      "Bernd Brandt": 0,
      "Clara Conti": 18_000,
    });
  });

  it("a recorded payment is not booked twice, and a returned payment is owed again", async () => {
    const { items } = await get(`${building}/payer-accounts?q=conti`);
    await post(`/payer-accounts/${items[0].id}/receipts`, {
      way: "transfer",
      day: on(12),
      amount: 3_000,
    });
    const page = await open("/bank");
    await upload(page, "bank-2.csv", [
      "Wann;Name;Verwendungszweck;Betrag",
      `${on(20)};C. Conti;Rate;30,00`,
      `${on(21)};Sparkasse;Retoure;-310,00`,
    ]);
    await button(page, "Book the statement").click();
    await page.getByRole("heading", { name: "Also waiting" }).waitFor();
    await page.getByRole("heading", { name: "C. Conti" }).waitFor();
    await page.getByLabel("Money that was recorded before").check();
    await button(page, "Book").click();
    await page.getByText("Booked.").waitFor();

    await page.getByLabel("Show").selectOption("outgoing");
    await inDialog(page.getByRole("listitem").filter({ hasText: "310.00" }), "Reopen");
    expect((await get("/start")).work).toMatchObject([{ kind: "transfers", count: 2 }]);
    await page.getByLabel("Show").selectOption("open");
    await page.getByLabel("takes back the payment of B. Brandt").check();
    await button(page, "Book").click();
    await page.getByRole("heading", { name: "Sparkasse: €1.20" }).waitFor();
    expect(await balances()).toEqual({
      "Anna Albrecht": 0,
      "Bernd Brandt": 31_000,
      "Clara Conti": 15_000,
    });
  });

  it("the manager corrects the fee of a flat that was sold", async () => {
    const seller = { name: "Anna Albrecht", to: on(15) };
    const record = (holders) =>
      rest.ok(
        200,
        office.call("PUT", `${building}/fee-units`, { units: [{ unitId, holders }] }),
      );
    await record([seller]);
    const page = await open("");
    await link(page, "Close the month").click();
    await button(page, "Close the month").click();
    const warning = page
      .getByRole("dialog")
      .getByText("invoices to correct after a move");
    await warning.waitFor();
    await look(page, "money-check-move");
    await warning.getByRole("link").click();
    await button(page, "Correct these").click();
    await page.getByText("will be charged to nobody").waitFor();
    await look(page, "money-fees-unowed");

    await record([seller, { name: "Dora Daub", from: on(16) }]);
    await page.reload();
    await page.getByText("Instead: Dora Daub").waitFor();
    await look(page, "money-fees");
    await inDialog(page, "Correct these");
    const after = await balances();
    expect(after["Dora Daub"]).toBeGreaterThan(0);
    expect(after["Anna Albrecht"]).toBe(-after["Dora Daub"]);
  });

  it("the manager closes the month and exports its journal", async () => {
    const page = await open("");
    await page.getByText("Waiting for your decision: 1").waitFor();
    await look(page, "money");
    await link(page, "Close the month").click();
    await button(page, "Close the month").click();
    await page.getByRole("dialog").getByText("Waiting for your decision: 1").waitFor();
    await look(page, "money-check");
    await page.getByLabel("Close despite these warnings").check();
    await button(page, "Close for good").click();
    expect(await downloadText(page, "Journal (CSV)")).toContain("Zinsen");
    await look(page, "money-books");
    expect((await get(`${building}/periods`)).items).toMatchObject([
      { until: on(lastMonth.daysInMonth) },
    ]);
  });

  it.each([
    ["de", "Monat abschließen"],
    ["uk", "Закрити місяць"],
  ])("the money views fit the screen in the language %s", async (locale, step) => {
    await rest.ok(200, office.patch("/users/me", { locale }));
    const page = await open("", { locale });
    await link(page, step).waitFor();
    await look(page, `money-${locale}`);
    await page.goto(`${rest.url}/app/money/transfers`);
    await page.getByRole("group").waitFor();
    await look(page, `money-transfers-${locale}`);
  });
});
