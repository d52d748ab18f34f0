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

const { rest, market, till, admin, buildingId, manager, olga, bob, pat, listing, time } =
  await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));

const inDays = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const building = `/buildings/${buildingId}`;
const create = async (person, path, body) =>
  (await market.ok(201, rest.as(person).post(path, body))).id;
const list = async (person, path) =>
  (await market.ok(200, rest.as(person).get(path))).items;
const [{ unitId, id: residencyId }] = await list(olga, "/residencies");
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
const billing = {
  ownerName: "Lime",
  country: "DE",
  currency: "EUR",
  iban: "DE02120300000000202051",
};
await market.ok(200, rest.as(manager).patch(`${building}/billing`, billing));
const payer = { name: "Bakery", address: "1 Elm Street" };
const accountId = await create(manager, `${building}/payer-accounts`, payer);
const post = (person, path, body?) => market.ok(200, rest.as(person).post(path, body));
async function newInvoice(to: object): Promise<string> {
  const lines = [{ text: "Key", unitPrice: 50_000 }];
  const id = await create(manager, "/invoices", { buildingId, lines, ...to });
  return (await post(manager, `/invoices/${id}/issue`)).id;
}
const newAccount = (name: string) =>
  create(manager, `${building}/payer-accounts`, { ...payer, name });
const invoiceId = await newInvoice({ accountId: await newAccount("Butcher") });
const paidInvoiceId = await newInvoice({ payerId: olga.id });
await post(olga, `/invoices/${paidInvoiceId}/pay`);
const paymentId = await till.payFor(olga, paidInvoiceId);
const creditorId = await newAccount("Florist");
await create(manager, `/payer-accounts/${creditorId}/receipts`, {
  amount: 50_000,
  currency: "EUR",
  way: "cash",
  day: inDays(-1),
});
const job = await market.booked(olga, pat, listing, time());
await market.completed(olga, pat, job.id);
const offeredQuote = await market.offered(olga, pat, listing, time());
await post(manager, `${building}/import`, {
  rows: [{ unit: "B1", name: "Ann Oak", relation: "owner" }],
});
await rest.settled();
const planId = await create(manager, `${building}/charge-plans`, {
  name: "Fee",
  basis: "unit",
  amount: 10_000,
  interval: "month",
  from: `${inDays(0).slice(0, 7)}-01`,
});
const { id: documentId } = await market.ok(
  201,
  rest
    .as(manager)
    .call("POST", `${building}/documents?title=Rules&kind=other&name=a.png`, PNG),
);
await newStaff(rest, admin, "Carl", buildingId);
await rest.settled();

/**
 * Each form's user, its address, the end of its route, the field that is edited, the button that opens it, and the
 * values that some other fields need. The remaining required fields are filled in by their types.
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
  "invoice's new payer": [manager, "/money/invoices/new", "/payer-accounts", "name", undefined, { payer: { label: "Somebody else …" } }],
  payment: [manager, `/money/payers/${accountId}`, "/receipts", "amount", "Record a payment"],
  "payment of an invoice": [manager, `/invoices/${invoiceId}`, "/receipts", "amount", "Record a payment"],
  "credit note": [manager, `/invoices/${invoiceId}`, "/credit-notes", "amount", "Issue a credit note"],
  "write-off": [manager, `/invoices/${invoiceId}`, "/write-offs", "amount", "Write off"],
  repayment: [manager, `/money/payers/${creditorId}`, "/repayments", "amount", "Pay back credit"],
  "opening balance": [manager, `/money/payers/${accountId}`, "/opening-balance", "amount", "Enter an opening balance"],
  refund: [manager, `/payments/${paymentId}`, "/refunds", "amount", "Refund", { reason: "goodwill" }],
  "document's version": [manager, `/documents/${documentId}`, "/revisions", "file", "Upload a new version"],
  "report of a post": [olga, `/posts/${postId}`, "/flags", "note", "Report"],
  tradesperson: [manager, "/providers", "/staff-invitations", "email", "Invite a tradesperson"],
  offer: [pat, `/quotes/${quoteId}/offer`, "/offers", "text1"],
  service: [pat, "/services/new", "/listings", "title"],
  "provider's document": [pat, "/provider", "/documents", "file", "Add a document"],
  claim: [pat, "/claim?q=Lime", "/residencies", "unitName", "I live here"],
  deputy: [manager, "/people/staff", "/deputies", "to", "Name a deputy", { from: inDays(5) }],
  building: [admin, "/admin/buildings/new", "/buildings", "name"],
};

/** The forms that give way to what they have created, so that they can't be sent again. The text shows the result. */
// biome-ignore format: one line for each form
const SINGLE_FORMS = {
  "request for a partner": ["You have asked to add Text 1", olga, `/residencies/${residencyId}`, "/partner-request", "name", "Add somebody who lives with you"],
  "join code": ["Code for the flat", manager, `/people/${buildingId}/${unitId}`, "/codes", "relation", "Create a code"],
  review: ["Text 1", olga, `/jobs/${job.id}`, "/reviews", "text", undefined, { stars: true }],
  "proposal for a quote": ["Text 1", olga, `/quotes/${offeredQuote.id}`, "/counter", "message", "Propose a change"],
  "provider's profile": ["Edit the profile", bob, "/provider/edit", "/providers", "name", undefined, { categories: true, buildingIds: true, country: "DE" }],
};

/** Each import's address, the end of its route, and its file, in which # stands for the number of the version. */
// biome-ignore format: one line for each import
const IMPORTS = {
  flats: ["/people/import", "/import", "unit,name\nZ#,Zoe Ash"],
  charges: ["/money/fees/import", "/import", `unit,text,amount,due date\nB1,Key #,10.00,${inDays(20)}`],
  "a plan's amounts": [`/money/plans/${planId}/import`, "/import", "unit,amount\nB1,#0.00"],
  "opening balances": ["/money/opening-balances", "/import", "unit,balance\nB1,#0.00"],
  "a bank statement": ["/money/bank", "/statements", `date,name,text,amount\n${inDays(-1)},Ann Oak,Fee,#0.00`],
};

const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };
const UNKNOWN = "This may have been sent.";
const EDITED = "What you sent first has arrived. Your change has not been sent.";
const REPEATED = "It had already arrived, and was not sent twice.";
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
    ({ pathname, search }) =>
      pathname.startsWith("/api/") &&
      pathname.endsWith(route) &&
      !search.includes("dryRun=true"),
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

/** Makes the addresses of each form its own, because an address can be invited only once a day. */
let formCount = 0;

async function enter(field: Locator, version: number): Promise<void> {
  const { type, inputMode } = await field.evaluate(({ type, inputMode }) => ({
    type,
    inputMode,
  }));
  if (type === "file") return field.setInputFiles(image(`scan${version}.png`));
  if (type === "select-one") return void (await field.selectOption({ index: 1 }));
  const day = inDays(10 + version);
  const values = {
    email: `new${formCount}.${version}@example.com`,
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

  it("the edit of a post is saved in the post that has arrived, without the photo that she has removed", async () => {
    const { page, server } = await open(bob, "/posts/new", "/posts");
    await page.locator("[name=title]").fill("Party");
    await page.locator("[name=body]").fill("On Friday");
    const photos = page.getByLabel("Add photos");
    await photos.setInputFiles([image("private.png"), image("kept.png")]);
    await button(page, "Remove kept.png").waitFor();
    await lose(page);
    server.isLosing = false;
    await button(page, "Remove private.png").click();
    await photos.setInputFiles(image("added.png"));
    await button(page, "Remove added.png").waitFor();
    await page.locator("[name=body]").fill("On Saturday");
    await send(page);
    await button(page, "Save my change").click();
    await page.getByRole("heading", { name: "Party" }).waitFor();
    await sees(page, "On Saturday");
    expect(server.executed).toBe(1);
    const { body } = await rest.as(bob).get(`/posts/${page.url().split("/").at(-1)}`);
    expect(body.files).toMatchObject([{ name: "kept.png" }, { name: "added.png" }]);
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

  it("a longer booking that is sent as a second one says that her own is in the way", async () => {
    const { page, server } = await open(
      olga,
      `/rooms/${roomId}?day=${inDays(4)}`,
      "/bookings",
    );
    await page.getByRole("button", { name: "10:00" }).click();
    await button(page, "Book").click();
    await sees(page, UNKNOWN);
    server.isLosing = false;
    await page.getByRole("main").getByRole("combobox").first().selectOption("2");
    await button(page, "Book").click();
    await button(page, "Send it as a second one").click();
    await sees(page, "You already have a booking at or next to this time.");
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
  it("of a new ticket takes no input that its success would drop, and takes input again after a failure", async () => {
    const { page } = await open(olga, "/tickets/new", "/nothing");
    const response = Promise.withResolvers<void>();
    await page.route("**/api/v1/tickets", (request) =>
      response.promise.then(() => request.abort()),
    );
    const title = page.locator("[name=title]");
    await title.fill("The lift jerks");
    await send(page);
    await title.pressSequentially(" and smells of gas");
    expect(await title.inputValue()).toBe("The lift jerks");
    expect(await page.locator("[name=urgency][value=yes]").isDisabled()).toBe(true);
    response.resolve();
    await sees(page, UNKNOWN);
    const submit = await button(page, "Send ticket").boundingBox();
    const tabs = await page.locator(".tabs").boundingBox();
    expect(submit.y + submit.height).toBeLessThan(tabs.y);
    await title.fill("The lift is stuck");
    await page.locator("[name=urgency][value=yes]").check();
  });

  it.each([
    ["sends an emergency that is declared there", "Creak", ["urgent", "normal"]],
    ["sends nothing more if it is unchanged", "Rust", ["normal"]],
  ])("of a ticket that is opened again during a slow send %s", async (_, title, sent) => {
    const { page } = await open(olga, "/tickets/new", "/nothing");
    const response = Promise.withResolvers<void>();
    await page.route("**/api/v1/tickets", (request) =>
      response.promise.then(() => request.continue()),
    );
    await page.locator("[name=title]").fill(title);
    await button(page, "Send ticket").click();
    await link(page, "Back").click();
    await link(page, "Report a problem").click();
    const isEmergency = sent.includes("urgent");
    if (isEmergency) await page.locator("[name=urgency][value=yes]").check();
    await button(page, "Send ticket").click();
    response.resolve();
    await (isEmergency
      ? page.getByRole("heading", { name: title })
      : page.locator("main [type=submit][aria-disabled=false]")
    ).waitFor();
    const tickets = (await list(olga, "/tickets")).filter((one) => one.title === title);
    expect(tickets.map(({ priority }) => priority)).toEqual(sent);
  });

  it("of a post that is opened again during a slow send takes no input until the send has failed", async () => {
    const { page } = await open(olga, "/posts/new", "/nothing");
    const response = Promise.withResolvers<void>();
    await page.route("**/api/v1/posts", (request) =>
      request.request().method() === "POST"
        ? response.promise.then(() => request.abort())
        : request.continue(),
    );
    const title = page.locator("[name=title]");
    await title.fill("A sofa");
    await page.locator("[name=body]").fill("It is green.");
    await send(page);
    await link(page, "Back").click();
    await page.locator("main a[href$='/posts/new']").click();
    await title.pressSequentially(" to give away");
    expect(await title.inputValue()).toBe("A sofa");
    response.resolve();
    await title.fill("A sofa to give away");
  });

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

  it("asks for its photo again only if the browser could not store it", async () => {
    const { page } = await open(olga, "/tickets/new", "/nothing");
    const request = page.getByText("has not kept the photos");
    async function addPhoto(): Promise<void> {
      await page.getByLabel("Add photos").setInputFiles(image("a.png", PNG));
      await button(page, "Remove a.png").waitFor();
    }
    await addPhoto();
    await link(page, "Back").click();
    await link(page, "Report a problem").click();
    await button(page, "Remove a.png").click();
    expect(await request.count()).toBe(0);

    // Safari's private windows refuse to store files.
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException("Files can't be stored.", "DataCloneError");
      };
    });
    await addPhoto();
    await page.reload();
    await request.waitFor();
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

/** Opens a row of the tables above. */
async function openForm([person, path, route, fieldName, opener, values = {}]) {
  formCount++;
  const { page, server } = await open(person, path, route);
  const form = page.locator(opener ? "dialog form" : "main form", {
    has: page.locator(`[name=${fieldName}]`),
  });
  const field = form.locator(`[name=${fieldName}]`);
  async function fillIn(): Promise<void> {
    if (opener) await button(page, opener).click();
    for (const [name, value] of Object.entries(values)) {
      const other = form.locator(`[name=${name}]`).first();
      if (value === true) await other.check();
      else if (await other.evaluate(({ tagName }) => tagName === "SELECT"))
        await other.selectOption(value);
      else await other.fill(value);
    }
    await enter(field, 1);
    for (const required of await form.locator("[required]:visible").all())
      if (!(await required.inputValue())) await enter(required, 1);
  }
  return { page, server, form, field, fillIn, edit: () => enter(field, 2) };
}

/** Sends a form unchanged, after a reload and edited, and ends where it asks about the edit. */
async function sendAgain({ page, server, form, fillIn, edit }): Promise<void> {
  await fillIn();
  await lose(page, form);
  await lose(page, form);
  await page.reload();
  await fillIn();
  expect(await page.getByText("It has not been sent").count()).toBe(0);
  await lose(page, form);

  server.isLosing = false;
  await edit();
  await send(page, form);
  await sees(page, EDITED);
}

async function discardEdit(page: Page, label = "Discard my change"): Promise<void> {
  await button(page, label).click();
  await page.waitForFunction(() => !sessionStorage["residents.submissions"]);
}

// These tests come last, because they change the building, and make Bob a provider.
describeInChromium("a form whose response is lost", () => {
  it.each(Object.keys(IMPORTS))(
    "the import of %s happens once after it is sent again unchanged, after a reload and edited",
    async (name) => {
      const [path, route, csv] = IMPORTS[name];
      const { page, server } = await open(manager, path, route);
      async function upload(version: string): Promise<void> {
        await page.locator("[type=file]").setInputFiles({
          name: `list${version}.csv`,
          mimeType: "text/csv",
          buffer: Buffer.from(csv.replace("#", version)),
        });
        await sees(page, `What list${version}.csv will change`);
      }
      const form = page.locator("[data-outcome] + form");
      await sendAgain({
        page,
        server,
        form,
        fillIn: () => upload("1"),
        edit: () => upload("2"),
      });
      await discardEdit(page);
      expect(server.executed).toBe(1);
    },
  );

  it.each(Object.keys(FORMS))(
    "the %s exists once after it is sent again unchanged, after a reload and edited",
    async (name) => {
      const opened = await openForm(FORMS[name]);
      const isReply = FORMS[name][3] === "body";
      await sendAgain(opened);
      if (isReply) expect(await opened.field.inputValue()).toBe("Text 2");
      await discardEdit(opened.page, isReply ? "Discard it" : undefined);
      expect(opened.server.executed).toBe(1);
    },
  );

  it.each(Object.keys(SINGLE_FORMS))(
    "the %s exists once and is shown, also after a reload",
    async (name) => {
      const [result, ...row] = SINGLE_FORMS[name];
      const { page, server, form, fillIn } = await openForm(row);
      const shown = page.locator("main :not(textarea)").getByText(result).first();
      await fillIn();
      await send(page, form);
      await shown.waitFor();
      await page.reload();
      await shown.waitFor();
      expect(await page.getByText("It has not been sent").count()).toBe(0);
      expect(server.executed).toBe(1);
    },
  );

  it("a request for a partner that she has withdrawn can be made again", async () => {
    const [{ id }] = await list(bob, "/residencies");
    const [result, , , ...row] = SINGLE_FORMS["request for a partner"];
    const { page, server, form, fillIn } = await openForm([
      bob,
      `/residencies/${id}`,
      ...row,
    ]);
    await fillIn();
    await send(page, form);
    await sees(page, result);
    await page.reload();
    server.isLosing = false;
    await button(page, "Withdraw the request").click();
    await fillIn();
    await send(page, form);
    await sees(page, result);
    expect(server.executed).toBe(2);
  });
});
