/** Tests a ticket's conversation between a resident and a caretaker in the portal, and the start page's links. */
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  inDialog,
  link,
  row,
  sees,
  submitDialog,
  toggleDetails,
} from "../../support/fixtures/portal-steps.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const { rest, admin, manager, buildingId, unitId, logIn } = await setUpPortal();
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
const carl = await newStaff(rest, admin, "Carl", buildingId);

async function report(title: string): Promise<string> {
  const ticket = { unitId, category: "other", title, description: title };
  return `/tickets/${(await rest.ok(201, rest.as(ann).post("/tickets", ticket))).body.id}`;
}
const read = async (path: string) => (await rest.as(manager).get(path)).body;
const waitForLogEntry = (page: Page, text: string | RegExp) =>
  page.getByRole("log").getByText(text).first().waitFor();
const readStage = (page: Page) => page.locator("[aria-current=step]").textContent();
async function reply(page: Page, text: string, name = "Send"): Promise<void> {
  await page.getByLabel("Your comment").fill(text);
  await button(page, name).click();
  await waitForLogEntry(page, text);
  await page.locator(".composer [aria-disabled=false]").waitFor();
}

describeInChromium("a ticket's conversation", () => {
  it("the resident sees live how the caretaker sets, moves and cancels a visit, and resolves the ticket", async () => {
    const path = await report("The door sticks");
    const [resident, start, caretaker] = [
      await logIn(ann, `/app${path}`),
      await logIn(ann),
      await logIn(carl, `/app${path}`),
    ];
    expect(await readStage(resident)).toBe("Received");
    await toggleDetails(caretaker);
    await button(caretaker, "Set a visit time").click();
    await caretaker.getByLabel("Day and time").fill("2001-03-02T09:00");
    await button(caretaker, "Save").click();
    await sees(caretaker, "Choose a time in the future.");
    await look(caretaker, "visit-dialog");
    await submitDialog(caretaker, { "Day and time": "2100-03-02T09:00" });
    await sees(start, /Visit: Tue,? 2 Mar, 0?9:00/);
    await inDialog(caretaker, "Change the visit", { "Day and time": "2100-03-03T14:30" });
    await waitForLogEntry(resident, /Visit: Wed,? 3 Mar, 14:30/);
    await button(caretaker, "Change the visit").click();
    await caretaker.getByLabel("Cancel the visit").check();
    await submitDialog(caretaker);
    await waitForLogEntry(resident, "Visit cancelled");
    await toggleDetails(caretaker);

    await rest.ok(200, rest.as(manager).patch(path, { priority: "low" }));
    await waitForLogEntry(caretaker, "Priority: Low");
    await reply(caretaker, "I have oiled the hinge.", "Send and resolve");
    expect(await read(path)).toMatchObject({
      status: "resolved",
      resolution: "I have oiled the hinge.",
      assigneeName: "Carl",
    });
    await waitForLogEntry(resident, "I have oiled the hinge.");
    expect(await readStage(resident)).toBe("Done");
    expect(await resident.getByRole("log").textContent()).not.toContain("Priority");
    await look(resident, "conversation-resident");
    await look(caretaker, "conversation-staff");
  });

  it("deferring a ticket cancels its visit, unless the staff choose to keep it", async () => {
    const visitAt = "2100-03-02T09:00:00.000Z";
    for (const keepsVisit of [false, true]) {
      const path = await report("The handle is loose");
      await rest.ok(200, rest.as(manager).patch(path, { visitAt }));
      const page = await logIn(manager, `/app${path}`, { viewport: DESK });
      await button(page, "Defer").click();
      if (keepsVisit) await page.getByLabel("Cancel the visit").uncheck();
      await submitDialog(page, { Until: `${new Date().getFullYear() + 1}-01-01` });
      await waitForLogEntry(page, keepsVisit ? "until" : /until.*Visit cancelled/);
      expect(await read(path)).toMatchObject({
        status: "deferred",
        visitAt: keepsVisit ? visitAt : null,
      });
      await rest.ok(200, rest.as(manager).patch(path, { visitAt: null }));
    }
  });

  it("the start page lists the earliest visit first, and a long name fits on a phone", async () => {
    const longName = "Gebäudereinigungsundhausmeisterdienstleistungsgesellschaft Nord";
    const caretaker = await newStaff(rest, admin, "Long", buildingId);
    await rest.ok(200, rest.as(caretaker).patch("/users/me", { displayName: longName }));
    await rest.settled();
    const paths = [await report("The early visit"), await report("The late visit")];
    const setVisit = (path: string, visitAt: string | null) =>
      rest.ok(200, rest.as(caretaker).patch(path, { visitAt }));
    await rest.ok(
      200,
      rest.as(manager).post(`${paths[0]}/assign`, { assigneeId: caretaker.id }),
    );
    await setVisit(paths[0], "2100-01-05T09:00:00Z");
    await setVisit(paths[1], "2100-01-08T09:00:00Z");
    const page = await logIn(ann);
    await sees(page, "The late visit");
    expect(await page.locator("main").textContent()).toMatch(/early visit.*late visit/);
    await page.getByText("The early visit").click();
    await waitForLogEntry(page, longName);
    await look(page, "conversation-long-name");
    for (const path of paths) await setVisit(path, null);
  });

  it('the staff\'s ticket list shows "Resident has replied" until staff answer with a public comment', async () => {
    const path = await report("The bell is silent");
    const desk = await logIn(manager, "/app/", { viewport: DESK });
    await reply(await logIn(ann, `/app${path}`), "When do you come?");
    await link(desk, "Residents' replies to answer").click();
    for (const isInternal of [true, false]) {
      await row(desk, "The bell is silent").getByText("Resident has replied").waitFor();
      expect(await desk.locator("tbody tr").count()).toBe(1);
      await link(desk, "The bell is silent").click();
      await desk.getByLabel("Internal note").setChecked(isInternal);
      await reply(desk, isInternal ? "Order a battery." : "Tomorrow.");
      await link(desk, "Back").click();
    }
    await sees(desk, "No ticket fits these filters.");
  });

  it("a ticket that reports a danger is listed whatever the filter, and staff can mark it as a false alarm", async () => {
    const path = await report("It smells strongly of gas");
    const desk = await logIn(carl, "/app/desk?status=resolved");
    await link(desk, "The door sticks").waitFor();
    await link(desk, "It smells strongly of gas").waitFor();
    await button(desk, "Select, export, print and more").click();
    await desk.getByLabel("Select all").check();
    await sees(desk, "1 selected");
    await look(desk, "desk-danger-apart");
    await link(desk, "It smells strongly of gas").click();
    await toggleDetails(desk);
    await button(desk, "False alarm").click();
    await look(desk, "false-alarm");
    await submitDialog(desk);
    await toggleDetails(desk);
    await waitForLogEntry(desk, "There is no danger.");
    expect(await read(path)).toMatchObject({
      status: "open",
      priority: "normal",
      danger: null,
    });
  });

  it("a long conversation shows the report and the newest entries, and earlier ones on request", async () => {
    const path = await report("The lift is slow");
    for (let number = 1; number <= 15; number++)
      await rest.ok(
        201,
        rest.as(carl).post(`${path}/comments`, { body: `News ${number}.` }),
      );
    const page = await logIn(ann, `/app${path}`);
    await waitForLogEntry(page, "News 15.");
    expect(await page.getByRole("article").count()).toBe(11);
    await button(page, "Show 5 earlier entries").click();
    await waitForLogEntry(page, "News 1.");
  });

  it("going back from a ticket restores the list's scroll position, by link and by browser button", async () => {
    for (let number = 1; number <= 22; number++) await report(`Lamp ${number}.`);
    for (const [person, list] of [
      [ann, "/app/tickets"],
      [carl, "/app/desk?text=lamp"],
    ]) {
      const page = await logIn(person, list);
      if (person === ann) await button(page, "Show more").click();
      for (const goBack of [() => link(page, "Back").click(), () => page.goBack()]) {
        const oldest = link(page, "Lamp 1.");
        await oldest.evaluate((element) => element.scrollIntoView({ block: "center" }));
        const [address, top] = [page.url(), await page.evaluate("scrollY")];
        expect(top).toBeGreaterThan(500);
        await oldest.click();
        await waitForLogEntry(page, "Lamp 1.");
        await goBack();
        await page.waitForFunction((expected) => scrollY === expected, top);
        expect(page.url()).toBe(address);
      }
    }
  });
});

describeInChromium("the start page", () => {
  it("a resident sees links for booking, calling the management and known incidents", async () => {
    await rest.ok(
      200,
      rest
        .as(manager)
        .patch(`/buildings/${buildingId}`, { contact: "Lime Ltd, +49 30 901820" }),
    );
    await rest.ok(
      201,
      rest.as(carl).post(`/buildings/${buildingId}/incidents`, {
        title: "No hot water",
        text: "Until noon.",
      }),
    );
    const page = await logIn(ann);
    expect(await link(page, "Call the management").getAttribute("href")).toBe(
      "tel:+4930901820",
    );
    expect(await link(page, "Book").getAttribute("href")).toBe("/app/rooms");
    await link(page, "Known fault: No hot water").click();
    await page.getByRole("heading", { name: "No hot water" }).waitFor();
  });

  it("a caretaker sees the tickets assigned to him, but not those that he reported", async () => {
    const path = await report("The gutter is full");
    await rest.ok(200, rest.as(manager).post(`${path}/assign`, { assigneeId: carl.id }));
    await rest.ok(
      201,
      rest.as(carl).post("/tickets", {
        unitId,
        category: "other",
        title: "Seen by Carl",
        description: "Paint.",
      }),
    );
    const page = await logIn(carl);
    await page
      .locator("section", { hasText: "Assigned to me" })
      .getByText("The gutter is full")
      .waitFor();
    expect(await page.getByText("Seen by Carl").count()).toBe(0);
    await look(page, "start-caretaker");
  });
});
