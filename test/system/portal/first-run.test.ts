/**
 * Tests a new firm's path from an empty installation to a closed month. Except for reading e-mails, everything happens
 * in the browser.
 */
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { waitFor } from "#harness/waits";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  fill,
  inDialog,
  link,
  openMenuEntry,
  row,
  sees,
  submitDialog,
  uploadCsv,
} from "../../support/fixtures/portal-steps.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { admin, findInvitation, open, logIn } = await setUp(async (defer) => {
  const { rest, admin } = await openProduct(defer);
  const findInvitation = (email: string): Promise<string> =>
    waitFor(
      async () => {
        const { items } = (await rest.as(admin).get(`/ops/deliveries?to=${email}`)).body;
        return JSON.stringify(items).match(/\/join#token=[\w.-]+/)?.[0];
      },
      { message: `an invitation to ${email}` },
    );
  return { admin, findInvitation, ...(await openBrowser(defer, rest.url)) };
});

const lastMonth = Temporal.Now.plainDateISO("Europe/Berlin")
  .toPlainYearMonth()
  .subtract({ months: 1 });
const monthName = lastMonth
  .toPlainDate({ day: 1 })
  .toLocaleString("en", { month: "long", year: "numeric" });
const on = (day: number): string => lastMonth.toPlainDate({ day }).toString();

async function accept(email: string, name: string): Promise<Page> {
  const page = await open(await findInvitation(email), { viewport: DESK });
  await fill(page, { "Your name": name, "New password": "seven quiet owls in a barn" });
  await button(page, "Accept the invitation").click();
  await page.locator("#content h1").waitFor();
  return page;
}

/** Sets up a building as the administrator, and returns the page of the invited manager. */
async function setUpBuilding(page: Page): Promise<Page> {
  await sees(page, "Set up your first building");
  await button(page, "Deutsch").click();
  await page.getByLabel("Treppenhaus").waitFor();
  await button(page, "English").click();
  await page.getByLabel("Staircase").waitFor();
  await fill(page.getByRole("main"), {
    Name: "Birch House",
    Address: "3 Birch Lane, Berlin",
  });
  await look(page, "setup-building");
  await button(page, "Create the building").click();
  await inDialog(page, "Invite a manager", { "E-mail": "mona@example.com" });
  const office = await accept("mona@example.com", "Mona");
  await link(office, "Continue the setup").waitFor();
  await link(page, "Import a list").waitFor();
  await look(page, "setup-flats");
  await link(page, "Import a list").click();
  await uploadCsv(page, [
    "unit,share,name,email,relation",
    "1,600,Anna Albrecht,anna@example.com,owner",
    "2,400,Bernd Brandt,,owner",
  ]);
  await button(page, "Import").click();
  await sees(page, "3 of 6 steps");

  await page.goto(new URL("/app/", page.url()).href);
  await link(page, "Continue the setup").click();
  await button(page, "Enter the bank account").click();
  await look(page, "setup-bank");
  await submitDialog(page, {
    IBAN: "DE89 3704 0044 0532 0130 00",
  });
  await button(page, "Add a plan").click();
  await page.locator("[name=basis]").selectOption("share");
  // The amount is deliberately wrong. A later step corrects it to 500.
  await submitDialog(page, {
    Name: "House fee",
    "Amount (EUR)": "5000",
    "First day": on(1),
  });
  await inDialog(page, "Invite everybody");
  await sees(page, "The building is set up.");
  await button(page, "Print personal codes").waitFor();
  await look(page, "setup-done");
  return office;
}

async function repair(resident: Page, office: Page): Promise<void> {
  await link(resident, "Report a problem").click();
  await resident.getByLabel("What is wrong?").fill("The light is out");
  await resident.locator("[name=unitId]").selectOption("Staircase");
  await resident.getByText("Electricity", { exact: true }).click();
  await button(resident, "Send ticket").click();
  await resident.getByRole("heading", { name: "The light is out" }).waitFor();
  await office.locator("aside a[href$='/desk']").click();
  await row(office, "Staircase").getByRole("link", { name: "The light is out" }).click();
  await button(office, "Start work").click();
  // A change of status closes the ticket's open dialog, so the test waits for the change first.
  await button(office, "Start work").waitFor({ state: "detached" });
  await inDialog(office, "Mark as resolved", { "What was done": "A new bulb." });
  await button(resident, "Yes, it is fixed").click();
  await sees(resident, "Closed");
}

async function openMoney(page: Page, tab: string): Promise<void> {
  await openMenuEntry(page, "Money");
  await page.locator(`main nav a[href$='/money/${tab}']`).click();
}

async function chargeAndCorrect(page: Page): Promise<void> {
  const period = lastMonth.toString();
  await openMenuEntry(page, "Start");
  await link(page, `To charge: House fee, ${monthName}`).click();
  await sees(page, "2 invoices, €5,000.00 in all.");
  await button(page, "Draft the invoices").click();
  await inDialog(page, "Issue all");
  await sees(page, "Issued: 2 invoices.");
  const run = page.url();

  await inDialog(page, "Cancel all invoices", { Reason: "A zero too many" });
  await sees(page, "All of this was taken back.");
  await link(page, "Open the plan").click();
  await button(page, "Change the amount").click();
  await page.getByRole("dialog").locator("[name=amountFrom]").selectOption(period);
  await submitDialog(page, { "Amount (EUR)": "500" });
  await page.goto(run);
  await inDialog(page, "Draft again");
  await inDialog(page, "Issue all");
  await sees(page, "Issued: 2 invoices.");
}

async function bookPayment(page: Page): Promise<void> {
  await openMenuEntry(page, "People");
  await row(page, "€300.00").getByRole("link", { name: "1", exact: true }).click();
  const invoice = await row(page, /House fee.*€300\.00/).textContent();
  expect(invoice).toContain(monthName);
  const number = invoice.match(/[A-Z]+-\d+-\d+/)?.[0];
  await openMoney(page, "bank");
  await uploadCsv(page, [
    "Buchungstag;Name;Verwendungszweck;Betrag",
    `${on(5)};Anna Albrecht;${number};300,00`,
  ]);
  await button(page, "Book the statement").click();
  await sees(page, "No transfer waits");
}

describeInChromium("a new firm", () => {
  it("a new firm sets up a building, finishes a repair, corrects a wrong fee and closes the month", async () => {
    const office = await setUpBuilding(await logIn(admin, "/app/", { viewport: DESK }));
    const anna = await accept("anna@example.com", "Anna Albrecht");
    await repair(anna, office);
    await chargeAndCorrect(office);
    await anna.goto(new URL("/app/", anna.url()).href);
    await sees(anna, `House fee, 1 · ${monthName}`);
    await anna.goto(new URL("/app/invoices/statement", anna.url()).href);
    await row(anna, new RegExp(`${monthName}.*€300`)).waitFor();
    await bookPayment(office);

    await openMoney(office, "books");
    await button(office, "Close the month").click();
    await office.getByLabel("Close despite these warnings").check();
    await look(office, "setup-close");
    await submitDialog(office);
    expect(await download(office, "Journal (CSV)")).toMatch(/300[.,]00/);
    await openMenuEntry(office, "People");
    await row(office, /Anna Albrecht.*€0\.00$/).waitFor();
    await row(office, /Bernd Brandt.*€200\.00$/).waitFor();
  }, 240_000);
});
