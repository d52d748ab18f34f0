/** Tests the portal's views that span all buildings of a management firm. */
import { readFile } from "node:fs/promises";
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { seedFees } from "#harness/fee-house";
import type { Body } from "#harness/product";
import { addDays } from "../../../services/billing/documents/basics/days.ts";
import { camt, IBAN } from "../../support/camt.ts";
import { textOfPdf } from "../../support/documents.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  row,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";

const OAK_IBAN = "DE02120300000000202051";
const { rest, admin, manager, home, buildingId, unitId, logIn } = await setUpPortal();
const post = async (path: string, body: object, as = admin): Promise<Body> => {
  const answer = await rest.as(as).post(path, body);
  expect(answer.status).toBeLessThan(300);
  return answer.body;
};
const createBuilding = (name: string): Promise<Body> =>
  post("/buildings", {
    name,
    address: `2 ${name} Street, 10115 Berlin`,
    timeZone: "Europe/Berlin",
    managerId: manager.id,
  });
const [oak, ash] = [await createBuilding("Oak"), await createBuilding("Ash")];
const otherFirmsBuilding = await rest.newBuilding(admin, "Foreign");
await rest.settled();
await rest.renew(manager);
await seedFees(rest, home, { flats: 2, months: 1 });
await seedFees(rest, { buildingId: oak.id, manager }, { flats: 2, months: 1 });
await rest.ok(
  200,
  rest.as(manager).patch(`/buildings/${oak.id}/billing`, { iban: OAK_IBAN }),
);
await rest.ok(
  200,
  rest
    .as(manager)
    .patch(`/buildings/${ash.id}/billing`, { currency: "EUR", country: "DE" }),
);
const today = new Date().toLocaleDateString("sv", { timeZone: "Europe/Berlin" });
await post(`/buildings/${ash.id}/import`, {
  rows: [
    { unit: "7", name: "Ingrid Dörfler", phone: "+493023125100", relation: "owner" },
  ],
});
await post(`/buildings/${ash.id}/charge-plans`, {
  name: "Reserve",
  basis: "area",
  amount: 100,
  interval: "month",
  from: `${today.slice(0, 7)}-01`,
});
await post(`/buildings/${otherFirmsBuilding.buildingId}/import`, {
  rows: [{ unit: "9", name: "Udo Dörfler" }],
});
const resident = await rest.newPerson(admin, "Resident");
await rest.ok(200, rest.as(resident).patch("/users/me", { displayName: "Jürgen" }));
await rest.moveIn(resident, manager, unitId);
await rest.settled();

const openDesk = (path: string): Promise<Page> =>
  logIn(manager, `/app/b/${buildingId}${path}`, { viewport: DESK });

/**
 * Reloads the page, and returns the number of distinct API calls. The count includes the five calls that the app shell
 * makes.
 */
async function countCalls(page: Page): Promise<number> {
  const calls = new Set<string>();
  const recordCall = (request) =>
    request.url().includes("/api/v1/") && calls.add(request.url());
  page.on("request", recordCall);
  await page.reload();
  await page.locator("#content:has(h1):not(:has([aria-busy=true]))").waitFor();
  page.off("request", recordCall);
  return calls.size;
}

async function readDownload(page: Page, start: () => Promise<void>): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), start()]);
  return textOfPdf(await readFile(await file.path()));
}

describeInChromium("a manager's work across buildings", () => {
  it("a manager finds a caller by name, phone or flat, and records a ticket", async () => {
    const page = await openDesk("/");
    for (const [words, found] of [
      ["juergen", "Lime · A1"],
      ["030 23125100", "Ash · 7"],
      ["oak w2", "Oak · W 2"],
      ["Herr Jürgen, Lime Street", "Lime · A1"],
      ["Frau Doerfler, Ash Street 2", "Ash · 7"],
    ]) {
      await page.getByRole("textbox", { name: "Find anything" }).fill(words);
      await page.keyboard.press("Enter");
      await link(page, found).waitFor();
    }
    expect(await page.getByText("Udo").count()).toBe(0);
    expect(await countCalls(page)).toBeLessThanOrEqual(7);
    await look(page, "find");
    await link(page, "Record a ticket").click();
    await page.waitForFunction(
      () =>
        document.querySelector<HTMLInputElement>("[name=name]")?.value ===
        "Ingrid Dörfler",
    );
    await page.locator("[name=title]").fill("The bell is silent");
    await button(page, "Record a ticket").click();
    await page.waitForURL(`**/app/b/${ash.id}/tickets/*`);
    await sees(page, "+493023125100");
  });

  it("when a search matches a person's name, results that are only spelled similarly are collapsed", async () => {
    await post(`/buildings/${ash.id}/import`, {
      rows: [{ unit: "8", name: "Anna Müller" }],
    });
    await post(
      "/posts",
      { buildingId, title: "Müll", body: "Die Tonnen sind voll." },
      resident,
    );
    await rest.settled();
    const page = await openDesk("/search?q=Frau+Müller+Ash");
    const bins = page.getByRole("link", { name: "Müll", exact: true });
    await link(page, "Ash · 8").waitFor();
    expect(await bins.count()).toBe(0);
    await look(page, "find-folded");
    await page.getByText(/similar results?$/).click();
    await bins.waitFor();
    await page.goto(`${rest.url}/app/b/${buildingId}/search?q=Müll`);
    await bins.waitFor();
    expect(await page.locator("main details").count()).toBe(0);
  });

  it("the start page and the Money page show the same number of bookkeeping tasks for the month", async () => {
    const page = await openDesk("/");
    await link(page, /^To charge: /).waitFor();
    const stepCount = await page
      .locator(`main li a[href^="/app/b/${buildingId}/money/"]`)
      .count();
    await page.goto(`${rest.url}/app/b/${buildingId}/money`);
    await row(page, /is not charged yet.*To do/).waitFor();
    expect(await row(page, "To do").count()).toBe(stepCount);
  });

  it("a manager previews, issues and prints all buildings' fees, and sees which can't be issued", async () => {
    const page = await openDesk("/money");
    await link(page, "All my buildings").click();
    await row(page, /Oak.*Not charged yet/).waitFor();
    expect(await countCalls(page)).toBeLessThanOrEqual(7);
    await button(page, "Preview what is left").click();
    await row(page, /Ash.*Can’t be issued.*area/).waitFor();
    await look(page, "all-fees");
    await button(page, "Issue all").click();
    await sees(page, /4 invoices.*€1,000\.00/);
    await submitDialog(page);
    for (const name of ["Lime", "Oak"])
      await row(page, new RegExp(`${name}.*2 issued.*€500\\.00`)).waitFor();
    const text = await readDownload(page, () => button(page, "Letters to print").click());
    expect(text.match(/Owner \d\s+W \d\s+\d \w+ Street/g)).toHaveLength(4);
  });

  it("a manager imports statements for several bank accounts, and assigns all unmatched transfers in one list", async () => {
    const page = await openDesk("/money/bank?everywhere=1");
    const entry = (name: string) => [
      { amount: "250.00", day: today, name, text: "Money" },
    ];
    const dayBefore = new Date(Date.parse(today) - 86_400_000).toISOString().slice(0, 10);
    const files = {
      "lime.xml": camt(entry("Aunt Anna"), IBAN),
      "oak.xml": camt(entry("Uncle Bert"), OAK_IBAN),
      "gas.csv": `IBAN;${OAK_IBAN}\nDatum;Name;Betrag\n${dayBefore};Gaswerk Köln;-5,00`,
      "other.xml": camt([], "DE75512108001245126199"),
    };
    await page.getByLabel("Bank files").setInputFiles(
      Object.entries(files).map(([name, text]) => ({
        name,
        mimeType: "text/xml",
        buffer: Buffer.from(text, "latin1"),
      })),
    );
    await sees(page, "None of your buildings has this account");
    await sees(page, "Köln");
    await button(page, "Book 2 statements").waitFor();
    await look(page, "all-statements");
    await button(page, "Check again").click();
    await button(page, "Book 3 statements").click();
    await page.getByText("Booked", { exact: true }).nth(2).waitFor();
    await rest.settled();
    await link(page, "Transfers").click();
    await row(page, /Aunt Anna.*Lime/).waitFor();
    expect(await countCalls(page)).toBeLessThanOrEqual(7);
    await link(page, "Uncle Bert").click();
    await page.getByRole("radio", { name: /another payer/i }).check();
    const payer = page.getByLabel("Payer", { exact: true });
    await payer.selectOption({
      label: await payer
        .locator("option", { hasText: "Owner 1, 2 Oak Street" })
        .textContent(),
    });
    await look(page, "all-transfers");
    await button(page, "Book").click();
    await page.getByRole("heading", { name: /Aunt Anna/ }).waitFor();
  });

  it("a manager lists all debtors, and reminds the selected ones with one PDF of letters", async () => {
    for (const id of [buildingId, oak.id])
      await post(
        `/buildings/${id}/opening-balances/import?day=${today}`,
        { rows: [{ unit: "W 2", amount: 4_200 }] },
        manager,
      );
    const page = await openDesk("/money/payers?everywhere=1");
    await row(page, /Owner 2.*Oak.*W 2/).waitFor();
    expect(await countCalls(page)).toBeLessThanOrEqual(7);
    await page.getByLabel("Filter").fill("owner 2 w 2 42");
    await sees(page, /^2 of \d/);
    await page.getByLabel("Select all").check();
    await look(page, "all-debtors");
    await button(page, "Remind now").click();
    const text = await readDownload(page, () => submitDialog(page));
    expect(text).toMatch(/Lime Street/);
    expect(text).toMatch(/Oak Street/);
    await sees(page, "Letters in the PDF: 2");
    await fill(page, { "Debtors at the end of": "2020-12-31" });
    await sees(page, "Nobody owes anything");
    await fill(page, { Show: "Overdue debtors" });
    await sees(page, "Nothing is overdue");
  });

  it("Remind now counts only the selected payers with overdue debts", async () => {
    const { id } = await createBuilding("Yew");
    await rest.settled();
    await rest.renew(manager);
    await rest.ok(
      200,
      rest
        .as(manager)
        .patch(`/buildings/${id}/billing`, { currency: "EUR", country: "DE" }),
    );
    const owners = ["Ada", "Ben", "Cem"].map((name) => ({
      unit: name,
      name,
      relation: "owner",
    }));
    await post(`/buildings/${id}/import`, { rows: owners });
    const rows = owners.map(({ unit }) => ({
      unit,
      amount: unit === "Cem" ? -500 : 500,
    }));
    await post(
      `/buildings/${id}/opening-balances/import?day=${addDays(today, -1)}`,
      { rows },
      manager,
    );
    const page = await logIn(manager, `/app/b/${id}/money/payers`, { viewport: DESK });
    await row(page, /Cem/).waitFor();
    await page.getByLabel("Select all").check();
    await button(page, "Remind now").click();
    await sees(page, "Each of the 2 payers with overdue debts");
  });

  it("an administrator removes a manager from all buildings in one step, including an archived building", async () => {
    const elm = await createBuilding("Elm");
    await post(`/buildings/${elm.id}/retire`, {});
    await post(`/users/${manager.id}/roles`, {
      role: "staff",
      buildingId: otherFirmsBuilding.buildingId,
    });
    await rest.settled();
    const page = await logIn(admin, `/app/admin/users/${manager.id}`, { viewport: DESK });
    await button(page, "Remove from all buildings").click();
    await page.getByLabel("Who takes over").waitFor();
    await look(page, "remove-everywhere");
    await submitDialog(page, { "Who takes over": otherFirmsBuilding.manager.id });
    const { roles } = (await rest.as(admin).get(`/users/${manager.id}`)).body;
    expect(roles.filter(({ buildingId }) => buildingId)).toEqual([]);
    expect((await rest.as(admin).get(`/buildings/${oak.id}`)).body.managerId).toBe(
      otherFirmsBuilding.manager.id,
    );
  });
});
