/** Tests printing from the portal: tickets, lists, account statements and notices. */
import { expect, it } from "@jest/globals";
import { seedFees } from "#harness/fee-house";
import { type Body, PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, print, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";

const { rest, manager, home, buildingId, unitId, logIn } = await setUpPortal();
const create = async (path: string, body: object): Promise<Body> =>
  (await rest.ok(201, rest.as(manager).post(path, body))).body;
await seedFees(rest, home, { flats: 3, months: 2 });
for (const name of ["North 1", "North 2"])
  await create(`/buildings/${buildingId}/units`, { name });
const report = (title: string, more = {}): Promise<Body> =>
  create("/tickets", {
    unitId,
    category: "other",
    title,
    description: "Ring twice.",
    ...more,
  });

const openDesk = (path: string) =>
  logIn(manager, `/app/b/${buildingId}${path}`, { viewport: DESK, colorScheme: "dark" });
const SCREEN_ONLY = /Log out|Find anything|Back|Export|Print|Send|ago/;

describeInChromium("printing", () => {
  it("a printed ticket has its corrected flat, caller, comments and duplicates on one page", async () => {
    const { id } = await report("The gate squeaks", {
      caller: { name: "Mrs Oak", phone: "030 123456" },
    });
    await create(`/tickets/${id}/comments`, { body: "Bring oil." });
    await rest.ok(
      201,
      rest.as(manager).call("POST", `/tickets/${id}/attachments?name=gate.png`, PNG),
    );
    const duplicate = await report("The gate sticks", {
      caller: { name: "Mr Ash", phone: "030 654321" },
    });
    await rest.ok(
      200,
      rest.as(manager).post(`/tickets/${id}/merge`, { duplicateIds: [duplicate.id] }),
    );
    const page = await openDesk(`/tickets/${id}`);
    await button(page, "Correct the place").click();
    await page.getByRole("dialog").getByLabel("Where").waitFor();
    await look(page, "ticket-place");
    await submitDialog(page, { Where: "North 2" });
    await link(page, "North 2").waitFor();
    const { text, pages } = await print(page, "ticket", "Print");
    for (const part of ["The gate squeaks", "North 2, Lime", "030 123456", "Bring oil."])
      expect(text).toContain(part);
    expect(text).toMatch(/The gate sticks.*A1 · Mr Ash · 030 654321/);
    expect(text).not.toMatch(SCREEN_ONLY);
    expect(pages).toBe(1);
  });

  it("the printed ticket list has all matching tickets, or only the selected ones", async () => {
    for (let number = 1; number <= 30; number++) await report(`Lamp ${number}.`);
    const page = await openDesk("/desk?text=Lamp");
    await sees(page, "30 tickets");
    await look(page, "desk-print");
    expect((await print(page, "desk-screen")).text).toContain(
      "only the 25 rows on the screen",
    );
    const { text } = await print(page, "desk", "Print");
    expect(text.match(/Lamp \d+\./g)).toHaveLength(30);
    expect(text).toContain("Ring twice.");
    expect(text).not.toMatch(SCREEN_ONLY);
    await page.locator("tbody [type=checkbox]").first().check();
    expect(
      (await print(page, "desk-selected", "Print")).text.match(/Lamp \d+\./g),
    ).toEqual(["Lamp 30."]);
  });

  it("a payer's statement prints without the screen's controls", async () => {
    const page = await openDesk("/money/payers");
    await link(page, "Owner 1").click();
    await page.getByRole("heading", { name: /Owner 1/ }).waitFor();
    const { text } = await print(page, "statement");
    expect(text).toContain("House fee");
    expect(text).not.toMatch(/Log out|Record a payment|Write off/);
  });

  it("an announcement for one staircase prints as a one-page notice", async () => {
    const page = await openDesk("/posts/announce");
    await fill(page, { Title: "No water on Friday", Text: "From 9:00 to 13:00." });
    await page.getByLabel("Only for one staircase or some flats").check();
    await button(page, "All in North").click();
    await button(page, "Publish").click();
    await link(page, "Print a notice").click();
    await sees(page, "For everybody in North");
    await look(page, "notice");
    const { text, pages } = await print(page, "notice", "Print");
    expect(text).toMatch(
      /Lime.*everybody in North.*No water on Friday.*From 9:00 to 13:00/s,
    );
    expect(text).not.toMatch(/Notice for the staircase|Back|Print/);
    expect(pages).toBe(1);
  });
});
