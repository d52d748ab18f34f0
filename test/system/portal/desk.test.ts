/** Tests the staff's desk in the portal: the building in the URL, the overview, the search, and repairs. */

import { expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { DAY_MS } from "#backbone/basics";
import { seedFees } from "#harness/fee-house";
import { type Body, PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  link,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";

const { rest, admin, manager, home, buildingId, unitId, logIn, open } =
  await setUpPortal();
const get = async (path: string): Promise<Body> =>
  (await rest.ok(200, rest.as(admin).get(path))).body;
const create = async (path: string, body: object, as = admin): Promise<Body> =>
  (await rest.ok(201, rest.as(as).post(path, body))).body;
const inDays = (days: number): string =>
  new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);

const oak = await create("/buildings", {
  name: "Oak",
  address: "2 Oak Street",
  timeZone: "Europe/Berlin",
  managerId: manager.id,
});
await seedFees(rest, home, { flats: 10, months: 2 });
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
const report = (title: string): Promise<Body> =>
  create(
    "/tickets",
    { unitId, category: "other", title, description: "Since Monday." },
    ann,
  );
const [invoice] = (await get(`/invoices?buildingId=${buildingId}`)).items;
await create(`/invoices/${invoice.id}/receipts`, {
  way: "cash",
  day: inDays(0),
  amount: 25_000,
});
await create(`/payer-accounts/${invoice.accountId}/opening-balance`, {
  day: inDays(-45),
  amount: 12_050,
});

const openDesk = (path: string): Promise<Page> =>
  logIn(manager, `/app/b/${buildingId}${path}`, {
    viewport: { width: 1440, height: 900 },
  });
const press = (page: Page, name: string): Promise<void> => button(page, name).click();
const field = (page: Page, label: string): Locator =>
  page.getByRole("dialog").getByLabel(label);
async function select(page: Page, ...tickets: Body[]): Promise<void> {
  for (const { number } of tickets)
    await page.getByLabel(`Select ${number}`, { exact: true }).check();
}
const exportLines = async (page: Page): Promise<string[]> =>
  (await download(page, "Export")).trim().split("\r\n");

describeInChromium("the staff's ticket list and overview", () => {
  it("each browser tab keeps its own selected building, and a link to a record opens that record's building", async () => {
    const page = await openDesk("/money/bank");
    const buildingPicker = (tab: Page): Locator =>
      tab.getByRole("combobox", { name: "Building" });
    const other = await page.context().newPage();
    await other.goto(`${rest.url}/app/money/bank`);
    await buildingPicker(other).selectOption("Oak");
    await other.waitForURL(`**/app/b/${oak.id}/money/bank`);
    await page.reload();
    expect(await buildingPicker(page).inputValue()).toBe(buildingId);
    await other.reload();
    expect(
      await other.getByRole("link", { name: "Ticket desk" }).getAttribute("href"),
    ).toBe(`/app/b/${oak.id}/desk`);
    await other.goto(`${rest.url}/app/invoices/${invoice.id}`);
    await other.waitForURL(`**/app/b/${buildingId}/invoices/${invoice.id}`);
    await other.goto(`${rest.url}/app/b/${unitId}/money/bank`);
    await sees(other, "Page not found");
  });

  it("the overview loads with at most seven API calls, and its figures link to the underlying rows", async () => {
    await rest.settled();
    const page = await openDesk("/overview");
    await link(page, "Unpaid €4,870.50").waitFor();
    const calls = new Set<string>();
    page.on(
      "request",
      (request) => request.url().includes("/api/v1/") && calls.add(request.url()),
    );
    await page.reload();
    await sees(page, "EUR, by days overdue");
    await look(page, "overview");
    expect(calls.size).toBeLessThanOrEqual(7);
    expect(await link(page, "31 to 60 days").count()).toBe(0);
    await page
      .locator(".card", { hasText: "Arrears by age" })
      .getByText("As a table")
      .click();
    await link(page, "31 to 60 days").click();
    await sees(page, "1 of 1");
    await sees(page, "€120.50");
    await page.goBack();
    await link(page, "All my buildings").click();
    await link(page, "Oak").waitFor();
    await look(page, "overview-all");
    await link(page, "Unpaid €4,870.50").click();
    await page.locator("tfoot").getByText("€4,870.50").last().waitFor();
    const eighteenth = await page.locator("tbody tr").nth(17).boundingBox();
    expect(eighteenth.y + eighteenth.height).toBeLessThan(900);
    await look(page, "receivables");
    await press(page, "Payer");
    await press(page, "Payer");
    await page.locator("tbody tr").first().getByText("Owner 10").waitFor();
    await page.getByLabel("Filter").fill("without owner");
    await page.reload();
    await sees(page, "1 of 20");
    expect((await exportLines(page)).slice(1)).toEqual([
      `${invoice.buyer.name},Lime,Debt without an invoice,${inDays(-45)},120.5,0,120.5`,
    ]);
  });

  it("one search field finds flats, people, invoices, tickets and posts", async () => {
    const { number } = await report("The gate squeaks");
    await create(
      "/posts",
      { buildingId, title: "Courtyard party", body: "On Friday." },
      ann,
    );
    await rest.settled();
    const page = await openDesk("/");
    for (const [words, found] of [
      [invoice.number, invoice.number],
      [`#${number}`, "The gate squeaks"],
      ["courtyard", "Courtyard party"],
      ["w 3", "W 3"],
      ["owner 7", "W 7"],
    ]) {
      await page.getByRole("textbox", { name: "Find anything" }).fill(words);
      await page.keyboard.press("Enter");
      await link(page, found).waitFor();
    }
    await look(page, "search-staff");
  });

  it("a manager merges, bulk-edits and exports tickets, and sees which ticket could not be changed", async () => {
    const [main, duplicate, odd] = [
      await report("Lamp is dark"),
      await report("Lamp is out"),
      await report("=Lamp()"),
    ];
    const page = await openDesk("/desk?text=lamp&status=all");
    await select(page, main, duplicate);
    await look(page, "desk-selected");
    await press(page, "Merge");
    await look(page, "desk-merge");
    await submitDialog(page);
    await link(page, "Lamp is out").waitFor({ state: "detached" });
    await sees(page, `+ No. ${duplicate.number} · A1 · Ann`);
    for (const [action, label, choice] of [
      ["Assign", "Assigned to", "Lime-manager"],
      ["Change priority", "Priority", "Low"],
    ]) {
      await page.getByLabel("Select all").check();
      await press(page, action);
      await field(page, label).selectOption(choice);
      await submitDialog(page);
    }
    await rest.ok(
      200,
      rest
        .as(ann)
        .post(`/tickets/${odd.id}/transitions`, { to: "cancelled", reason: "It works." }),
    );
    await select(page, main, odd);
    await press(page, "Change status");
    await field(page, "Status").selectOption("Resolved");
    await field(page, "What was done").fill("A new bulb.");
    await submitDialog(page);
    await page.getByRole("alert").getByText("=Lamp()").waitFor();
    expect(await get(`/tickets/${duplicate.id}`)).toMatchObject({ status: "resolved" });
    expect((await exportLines(page)).slice(1)).toEqual([
      expect.stringContaining(",'=Lamp(),"),
      expect.stringContaining(",A1,Ann,Resolved,Low,Lime-manager,"),
    ]);
    await link(page, "Lamp is dark").click();
    await link(page, "Lamp is out").waitFor();
    await look(page, "ticket-duplicates");
    await link(page, "A1").click();
    await page.waitForURL(`**/people/${buildingId}/${unitId}`);
  });

  it("a manager links tickets to an incident, and resolving the incident resolves them", async () => {
    const [first, later] = [await report("No television"), await report("No signal")];
    const page = await openDesk("/desk");
    await select(page, first);
    await press(page, "Link to an incident");
    await field(page, "What is out of order?").fill("The aerial");
    await field(page, "Message to the residents").fill("It is mended tomorrow.");
    await field(page, "Only some flats").check();
    await field(page, "A1").check();
    await look(page, "incident-new");
    await submitDialog(page);
    await sees(page, "1 flat: A1");
    await page.goBack();
    await select(page, later);
    await press(page, "Link to an incident");
    await field(page, "Incident").selectOption("The aerial");
    await submitDialog(page);
    await press(page, "Edit");
    await field(page, "Expected end").fill(`${inDays(2)}T16:30`);
    await submitDialog(page);
    await sees(page, /16:30/);
    await link(page, "No signal").waitFor();
    await look(page, "incident");
    await press(page, "Mark as resolved");
    await field(page, "What was done").fill("A new cable.");
    await submitDialog(page);
    for (const { id } of [first, later])
      expect(await get(`/tickets/${id}`)).toMatchObject({ resolution: "A new cable." });
    await link(page, "Back").click();
    await link(page, "The aerial").waitFor();
    await look(page, "incidents");
  });

  it("a manager invites a tradesperson, who gets a request with the ticket's photo and makes an offer", async () => {
    const { id } = await report("The tap drips");
    await rest.ok(
      201,
      rest.as(ann).call("POST", `/tickets/${id}/attachments?name=tap.png`, PNG),
    );
    const page = await openDesk(`/quotes/new?ticketId=${id}`);
    await press(page, "Invite a tradesperson");
    await field(page, "E-mail address").fill("pipe@example.com");
    await submitDialog(page);
    await sees(page, "has not accepted yet");
    await rest.settled();
    const [mail] = (await get("/ops/deliveries?to=pipe@example.com")).items;
    const { pathname, hash } = new URL(
      mail.text.split(/\s/).find((word: string) => word.includes("#token=")),
    );
    const providerPage = await open(pathname + hash);
    await providerPage.getByLabel(/name/i).fill("Pipe & Son");
    await providerPage.getByLabel("New password").fill("seven green kettles sing");
    await providerPage.locator("[type=submit]").click();
    await link(providerPage, "Requests to answer").click();

    await page.reload();
    await page.getByLabel("Pipe & Son").check();
    await look(page, "ask-tradesperson");
    await press(page, "Send the request");
    await link(providerPage, "The tap drips").click();
    const photo = providerPage.getByRole("img", { name: "Photo" });
    await photo.evaluate((image: HTMLImageElement) => image.decode());
    await look(providerPage, "request-photo");
    await link(providerPage, "Make an offer").click();
    await providerPage.getByLabel("Item 1").fill("A new washer");
    await providerPage.getByLabel("Price").fill("80");
    await providerPage.getByLabel("Day", { exact: true }).fill(inDays(3));
    await press(providerPage, "Send the offer");
    await press(page, "Order for €80.00, to be paid later");
    await page.waitForURL("**/jobs/*");
    await rest.settled();
    expect(await get(`/tickets/${id}`)).toMatchObject({ status: "in_progress" });
    await photo.waitFor({ state: "detached" });
  });

  it("the staff's views fit the screen in German", async () => {
    await report("Die Haustür schließt seit Montag nicht mehr richtig");
    await rest.ok(200, rest.as(manager).patch("/users/me", { locale: "de" }));
    const page = await openDesk("/desk?status=all");
    await page.getByLabel("Alle auswählen").check();
    await look(page, "desk-de");
    await press(page, "Einer Störung zuordnen");
    await look(page, "incident-new-de");
    for (const [name, path, text] of [
      ["overview", "/overview?everywhere=1", "Rückstände nach Alter"],
      ["receivables", "/overview/receivables", "Summe"],
      ["providers", "/providers", "Handwerker einladen"],
    ]) {
      await page.goto(`${rest.url}/app${path}`);
      await sees(page, text);
      await look(page, `${name}-de`);
    }
  });
});
