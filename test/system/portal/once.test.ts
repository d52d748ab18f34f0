/** Loses the response of every form that creates something, and checks that the thing exists once. */
import { expect, it } from "@jest/globals";
import type { Locator, Page } from "playwright-core";
import sharp from "sharp";
import { allServices, PNG } from "#harness/product";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import { button, link, sees } from "../../support/fixtures/portal-steps.ts";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, market, admin, buildingId, manager, olga, bob, pat, listing } =
  await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));

const building = `/buildings/${buildingId}`;
const create = async (person, path, body) =>
  (await market.ok(201, rest.as(person).post(path, body))).id;
const list = async (person, path) =>
  (await market.ok(200, rest.as(person).get(path))).items;
const [{ unitId }] = await list(olga, "/residencies");
const newTicket = () =>
  create(olga, "/tickets", {
    unitId,
    category: "other",
    title: "Tap",
    description: "Tap",
  });
const ticketId = await newTicket();
const postId = await create(bob, "/posts", { buildingId, title: "Hello", body: "Hello" });
const chatId = await create(olga, "/conversations", {
  buildingId,
  participantIds: [bob.id],
});
const quoteId = await create(bob, "/quotes", {
  buildingId,
  listingId: listing.id,
  description: "Windows",
});
const roomId = await create(manager, `${building}/resources`, {
  name: "Sauna",
  kind: "room",
  unit: "hour",
  openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }],
});
const billing = { ownerName: "Lime", country: "DE", currency: "EUR" };
await market.ok(200, rest.as(manager).patch(`${building}/billing`, billing));
const payer = { name: "Bakery", address: "1 Elm Street" };
const accountId = await create(manager, `${building}/payer-accounts`, payer);
await newStaff(rest, admin, "Carl", buildingId);
await rest.settled();

/**
 * Each form's user, its address, the end of its route, the field that is edited, and the button that opens it. Required
 * fields are filled in by their types.
 */
// biome-ignore format: one line for each form
const FORMS = {
  ticket: [olga, "/tickets/new", "/tickets", "title"],
  reply: [olga, `/tickets/${ticketId}`, "/comments", "body"],
  post: [olga, "/posts/new", "/posts", "title"],
  comment: [olga, `/posts/${postId}`, "/comments", "body"],
  message: [olga, `/conversations/${chatId}`, "/messages", "body"],
  "request for a quote": [olga, `/quotes/new?listingId=${listing.id}`, "/quotes", "description"],
  "phone call": [manager, `/desk/new?unit=${unitId}`, "/tickets", "title"],
  announcement: [manager, "/posts/announce", "/announcements", "title"],
  incident: [manager, "/incidents", "/incidents", "title", "Announce an incident"],
  document: [manager, "/documents", "/documents", "title", "Add a document"],
  flat: [manager, "/people", "/units", "name", "Add a flat"],
  "common area": [manager, "/buildings", "/common-areas", "name", "Add an area"],
  person: [manager, `/people/${buildingId}/${unitId}`, "/contacts", "name", "Add a person"],
  caretaker: [manager, "/people/staff", "/staff-invitations", "email", "Invite a caretaker"],
  room: [manager, "/rooms/new", "/resources", "name"],
  "fee plan": [manager, "/money/fees", "/charge-plans", "name", "Add a plan"],
  invoice: [manager, `/money/invoices/new?payer=${accountId}`, "/invoices", "text1"],
  payment: [manager, `/money/payers/${accountId}`, "/receipts", "amount", "Record a payment"],
  offer: [pat, `/quotes/${quoteId}/offer`, "/offers", "text1"],
  service: [pat, "/services/new", "/listings", "title"],
  "provider's document": [pat, "/provider", "/documents", "file", "Add a document"],
  deputy: [manager, "/people/staff", "/deputies", "to", "Name a deputy"],
  building: [admin, "/admin/buildings/new", "/buildings", "name"],
};

const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };
const UNKNOWN = "This may have been sent.";
const EDITED = "What you sent first has arrived. Your change has not been sent.";
const REPEATED = "It had already arrived, and was not sent twice.";
const inDays = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const image = (name: string, buffer = PNG) => ({ name, mimeType: "image/png", buffer });

/** Opens a view whose POST requests to `route` reach the server, and lose their responses while `isLosing` is set. */
async function open(person, path: string, route: string) {
  const page = await logIn(person, "/app/menu", PHONE);
  // The pauses before the automatic retries are skipped.
  await page.addInitScript(() => {
    const { setTimeout } = window;
    window.setTimeout = (run, ms) => setTimeout(run, [500, 2_000].includes(ms) ? 0 : ms);
  });
  const server = { isLosing: true, executed: 0 };
  await page.route(
    ({ pathname }) => pathname.startsWith("/api/") && pathname.endsWith(route),
    async (request) => {
      if (request.request().method() !== "POST") return request.continue();
      const response = await request.fetch();
      if (response.ok() && !response.headers()["idempotency-replayed"]) server.executed++;
      await (server.isLosing && response.ok()
        ? request.abort()
        : request.fulfill({ response }));
    },
  );
  await page.goto(`${rest.url}/app${path}`);
  return { page, server };
}

async function enter(field: Locator, version: number): Promise<void> {
  const { type, inputMode } = await field.evaluate(({ type, inputMode }) => ({
    type,
    inputMode,
  }));
  if (type === "file") return field.setInputFiles(image(`scan${version}.png`));
  if (type === "select-one") return void (await field.selectOption({ index: 1 }));
  const day = inDays(10 + version);
  const values = {
    email: `new${version}@example.com`,
    date: day,
    "datetime-local": `${day}T10:00`,
  };
  await field.fill(
    values[type] ??
      (/decimal|numeric/.test(inputMode) ? `${version}0` : `Text ${version}`),
  );
}

async function send(page: Page, form = page.locator("main form").last()): Promise<void> {
  const answered = page.waitForRequest(
    (request) =>
      request.method() === "POST" && !/checks|links|read|auth/.test(request.url()),
  );
  await form.locator(".form-buttons > [type=submit]").click();
  await answered;
}

async function lose(page: Page, form?: Locator): Promise<void> {
  await send(page, form);
  await sees(page, `No connection. ${UNKNOWN}`);
}

describeInChromium("a lost response", () => {
  it("a comment that is sent again says that it had arrived, and the same text is sent after it was discarded", async () => {
    const path = `/tickets/${await newTicket()}`;
    const { page, server } = await open(olga, path, "/comments");
    const field = page.locator("[name=body]");
    for (const end of [() => button(page, "Discard it").click(), () => field.clear()]) {
      await field.fill("Thanks!");
      await lose(page);
      await page.reload();
      await sees(page, UNKNOWN);
      await end();
    }
    await field.fill("Thanks!");
    await lose(page);
    await look(page, "once-unknown");
    server.isLosing = false;
    await send(page);
    await sees(page, REPEATED);
    expect(await list(olga, `${path}/comments`)).toHaveLength(3);
  });

  it.each([
    ["adds a danger is sent at once", " It smells of gas", "gas"],
    ["adds no danger is added as a comment when she asks", " It is loud", undefined],
  ])("the edit of a ticket that %s", async (_, added, kind) => {
    const { page, server } = await open(bob, "/tickets/new", "/tickets");
    await page.locator("[name=title]").fill("The boiler hums.");
    await lose(page);
    server.isLosing = false;
    await page.locator("[name=title]").fill(`The boiler hums.${added}`);
    await send(page);
    if (!kind) {
      await sees(page, "Arrived: “The boiler hums.”");
      await look(page, "once-edited");
      await button(page, "Add it as a comment").click();
    }
    await page.getByRole("log").getByText(added.trim()).waitFor();
    const ticket = await market.ok(
      200,
      rest.as(bob).get(`/tickets/${page.url().split("/").at(-1)}`),
    );
    expect([server.executed, ticket.danger?.kind]).toEqual([1, kind]);
  });

  it("a reply that adds a danger is sent at once, and one that only repeats it waits", async () => {
    const path = `/tickets/${await newTicket()}`;
    const { page, server } = await open(olga, path, "/comments");
    const field = page.locator("[name=body]");
    await field.fill("It is worse.");
    await lose(page);
    await field.fill("It is worse. It smells of gas");
    server.isLosing = false;
    await send(page);
    await page.getByRole("log").getByText("It smells of gas").waitFor();
    await page.locator(".composer [aria-disabled=false]").waitFor();
    server.isLosing = true;
    await field.fill("It still smells of gas");
    await lose(page);
    server.isLosing = false;
    await field.fill("It still smells of gas.");
    await send(page);
    await sees(page, EDITED);
    expect(server.executed).toBe(3);
  });

  it("the edit of a post is saved in the post that has arrived", async () => {
    const { page, server } = await open(bob, "/posts/new", "/posts");
    await page.locator("[name=title]").fill("Party");
    await page.locator("[name=body]").fill("On Friday");
    await lose(page);
    server.isLosing = false;
    await page.locator("[name=body]").fill("On Saturday");
    await send(page);
    await button(page, "Save my change").click();
    await page.getByRole("heading", { name: "Party" }).waitFor();
    await sees(page, "On Saturday");
    expect(server.executed).toBe(1);
  });

  it("another hour doesn't become a second booking, also after a reload", async () => {
    const { page, server } = await open(
      olga,
      `/rooms/${roomId}?day=${inDays(3)}`,
      "/bookings",
    );
    async function book(hour: string): Promise<void> {
      await page.getByRole("button", { name: hour }).click();
      await button(page, "Book").click();
    }
    await book("10:00");
    await sees(page, UNKNOWN);
    await page.reload();
    server.isLosing = false;
    await book("14:00");
    await sees(page, EDITED);
    await look(page, "once-booking");
    await button(page, "Discard my change").click();
    await page.waitForURL("**/bookings/*");
    expect(server.executed).toBe(1);
  });

  it("a change whose response is lost is read again, and shown as saved", async () => {
    const { page } = await open(bob, "/settings", "/nothing");
    await page.route("**/users/me", async (request) => {
      if (request.request().method() !== "PATCH") return request.continue();
      await request.fetch();
      await request.abort();
    });
    await page.getByLabel("Your name").fill("Bobby");
    await button(page, "Save").click();
    await sees(page, "Saved.");
  });

  it("a request that hangs ends with an unknown outcome, and a day later the form asks her to look", async () => {
    const { page } = await open(olga, `/posts/${postId}`, "/nothing");
    await page.clock.install();
    await page.reload();
    await page.route(
      "**/comments",
      (request) => request.request().method() === "POST" || request.continue(),
    );
    await page.locator("[name=body]").fill("Hanging");
    await send(page);
    await page.clock.fastForward(31_000);
    await sees(page, UNKNOWN);
    await page.clock.setSystemTime(Date.now() + 86_400_000);
    await page.reload();
    await sees(page, "Please look whether it has arrived");
  });
});

describeInChromium("a draft", () => {
  it("stays when the portal reloads for a new release at the next navigation", async () => {
    const { page } = await open(olga, "/tickets/new", "/nothing");
    await page.locator("[name=title]").fill("The lift is stuck");
    await page.route(`${rest.url}/app/`, async (request) => {
      const page = await (await request.fetch()).text();
      await request.fulfill({ body: page.replace(/main\.\w+\.js/, "main.00000000.js") });
    });
    const checked = page.waitForEvent("requestfinished", (request) =>
      request.url().endsWith("/app/"),
    );
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
    await checked;
    await Promise.all([page.waitForEvent("load"), link(page, "Back").click()]);
    await link(page, "Report a problem").click();
    expect(await page.locator("[name=title]").inputValue()).toBe("The lift is stuck");
  });

  it("of an announcement gets its chosen flats back", async () => {
    const { page } = await open(manager, "/posts/announce", "/nothing");
    await page.locator("[name=some]").check();
    await page.locator("[name=flat]").first().check();
    await page.reload();
    await page.locator("[name=flat]:checked").waitFor();
  });

  it("keeps two photos with the same name and size, and names a bad file only until it is removed", async () => {
    const path = `/tickets/${await newTicket()}`;
    const { page } = await open(olga, path, "/nothing");
    const paint = (background: string) =>
      sharp({ create: { width: 8, height: 8, channels: 3, background } })
        .png({ compressionLevel: 0 })
        .toBuffer();
    const [red, blue] = [
      image("a.png", await paint("red")),
      image("a.png", await paint("blue")),
    ];
    expect(red.buffer.length).toBe(blue.buffer.length);
    await page
      .getByLabel("Add photos")
      .setInputFiles([red, blue, red, image("bad.png", Buffer.from("no picture"))]);
    await button(page, "Remove bad.png").waitFor();
    await send(page);
    await sees(page, "Please remove it. The other 2 photos have arrived.");
    await button(page, "Remove bad.png").click();
    await page.getByText("Please remove it.").waitFor({ state: "detached" });
    expect(await list(olga, `${path}/attachments`)).toHaveLength(2);
  });
});

// These tests come last, because they change the building, and make Bob a deputy.
describeInChromium("a form whose response is lost", () => {
  it.each(Object.keys(FORMS))(
    "the %s exists once after it is sent again unchanged, after a reload and edited",
    async (name) => {
      const [person, path, route, fieldName, opener] = FORMS[name];
      const { page, server } = await open(person, path, route);
      const form = page.locator(opener ? "dialog form" : "main form", {
        has: page.locator(`[name=${fieldName}]`),
      });
      const field = form.locator(`[name=${fieldName}]`);
      async function fillIn(): Promise<void> {
        if (opener) await button(page, opener).click();
        await enter(field, 1);
        for (const required of await form.locator("[required]:visible").all())
          if (!(await required.inputValue())) await enter(required, 1);
      }
      await fillIn();
      await lose(page, form);
      await lose(page, form);
      await page.reload();
      await fillIn();
      expect(await page.getByText("It has not been sent").count()).toBe(0);
      await lose(page, form);

      server.isLosing = false;
      await enter(field, 2);
      await send(page, form);
      await sees(page, EDITED);
      if (fieldName === "body") expect(await field.inputValue()).toBe("Text 2");
      await button(
        page,
        fieldName === "body" ? "Discard it" : "Discard my change",
      ).click();
      await page.waitForFunction(() => !sessionStorage["residents.submissions"]);
      expect(server.executed).toBe(1);
    },
  );
});
