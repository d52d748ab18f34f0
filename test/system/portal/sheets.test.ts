/**
 * Tests how a manager imports a building's balances and fees from spreadsheets, and how a conflicting transfer is
 * shown.
 */
import { expect, it } from "@jest/globals";
import { IBAN } from "../../support/camt.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, manager, buildingId, logIn } = await setUpPortal();
const building = `/buildings/${buildingId}`;
const office = rest.as(manager);
const CSV = { "content-type": "text/csv" };

describeInChromium("importing amounts from spreadsheets", () => {
  it("a manager previews and imports opening balances and fees from spreadsheets", async () => {
    await rest.ok(
      200,
      office.patch(`${building}/billing`, { iban: IBAN, currency: "EUR" }),
    );
    const owners = Buffer.from("unit,owner\n11,Ida Test\n12,Otto Other");
    await rest.ok(200, office.call("POST", `${building}/import`, owners, CSV));
    const fee = {
      name: "House fee",
      basis: "unit",
      amount: 10_000,
      interval: "month",
      from: "2026-01-01",
    };
    const { body: plan } = await rest.ok(
      201,
      office.post(`${building}/charge-plans`, fee),
    );
    const page = await logIn(manager, "/app/money/payers", { viewport: DESK });
    const choose = (csv: string) =>
      page.locator("[type=file]").setInputFiles({
        name: "list.csv",
        mimeType: "text/csv",
        buffer: Buffer.from(csv),
      });

    await page.getByRole("link", { name: "Import opening balances" }).click();
    await choose("Was;Soll;Ist;Differenz\n11;3.000,00;2.750,00;250,00");
    const readAs = async (heading: string, name: string) => {
      await page.getByLabel(`Read “${heading}” as`).selectOption(name);
      await page.getByRole("button", { name: /^Check/ }).click();
    };
    await readAs("Was", "unit");
    await page.getByText("not understood: C (Ist), D (Differenz)").waitFor();
    await look(page, "opening-undecided");
    await readAs("Differenz", "amount");
    await page.getByText("owe €250.00").waitFor();
    await choose("Wohnung;Saldo;KZ\n11;70,00;S\n12;20,00;H");
    await page.getByText("column C (KZ) may say").waitFor();
    await look(page, "opening-signs");
    await readAs("KZ", "direction");
    await page.getByText("owe €70.00 and have €20.00").waitFor();
    await choose("Wohnung;Saldo\n11;-1.250,00\n12;30,00");
    await page.getByText("owe €30.00").waitFor();
    await page.getByLabel("without a minus").selectOption("credit");
    await page.getByText("owe €1,250.00").waitFor();
    await look(page, "opening-balances");
    await page.getByRole("button", { name: "Book the balances" }).click();
    await page.getByRole("link", { name: "Ida Test" }).waitFor();
    await look(page, "opening-booked");
    await page.getByRole("link", { name: "Import opening balances" }).click();
    await page.getByLabel("At the start of").fill("2026-01-01");
    await choose("Wohnung;Saldo\n11;1.250,00");
    await page.getByText("would move to 1 Jan 2026").waitFor();

    await page.goto(`${rest.url}/app/money/plans/${plan.id}`);
    await page.getByRole("link", { name: "Import each flat's amount" }).click();
    await choose("Wohnung;Hausgeld\n11;250,50\n12;310,00");
    await page.getByText("€250.50").waitFor();
    await look(page, "unit-amounts");
    await page.getByRole("button", { name: "Save the amounts" }).click();
    await page.getByRole("row", { name: /Ida Test.*250\.50/ }).waitFor();
    await look(page, "unit-amounts-saved");
    await rest.settled();
    const audit = JSON.stringify((await office.get(`${building}/audit`)).body);
    expect(audit).toMatch(/unit_amounts_imported.*opening_balances_imported/);

    const buyer = { name: "Ida Test", address: "1 Elm Street" };
    const { body: draft } = await office.post("/invoices", {
      buildingId,
      buyer,
      lines: [{ text: "Key", unitPrice: 900 }],
    });
    const { number } = (await office.post(`/invoices/${draft.id}/issue`)).body;
    const file = Buffer.from(
      `Datum;Name;Text;Betrag\n2.3.2026;OTTO OTHER;${number};5,00`,
    );
    await rest.ok(201, office.call("POST", `${building}/statements?name=a.csv`, file));
    await rest.settled();
    await page.goto(`${rest.url}/app/money/transfers`);
    await page.getByText("point to different payers").waitFor();
    await page.getByLabel(/Otto Other.*similar name/).waitFor();
    await look(page, "transfer-conflict");
  });
});
