/** Tests how a manager reconciles the books with the bank in the portal, and closes a month. */
import { expect, it } from "@jest/globals";
import { IBAN } from "../../support/camt.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  sees,
  uploadCsv,
} from "../../support/fixtures/portal-steps.ts";

const { rest, admin, manager, buildingId, logIn } = await setUpPortal();
const building = `/buildings/${buildingId}`;
const office = rest.as(manager);

describeInChromium("the bank account in the portal", () => {
  it("a manager sees that the books differ from the bank's balance, fixes each cause, and closes the month without warnings", async () => {
    await rest.ok(
      200,
      office.patch(`${building}/billing`, { iban: IBAN, currency: "EUR" }),
    );
    const toFile = (...rows: string[]): Buffer =>
      Buffer.from(["Buchungstag;Name;Betrag;Saldo", ...rows].join("\n"));
    const right = toFile(
      "2026-03-02;Counter;50,00;950,00",
      "2026-03-31;Gas;-20,00;930,00",
    );
    await rest.ok(
      201,
      office.call("POST", `${building}/statements?name=march.csv`, right),
    );
    const page = await logIn(manager, "/app/money/bank", { viewport: DESK });
    const dialog = page.getByRole("dialog");
    const press = (name: string) =>
      page.getByRole("button", { name, exact: true }).first().click();
    const submit = async (): Promise<void> => {
      await dialog.locator("[type=submit]").click();
      await dialog.waitFor({ state: "detached" });
    };
    const beginClose = async (): Promise<void> => {
      await page.goto(`${rest.url}/app/money/books`);
      await press("Close the month");
    };

    const buffer = toFile("2026-04-07;Roof;-10,00;60,00", "2026-04-08;Roof;-10,00;50,00");
    await page
      .locator("[type=file]")
      .setInputFiles({ name: "other.csv", mimeType: "text/csv", buffer });
    await page.getByText("The bank has €860.00 less.").waitFor();
    await look(page, "bank-gap");
    await press("Book the statement");
    await page.getByLabel("cash, paid into the bank").check();
    await press("Book");
    await page.getByText("Booked.").waitFor();

    await beginClose();
    await dialog.getByLabel("Close despite these warnings").waitFor();
    await press("Close for good");
    await look(page, "bank-check");
    expect((await office.get(`${building}/periods`)).body.items).toEqual([]);
    await dialog.getByRole("link").click();
    const waitForDryRun = () => page.waitForResponse(/statements\?.*dryRun=true/);
    await Promise.all([
      waitForDryRun(),
      page
        .locator("[type=file]")
        .setInputFiles({ name: "other.csv", mimeType: "text/csv", buffer }),
    ]);
    await press("Withdraw");
    await dialog.getByLabel("Reason").fill("Another house");
    // The chosen file is checked again, because it may have conflicted with the withdrawn one.
    await Promise.all([waitForDryRun(), submit()]);
    await page.getByText("Withdrawn", { exact: true }).waitFor();
    await press("Enter the opening balance");
    await look(page, "bank-opening");
    await submit();

    await beginClose();
    await dialog.getByLabel("Last day to close").fill("2026-03-31");
    await dialog.getByText(/agree with the bank.*930\.00/).waitFor();
    await submit();
    await rest.settled();
    const { items } = (await office.get(`${building}/audit?limit=4`)).body;
    expect(items).toMatchObject(
      [
        "period.closed",
        "bank_account.opened",
        "statement.withdrawn",
        "transfer.decided",
      ].map((action) => ({
        action,
        actorName: expect.any(String),
      })),
    );
  });
});

describeInChromium("a bank account that two buildings share", () => {
  it("one uploaded statement is booked in both buildings, and a payment that covers both is split between them", async () => {
    const iban = "DE02120300000000202051";
    const post = async (path, body?) => (await rest.as(admin).post(path, body)).body;
    const invoices = [];
    for (const [name, unitPrice] of Object.entries({ Elm: 25_000, Oak: 30_000 })) {
      const { buildingId } = await rest.newBuilding(admin, name);
      await rest.ok(
        200,
        rest
          .as(admin)
          .patch(`/buildings/${buildingId}/billing`, { iban, currency: "EUR" }),
      );
      const { id } = await post("/invoices", {
        buildingId,
        buyer: { name: "Stan Order", address: "9 Harbour Road" },
        lines: [{ text: "Fee", unitPrice }],
      });
      invoices.push(await post(`/invoices/${id}/issue`));
    }
    const page = await logIn(admin, "/app/money/bank?everywhere=1", { viewport: DESK });
    await uploadCsv(page, [
      `IBAN;${iban}`,
      "Datum;Name;Text;Betrag",
      `02.03.2026;STAN ORDER;${invoices.map(({ reference }) => reference).join(" ")};550,00`,
    ]);
    await button(page, "Book 2 statements").waitFor();
    await look(page, "shared-statements");
    await button(page, "Book 2 statements").click();
    await page.getByRole("listitem").filter({ hasText: "STAN ORDER" }).nth(1).waitFor();
    await link(page, "STAN ORDER").click();
    await sees(page, "another building with the same bank account");
    await page.getByLabel("Only a part of it").check();
    await page.getByLabel("Payer", { exact: true }).selectOption({ index: 1 });
    const owed = await page.getByLabel("owes €300.00").count();
    await fill(page, { Amount: owed ? "300" : "250" });
    await look(page, "shared-divide");
    await button(page, "Book").click();
    await sees(page, `€${owed ? 250 : 300}.00 is left`);
    await page.getByLabel("amount fits").check();
    await look(page, "shared-rest");
    await button(page, "Book").click();
    await page.getByLabel("Show").selectOption("matched");
    await page.getByText("Booked for").nth(1).waitFor();
    await look(page, "shared-matched");
    for (const { id } of invoices)
      expect((await rest.as(admin).get(`/invoices/${id}`)).body.rest).toBe(0);
  });
});
