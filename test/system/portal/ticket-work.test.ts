/** Tests replies after a move-out, the files of a ticket, and what the staff see of visits. */
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { HOUR_MS } from "#backbone/basics";
import { PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  link,
  row,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { openHouse } from "../../support/ticket-histories/house.ts";

const house = await setUp(openHouse);
const { logIn } = await setUp((defer) => openBrowser(defer, house.rest.url));
await house.resetPeople();
const { call, get, list, places, post, rest } = house;
const { ann, nia, cat, cal, max, pat } = house.cast;
const inHours = (hours: number) =>
  new Date(house.clock().setUTCMinutes(0, 0, 0) + hours * HOUR_MS).toISOString();

async function report(who, title: string) {
  const { id } = await post(who, "/tickets", {
    unitId: places[who.home].id,
    category: "other",
    title,
    description: title,
  });
  return { id, path: `/tickets/${id}` };
}
async function reply(page: Page, text: string, name = "Send"): Promise<void> {
  await page.getByLabel("Your comment").fill(text);
  await button(page, name).click();
  await page.getByRole("log").getByText(text).first().waitFor();
  await page.locator(".composer [aria-disabled=false]").waitFor();
}

describeInChromium("the work on tickets", () => {
  it("the reply form says that the reporter has moved out, and asks who reads the reply once he has written", async () => {
    const { path } = await report(ann, "The tap drips");
    await house.moveOut(ann);
    await rest.settled();
    const page = await logIn(cat, `/app${path}`);
    await sees(page, /has moved out\./);
    await look(page, "former-reporter");
    await reply(page, "The key is under the mat.");
    await post(ann, `${path}/comments`, { body: "And my deposit?" });
    await sees(page, /Who should read your reply\?/);
    await page.getByLabel("Your comment").fill("You get it back.");
    await button(page, "Send").click();
    await sees(page, "Please choose who should read your reply.");
    await look(page, "former-reporter-question");
    await page.getByLabel(/Also send to/).press("Space");
    await reply(page, "You get it back.", "Send and resolve");
    expect((await list(ann, `${path}/comments`)).map(({ body }) => body)).toEqual([
      "You get it back.",
      "And my deposit?",
    ]);
  });

  it("an unreadable file is named, stops no other photo, and can be left out, and a photo can be deleted", async () => {
    const page = await logIn(nia, "/app/tickets/new");
    await page.getByLabel("What is wrong?").fill("The door sticks");
    await page.getByLabel("Add photos").setInputFiles([
      { name: "bad.jpg", mimeType: "image/jpeg", buffer: Buffer.from("No picture.") },
      { name: "door.png", mimeType: "image/png", buffer: PNG },
    ]);
    await button(page, "Send ticket").click();
    await sees(page, /“bad.jpg” is damaged/);
    await look(page, "rejected-file");
    await link(page, "Go on without photos").click();
    await reply(page, "It is the back door.");
    const [{ id }] = await list(nia, "/tickets");
    expect(await list(nia, `/tickets/${id}/attachments`)).toMatchObject([
      { name: "door.png" },
    ]);
    await look(page, "attachment");
    await button(page, "Delete").press("Enter");
    await look(page, "delete-attachment");
    await submitDialog(page);
    expect(await list(nia, `/tickets/${id}/attachments`)).toEqual([]);
  });

  it("a caretaker's start page shows that it is loading, and then lists a firm's visit", async () => {
    const { id: ticketId } = await report(nia, "The boiler hums");
    const quote = await post(max, `/buildings/${house.id}/quotes`, {
      userId: pat.id,
      title: "A repair",
      description: "Please.",
      ticketId,
    });
    await post(pat, `/quotes/${quote.id}/offers`, {
      lines: [{ text: "Oil", amount: 8000 }],
      from: inHours(20),
      to: inHours(21),
    });
    await post(max, `/quotes/${quote.id}/accept`, { offerVersion: 1, onAccount: true });
    await rest.settled();
    const page = await logIn(cal);
    const { promise: answered, resolve: answer } = Promise.withResolvers<void>();
    await page.route("**/visit", (route) => answered.then(() => route.continue()));
    await Promise.all([page.waitForRequest("**/visit"), page.reload()]);
    await page.locator("main [aria-busy=true]").waitFor();
    answer();
    await sees(page, /is coming: /);
    await link(page, /The boiler hums/).waitFor();
    await look(page, "firm-visit");
  });

  it("the export, the merge dialog and the dialog that removes a caretaker show the visits", async () => {
    for (const [title, hours] of [
      ["The early lamp", 30],
      ["The late lamp", 60],
    ]) {
      const { path } = await report(nia, title);
      await post(max, `${path}/assign`, { assigneeId: cat.id });
      await call(max, "PATCH", path, { visitAt: inHours(hours) });
    }
    const page = await logIn(max, "/app/desk", { viewport: DESK, timezoneId: "UTC" });
    const [{ visitAt }] = await list(max, "/tickets");
    expect(await download(page, "Export")).toContain(
      visitAt.slice(0, 16).replace("T", " "),
    );
    expect(await get(max, `/tickets/export?buildingId=${house.id}`)).toContain(visitAt);
    for (const title of ["The early lamp", "The late lamp"])
      await row(page, title).getByRole("checkbox").check();
    await button(page, "Merge").click();
    await sees(page, /Only one of these visits is kept/);
    await look(page, "merge-visits");
    await page.goto(`${rest.url}/app/people/staff`);
    await button(
      page.getByRole("listitem").filter({ hasText: /cat-/ }),
      "Remove",
    ).click();
    // The third is the ticket that she has resolved in the first test, which can still be reopened.
    await sees(page, /These 3 tickets will be assigned to nobody/);
    await look(page, "remove-caretaker");
  });

  it("a manager reads a removed building's tickets from the list of buildings", async () => {
    await report(nia, "The gutter leaks");
    const path = `/buildings/${house.id}`;
    const { affected } = await get(house.admin, `${path}/retirement-preview`);
    await post(house.admin, `${path}/retire`, { affected });
    await rest.settled();
    const page = await logIn(max, "/app/admin/buildings", { viewport: DESK });
    await link(page, "Its tickets").click();
    await link(page, "The gutter leaks").waitFor();
    expect(await page.locator(".desk-record").isVisible()).toBe(false);
    await link(page, "The gutter leaks").click();
    await button(page, "Print").waitFor();
    await look(page, "ticket-of-removed-building");
    expect(await page.getByLabel("Priority").isDisabled()).toBe(true);
    for (const name of ["Send", "Resolve"])
      expect(await button(page, name).count()).toBe(0);
  });
});
