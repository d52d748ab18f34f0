/** Tests everyday work in the portal: tickets, the staff's desk, the start page, posts and messages. */
import { describe, expect, it } from "@jest/globals";
import type { Locator, Page, Request } from "playwright-core";
import sharp from "sharp";
import { newId } from "#backbone/basics";
import { buildOfferLines } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { allServices } from "#harness/product";
import { waitFor } from "#harness/waits";
import { MAX_LOGO_BYTES } from "#shared/firm";
import { tickets } from "../../../services/tickets/repository.ts";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import { toggleDetails } from "../../support/fixtures/portal-steps.ts";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const {
  clock,
  world,
  rest,
  market,
  admin,
  buildingId,
  manager,
  olga,
  bob,
  pat,
  provider,
  listing,
  time,
} = await setUpMarketplace(allServices);
const { open, logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const carl = await newStaff(rest, admin, "Carl", buildingId);

const get = (person: Person, path: string): Promise<Body> =>
  market.ok(200, rest.as(person).get(path));
const create = (person: Person, path: string, body: object): Promise<Body> =>
  market.ok(201, rest.as(person).post(path, body));
const act = (person: Person, path: string, body: object): Promise<Body> =>
  market.ok(200, rest.as(person).post(path, body));
const unitId: string = (await get(manager, `/buildings/${buildingId}/units`)).items[0].id;
await create(manager, `/buildings/${buildingId}/common-areas`, { name: "Stairwell" });
const report = (person: Person, title: string, more: object = {}): Promise<Body> =>
  create(person, "/tickets", {
    unitId,
    category: "heating",
    title,
    description: "Since Monday, in the bathroom.",
    ...more,
  });

const MARKUP = `<img src=x onerror="alert(1)"><b>bold</b>`;
/** Creates a JPEG filled with noise, so that the file is as large as a real photo. */
const photo = async (name: string, width: number) => ({
  name,
  mimeType: "image/jpeg",
  buffer: await sharp({
    create: {
      width,
      height: width * 0.75,
      channels: 3,
      background: "#468",
      noise: { type: "gaussian", mean: 128, sigma: 30 },
    },
  })
    .jpeg({ quality: 95 })
    .toBuffer(),
});

const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });
const link = (page: Page, name: string | RegExp): Locator =>
  page.getByRole("main").getByRole("link", { name });
const heading = (page: Page, name: string): Promise<void> =>
  page.getByRole("heading", { name, level: 1 }).waitFor();
const sees = (page: Page, text: string | RegExp): Promise<void> =>
  page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
async function press(target: Locator): Promise<void> {
  await tabTo(target);
  await target.page().keyboard.press("Enter");
}
async function confirm(page: Page, name: string): Promise<void> {
  await button(page.getByRole("dialog"), name).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
}
/** Lets matching POST requests reach the server, but drops their responses. */
const dropResponses = (page: Page, pattern: string) =>
  page.route(pattern, async (route) => {
    if (route.request().method() !== "POST") return route.continue();
    await route.fetch();
    await route.abort();
  });
const apiPath = (request: Request): string[] => {
  const { pathname } = new URL(request.url());
  return pathname.startsWith("/api/v1") ? [pathname.slice("/api/v1".length)] : [];
};

describeInChromium("everyday work in the portal", () => {
  describe("a resident", () => {
    it("a resident gets from the invitation to a reported leak with a photo in 10 taps", async () => {
      const email = "ida@example.com";
      await create(manager, `/units/${unitId}/contacts`, {
        email,
        name: "Ida",
        invite: true,
      });
      const mails = async () => (await get(admin, `/ops/deliveries?to=${email}`)).items;
      await waitFor(async () => (await mails()).length > 0, {
        message: "the invitation",
      });
      const mailed = new URL(
        (await mails())[0].text
          .split(/\s/)
          .find((word: string) => word.includes("#token=")),
      );
      const page = await open(mailed.pathname + mailed.hash, {
        hasTouch: true,
        isMobile: true,
      });
      await page.evaluate(
        "taps = 0; addEventListener('pointerdown', () => taps++, true)",
      );
      await page.getByLabel("New password").tap();
      await page.keyboard.insertText("a long password of Ida");
      await page.locator("[type=submit]").tap();
      await link(page, "Report a problem").tap();
      await page.getByLabel("What is wrong?").tap();
      await page.keyboard.insertText("Burst pipe, water is flooding the kitchen");
      // Waits for the advice first, because it scrolls the form. A tap that missed its target would be repeated and
      // counted twice.
      await page.getByText("Stay out of flooded rooms").waitFor();
      await page.getByText("Water", { exact: true }).tap();
      const [camera] = await Promise.all([
        page.waitForEvent("filechooser"),
        page.getByText("Take a photo").tap(),
      ]);
      expect(await camera.element().getAttribute("capture")).toBe("environment");
      const large = await photo("leak.jpg", 2_800);
      await camera.setFiles(large);
      await page.getByRole("img", { name: "leak.jpg" }).waitFor();
      await look(page, "report");

      const slow = Promise.withResolvers<void>();
      await page.route("**/attachments", (route) =>
        slow.promise.then(() => route.continue()),
      );
      await button(page, "Send ticket").tap();
      await page.getByRole("alert").getByText("Stay out of flooded rooms").waitFor();
      await page.getByRole("progressbar", { name: "Sending photo 1 of 1" }).waitFor();
      await look(page, "report-sending");
      slow.resolve();
      await heading(page, "Burst pipe");
      await page.getByRole("img", { name: /^Photo from .+, \d/ }).waitFor();
      await page.getByRole("alert").getByText("Stay out of flooded rooms").waitFor();

      const outside = ["the link in the mail", "the shutter", "keeping the photo"];
      expect(Number(await page.evaluate("taps")) + outside.length).toBe(10);
      const [ticket] = (await get(manager, "/tickets?text=burst")).items;
      expect(ticket).toMatchObject({
        reporterName: "Ida",
        unitName: "A1",
        category: "plumbing",
        priority: "urgent",
      });
      const [sent] = (await get(manager, `/tickets/${ticket.id}/attachments`)).items;
      expect(sent.bytes).toBeLessThan(large.buffer.length);
      await look(page, "ticket-danger");
    });

    it("a double click, a lost connection or a lost response creates no duplicate and loses no text", async () => {
      const page = await logIn(bob, "/app/tickets/new");
      const title = page.getByLabel("What is wrong?");
      const noConnection = page.getByRole("alert").getByText("No connection");
      await title.fill("The bell is silent");
      await page.context().setOffline(true);
      await button(page, "Send ticket").click();
      await noConnection.waitFor();
      await page.context().setOffline(false);
      await dropResponses(page, "**/api/v1/tickets");
      await page.reload();
      expect(await title.inputValue()).toBe("The bell is silent");
      await button(page, "Send ticket").dblclick();
      await noConnection.waitFor();
      await page.unrouteAll();
      await page.reload();
      await page
        .getByLabel("Add photos")
        .setInputFiles([await photo("a.jpg", 80), await photo("b.jpg", 120)]);
      await dropResponses(page, "**/attachments");
      await button(page, "Send ticket").click();
      await noConnection.waitFor();
      await page.unrouteAll();
      await button(page, "Send photos").click();
      await heading(page, "The bell is silent");
      await page.getByLabel("Your comment").fill("Also at the back door.");
      await button(page, "Send").dblclick();
      await page.getByRole("log").getByText("Also at the back door.").waitFor();

      const { items } = await get(bob, "/tickets");
      expect(items).toHaveLength(1);
      expect((await get(bob, `/tickets/${items[0].id}/attachments`)).items).toHaveLength(
        2,
      );
      expect((await get(bob, `/tickets/${items[0].id}/comments`)).items).toHaveLength(1);
      expect(await page.getByLabel("Your comment").inputValue()).toBe("");
    });

    it("a resident follows a ticket live, and reopens and rates it by keyboard; HTML is shown as text", async () => {
      const { id } = await report(olga, `Cold radiator ${MARKUP}`, {
        description: MARKUP,
      });
      const page = await logIn(olga, "/app/tickets");
      await link(page, "Cold radiator").waitFor();
      await look(page, "tickets");
      await press(link(page, "Cold radiator"));
      await heading(page, MARKUP);
      await page.getByLabel("Your comment").fill("Half a thought");
      await act(manager, `/tickets/${id}/assign`, { assigneeId: carl.id });
      await sees(page, "Carl is dealing with it.");
      await create(carl, `/tickets/${id}/comments`, {
        body: "The valve is cheap.",
        visibility: "internal",
      });
      await create(carl, `/tickets/${id}/comments`, {
        body: `I will call a plumber. ${MARKUP}`,
      });
      await sees(page, `I will call a plumber. ${MARKUP}`);
      expect(await page.locator("main b, main img").count()).toBe(0);
      expect(await page.getByText("The valve is cheap.").count()).toBe(0);
      expect(await page.getByLabel("Your comment").inputValue()).toBe("Half a thought");

      const quote = await market.ok(
        201,
        market.request(manager, listing, { ticketId: id }),
      );
      await act(pat, `/quotes/${quote.id}/offers`, {
        lines: buildOfferLines(1_000),
        ...time(),
      });
      await market.ok(200, market.accept(manager, quote));
      await market.paid(manager, { quoteId: quote.id });
      await press(button(page, /Visit: /));
      await sees(page, `${provider.name} is coming:`);
      await look(page, "ticket-visit");
      await toggleDetails(page);

      const resolve = () =>
        act(carl, `/tickets/${id}/transitions`, {
          to: "resolved",
          resolution: "New valve.",
        });
      await resolve();
      await sees(page, "New valve.");
      await look(page, "ticket-resolved");
      await press(button(page, "It is not fixed"));
      await page.getByLabel("Your comment").fill("Still cold.");
      await press(button(page, "Send"));
      await page.getByRole("log").getByText("Reopened").waitFor();
      await act(carl, `/tickets/${id}/transitions`, { to: "in_progress" });
      await resolve();
      await press(button(page, "Yes, it is fixed"));
      await press(button(page, "4 of 5 stars"));
      await sees(page, "Rated 4 of 5 stars");
      expect(await get(olga, `/tickets/${id}`)).toMatchObject({
        status: "closed",
        rating: 4,
      });
    });

    it("the start page loads with 6 API calls and at most 150 KB, and a notification links to its ticket", async () => {
      await create(manager, "/posts", {
        kind: "announcement",
        title: "Water is off on Tuesday",
        body: "From 9 to 12.",
      });
      const { id } = await report(olga, "The window does not close");
      await market.offered(olga, pat, listing, time());
      // Waits out the time in which the announcement can be withdrawn. Otherwise its delayed notification would make
      // the page reload its data.
      await clock.advance(20_000);
      await rest.settled();
      const before = await logIn(olga, "/app/menu");
      const storageState = await before.context().storageState();
      await before.close();
      // Opens a new browser profile that is logged in but has an empty cache.
      const page = await open("/app/assets/icon.svg", { storageState });
      const requests: Request[] = [];
      page.on("request", (request) => requests.push(request));
      const streaming = page.waitForResponse("**/api/v1/stream");
      await page.goto(`${rest.url}/app/`);
      await sees(page, "Water is off on Tuesday");
      const stream = (await streaming).request();
      const sizes = await Promise.all(
        requests
          .filter((request) => request !== stream)
          .map((request) => request.sizes()),
      );
      const bytes = sizes.reduce(
        (sum, size) => sum + size.responseHeadersSize + size.responseBodySize,
        0,
      );
      expect(requests.flatMap(apiPath).sort()).toEqual([
        "/auth/refresh",
        "/buildings",
        "/start",
        "/stream",
        "/unread",
        "/users/me",
      ]);
      expect(bytes).toBeGreaterThan(50_000);
      expect(bytes).toBeLessThanOrEqual(150_000 - MAX_LOGO_BYTES);
      await sees(page, "The window does not close");
      await sees(page, "Answer the offer");
      await look(page, "start-resident");

      const unread = async () => (await get(olga, "/unread")).notifications;
      const unreadBefore = await unread();
      await page
        .getByRole("banner")
        .getByRole("link", { name: `Notifications ${unreadBefore} unread` })
        .click();
      await link(page, "The window does not close").waitFor();
      await look(page, "notifications");
      await link(page, "The window does not close").click();
      await page.waitForURL(`**/app/tickets/${id}`);
      await waitFor(async () => (await unread()) < unreadBefore, {
        message: "the ticket's notifications to be read",
      });
      await page.goBack();
      await button(page, "Mark all as read").click();
      await button(page, "Mark all as read").waitFor({ state: "detached" });
      expect(await unread()).toBe(0);
    });
  });

  describe("the start page", () => {
    it("a user without a building sees links to join and to offer services, and can accept an offered flat", async () => {
      const nina = await rest.newPerson(admin, "Nina");
      await create(manager, `/units/${unitId}/contacts`, { email: nina.email });
      const page = await logIn(nina);
      expect(await link(page, "Join your building").getAttribute("href")).toBe(
        "/app/join",
      );
      expect(await link(page, "Offer your services").getAttribute("href")).toBe(
        "/app/provider",
      );
      await look(page, "start-newcomer");
      await button(page, "This is my flat").click();
      await link(page, "Report a problem").waitFor();
    });

    it("a provider sees links to open requests and jobs", async () => {
      await market.ok(201, market.request(bob, listing));
      const page = await logIn(pat);
      expect(await link(page, "Requests to answer").getAttribute("href")).toBe(
        "/app/quotes",
      );
      expect(await link(page, "Jobs to do").getAttribute("href")).toBe("/app/jobs");
      await look(page, "start-provider");
    });
  });

  describe("the staff's ticket list", () => {
    it("a manager filters, assigns and resolves an urgent ticket, and records a ticket for a caller", async () => {
      const { id } = await report(bob, "No heating at all", { priority: "urgent" });
      await create(await rest.newPerson(admin, "Tom"), "/residencies", { unitId });
      const page = await logIn(manager, "/app/", { viewport: DESK });
      await link(page, "People who ask to join").waitFor();
      await look(page, "start-manager");
      await press(link(page, "Urgent tickets"));
      await link(page, "No heating at all").waitFor();
      expect(await page.getByLabel("Priority").inputValue()).toBe("urgent");
      await page.getByLabel("Kind of problem").selectOption("Heating");
      await page.reload();
      await link(page, "No heating at all").waitFor();
      expect(await page.locator("tbody tr").count()).toBe(1);
      await press(link(page, "No heating at all"));

      expect(await link(page, "Hand to a provider").getAttribute("href")).toBe(
        `/app/b/${buildingId}/quotes/new?ticketId=${id}`,
      );
      await page.getByLabel("Assigned to").selectOption("Carl");
      await sees(page, "Carl is dealing with it.");
      await page.getByLabel("Priority").selectOption("High");
      await page.getByLabel("Your comment").fill("The boiler is under warranty.");
      await page.getByLabel("Internal note").check();
      await button(page, "Send").click();
      await page.getByRole("log").getByText("Internal note").waitFor();
      await press(button(page, "Start work"));
      await sees(page, "Work has started");
      await sees(page, "Priority: High");
      await look(page, "desk-ticket");
      await button(page, "Mark as resolved").click();
      await page.getByLabel("What was done").fill("Restarted the boiler.");
      await confirm(page, "Mark as resolved");
      expect(await get(bob, `/tickets/${id}`)).toMatchObject({
        status: "resolved",
        assigneeName: "Carl",
        priority: "high",
      });
      expect((await get(bob, `/tickets/${id}/comments`)).items).toEqual([]);
      await link(page, "Back").click();
      await sees(page, "No ticket fits these filters.");

      await link(page, "Record a ticket").click();
      await page.getByLabel("Where", { exact: true }).selectOption("A1");
      await page.getByLabel("Reported by").waitFor();
      await page.getByLabel("Caller's name").fill("Mrs Brandt");
      await page.getByLabel("Caller's phone").fill("030 1234567");
      await page.getByLabel("What is wrong?").fill("The letter box is stuck");
      expect(await page.getByLabel("Priority").count()).toBe(0);
      await page.getByLabel("It can't wait", { exact: true }).check();
      await look(page, "desk-record");
      await button(page, "Record a ticket").click();
      await link(page, "030 1234567").waitFor();
      expect(await page.getByLabel("Priority").inputValue()).toBe("high");
      await button(page, "Defer").click();
      await page.getByLabel("Until").fill("2999-01-10");
      await confirm(page, "Defer");
      await sees(page, "Deferred until 10 Jan 2999.");
      await page.goto(`${rest.url}/app/desk`);
      await page.getByRole("searchbox").fill("letter");
      await page.keyboard.press("Enter");
      await link(page, "The letter box is stuck").waitFor();
      await page.goto(`${rest.url}/app/desk?status=all`);
      await link(page, "No heating at all").waitFor();
      await look(page, "desk");
    });

    it("the ticket list makes the same requests and shows 25 rows, whether there are 100 tickets or 10,000", async () => {
      const house = await rest.newBuilding(admin, "Tower");
      const first = await report(house.manager, "Tap", { unitId: house.unitId });
      const stored = tickets(world.client.db(`${world.env.DB_PREFIX}_tickets`));
      const doc = await stored.findOne({ _id: first.id });
      if (!doc) throw new Error("The ticket is not stored.");
      const page = await logIn(house.manager, "/app/menu", { viewport: DESK });
      let count = 1;
      async function openWith(total: number) {
        await stored.insertMany(
          Array.from(
            { length: total - count },
            () =>
              ({ ...doc, _id: newId(), number: ++count, title: `Tap ${count}` }) as never,
          ),
        );
        await rest.settled();
        const requestedUrls = new Set<string>();
        page.on(
          "request",
          (request) =>
            request.url().includes("/api/v1/tickets?") &&
            requestedUrls.add(request.url()),
        );
        await page.goto(`${rest.url}/app/desk`);
        await link(page, "Next page").waitFor();
        const isDangers = (url: string) => Number(url.includes("danger=true"));
        return {
          asked: [...requestedUrls].sort().sort((a, b) => isDangers(a) - isDangers(b)),
          rows: await page.locator("tbody tr").count(),
        };
      }
      const few = await openWith(100);
      expect(few).toEqual({
        asked: [
          expect.stringMatching(/danger=false.*limit=25/),
          expect.stringContaining("danger=true"),
          expect.stringContaining("danger=true"),
        ],
        rows: 25,
      });
      expect(await openWith(10_000)).toEqual(few);
      await sees(page, "10,000 tickets");
      await link(page, "Next page").click();
      await link(page, "Tap 9975").waitFor();
      await page.reload();
      await link(page, "Tap 9951").waitFor();
      await link(page, "First page").click();
      await link(page, "Tap 10000").waitFor();
    });
  });

  describe("posts and messages", () => {
    it("residents write, edit, comment on and report posts; the manager announces and moderates", async () => {
      const author = await logIn(bob, "/app/posts");
      await press(link(author, "Write a post"));
      await author.getByLabel("Title").fill("A bike for sale");
      await author.getByLabel("Text").fill(`Hardly used. ${MARKUP}`);
      await author.getByLabel("Add photos").setInputFiles(await photo("bike.jpg", 400));
      await look(author, "post-write");
      await button(author, "Publish").dblclick();
      await heading(author, "A bike for sale");
      await author.getByRole("img", { name: "Photo from Bob" }).waitFor();
      await sees(author, MARKUP);
      await button(author, "Edit").click();
      await author.getByLabel("Title").fill("A red bike for sale");
      await confirm(author, "Save");
      await heading(author, "A red bike for sale");

      const reader = await logIn(olga, "/app/posts");
      await link(reader, "A red bike for sale").click();
      await reader.getByLabel("Your comment").fill("How much is it?");
      await press(button(reader, "Send"));
      const comment = reader.getByRole("article");
      await button(comment, "Edit").click();
      await reader.getByLabel("Text").fill("How much is the bell?");
      await confirm(reader, "Save");
      await comment.getByText("edited").waitFor();
      await look(reader, "post");
      await button(comment, "Delete").click();
      await confirm(reader, "Delete");
      await sees(reader, "This was deleted.");
      await button(reader, "Report").click();
      await reader.getByLabel("What is wrong with it?").selectOption("spam");
      await reader
        .getByRole("dialog")
        .locator("[name=note]")
        .fill("The third advert this week.");
      await confirm(reader, "Report");

      const office = await logIn(manager, "/app/posts", { viewport: DESK });
      await link(office, /^Announce$/).click();
      await office.getByLabel("Title").fill("The lift is serviced on Friday");
      await office.getByLabel("Text").fill("Please take the stairs between 8 and 11.");
      await office.getByLabel("Pin to the top").check();
      await look(office, "announce");
      await button(office, "Publish").click();
      await button(office, "Unpin").waitFor();
      await link(office, "Back").click();
      await office.getByRole("article").first().getByText("Pinned").waitFor();
      await office.getByRole("article").locator("img[src*=shared-files]").waitFor();
      await look(office, "posts");
      await office.goto(`${rest.url}/app/`);
      await link(office, "Reported texts").click();
      await sees(office, "Spam or advertising");
      await sees(office, "The third advert this week.");
      await button(office, "Stop from writing").click();
      await office.getByLabel("Until").fill(time().from.slice(0, 10));
      await office.getByLabel("Reason").fill("No advertising, please.");
      await confirm(office, "Stop from writing");
      await look(office, "moderation");
      await button(office, "Hide").click();
      await confirm(office, "Hide");
      await sees(office, "There is nothing to check.");
      await button(office, "Lift").click();
      await button(office, "Lift").waitFor({ state: "detached" });
      await sees(author, "The management has hidden this");
      await button(author, "Delete").first().click();
      await confirm(author, "Delete");
      await heading(author, "Posts");
      expect(
        (await get(olga, "/posts?kind=post")).items.map(({ status }: Body) => status),
      ).not.toContain("visible");
    });

    it("a resident messages a caretaker, gets the answer live, and can block him", async () => {
      const [resident, caretaker] = [
        await logIn(olga, "/app/conversations"),
        await logIn(carl, "/app/conversations"),
      ];
      await press(link(resident, "New message"));
      await resident.locator("h2:text('Providers') + ul").getByText("Pat").waitFor();
      expect(await button(resident, "Write to Pat").count()).toBe(1);
      await resident.getByRole("searchbox").fill("bo");
      await button(resident, "Write to Bob").waitFor();
      await look(resident, "conversation-new");
      await button(resident, "Write to Carl").click();
      await resident
        .getByLabel("Your message")
        .fill(`May I have a second key? ${MARKUP}`);
      await press(button(resident, "Send"));

      const badge = caretaker.getByRole("link", { name: "Messages 1 unread" });
      await badge.waitFor();
      await sees(caretaker, "1 new");
      await sees(caretaker, "May I have a second key?");
      await look(caretaker, "conversations");
      await link(caretaker, "Olga").click();
      await sees(caretaker, MARKUP);
      await badge.waitFor({ state: "detached" });
      await caretaker.getByLabel("Your message").fill("Yes, come by tomorrow.");
      await button(caretaker, "Send").click();
      await resident.getByRole("log").getByText("Yes, come by tomorrow.").waitFor();
      await look(resident, "conversation");
      await button(resident, "Block").click();
      await confirm(resident, "Block");
      await caretaker.getByLabel("Your message").fill("Or today.");
      await button(caretaker, "Send").click();
      await caretaker.getByRole("alert").getByText("can't exchange messages").waitFor();
      expect(await caretaker.getByLabel("Your message").inputValue()).toBe("Or today.");
    });
  });

  it("the ticket list and the start page fit the screen in German and Ukrainian", async () => {
    const { id } = await report(bob, "Die Heizung gluckert");
    await market.ok(200, rest.as(carl).patch("/users/me", { locale: "de" }));
    await market.ok(200, rest.as(bob).patch("/users/me", { locale: "uk" }));
    const caretaker = await logIn(carl, "/app/desk");
    await link(caretaker, "Die Heizung gluckert").waitFor();
    await look(caretaker, "desk-de");
    await link(caretaker, "Die Heizung gluckert").click();
    await toggleDetails(caretaker);
    await button(caretaker, "Arbeit beginnen").click();
    await sees(caretaker, "Carl kümmert sich darum.");
    await look(caretaker, "desk-ticket-de");
    const resident = await logIn(bob);
    await sees(resident, "У роботі");
    await look(resident, "start-uk");
    expect((await get(bob, `/tickets/${id}`)).assigneeId).toBe(carl.id);
  });
});
