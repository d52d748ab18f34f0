/** Tests what the portal's shared components do for people who use a keyboard, a screen reader or a contrast theme. */
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import { PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  link,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const { rest, admin, manager, buildingId, unitId, logIn } = await setUpPortal();
const [ann, greta] = [
  await rest.newPerson(admin, "Ann"),
  await rest.newPerson(admin, "Greta"),
];
for (const person of [ann, greta]) await rest.moveIn(person, manager, unitId);
await rest.ok(200, rest.as(greta).patch("/users/me", { locale: "de" }));
for (const name of ["Carl", "Dora"]) await newStaff(rest, admin, name, buildingId);

async function openTicket() {
  const ticket = { unitId, category: "other", title: "A tap", description: "It drips." };
  const path = `/tickets/${(await rest.ok(201, rest.as(ann).post("/tickets", ticket))).body.id}`;
  return { path, page: await logIn(manager, `/app${path}`, { viewport: DESK }) };
}
const hears = (page: Page, text: string) =>
  page.getByRole("status").getByText(text).waitFor();
async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

describeInChromium("the portal's accessibility", () => {
  it("a list saves after arrow keys only on Enter or when it is left, and at once after a click", async () => {
    const { path, page } = await openTicket();
    const assignments: string[] = [];
    page.on(
      "request",
      (request) =>
        request.url().endsWith("/assign") && assignments.push(request.postData()),
    );
    const list = page.getByLabel("Assigned to");
    await list.getByRole("option", { name: "Dora" }).waitFor({ state: "attached" });
    const names = await list.getByRole("option").allTextContents();
    const expectAssigned = async (index: number, count: number) => {
      await sees(page, `${names[index]} is dealing with it`);
      expect(assignments).toHaveLength(count);
    };
    await list.focus();
    await press(page, "ArrowDown", "Escape", "ArrowDown", "ArrowDown", "Enter");
    await expectAssigned(2, 1);
    await hears(page, "Saved.");
    await press(page, "ArrowDown", "ArrowUp", "ArrowUp", "Tab");
    await expectAssigned(1, 2);
    await list.selectOption({ index: 3 });
    await expectAssigned(3, 3);
    expect((await rest.as(manager).get(path)).body.assigneeName).toBe(names[3]);
  });

  it('"Internal note" follows the reply field, Enter on it sends nothing, and a vanished button passes the focus on', async () => {
    const { path, page } = await openTicket();
    await page.getByLabel("Your comment").fill("Order a seal.");
    await press(page, "Tab", "Enter", "Space", "Tab", "Enter");
    await hears(page, "Sent.");
    expect((await rest.as(manager).get(`${path}/comments`)).body.items).toMatchObject([
      { visibility: "internal" },
    ]);
    await button(page, "Start work").press("Enter");
    await page.locator(".steps button:focus", { hasText: "resolved" }).waitFor();
    await press(page, "Enter");
    await submitDialog(page, { "What was done": "A new seal." });
    await page.locator(".conversation-details :focus").waitFor();
  });

  it("a post's photo has its author's description, also after a reload of the draft, and the post has its language", async () => {
    const author = await logIn(ann, "/app/posts/new");
    await fill(author, {
      Title: "Ladder to lend",
      Text: "This is the ladder that you can have.",
    });
    await author
      .getByLabel("Add photos")
      .setInputFiles({ name: "IMG_1.png", mimeType: "image/png", buffer: PNG });
    await hears(author, "1 photo added.");
    await author.getByLabel("What the photo shows").fill("A red ladder & a bucket");
    await look(author, "describe-photo");
    await author.reload();
    await author.getByLabel("What the photo shows").waitFor();
    await button(author, "Publish").click();
    await author.getByAltText("A red ladder & a bucket").waitFor();
    await author.getByLabel("Your comment").fill("It is gone.");
    await button(author, "Send").click();
    await hears(author, "Sent.");

    await rest.settled();
    const reader = await logIn(greta, "/app/search?q=ladder");
    await hears(reader, "Treffer");
    await link(reader, "Ladder to lend").click();
    await reader.locator("html[lang=de] h1[lang=en]").waitFor();
    await reader.locator(".prose[lang=en]", { hasText: "This is the ladder" }).waitFor();
  });

  it("a field that the browser or the server rejects is marked, and explained in the user's language", async () => {
    const page = await logIn(greta, "/app/settings");
    const [name, phone] = [
      page.locator("[name=displayName]"),
      page.locator("[name=phone]"),
    ];
    await name.fill("");
    await phone.fill("0171 12");
    await button(page, "Speichern").click();
    await sees(page, "Bitte füllen Sie dieses Feld aus.");
    await page.locator("[name=displayName][aria-invalid=true]:focus").fill("Greta");
    await button(page, "Speichern").click();
    await sees(page, "die ganze Nummer mit Ländervorwahl");
    await page.locator("[name=phone][aria-invalid=true]:focus").waitFor();
    expect(await name.getAttribute("aria-invalid")).toBeNull();
    expect(await page.locator("main").textContent()).not.toContain("E.164");
    await look(page, "rejected-field");
  });

  it("each view of the menu and each of its tabs has a title of its own", async () => {
    const page = await logIn(manager, "/app/", { viewport: DESK });
    const listLinks = (selector: string) =>
      page
        .locator(selector)
        .evaluateAll((links) => links.map((anchor) => anchor.getAttribute("href")));
    const addresses = new Set(await listLinks(".menu a"));
    const addressesByTitle = new Map<string, string[]>();
    for (const address of addresses) {
      await page.goto(rest.url + address);
      await page.waitForFunction(
        () => document.title.includes("·") && !document.querySelector("[aria-busy=true]"),
      );
      for (const tab of await listLinks(".view-tabs a:not([aria-current])"))
        addresses.add(tab);
      const title = await page.title();
      addressesByTitle.set(title, [...(addressesByTitle.get(title) ?? []), address]);
    }
    expect([...addressesByTitle.keys()]).toContain("Fees · Money · Residents");
    expect([...addressesByTitle].filter(([, same]) => same.length > 1)).toEqual([]);
  });

  it("a field's edge and a choice can be seen in every theme, and the tab bar's labels fit at 200 %", async () => {
    const page = await logIn(greta, "/app/tickets/new");
    const readColour = (selector: string, property: string) =>
      page
        .locator(selector)
        .first()
        .evaluate((element, name) => getComputedStyle(element)[name], property);
    const toLuminance = (colour: string): number =>
      [0.2126, 0.7152, 0.0722].reduce(
        (sum, weight, index) =>
          sum + weight * ((colour.match(/\d+/g)[index] / 255 + 0.055) / 1.055) ** 2.4,
        0.05,
      );
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.locator(`html[data-bs-theme=${colorScheme}]`).waitFor();
      const edge = toLuminance(await readColour("[name=title]", "borderBottomColor"));
      const ground = toLuminance(await readColour("[name=title]", "backgroundColor"));
      expect(Math.max(edge / ground, ground / edge)).toBeGreaterThanOrEqual(3);
    }
    await page.emulateMedia({ forcedColors: "active" });
    await page.locator("label[for^=category]").first().click();
    expect(await readColour(":checked + .btn", "backgroundColor")).not.toBe(
      await readColour(".btn-check:not(:checked) + .btn", "backgroundColor"),
    );
    await page.setViewportSize({ width: 195, height: 332 });
    const overflows = await page
      .locator(".tabs, .tabs a")
      .evaluateAll((boxes) => boxes.map((box) => box.scrollWidth - box.clientWidth));
    expect(Math.max(...overflows)).toBe(0);
  });

  it("no view with wide content scrolls sideways on a phone with text at 200 %", async () => {
    const create = async (person, path, body) =>
      (await rest.ok(201, rest.as(person).post(path, body))).body;
    const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }];
    const room = {
      name: "Sauna",
      kind: "room",
      unit: "hour",
      openingHours,
      needsApproval: true,
    };
    const { id: resourceId } = await create(
      manager,
      `/buildings/${buildingId}/resources`,
      room,
    );
    const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
    await create(ann, "/bookings", {
      resourceId,
      from: `${day}T10:00`,
      to: `${day}T11:00`,
    });
    const zita = await newStaff(rest, admin, "Zita", buildingId);
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${zita.id}/roles`, { role: "manager", buildingId }),
    );
    await rest.renew(zita);
    await rest.ok(200, rest.as(zita).patch("/users/me", { locale: "de" }));
    const page = await logIn(zita, "/app/menu");
    const browser = await page.context().newCDPSession(page);
    await browser.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
    const overflows = {};
    for (const [path, content] of [
      ["join", "button[lang=uk]"],
      ["bookings", "main .badge"],
      ["rooms/week", ".week"],
      ["settings/notifications", "table"],
      ["money/invoices", "[name=find]"],
    ]) {
      await page.goto(`${rest.url}/app/${path}`);
      await page.locator(content).first().waitFor();
      const pixels = await page.evaluate(
        () => document.documentElement.scrollWidth - innerWidth,
      );
      if (pixels > 0) overflows[path] = pixels;
    }
    expect(overflows).toEqual({});
  });

  it("a search without hits is announced", async () => {
    const page = await logIn(manager, "/app/", { viewport: DESK });
    for (const [path, text] of [
      ["desk", "No ticket fits these filters."],
      ["money/invoices", "There are no such invoices."],
    ]) {
      await page.goto(`${rest.url}/app/${path}`);
      await page.getByRole("main").getByRole("searchbox").fill("zzqq");
      await press(page, "Enter");
      await hears(page, text);
    }
  });

  it("a dialog's warning is its description, and a form's fields are not", async () => {
    const page = await logIn(ann, "/app/settings");
    await page.getByRole("button", { name: /^Delete/ }).click();
    await page.getByRole("dialog").waitFor();
    const browser = await page.context().newCDPSession(page);
    const { nodes } = await browser.send("Accessibility.getFullAXTree");
    expect(nodes.find(({ role }) => role?.value === "dialog").description.value).toBe(
      (await page.locator("dialog form > p").allTextContents()).join(" "),
    );
  });

  it("a message that asks for an action stays until it is dismissed", async () => {
    const page = await logIn(await rest.newPerson(admin, "Neo"));
    const request = "Check your other devices.";
    await page.clock.install();
    await page.evaluate(
      (text) =>
        dispatchEvent(new CustomEvent("toast", { detail: { text, kind: "request" } })),
      request,
    );
    await hears(page, request);
    await page.clock.fastForward(60_000);
    await button(page.getByRole("status"), "Close").click();
    await page.getByText(request).waitFor({ state: "detached" });
  });
});
