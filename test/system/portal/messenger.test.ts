/** Tests what a conversation keeps on the screen, in a ticket and in direct messages, and the news that it clears. */
import { describe, expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import { PNG } from "#harness/product";
import { waitFor } from "#harness/waits";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  link,
  row,
  sees,
  submitDialog,
  toggleDetails,
} from "../../support/fixtures/portal-steps.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["tickets", "community", "stream", "ai", "booking"] }),
);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
const carl = await newStaff(rest, admin, "Carl", buildingId);

const PHONE = { width: 390, height: 664 };
const KEYBOARD = { width: 390, height: 350 };
const LAPTOP = { width: 1366, height: 768 };
const ZOOMED = { width: 480, height: 230 };
const LARGE_TEXT = { width: 195, height: 332 };
const open = (person, path: string, viewport = PHONE) =>
  logIn(person, `/app${path}`, { viewport });
const post = async (person, path: string, body?: object) => {
  const response = await rest.as(person).post(path, body);
  expect(response.status).toBeLessThan(300);
  return response.body;
};
const report = async (title = "The tap drips") =>
  `/tickets/${(await post(ann, "/tickets", { unitId, category: "other", title, description: title })).id}`;
async function startChat(): Promise<string> {
  const { id } = await post(carl, "/conversations", {
    buildingId,
    participantIds: [ann.id],
  });
  return `/conversations/${id}`;
}
const say = (path: string, body: string, person = carl) =>
  post(person, `${path}/${path.startsWith("/tickets") ? "comments" : "messages"}`, {
    body,
  });
const field = (page: Page) => page.locator("[name=body]");
const message = (page: Page, text: string) =>
  page.getByRole("log").getByText(text).last();
const bell = (page: Page) => page.locator(".bell:visible");
const listUnread = async (person, path: string): Promise<string[]> =>
  (await rest.as(person).get("/notifications?unread=true&limit=100")).body.items
    .filter(({ subject }) => path.endsWith(subject?.id))
    .map(({ template }) => template);

/** Returns how many pixels of the element's height are on the screen, and not covered. */
const measureVisible = (element: Locator): Promise<number> =>
  element.evaluate((target) => {
    const { x, width, top, bottom } = target.getBoundingClientRect();
    let pixels = 0;
    for (let y = top; y < bottom; y++)
      if (target.contains(document.elementFromPoint(x + width / 2, y))) pixels++;
    return pixels;
  });
async function expectOnScreen(...elements: Locator[]): Promise<void> {
  for (const element of elements)
    await waitFor(
      async () =>
        (await measureVisible(element)) >= 0.9 * (await element.boundingBox()).height,
      {
        message: `${element} on the screen`,
      },
    );
}

describeInChromium("a conversation", () => {
  describe.each([
    ["a ticket", report],
    ["direct messages", startChat],
  ])("in %s", (name, start) => {
    async function startLong(): Promise<string> {
      const path = await start();
      for (let number = 1; number <= 12; number++)
        await say(path, `News ${number}.`, number % 2 ? ann : carl);
      return path;
    }

    it("the newest message and the form stay on the screen on a laptop, on a phone and above its keyboard", async () => {
      const page = await open(ann, await startLong(), LAPTOP);
      await expectOnScreen(message(page, "News 12."), field(page), bell(page));
      await page.setViewportSize(PHONE);
      await expectOnScreen(message(page, "News 12."), field(page), bell(page));
      await field(page).fill("At ten");
      await page.setViewportSize(KEYBOARD);
      await expectOnScreen(message(page, "News 12."), field(page), button(page, "Send"));
      await page.setViewportSize(LARGE_TEXT);
      const room = await field(page).evaluate(
        (box) => box.clientWidth / Number.parseFloat(getComputedStyle(box).fontSize),
      );
      expect(room).toBeGreaterThan(8);
      await look(page, `messenger-${name.at(-1)}`);
    });

    it("a message that arrives out of view leaves the text where it is, shows a sign, and stays unread", async () => {
      const path = await startLong();
      const page = await open(ann, path);
      const read = message(page, "News 3.");
      await waitFor(async () => (await listUnread(ann, path)).length === 0, {
        message: "the reading",
      });
      await read.evaluate((element) => element.scrollIntoView({ block: "start" }));
      const { y } = await read.boundingBox();
      await say(path, "I am on my way.");
      await expectOnScreen(button(page, "New message"));
      await page.getByRole("status").getByText("Carl. I am on my way.").waitFor();
      expect(Math.abs((await read.boundingBox()).y - y)).toBeLessThan(2);
      await rest.settled();
      expect(await listUnread(ann, path)).toHaveLength(1);
      await button(page, "New message").click();
      await expectOnScreen(message(page, "I am on my way."));
      await waitFor(async () => (await listUnread(ann, path)).length === 0, {
        message: "the reading",
      });
    });

    it("at a zoom of 400 %, nothing covers a long message, and the form stays in view while the user types", async () => {
      const path = await startLong();
      await say(path, "We have put in a new lamp. ".repeat(8));
      const page = await open(ann, path, ZOOMED);
      await expectOnScreen(field(page));
      await message(page, "a new lamp").evaluate((element) => element.scrollIntoView());
      await expectOnScreen(message(page, "a new lamp"));
      await field(page).focus();
      await page.evaluate("scrollBy(0, -300)");
      await expectOnScreen(field(page), button(page, "Send"));
    });
  });

  it("behind a ticket's details, a reply shows a sign, and a danger elsewhere changes the bell", async () => {
    const path = await report();
    await post(carl, `${path}/assign`, { assigneeId: carl.id });
    await rest.settled();
    await post(carl, "/notifications/read-all");
    const page = await open(carl, path);
    await message(page, "The tap drips").waitFor();
    await toggleDetails(page);
    await report("Smoke and fire in the cellar");
    await expectOnScreen(bell(page).locator(".badge"));
    await say(path, "Please do not come today.", ann);
    await button(page, "New message").click();
    await expectOnScreen(message(page, "Please do not come today."));
  });

  it("the form repeats the advice for the ticket's danger only while that advice is off the screen", async () => {
    const path = await report("It smells of gas in the hall");
    await say(path, "Go outside now.");
    const page = await open(ann, path);
    const calls = page.getByRole("link", { name: "Call 112" });
    await field(page).fill("It still smells strongly of gas");
    await sees(page, "To be sure that the staff are alerted now");
    for (const viewport of [LAPTOP, PHONE, KEYBOARD]) {
      await page.setViewportSize(viewport);
      await expectOnScreen(calls, message(page, "Go outside now."));
    }
    await page.setViewportSize(LARGE_TEXT);
    await page
      .locator(".conversation-notice")
      .evaluate((notice) => notice.scrollIntoView());
    await expectOnScreen(page.locator(".conversation-notice .advice > div").first());
    await page.setViewportSize(ZOOMED);
    await page.evaluate("scrollTo(0, 9999)");
    await calls.nth(1).waitFor();
    await page.setViewportSize(PHONE);
    await calls.nth(1).waitFor({ state: "detached" });
    await field(page).fill("Now there is smoke and fire in the cellar");
    await page.locator(".composer .alert").getByText("Fire").first().waitFor();
  });

  it("advice in the form leaves its call button, the question and Send on the screen", async () => {
    const path = await report();
    await post(carl, `${path}/transitions`, {
      to: "resolved",
      resolution: "Done.",
      skipStart: true,
    });
    const page = await open(ann, path);
    await field(page).fill("It smells of gas");
    await link(page, "Call 112").waitFor();
    await button(page, "Send").click();
    await sees(page, "Please say first whether the problem is fixed.");
    await field(page).focus();
    for (const height of [664, 500, 420, 350]) {
      await page.setViewportSize({ width: 390, height });
      await expectOnScreen(
        link(page, "Call 112"),
        button(page, "It is not fixed"),
        field(page),
        button(page, "Send"),
      );
    }
  });

  it("with large text, an answer below the advice shows a sign, and stays unread until it is in view", async () => {
    const path = await report("It smells of gas in the cellar");
    await say(path, "Do not go back in.");
    await rest.settled();
    const page = await open(ann, path, LARGE_TEXT);
    await expectOnScreen(link(page, "Call 112"), button(page, "New message"));
    await rest.settled();
    expect(await listUnread(ann, path)).not.toEqual([]);
    await button(page, "New message").click();
    await expectOnScreen(message(page, "Do not go back in."));
    await waitFor(async () => (await listUnread(ann, path)).length === 0, {
      message: "the reading",
    });
    await page.reload();
    await expectOnScreen(link(page, "Call 112"));
    await message(page, "Do not go back in.").waitFor();
    await page.waitForFunction(() => !document.querySelector("[aria-busy=true]"));
    await rest.settled();
    expect(await button(page, "New message").count()).toBe(0);
    await say(path, "We are on our way.");
    await expectOnScreen(button(page, "New message"));
  });

  it("a laptop shows a ticket's details beside the conversation, unless the browser's font size is doubled", async () => {
    const page = await open(ann, await report("It smells of gas in the hall"), LAPTOP);
    await expectOnScreen(page.locator(".conversation-details"), field(page));
    const browser = await page.context().newCDPSession(page);
    await browser.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
    await expectOnScreen(page.locator(".status-line"), link(page, "Call 112"));
    expect((await page.locator(".timeline").boundingBox()).width).toBeGreaterThan(700);
  });

  it("a group shows its size and its members, and a private chat keeps its title with large text", async () => {
    const { id } = await post(manager, "/conversations", {
      buildingId,
      participantIds: [ann.id, carl.id],
    });
    const page = await open(ann, `/conversations/${id}`);
    await expectOnScreen(page.getByText("Group of 3"), bell(page));
    await button(page, "Who is in this group").click();
    await expectOnScreen(row(page, "Carl"));
    await look(page, "group");
    await page.setViewportSize(LARGE_TEXT);
    await page.goto(`${rest.url}/app${await startChat()}`);
    await expectOnScreen(button(page, "Block"), bell(page));
    expect((await page.locator("h1").boundingBox()).width).toBeGreaterThan(90);
    expect(await page.locator(".status-line").count()).toBe(0);
  });

  it("a reply of photos alone notifies once and appears live, and photos with a text add no notification", async () => {
    const path = await report();
    await post(manager, `${path}/assign`, { assigneeId: carl.id });
    const [resident, caretaker] = [await open(ann, path), await open(carl, path)];
    for (const [text, names] of [
      ["", ["a.png", "b.png"]],
      ["And the floor.", ["c.png"]],
    ] as const) {
      await field(resident).fill(text);
      await resident
        .getByLabel("Add photos")
        .setInputFiles(
          names.map((name) => ({ name, mimeType: "image/png", buffer: PNG })),
        );
      await button(resident, "Send").click();
      await resident.locator(".composer img").first().waitFor({ state: "detached" });
      await caretaker
        .locator("[role=log] img")
        .nth(text ? 2 : 1)
        .waitFor();
    }
    await rest.settled();
    const { items } = (await rest.as(carl).get("/notifications?limit=3")).body;
    expect(items.map(({ title }) => title)).toEqual([
      expect.stringContaining("New comment"),
      expect.stringContaining("New photo"),
      expect.stringContaining("assigned"),
    ]);
    expect((await rest.as(ann).get(`${path}/comments`)).body.items).toHaveLength(1);
  });

  it("a direct message keeps its draft, and is deleted through its menu with the keyboard", async () => {
    const path = await startChat();
    await say(path, "A slip of the pen.", ann);
    const page = await open(ann, path);
    await field(page).fill("Half a thought");
    await page.reload();
    expect(await field(page).inputValue()).toBe("Half a thought");
    await page
      .getByRole("button", { name: "Actions for the message from Ann" })
      .last()
      .focus();
    for (const key of ["Enter", "Tab", "Enter"]) await page.keyboard.press(key);
    await submitDialog(page);
    await page.getByRole("status").getByText("This was deleted.").waitFor();
    await message(page, "A slip of the pen.").waitFor({ state: "detached" });
  });
});

describeInChromium("news", () => {
  it("a ticket's replies share one row and mark the ticket, until the resident reads them in a visible tab", async () => {
    const path = await report("The blind is stuck");
    await rest.settled();
    await post(ann, "/notifications/read-all");
    for (const body of ["One.", "Two.", "Three."]) await say(path, body);
    await rest.settled();
    const page = await open(ann, "/");
    await row(page, "The blind is stuck").getByText("New reply").waitFor();
    await bell(page).click();
    await row(page, "The blind is stuck").getByText("3 new").waitFor();
    expect(await row(page, "The blind is stuck").count()).toBe(1);
    await look(page, "news");
    await page.goto(`${rest.url}/app/tickets`);
    await row(page, "The blind is stuck").getByText("New reply").waitFor();
    const setHidden = (value: boolean) =>
      page.evaluate((isHidden) => {
        Object.defineProperty(document, "hidden", {
          value: isHidden,
          configurable: true,
        });
        document.dispatchEvent(new Event("visibilitychange"));
      }, value);
    await setHidden(true);
    await link(page, "The blind is stuck").click();
    await message(page, "Three.").waitFor();
    await rest.settled();
    expect(await listUnread(ann, path)).toHaveLength(3);
    await setHidden(false);
    await bell(page).locator(".badge").waitFor({ state: "detached" });
  });

  it("a danger's alert stays unread when its ticket is read, and has a row of its own until it is dismissed", async () => {
    const path = await report("A person is trapped in the lift");
    await rest.settled();
    const page = await open(manager, path, LAPTOP);
    await waitFor(async () => (await listUnread(manager, path)).length === 1, {
      message: "the reading",
    });
    expect(await listUnread(manager, path)).toEqual(["danger_alert"]);
    await bell(page).click();
    await button(row(page, "trapped in the lift"), "Mark as read").click();
    await waitFor(async () => (await listUnread(manager, path)).length === 0, {
      message: "the dismissal",
    });
    expect(await row(page, "trapped in the lift").count()).toBe(2);
  });
});

describeInChromium("the caretaker's day", () => {
  it("tomorrow's visits come first by time however late their deadlines are, and the desk sorts by visit", async () => {
    const dora = await newStaff(rest, admin, "Dora", buildingId);
    const tomorrow = new Date(Date.now() + 86_400_000).toLocaleDateString("sv", {
      timeZone: "Europe/Berlin",
    });
    const visits = {
      9: `${tomorrow}T12:00:00Z`,
      10: `${tomorrow}T09:00:00Z`,
      11: "2100-01-01T09:00:00Z",
    };
    for (let number = 1; number <= 11; number++) {
      const path = await report(`Lamp ${number}.`);
      await post(manager, `${path}/assign`, { assigneeId: dora.id });
      if (visits[number])
        await rest.ok(200, rest.as(dora).patch(path, { visitAt: visits[number] }));
    }
    const page = await open(dora, "/");
    const listLamps = async () =>
      (await page.getByRole("link", { name: /^Lamp/ }).allTextContents())
        .slice(0, 4)
        .join(" ");
    await sees(page, "Visits today and tomorrow");
    await row(page, "Lamp 1.").getByText("Due:").waitFor();
    expect(await listLamps()).toBe("Lamp 10. Lamp 9. Lamp 1. Lamp 2.");
    await look(page, "day");
    await page.setViewportSize({ width: 820, height: 1180 });
    await page.goto(`${rest.url}/app/desk?text=lamp&sort=visit&everywhere=1`);
    await row(page, "Lamp 1.").waitFor();
    expect(await listLamps()).toBe("Lamp 10. Lamp 9. Lamp 11. Lamp 1.");
    for (const width of [768, 820, 1024, 1180, 1280, 1366]) {
      await page.setViewportSize({ width, height: 800 });
      const cutOff = await page
        .locator(".table-responsive")
        .evaluate((box) => box.scrollWidth - box.clientWidth);
      expect([width, cutOff]).toEqual([width, 0]);
      expect(await page.locator("th", { hasText: "Reported by" }).isVisible()).toBe(
        width >= 1280,
      );
    }
  });

  it("with large text and a long building name, the header stays low and the start page fits", async () => {
    const name = "Wohnungseigentümergemeinschaft Friedrich-Ebert-Straße 112";
    await rest.ok(200, rest.as(admin).patch(`/buildings/${buildingId}`, { name }));
    const page = await open(carl, "/", LARGE_TEXT);
    await row(page, "trapped in the lift").waitFor();
    await expectOnScreen(bell(page));
    expect((await page.locator("header").boundingBox()).height).toBeLessThan(130);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(195);
  });
});

describeInChromium("a private message", () => {
  it("about gas gets the advice, which stays after sending and leads to a filled-in report", async () => {
    const page = await open(ann, await startChat());
    await field(page).fill("I smell gas in the cellar");
    await sees(page, "does not alert the staff");
    await button(page, "Send").click();
    await message(page, "I smell gas in the cellar").waitFor();
    await expectOnScreen(link(page, "Call 112"), link(page, "Report it to the staff"));
    await look(page, "message-danger");
    await link(page, "Report it to the staff").click();
    expect(await page.locator("[name=description]").inputValue()).toBe(
      "I smell gas in the cellar",
    );
  });

  it("may be only a photo", async () => {
    const page = await open(ann, await startChat());
    await page
      .locator("[type=file]")
      .setInputFiles({ name: "key.png", mimeType: "image/png", buffer: PNG });
    await page.locator(".composer .thumbnail").waitFor();
    await button(page, "Send").click();
    await page.getByRole("log").locator(".is-own img").waitFor();
  });

  it("can't be written to a deleted account", async () => {
    const eva = await rest.newPerson(admin, "Eva");
    await rest.moveIn(eva, manager, unitId);
    const { id } = await post(carl, "/conversations", {
      buildingId,
      participantIds: [eva.id],
    });
    await rest.ok(204, rest.as(eva).delete("/users/me"));
    await rest.settled();
    const page = await open(carl, `/conversations/${id}`);
    await sees(page, "so you cannot reply");
    expect(await field(page).count()).toBe(0);
  });
});
