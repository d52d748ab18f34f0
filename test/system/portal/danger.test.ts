/**
 * Tests the portal's safety advice and emergency question for texts that sound like a danger. It runs in German, and
 * without the ai service.
 */
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser, PHONE } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  link,
  row,
  sees,
  submitDialog,
  toggleDetails,
} from "../../support/fixtures/portal-steps.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["tickets", "community", "stream"] }),
);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
await rest.ok(200, rest.as(ann).patch("/users/me", { locale: "de" }));

const GAS = "Es riecht stark nach Gas";
const [YES, NO] = ["Das ist ein Notfall", "Niemand ist in Gefahr"];
const open = (path: string) => logIn(ann, path, { locale: "de" });
const submit = (page: Page) =>
  page.locator("#content .form-buttons [type=submit]").first().click();
const advice = (page: Page, text: string) =>
  page.getByRole("alert").filter({ hasText: text });
/** Returns the templates of the manager's notifications about the ticket that the page shows. */
async function listManagerNotifications(page: Page): Promise<string[]> {
  await page.waitForURL(/tickets\/[\da-f-]{36}/);
  await rest.settled();
  const { items } = (await rest.as(manager).get("/notifications?limit=100")).body;
  return items
    .filter(({ subject }) => page.url().endsWith(subject?.id))
    .map(({ template }) => template);
}

describeInChromium("tickets, posts and comments that seem to report a danger", () => {
  it('no alert is sent if the author answers "nobody is in danger", and editing the text resets that answer', async () => {
    const page = await open("/app/tickets/new");
    await page.locator("[name=title]").fill(GAS);
    await advice(page, "Gashahn").waitFor();
    await look(page, "danger-report");
    await page.getByLabel(NO).check();
    await page.locator("[name=description]").fill("In der Küche.");
    expect(await page.getByLabel(NO).isChecked()).toBe(false);
    await page.getByLabel(YES).check();
    await page.getByLabel(NO).check();
    expect(await page.getByLabel(YES).isChecked()).toBe(false);
    await page.route("**/danger-checks", (route) => route.abort());
    await page.reload();
    await page.getByRole("radio", { name: NO, checked: true }).waitFor();
    await submit(page);
    expect(await listManagerNotifications(page)).toEqual(["ticket_reported"]);
    const desk = await logIn(manager, "/app/desk");
    await desk.getByText("Sounds like “Gas”").waitFor();
    await look(desk, "danger-desk");

    // A later comment about gas alerts staff without an answer, and the alert does not wait for the photo's upload.
    await page.unrouteAll();
    await page.route("**/attachments", () => {});
    await page.locator("[name=body]").fill(GAS);
    await page
      .locator("[type=file]")
      .last()
      .setInputFiles({ name: "a.png", mimeType: "image/png", buffer: PNG });
    await advice(page, "Gashahn").waitFor();
    await look(page, "danger-comment");
    await submit(page);
    await page.getByRole("log").getByText(GAS).waitFor();
    expect(await listManagerNotifications(page)).toContain("danger_alert");
  });

  it("an emergency can be sent even while the server's check for dangers hangs", async () => {
    const page = await open("/app/tickets/new");
    await page.route("**/danger-checks", () => {});
    await page.locator("[name=title]").fill("Der Wasserhahn tropft");
    await page.getByLabel(YES).check();
    await advice(page, "112").waitFor();
    await submit(page);
    expect(await listManagerNotifications(page)).toContain("danger_alert");
    for (const body of ["Eins", "Zwei", "Drei"]) {
      await page.locator("[name=body]").fill(body);
      await page.getByLabel(YES).check();
      await submit(page);
      await page.getByRole("log").getByText(body).waitFor();
      await page.locator("#content [type=submit][aria-disabled=false]").waitFor();
    }
    expect(await advice(page, "Tageslimit").textContent()).toContain("112");
    expect(
      (await listManagerNotifications(page)).filter(
        (template) => template === "danger_alert",
      ),
    ).toHaveLength(3);
    await look(page, "danger-limit");
  });

  it("staff who record a call can also answer that nobody is in danger", async () => {
    const page = await logIn(manager, "/app/desk/new");
    await page.locator("[name=unitId]").selectOption(unitId);
    await page.locator("[name=title]").fill(GAS);
    await page.getByLabel("Nobody is in danger").check();
    await look(page, "danger-record");
    await submit(page);
    await page.getByText("Sounds like “Gas”").waitFor();
  });

  it("a post about a danger can be turned into an urgent ticket, which a later comment can make urgent again", async () => {
    const page = await open("/app/posts/new");
    await page.locator("[name=title]").fill(GAS);
    await page.locator("[name=body]").fill("Im Keller.");
    await advice(page, "Gashahn").waitFor();
    await look(page, "danger-post");
    await submit(page);
    await page.getByRole("heading", { name: GAS }).waitFor();
    await page
      .getByRole("link", { name: "An Verwaltung und Hausmeister melden" })
      .click();
    await page.getByLabel(NO).waitFor();
    await look(page, "danger-from-post");
    await submit(page);
    expect(await listManagerNotifications(page)).toContain("danger_alert");

    const path = `/tickets/${page.url().slice(-36)}`;
    await rest.as(manager).post(`${path}/false-alarm`, { message: "Nichts gefunden." });
    await advice(page, "Gashahn").waitFor({ state: "detached" });
    await page.locator("[name=body]").fill(GAS);
    await advice(page, "Gashahn").waitFor();
    await submit(page);
    await page.getByRole("log").getByText(GAS).waitFor();
    expect((await rest.as(manager).get(path)).body.danger.kind).toBe("gas");
  });

  async function report(title: string, reporter = ann) {
    const ticket = { unitId, category: "other", title, description: title };
    return `/tickets/${(await rest.ok(201, rest.as(reporter).post("/tickets", ticket))).body.id}`;
  }

  it("a reply about a danger on a resolved ticket alerts staff only if the reporter says that the problem is back", async () => {
    // Uses a new resident, because Ann has reached her daily limit of alerts.
    const eva = await rest.newPerson(admin, "Eva");
    await rest.moveIn(eva, manager, unitId);
    await rest.ok(200, rest.as(eva).patch("/users/me", { locale: "de" }));
    const path = await report(GAS, eva);
    const resolution = { to: "resolved", resolution: "Dicht.", skipStart: true };
    await rest.ok(200, rest.as(manager).post(`${path}/transitions`, resolution));
    const page = await logIn(eva, `/app${path}`, { locale: "de" });
    const countAlarms = async () =>
      (await listManagerNotifications(page)).filter((name) => name === "danger_alert")
        .length;
    await page.locator("[name=body]").fill(`${GAS}, schon wieder!`);
    await submit(page);
    await advice(page, "Bitte sagen Sie zuerst").waitFor();
    await look(page, "danger-resolved");
    expect(await countAlarms()).toBe(1);
    await page.getByRole("button", { name: "Es ist nicht behoben" }).click();
    await advice(page, "als Notfall gesendet").waitFor();
    await submit(page);
    await page.getByRole("log").getByText("schon wieder").waitFor();
    expect((await rest.as(manager).get(path)).body.status).toBe("open");
    expect(await countAlarms()).toBe(2);
  });

  it("reopening a resolved ticket raises no alarm if the author says that nobody is in danger", async () => {
    const path = await report("Der Wasserhahn tropft");
    const resolution = { to: "resolved", resolution: "Dicht.", skipStart: true };
    await rest.ok(200, rest.as(manager).post(`${path}/transitions`, resolution));
    const page = await open(`/app${path}`);
    await page.getByRole("button", { name: "Es ist nicht behoben" }).click();
    await page.keyboard.insertText(GAS);
    await page.getByLabel(NO).check();
    await submit(page);
    await page.getByRole("log").getByText("Wieder geöffnet").waitFor();
    expect((await rest.as(manager).get(path)).body).toMatchObject({
      status: "open",
      priority: "normal",
    });
  });

  it("a duplicate ticket stays merged when its reporter confirms a gas leak, so that she gets the staff's warning", async () => {
    const [main, duplicate] = [
      await report(GAS),
      await report("Seltsamer Geruch im Flur"),
    ];
    await rest.ok(
      200,
      rest.as(manager).post(`${main}/merge`, { duplicateIds: [duplicate.slice(-36)] }),
    );
    const page = await open(`/app${duplicate}`);
    await page.locator("[name=body]").fill(GAS);
    await advice(page, "als Notfall gesendet").waitFor();
    await submit(page);
    await advice(page, "Verwaltung und Hausmeister wurden alarmiert.").waitFor();
    await rest.ok(
      201,
      rest.as(manager).post(`${main}/comments`, { body: "Bitte alle raus." }),
    );
    await page.getByRole("log").getByText("Bitte alle raus.").waitFor();
  });

  it("the emergency call button does not appear where the user was about to tap a category", async () => {
    const page = await open("/app/tickets/new");
    const title = page.locator("[name=title]");
    await title.focus();
    const last = await page.locator("label[for^=category]").last().boundingBox();
    await title.pressSequentially(GAS);
    const call = await page.getByRole("link", { name: "112 anrufen" }).boundingBox();
    expect(call.y).toBeGreaterThanOrEqual(last.y + last.height);
    expect(call.y).toBeLessThan(PHONE.height / 2);
  });

  it("a danger phrase that was replaced before sending does not make the comment an emergency", async () => {
    const path = await report("Der Wasserhahn tropft");
    const page = await open(`/app${path}`);
    await page.locator("[name=body]").fill(GAS);
    await advice(page, "Gashahn").waitFor();
    await page.route("**/danger-checks", () => {});
    await page.locator("[name=body]").fill("Vielen Dank.");
    await submit(page);
    await page.getByRole("log").getByText("Vielen Dank.").waitFor();
    expect((await rest.as(manager).get(path)).body.danger).toBeNull();
  });

  it.each([
    ["is answered", { times: 1 }],
    ["gets no answer", {}],
  ])(
    "a comment about a danger makes a downgraded ticket urgent again, even if the last check of its text %s",
    async (_, limit) => {
      const path = await report(GAS);
      await rest.ok(
        200,
        rest.as(manager).post(`${path}/false-alarm`, { message: "Nichts gefunden." }),
      );
      const page = await open(`/app${path}`);
      await page.locator("[name=body]").fill(GAS);
      await advice(page, "Gashahn").waitFor();
      await page.route("**/danger-checks", () => {}, limit);
      const lost = page.waitForRequest("**/danger-checks");
      await page.locator("[name=body]").fill(`${GAS}, schon wieder`);
      await lost;
      await submit(page);
      await page.getByRole("log").getByText("schon wieder").waitFor();
      expect((await rest.as(manager).get(path)).body.priority).toBe("urgent");
    },
  );

  it("the safety advice appears below the focused field, high enough not to be covered by a phone's keyboard", async () => {
    const page = await open("/app/tickets/new");
    for (const name of ["title", "description"]) {
      const field = page.locator(`[name=${name}]`);
      await field.pressSequentially(GAS);
      await advice(page, "Gashahn").waitFor();
      const [typed, shown] = [
        await field.boundingBox(),
        await advice(page, "Gashahn").boundingBox(),
      ];
      expect(typed.y).toBeGreaterThanOrEqual(0);
      expect(shown.y).toBeGreaterThan(typed.y);
      expect(shown.y).toBeLessThan(300);
      expect(await field.inputValue()).toBe(GAS);
      expect(await page.evaluate("document.activeElement.name")).toBe(name);
    }
    const link = page.getByRole("link", { name: "112 anrufen" });
    expect(await link.getAttribute("href")).toBe("tel:112");
  });

  it.each([
    ["Der Wasserhahn tropft", "Es eilt", "high"],
    [GAS, "Es eilt, ist aber nicht gefährlich", "high"],
    ["Es riecht nach Gas", "Es eilt", "urgent"],
  ])(
    "the title “%s” with the choice “%s” gets the priority %s",
    async (title, name, priority) => {
      const page = await open("/app/tickets/new");
      const type = () => page.locator("[name=title]").fill(title);
      if (title === GAS) await type();
      await page.getByRole("radio", { name, exact: true }).check();
      if (title !== GAS) await type();
      await submit(page);
      await page.waitForURL(/tickets\/[\da-f-]{36}/);
      const { body } = await rest.as(manager).get(`/tickets/${page.url().slice(-36)}`);
      expect(body.priority).toBe(priority);
    },
  );

  it("a further comment alerts staff again only if its author marks it as an emergency", async () => {
    const ben = await rest.newPerson(admin, "Ben");
    await rest.moveIn(ben, manager, unitId);
    const ticket = { unitId, category: "other", title: "Gas", description: GAS };
    const { id } = (await rest.ok(201, rest.as(ben).post("/tickets", ticket))).body;
    const page = await logIn(ben, `/app/tickets/${id}`);
    for (const [text, alarms] of [
      ["It still smells of gas, and I am waiting at the front door.", 1],
      ["Nobody has come, and the smell of gas is much stronger now", 2],
    ]) {
      await page.locator("[name=body]").fill(text);
      await page.getByText("To be sure that the staff are alerted").waitFor();
      if (alarms > 1) await page.getByLabel("This is an emergency").check();
      await submit(page);
      await page.getByRole("log").getByText(text).waitFor();
      await page.locator("#content [type=submit][aria-disabled=false]").waitFor();
      const notices = await listManagerNotifications(page);
      expect(notices.filter((template) => template === "danger_alert")).toHaveLength(
        alarms,
      );
    }
    await toggleDetails(page);
    await page.getByRole("button", { name: "Withdraw" }).click();
    await page.getByRole("dialog").locator("[name=reason]").fill("It was the drain.");
    await page.getByRole("dialog").locator("[type=submit]").click();
    await page
      .getByRole("status")
      .filter({ hasText: "danger stays open" })
      .getByRole("button", { name: "Close" })
      .click();
    await toggleDetails(page);
    await page.getByRole("log").getByText("Asks to withdraw").waitFor();
    await look(page, "danger-withdrawn");
  });

  it("the page scrolls to the safety advice if a comment about a danger was sent before its text was checked", async () => {
    const path = await report("Der Wasserhahn tropft");
    const page = await logIn(ann, `/app${path}`, {
      viewport: { width: 1440, height: 500 },
    });
    await page.route("**/danger-checks", (route) => route.abort());
    await page.locator("[name=body]").fill(GAS);
    await submit(page);
    await advice(page, "Gashahn").waitFor();
    await page.waitForFunction(() => scrollY === 0);
  });

  it("tickets that report a danger come first in the staff's list in any sort order, and appear on their start page", async () => {
    await report("Das Licht im Flur ist aus");
    const { items } = (await rest.as(manager).get("/tickets?danger=true")).body;
    const page = await logIn(manager);
    const section = page.locator("section", { hasText: "Open dangers" });
    await section.waitFor();
    expect(await section.getByRole("link").count()).toBe(items.length);
    await look(page, "danger-start");
    for (const sort of ["-created", "priority"]) {
      await page.goto(new URL(`/app/desk?sort=${sort}`, rest.url).href);
      await page.getByText("Das Licht im Flur").first().waitFor();
      const rows = await page.locator("tbody .desk-title").allInnerTexts();
      expect(rows.map((row) => /^\s*(Gas|Possible danger) · /.test(row))).toEqual(
        rows.map((_, index) => index < items.length),
      );
    }
    await look(page, "danger-first");
  });
});

describeInChromium("dangers in messages, withdrawals and steps for many tickets", () => {
  const post = async (person, path: string, body: object) =>
    (await rest.as(person).post(path, body)).body;
  const report = (title: string, person = ann) =>
    post(person, "/tickets", { unitId, category: "other", title, description: title });
  const read = async ({ id }) => (await rest.as(manager).get(`/tickets/${id}`)).body;
  async function addResident(name: string) {
    const person = await rest.newPerson(admin, name);
    await rest.moveIn(person, manager, unitId);
    return person;
  }
  async function selectAll(query: string): Promise<Page> {
    const page = await logIn(manager, `/app/desk?${query}`, { viewport: DESK });
    await page.getByLabel("Select all").check();
    return page;
  }

  it("the advice for a private message stays until its author reports or hides it, and no notice of a ticket covers it", async () => {
    const ida = await addResident("Ida");
    const chat = await post(ida, "/conversations", {
      buildingId,
      participantIds: [ann.id],
    });
    const page = await logIn(
      ida,
      `/app/tickets/${(await report("A loose knob", ida)).id}`,
    );
    await toggleDetails(page);
    await button(page, "Withdraw ticket").click();
    await submitDialog(page, {
      Reason: "Forget the knob. It smells of gas in the kitchen.",
    });
    await sees(page, "A reported danger stays open");
    await sees(page, "The staff have been alerted.");
    await look(page, "danger-in-withdrawal");
    await page.locator("a[data-back]").click();
    await page
      .getByRole("status")
      .getByText("danger stays open")
      .waitFor({ state: "detached" });

    const openChat = () => page.goto(`${rest.url}/app/conversations/${chat.id}`);
    async function send(text: string) {
      await page.locator("[name=body]").fill(text);
      await submit(page);
      await page.getByRole("log").getByText(text).waitFor();
      await page.locator("#content [type=submit][aria-disabled=false]").waitFor();
    }
    await openChat();
    for (const text of ["It smells of gas in the cellar.", "Are you at home?"])
      await send(text);
    await page.reload();
    await button(page, "Hide this advice").waitFor();
    await look(page, "danger-message");
    await link(page, "Report it to the staff").click();
    await submit(page);
    await page.waitForURL(/tickets\/[\da-f-]{36}/);
    expect((await read({ id: page.url().slice(-36) })).description).toBe(
      "It smells of gas in the cellar.\nAre you at home?",
    );
    await openChat();
    await page.getByRole("log").getByText("Are you at home?").waitFor();
    expect(await advice(page, "112").count()).toBe(0);
    await send("Now there is a fire in the cellar.");
    await button(page, "Hide this advice").click();
    await advice(page, "112").waitFor({ state: "detached" });
  });

  it("a bulk step names a danger first, leaves it urgent, and says who has moved out", async () => {
    const tom = await addResident("Tom");
    const [gas] = [
      await report("Oven: it smells of gas"),
      await report("Oven door", tom),
    ];
    await rest.moveOut(tom);
    const page = await selectAll("text=oven");
    expect(await download(page, "Export")).toMatch(/,At once,.*,Gas\r\n/);
    await button(page, "Change priority").click();
    await sees(page, "report a danger, and stay urgent");
    await look(page, "bulk-priority");
    await submitDialog(page, { Priority: "Normal" });
    await advice(page, "press “False alarm”").waitFor();
    expect((await read(gas)).danger.kind).toBe("gas");
    await page.getByLabel("Select all").check();
    await button(page, "Change status").click();
    await page.getByRole("dialog").getByLabel("Status").selectOption("Resolved");
    await advice(page, "takes reported dangers off the desk")
      .getByText("Oven: it smells")
      .waitFor();
    await sees(page, "Tom has moved out.");
    await look(page, "bulk-status");
    await submitDialog(page, { "What was done": "A new hose." });
    expect((await read(gas)).status).toBe("resolved");
  });

  it("a merge preselects the open ticket, and asks before a resolved one resolves it", async () => {
    const [resolved, open] = [await report("Sink one"), await report("Sink two")];
    await post(manager, `/tickets/${resolved.id}/transitions`, {
      to: "resolved",
      resolution: "A new seal.",
      skipStart: true,
    });
    const page = await selectAll("text=sink&status=all");
    await button(page, "Merge").click();
    expect(await page.getByLabel("Sink two (Open").isChecked()).toBe(true);
    await page.getByLabel("Sink one (Resolved").check();
    await page.getByLabel("No, open it again").check();
    await look(page, "merge-resolved");
    await submitDialog(page);
    expect([await read(resolved), await read(open)]).toMatchObject([
      { status: "open" },
      { status: "open", mergedInto: { id: resolved.id } },
    ]);
  });

  it("a manager of two buildings selects every page, is offered the staff of both, and reads where a ticket was refused", async () => {
    const oak = await post(admin, "/buildings", {
      name: "Oak",
      address: "2 Oak Street",
      timeZone: "UTC",
      managerId: manager.id,
    });
    const otto = await rest.newPerson(admin, "Otto");
    await post(admin, `/users/${otto.id}/roles`, { role: "staff", buildingId: oak.id });
    await rest.settled();
    const area = await post(admin, `/buildings/${oak.id}/common-areas`, { name: "Hall" });
    const lamp = { category: "other", title: "Bulb", description: "Dark." };
    await report("Bulb at home");
    for (let count = 0; count < 26; count++)
      await post(admin, "/tickets", { ...lamp, unitId: area.id });
    await rest.renew(manager);
    const page = await selectAll("text=bulb&everywhere=1");
    await page
      .locator("search option", { hasText: "Otto" })
      .waitFor({ state: "attached" });
    await button(page, "Select every page (27 tickets)").waitFor();
    await look(page, "select-every-page");
    await button(page, "Select every page (27 tickets)").click();
    await sees(page, "27 selected");
    await button(page, "Assign").click();
    await submitDialog(page, { "Assigned to": "Otto (Oak)" });
    await sees(page, "26 tickets were changed.");
    await row(page, /Bulb at home \(.+\) – This person does not work/).waitFor();
    await look(page, "refused-building");
  });
});
