/** Tests a manager's occasional billing tasks in the portal. Each test depends on the one before. */

import { expect, it } from "@jest/globals";
import { buildOfferLines } from "#harness/market";
import { CARD } from "#harness/paying";
import { allServices } from "#harness/product";
import { waitFor } from "#harness/waits";
import { toLocalDay } from "../../../services/billing/books/ledger/calendar.ts";
import {
  BOB,
  balance,
  entry,
  message,
  payee,
  payment,
} from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { DAY, setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  fill,
  link,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const {
  rest,
  till,
  market,
  clock,
  buildingId,
  manager,
  olga,
  pat,
  listing,
  time,
  wait,
  isTold,
} = await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const building = `/buildings/${buildingId}`;
const get = (path) => market.ok(200, rest.as(manager).get(path));
const create = (path, body) => market.ok(201, rest.as(manager).post(path, body));
const upload = (...elements) =>
  market.ok(
    201,
    rest
      .as(manager)
      .call(
        "POST",
        `${building}/statements?name=bank.xml`,
        Buffer.from(message(53, elements)),
      ),
  );
await market.ok(
  200,
  rest.as(manager).patch(`${building}/billing`, {
    currency: "EUR",
    country: "DE",
    iban: IBAN,
    paymentDays: 0,
    reminderDays: [],
  }),
);

const open = (path) => logIn(manager, `/app${path}`, { viewport: DESK });

async function submit(page, title, fields?) {
  await button(page, title).click();
  if (fields) await look(page, `jobs-${title}`);
  await submitDialog(page, fields);
}
async function expectAudit(step: string): Promise<void> {
  await rest.settled();
  expect(
    (await get(`${building}/audit?limit=100`)).items.find(
      ({ detail }) => detail.step === step,
    ),
  ).toMatchObject({ actorId: manager.id });
}
const findInvoice = async (q) =>
  (await get(`/invoices?buildingId=${buildingId}&kind=invoice&q=${q}`)).items.at(-1);

describeInChromium("occasional billing tasks", () => {
  it("a manager writes an invoice, and finds it by its number", async () => {
    const page = await open("/money/invoices");
    await link(page, "Write an invoice").click();
    await page.getByLabel("Payer").selectOption({
      label: await page.getByRole("option", { name: "Olga" }).textContent(),
    });
    await page.getByLabel("Description").fill("Spare key");
    await page.getByLabel("Quantity").fill("2");
    await page.getByLabel("Unit price").fill("23,80");
    await page.getByLabel("VAT included").fill("19");
    await button(page, "Add an item").click();
    await page.getByLabel("Description").nth(1).fill("Postage");
    await page.getByLabel("Unit price").nth(1).fill("2.40");
    await page.reload();
    await page.getByText("has been restored").waitFor();
    await look(page, "jobs-write");
    await button(page, "Save and check the draft").click();
    await submit(page, "Issue the invoice");
    const invoice = await findInvoice("Olga");
    expect(invoice).toMatchObject({ payerId: olga.id, total: 5_000, tax: 760 });
    await page.goto(`${rest.url}/app/money/invoices?status=draft`);
    await page.getByLabel("Number or name").fill(invoice.number.slice(-6));
    await page.keyboard.press("Enter");
    await link(page, invoice.number).waitFor();
    await look(page, "jobs-invoices");
    await page
      .getByLabel("Show")
      .selectOption(toLocalDay(new Date(invoice.issuedAt), "Europe/Berlin").slice(0, 7));
    await link(page, "Olga").click();
    await page.getByText("€50.00 to pay").first().waitFor();
    await expectAudit("invoice_issued");
  });

  it("a manager sets an individual fee for a garage, and its invoice goes to the owner's postal address", async () => {
    const [flat] = (await get(`${building}/units`)).items;
    await market.ok(200, rest.as(manager).patch(`/units/${flat.id}`, { share: 100 }));
    const garage = await create(`${building}/units`, { name: "Garage 1" });
    await create(`/units/${garage.id}/contacts`, {
      relation: "owner",
      name: "Nora Reed",
    });
    const plan = await create(`${building}/charge-plans`, {
      name: "House fee",
      basis: "share",
      amount: 30_000,
      interval: "month",
      from: "2026-01-01",
    });
    const address = "9 Harbour Road, Kiel";
    const page = await open("/money/payers");
    await submit(page, "Add a payer", { Payer: "Nora Reed · Garage 1" });
    await submit(page, "Address and IBAN", { "Postal address": address });
    await page.goto(`${rest.url}/app/money/plans/${plan.id}`);
    await page.getByRole("alert").getByRole("link", { name: "Garage 1" }).waitFor();
    await look(page, "jobs-blocked");
    await submit(page, "Set a flat's own amount", { "Amount (EUR)": "35" });
    await look(page, "jobs-own-amount");
    await button(page, "Draft the invoices").click();
    await submit(page, "Issue all");
    await page.getByText(/^Issued: /).waitFor();
    await look(page, "jobs-run");
    expect(await findInvoice("Nora")).toMatchObject({ total: 3_500, buyer: { address } });
    await expectAudit("unit_amounts_set");
    await expectAudit("payer_address_changed");
  });

  it("the portal warns about gaps between bank statements, dates in a closed period, and the maximum of a write-off", async () => {
    await upload(balance("OPBD", 0), balance("CLBD", 5), entry(5));
    await upload(
      balance("OPBD", 20),
      balance("CLBD", 27),
      entry(7, { day: "2026-03-20" }),
    );
    await rest.settled();
    await create(`${building}/periods`, { until: "2026-03-31" });
    const page = await open("/money/bank");
    await page.getByText("20 Mar 2026 · begins with €20.00 · ends with €27.00").waitFor();
    await page.getByText("The bank has €15.00 more.").waitFor();
    await look(page, "jobs-statements");
    await link(page, "Payers").click();
    await link(page, "Nora Reed").click();
    await submit(page, "Record a payment", { Amount: "10", Date: "2026-03-05" });
    await submit(page, "Undo", { Reason: "A neighbour's cash" });
    await page
      .getByRole("row", {
        name: "Undone: Payment 1 Apr 2026 · concerns 5 Mar 2026 · A neighbour's cash",
      })
      .waitFor();
    await look(page, "jobs-account");
    await button(page, "Write off").click();
    const dialog = page.getByRole("dialog");
    await fill(dialog, { Date: "2026-03-05", Reason: "Gone" });
    await dialog.getByText("The books are closed until 31 Mar 2026.").waitFor();
    await button(dialog, "Write off").click();
    await dialog.getByText("At most €0.00 can be written off").waitFor();
  });

  it("a manager marks a tradesperson's bill as paid, and records the payout for a job that a resident ordered", async () => {
    const quote = await market.ok(201, market.request(manager, listing, { buildingId }));
    await market.ok(
      200,
      rest
        .as(pat)
        .post(`/quotes/${quote.id}/offers`, { lines: buildOfferLines(9_000), ...time() }),
    );
    const { jobId } = await market.ok(
      200,
      rest
        .as(manager)
        .post(`/quotes/${quote.id}/accept`, { offerVersion: 1, onAccount: true }),
    );
    await market.completed(manager, pat, jobId);
    await market.completed(
      olga,
      pat,
      (await market.booked(olga, pat, listing, time())).id,
    );
    await wait(3 * DAY);
    expect((await get(`${building}/payout-preview`)).items).toMatchObject([
      { way: "no_account" },
    ]);
    await market.ok(
      200,
      rest.as(pat).call("PUT", "/payout-account", { holder: "Pat", iban: BOB }),
    );
    await upload(entry(-90, { day: toLocalDay(clock(), "Europe/Berlin") }));
    await rest.settled();
    const page = await open("/money/providers");
    await link(page, "Bright Windows").waitFor();
    await page.getByText(`Pat · IBAN ${BOB.slice(0, 4)}`).waitFor();
    await look(page, "jobs-providers");
    await button(page, "Mark as paid").click();
    await page.getByRole("dialog").getByLabel("€90.00").check();
    await submitDialog(page);
    await submit(page, "Pay out", {});
    expect(await download(page, "File for the bank")).toContain(BOB);
    await look(page, "jobs-paid-out");
    await expectAudit("bill_settled");
    await expectAudit("providers_paid");
  });

  it("a manager finds the payout in the reconciliation, and links its debit with the bank's fee", async () => {
    const [{ amount }] = (await get(`${building}/payout-runs`)).items;
    // The browser's clock has not been moved.
    const day = toLocalDay(new Date(), "Europe/Berlin");
    const payments = [payment({ more: payee(BOB) })];
    await upload(entry(-(amount + 150) / 100, { day, payments }));
    await rest.settled();
    const page = await open("/money/books");
    await page.getByText("Payout to providers · Pat").waitFor();
    await look(page, "jobs-reconciliation");
    await button(page, "Link").click();
    await page.getByLabel("Money that was recorded before").check();
    await page.getByLabel("Payout to providers").check();
    await page.getByLabel("The amounts differ by €1.50").check();
    await look(page, "jobs-link");
    await submitDialog(page);
    await page.getByText("Payout to providers · Pat").waitFor({ state: "detached" });
    await page.goto(`${rest.url}/app/money/providers?status=paid`);
    await page.getByText("€90.00 paid on").waitFor();
    await look(page, "jobs-paid-bill");
  });

  it("a manager sends a reminder to one debtor", async () => {
    const page = await open("/money/payers?show=debt");
    await look(page, "jobs-payers");
    await link(page, "Olga").click();
    expect(await isTold(olga, "invoice_overdue")).toBe(false);
    await submit(page, "Remind now", {});
    await expectAudit("payer_reminded");
    expect(await isTold(olga, "invoice_overdue")).toBe(true);
  });

  it("a manager invoices somebody outside the building, in German", async () => {
    await market.ok(200, rest.as(manager).patch("/users/me", { locale: "de" }));
    const page = await logIn(manager, "/app/money/invoices/new", { locale: "de-DE" });
    await fill(page, {
      Zahler: "Jemand anderes …",
      Name: "Bäckerei Sonnenschein",
      Postanschrift: "Marktplatz 3, Kiel",
      Bezeichnung: "Werbefläche",
      Einzelpreis: "1.250,00",
    });
    await page.reload();
    await page.getByLabel("Postanschrift").waitFor();
    await look(page, "jobs-de-write");
    await button(page, "Entwurf speichern und prüfen").click();
    await page.getByText("Marktplatz 3, Kiel").waitFor();
    expect(await findInvoice("Sonnenschein")).toMatchObject({ total: 125_000 });
    for (const view of ["invoices", "payers", "providers"]) {
      await page.goto(`${rest.url}/app/money/${view}`);
      await page.getByLabel("Anzeigen").waitFor();
      await look(page, `jobs-de-${view}`);
    }
    await market.ok(200, rest.as(manager).patch("/users/me", { locale: "en" }));
  });

  it("a manager refunds a part of a card payment", async () => {
    const { id } = await findInvoice("Olga");
    await market.ok(200, rest.as(olga).post(`/invoices/${id}/pay`));
    await till.payFor(olga, id);
    await waitFor(async () => (await get(`/invoices/${id}`)).status === "paid", {
      message: "the invoice to be paid",
    });
    const page = await open(`/invoices/${id}`);
    await button(page, "Refund").click();
    expect(await page.getByLabel("Amount").inputValue()).not.toBe("");
    expect(await page.getByLabel("Reason").inputValue()).toBe("");
    await page.getByLabel("Reason").selectOption("goodwill");
    await submitDialog(page, { Amount: "23,80" });
    await page.getByText("€23.80 refunded").waitFor();
    await page.getByRole("row", { name: "Credited -€23.80" }).waitFor();
    await look(page, "jobs-refunded");
    await expectAudit("payment_refunded");
    expect(await get(`/invoices/${id}`)).toMatchObject({ credited: 2_380, rest: 0 });
  });

  it("a manager gets from the start page to a failed refund, and sends it again", async () => {
    const lines = [{ text: "Second key", unitPrice: 2_500 }];
    const { id } = await create("/invoices", { buildingId, payerId: olga.id, lines });
    await market.ok(200, rest.as(manager).post(`/invoices/${id}/issue`));
    await market.ok(200, rest.as(olga).post(`/invoices/${id}/pay`));
    const paymentId = await till.payFor(olga, id, CARD.keepsRefunds);
    await waitFor(async () => (await get(`/invoices/${id}`)).status === "paid", {
      message: "the invoice to be paid",
    });
    await create(`/payments/${paymentId}/refunds`, { amount: 300, reason: "goodwill" });
    const listFailed = async () => (await get("/failed-refunds")).items;
    await waitFor(async () => (await listFailed()).length > 0, {
      message: "the refund to fail",
    });
    const page = await open("/");
    await link(page, "1 refund has failed").click();
    await link(page, /The refund of €3.00 has failed/).click();
    await button(page, "Refund").click();
    await page.getByLabel("in addition to the failed one").waitFor();
    expect(await page.getByLabel("Amount").inputValue()).toBe("");
    await page.keyboard.press("Escape");
    till.sandbox.book.all.find(({ reference }) => reference === paymentId).keepsRefunds =
      false;
    await submit(page, "Send again");
    await button(page, "Send again").waitFor({ state: "detached" });
    expect(await get(`/payments/${paymentId}`)).toMatchObject({ refundedAmount: 300 });

    await button(page, "Refund").click();
    await fill(page.getByRole("dialog"), { Amount: "10", Reason: "duplicate" });
    await page.getByText(/of which €10.00 will then be unpaid/).waitFor();
    await page.getByText("No credit note is issued.").waitFor();
    await look(page, "jobs-refund-reopens");
    await page.getByLabel("Refund anyway").check();
    await submitDialog(page);
    expect(await get(`/payments/${paymentId}`)).toMatchObject({ refundedAmount: 1_300 });
  });
});
