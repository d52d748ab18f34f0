/** Tests the marketplace in the portal, as providers, residents and managers use it. */
import { expect, it } from "@jest/globals";
import sharp from "sharp";
import { buildOfferLines, WINDOW_CLEANING } from "#harness/market";
import { allServices, PNG } from "#harness/product";
import { waitFor } from "#harness/waits";
import { toWallClock } from "../../../portal/marketplace/wall-clock.ts";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, market, till, admin, buildingId, manager, olga, bob, pat, listing, time } =
  await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) =>
  openBrowser(defer, rest.url, [till.sandbox.url]),
);
const { timeZone } = await market.ok(
  200,
  rest.as(manager).get(`/buildings/${buildingId}`),
);

const button = (page, name) => page.getByRole("button", { name, exact: true });
const link = (page, name) => page.getByRole("main").getByRole("link", { name });
const sees = (page, text) => page.getByRole("main").getByText(text).first().waitFor();
const go = (page, path) => page.goto(`${rest.url}/app${path}`);
const readIdFromUrl = (page) => page.url().split("/").at(-1);
async function submit(page) {
  await page.locator("dialog [type=submit]").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
}
/** Opens a dialog with the named button, fills its fields by their labels, and submits it. */
async function act(page, name, fields = {}) {
  await button(page, name).click();
  for (const [label, value] of Object.entries(fields))
    await page.getByRole("dialog").getByLabel(label).fill(value);
  await submit(page);
}
async function press(target) {
  await tabTo(target);
  await target.page().keyboard.press("Enter");
}

describeInChromium("the marketplace", () => {
  it("a tradesperson applies, is approved and lists a service; a manager moderates the listing and suspends them", async () => {
    const rosa = await rest.newPerson(admin, "Rosa");
    const page = await logIn(rosa, "/app/provider");
    await look(page, "provider-intro");
    await link(page, "Create a profile").click();
    await page.getByLabel("Name of the business").fill("Rosa's Pipes");
    await page.getByLabel("Description").fill("Master plumber since 2009.");
    await page.getByLabel("Plumbing").check();
    await page.getByLabel("Building or address").fill("Lime");
    await page.keyboard.press("Enter");
    await page.getByRole("checkbox", { name: "Lime" }).check();
    await page.getByLabel("Phone").fill("+49 30 901820");
    await page.getByLabel("Business address").fill("Elm Street 4, Berlin");
    await page.getByLabel("Country").fill("de");
    await look(page, "provider-edit");
    await button(page, "Save").dblclick();
    await button(page, "Add a document").click();
    await page
      .getByLabel("File")
      .setInputFiles({ name: "licence.png", mimeType: "image/png", buffer: PNG });
    await submit(page);
    await sees(page, "Lime");
    await look(page, "provider-draft");
    await button(page, "Submit for verification").click();
    await sees(page, "The management is checking your profile");

    const office = await logIn(manager, "/app/providers", { viewport: DESK });
    await link(office, "Rosa's Pipes").click();
    const saved = office.waitForEvent("download");
    await button(office, "Download: licence.png").click();
    expect((await saved).suggestedFilename()).toBe("licence.png");
    await look(office, "provider-applicant");
    await button(office, "Verify and admit").click();

    await link(page, "Add a service").click();
    await page.getByLabel("Title").fill("Taps and drains");
    await page.getByLabel("Description").fill("Dripping taps, blocked drains.");
    await page.getByLabel("Price from").fill("49.90");
    await look(page, "service-new");
    await button(page, "Publish").click();
    await button(page, "Add photos").click();
    const create = { width: 400, height: 300, channels: 3, background: "teal" };
    const buffer = await sharp({ create }).jpeg().toBuffer();
    await page
      .getByLabel("Photos", { exact: true })
      .setInputFiles({ name: "tap.jpg", mimeType: "image/jpeg", buffer });
    await submit(page);
    await page.getByAltText("Photo").waitFor();
    await look(page, "service-own");
    expect(
      await market.ok(200, rest.as(olga).get(`/listings/${readIdFromUrl(page)}`)),
    ).toMatchObject({
      priceFrom: 4_990,
      category: "plumbing",
      coverUrl: expect.any(String),
    });

    await link(page, "Edit").click();
    await page.getByLabel("Description").fill("You stupid idiots, I will kill you.");
    await button(page, "Save").click();
    await sees(page, "The automatic check has flagged this text");
    await go(office, "/providers");
    await sees(office, "Services that wait for approval");
    await look(office, "providers");
    await link(office, "Taps and drains").click();
    await button(office, "Approve").click();
    await link(office, "Ask for an offer").waitFor();

    await link(office, "Rosa's Pipes").click();
    await act(office, "Suspend", { Reason: "The insurance is missing." });
    await waitFor(async () => (await rest.as(rosa).get("/users/me")).status === 401, {
      message: "the lost role to end her sessions",
    });
    const newSession = await logIn(rosa, "/app/provider");
    await sees(newSession, "The insurance is missing.");
    await look(newSession, "provider-suspended");
    await button(office, "Lift the suspension").click();
    await link(newSession, "Add a service").waitFor();
  });

  it("a verified provider applies to more buildings, and each building's manager decides separately", async () => {
    const tom = await rest.newPerson(admin, "Tom");
    const { provider } = await market.provider(tom, manager, buildingId, "Tidy Tom");
    const oak = await rest.newBuilding(admin, "Oak");
    const ash = await rest.newBuilding(admin, "Ash");
    const buildingIds = [buildingId, oak.buildingId, ash.buildingId];
    await market.ok(
      200,
      rest.as(tom).patch(`/providers/${provider.id}`, { buildingIds }),
    );
    const office = await logIn(oak.manager, `/app/providers/${provider.id}`, {
      viewport: DESK,
    });
    await button(office, "Admit").click();
    await button(office, "End the admission").waitFor();

    const page = await logIn(tom, "/app/provider");
    const waitForAdmission = (name, status) =>
      page
        .getByRole("listitem")
        .filter({ hasText: name })
        .getByText(status, { exact: true })
        .waitFor();
    await waitForAdmission("Oak", "Admitted");
    await waitForAdmission("Ash", "Not admitted");
    await link(page, "Edit").click();
    await page.getByRole("checkbox", { name: "Ash" }).uncheck();
    await button(page, "Save").click();
    await waitForAdmission("Oak", "Admitted");
    expect(
      await market.ok(200, rest.as(tom).get(`/providers/${provider.id}`)),
    ).toMatchObject({
      buildingIds: [buildingId, oak.buildingId],
      business: provider.business,
    });
  });

  it("a resident requests, negotiates, pays for and reviews a job; the provider does it and sees the earnings", async () => {
    const page = await logIn(olga, "/app/services");
    await look(page, "services");
    await press(page.locator(`a[href$="${listing.id}"]`));
    await link(page, "Ask for an offer").waitFor();
    await look(page, "service");
    await press(link(page, "Ask for an offer"));
    await tabTo(page.getByLabel("What is to be done?"));
    await page.keyboard.type("Six windows on the third floor.");
    await look(page, "quote-new");
    await press(button(page, "Send the request"));
    await sees(page, "Awaiting an offer");
    const quoteId = readIdFromUrl(page);

    // The provider's browser is in another time zone, but the times that he enters must be in the building's time zone.
    const providerPage = await logIn(pat, "/app/quotes", {
      timezoneId: "America/New_York",
    });
    await look(providerPage, "quotes");
    await link(providerPage, WINDOW_CLEANING.title).click();
    await link(providerPage, "Make an offer").click();
    const day = toWallClock(time().from, timeZone).slice(0, 10);
    await providerPage.getByLabel("Item 1").fill("Six windows");
    await providerPage.getByLabel("Price").fill("80");
    await providerPage.getByLabel("VAT").fill("19");
    await button(providerPage, "Add an item").click();
    await providerPage.getByLabel("Item 2").fill("Travel");
    await providerPage.getByLabel("Price").nth(1).fill("10.50");
    await providerPage.getByLabel("Day", { exact: true }).fill(day);
    await providerPage.reload();
    await providerPage.getByLabel("Item 2").waitFor();
    await look(providerPage, "offer-new");
    await button(providerPage, "Send the offer").dblclick();

    await sees(page, "€90.50");
    await act(page, "Propose a change", { Price: "80", Message: "Without the travel?" });
    await sees(providerPage, "Without the travel?");
    await look(providerPage, "quote-countered");
    await link(providerPage, "Make a new offer").click();
    await providerPage.getByLabel("Item 2").fill("");
    await providerPage.getByLabel("Price").nth(1).fill("");
    await providerPage.getByLabel("Duration").selectOption("60");
    await button(providerPage, "Send the offer").click();
    await sees(page, "1 hour within this time");
    await look(page, "quote");
    await button(page, "I have read it").click();
    await page.getByLabel("When").selectOption({ index: 2 });
    await look(page, "quote-accept");
    await button(page, "Order and pay €80.00").click();
    await page.locator("[name=number]").waitFor();
    const payment = await till.paymentOf(olga, quoteId);
    await page.goBack();
    await button(page, "Continue to payment").waitFor();
    await page.goBack();
    expect(await link(page, "Pay now").getAttribute("href")).toBe(
      `/app/payments/${payment.id}?begin=1`,
    );
    await look(page, "job-unpaid");
    await till.payFor(olga, quoteId);
    await button(page, "Propose another time").waitFor();
    const job = await market.job(olga, readIdFromUrl(page));
    expect([
      job.amount,
      toWallClock(job.from, timeZone),
      toWallClock(job.to, timeZone),
    ]).toEqual([8_000, `${day}T09:30`, `${day}T10:30`]);

    await button(page, "Propose another time").click();
    await page.getByLabel("Until").selectOption("11:00");
    await submit(page);
    await go(providerPage, "/jobs");
    await link(providerPage, WINDOW_CLEANING.title).waitFor();
    await look(providerPage, "jobs");
    await link(providerPage, WINDOW_CLEANING.title).click();
    await sees(providerPage, "Olga");
    await sees(providerPage, "1 Lime Street · A1");
    await look(providerPage, "job-booked");
    await button(providerPage, "Accept this time").click();
    await sees(page, /30\s*–\s*11:00$/);
    await button(providerPage, "Begin the work").click();
    await sees(providerPage, "In progress");
    await act(providerPage, "Report as done");
    await act(page, "Ask for changes", { "What still": "The kitchen window." });
    await sees(providerPage, "The kitchen window.");
    await act(providerPage, "Report as done");
    await button(page, "Confirm the work").waitFor();
    await look(page, "job-delivered");
    await press(button(page, "Confirm the work"));
    await page.getByLabel("Excellent").check();
    await page.getByLabel("Comment").fill("Spotless.");
    await look(page, "job-review");
    await button(page, "Send the review").click();
    await providerPage.getByLabel("4 ★ Good").check();
    await button(providerPage, "Send the review").click();
    await sees(providerPage, "Spotless.");
    await link(page, "Invoice").waitFor();
    await link(page, "Bright Windows").click();
    await sees(page, "Spotless.");
    await look(page, "provider");

    await go(providerPage, "/earnings");
    await act(providerPage, "Add the account", {
      "Account holder": "Pat Bright",
      IBAN: "DE89 3704 0044 0532 0130 00",
    });
    await sees(providerPage, "€80.00 less");
    await look(providerPage, "earnings");
    const saved = providerPage.waitForEvent("download");
    await act(providerPage, "Statement");
    expect((await saved).suggestedFilename()).toBe("earnings.pdf");
  });

  it("a manager requests offers for a ticket from two tradespeople, and orders one at the building's expense", async () => {
    const sam = await rest.newPerson(admin, "Sam");
    const [{ unitId }] = (await market.ok(200, rest.as(olga).get("/users/me")))
      .memberships;
    await market.provider(sam, manager, buildingId, "Clear View");
    const report = {
      unitId,
      category: "cleaning",
      title: "Graffiti on the door",
      description: "It is all over the glass.",
    };
    const ticket = await market.ok(201, rest.as(olga).post("/tickets", report));
    const office = await logIn(manager, `/app/quotes/new?ticketId=${ticket.id}`, {
      viewport: DESK,
    });
    for (const name of ["Bright Windows", "Clear View"])
      await office.getByLabel(name).check();
    await look(office, "quote-ticket");
    await button(office, "Send the request").click();
    await sees(office, "Other providers that you have asked");
    const [quoteRequest] = (await market.ok(200, rest.as(sam).get("/quotes"))).items;
    expect(quoteRequest.description).toContain(report.description);
    await market.ok(
      200,
      rest.as(sam).post(`/quotes/${quoteRequest.id}/offers`, {
        lines: buildOfferLines(12_000),
        ...time(),
      }),
    );
    await go(office, `/quotes/${quoteRequest.id}`);
    await button(office, "Order for €120.00, to be paid later").click();
    await sees(office, "on the building's account");
    await look(office, "job-on-account");
    const { items } = await market.ok(
      200,
      rest.as(manager).get(`/quotes?ticketId=${ticket.id}`),
    );
    expect(items.map(({ status }) => status).sort()).toEqual(["accepted", "closed"]);
    expect(await market.job(manager, readIdFromUrl(office))).toMatchObject({
      status: "booked",
      onAccount: true,
    });
  });

  it("a resident declines an offer, cancels a job and opens a dispute, which the manager decides", async () => {
    const expensiveQuote = await market.offered(bob, pat, listing, time(), 50_000);
    const unwanted = await market.booked(bob, pat, listing, time());
    const disputedJob = await market.booked(bob, pat, listing, time());
    await market.ok(200, market.step(pat, disputedJob.id, "delivered"));

    const page = await logIn(bob, `/app/quotes/${expensiveQuote.id}`);
    await act(page, "Decline", { Reason: "Too dear." });
    await sees(page, "Declined");
    await go(page, `/jobs/${unwanted.id}`);
    await button(page, "Cancel the job").click();
    await sees(page, "You will get €80.00 of €80.00 back.");
    await look(page, "job-cancel");
    await submit(page);
    await sees(page, "Cancelled");
    await go(page, `/jobs/${disputedJob.id}`);
    await act(page, "Open a dispute", { "What went wrong?": "A pane is cracked." });

    const office = await logIn(manager, "/app/providers", { viewport: DESK });
    await link(office, WINDOW_CLEANING.title).click();
    await sees(office, "A pane is cracked.");
    await look(office, "job-disputed");
    await act(office, "Decide for the customer", { Reason: "The photo shows it." });
    await sees(page, "The photo shows it.");
    expect(await market.job(bob, disputedJob.id)).toMatchObject({
      status: "cancelled",
      refundAmount: 8_000,
    });
  });

  it("the marketplace's views fit the screen in German and Ukrainian", async () => {
    const quote = await market.offered(bob, pat, listing, time());
    await market.ok(200, rest.as(bob).patch("/users/me", { locale: "de" }));
    await market.ok(200, rest.as(pat).patch("/users/me", { locale: "uk" }));
    const page = await logIn(bob, `/app/quotes/${quote.id}`);
    await button(page, "Gegenvorschlag machen").click();
    await page.getByLabel("Zu einem anderen Termin").check();
    await look(page, "counter-de");
    const providerPage = await logIn(pat, `/app/quotes/${quote.id}/offer`);
    await button(providerPage, "Надіслати пропозицію").waitFor();
    await look(providerPage, "offer-uk");
    await go(providerPage, "/provider");
    await link(providerPage, "Додати послугу").waitFor();
    await look(providerPage, "provider-uk");
  });
});
