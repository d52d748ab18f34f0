/**
 * Tests the marketplace through the REST API: from a search hit to a reviewed job and its invoice, and invalid
 * requests.
 */

import { describe, expect, it } from "@jest/globals";
import { buildOfferLines, WINDOW_CLEANING } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { download, textOfPdf } from "../../support/documents.ts";
import { code, HOUR, setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const {
  clock,
  world,
  till,
  rest,
  market,
  admin,
  manager,
  olga,
  bob,
  pat,
  provider,
  listing,
  time,
  isTold,
} = await setUpMarketplace(["billing", "marketplace", "search", "tickets"]);

describe("marketplace", () => {
  it("a customer finds a listing, negotiates, pays, reschedules, completes and reviews a job", async () => {
    const hit = await rest.whenSettled(
      async () =>
        (await rest.as(olga).get("/search?q=window&type=listing")).body.items[0],
      "a search hit",
    );
    expect(hit).toMatchObject({
      type: "listing",
      id: listing.id,
      title: WINDOW_CLEANING.title,
    });

    const asked = await market.ok(201, market.request(olga, listing));
    const path = `/quotes/${asked.id}`;
    const first = { lines: buildOfferLines(9_000), ...time() };
    expect(
      await market.ok(200, rest.as(pat).post(`${path}/offers`, first)),
    ).toMatchObject({ status: "offered" });
    const wish = { amount: 8_000, message: "I have 80 euros." };
    expect(
      await market.ok(200, rest.as(olga).post(`${path}/counter`, wish)),
    ).toMatchObject({ status: "countered" });
    const offers = await market.ok(
      200,
      rest.as(pat).post(`${path}/offers`, { ...first, lines: buildOfferLines(8_000) }),
    );
    expect(offers.offers.map(({ version, amount }: Body) => [version, amount])).toEqual([
      [1, 9_000],
      [2, 8_000],
    ]);
    const accepted = await market.ok(200, market.accept(olga, asked, 2));
    expect(accepted).toMatchObject({ status: "accepted", jobId: expect.any(String) });

    const waiting = await market.payable(olga, accepted.jobId);
    expect(waiting).toMatchObject({
      status: "payment_pending",
      amount: 8_000,
      commission: 800,
      contact: null,
    });
    expect(
      (await rest.as(olga).get(`/payments/${waiting.paymentId}`)).body,
    ).toMatchObject({ amount: 8_000 });
    await market.paid(olga, waiting);
    const booked = await market.becomes(olga, waiting.id, "booked");
    expect(booked.contact).toMatchObject({
      name: "Bright Windows",
      email: provider.email,
    });
    expect((await market.job(pat, waiting.id)).contact).toMatchObject({
      name: "Olga",
      email: olga.email,
      unitName: "A1",
    });

    const later = time();
    const move = (person: Person, time: object) =>
      market.ok(200, rest.as(person).post(`/jobs/${booked.id}/move`, time));
    expect(await move(pat, later)).toMatchObject({
      from: booked.from,
      proposal: { ...later, by: "provider" },
    });
    expect(await move(olga, later)).toMatchObject({ ...later, proposal: null });

    for (const to of ["in_progress", "delivered"])
      await market.ok(200, market.step(pat, booked.id, to));
    await market.ok(200, market.step(olga, booked.id, "completed"));
    const review = `/jobs/${booked.id}/reviews`;
    expect(
      await market.ok(201, rest.as(olga).post(review, { stars: 5, text: "Spotless." })),
    ).toMatchObject({
      status: "waiting",
    });
    expect((await rest.as(pat).get(review)).body.items).toEqual([]);
    const { body: notice } = await rest.whenSettled(
      async () =>
        (await rest.as(pat).get("/notifications")).body.items.find(({ title }) =>
          title.includes("received a review"),
        ),
      "the notification of the review",
    );
    expect(notice).toMatch(/the job of .*\d\d:\d\d/);
    const exportReceived = async ({ id: userId }) =>
      (await till.broker.call("marketplace.exportPerson", { userId })).receivedReviews;
    expect(await exportReceived(pat)).toEqual([]);
    await market.ok(201, rest.as(pat).post(review, { stars: 4 }));
    expect(await exportReceived(pat)).toMatchObject([{ text: "Spotless." }]);
    expect(await exportReceived(olga)).toMatchObject([{ stars: 4 }]);
    expect((await rest.as(olga).get(review)).body.items).toHaveLength(2);
    const rating = { count: 1, average: 5 };
    expect((await rest.as(bob).get(`/listings/${listing.id}`)).body.rating).toEqual(
      rating,
    );
    const found = async () =>
      (await rest.as(bob).get("/search?q=window&type=listing")).body.items[0].rating;
    await rest.settled();
    expect((await found())?.count).toBe(1);
    expect(await found()).toEqual(rating);
  });

  it("the customer gets an invoice issued in the tradesperson's name, and a credit note for a refund", async () => {
    const job = await market.booked(olga, pat, listing, time(), 8_000);
    await market.completed(olga, pat, job.id);
    const issued = (kind: string): Promise<Body> =>
      rest.whenSettled(
        async () =>
          (await rest.as(olga).get(`/invoices?kind=${kind}&subjectId=${job.quoteId}`))
            .body.items[0],
        `the ${kind}`,
      );
    const invoice = await issued("invoice");
    expect(invoice).toMatchObject({
      status: "paid",
      total: 8_000,
      rest: 0,
      providerId: provider.id,
      seller: { name: "Bright Windows", address: "Elm Street 2" },
      number: expect.stringMatching(/^INV-JOB-\d{4}-\d+$/),
    });
    const pdf = await download(
      `${rest.url}/api/v1/invoices/${invoice.id}.pdf`,
      pat.token,
    );
    expect(await textOfPdf(pdf.bytes)).toContain("on behalf of Bright Windows");
    expect((await rest.as(bob).get(`/invoices/${invoice.id}`)).status).toBe(404);
    await rest.whenSettled(() => isTold(olga, "invoice_issued"), "word of it");

    const refund = { amount: 2_000, reason: "goodwill" };
    const refunds = `/payments/${job.paymentId}/refunds`;
    await market.ok(201, rest.as(manager).post(refunds, refund));
    expect(await issued("credit_note")).toMatchObject({
      total: 2_000,
      corrects: { id: invoice.id },
      providerId: provider.id,
      number: expect.stringMatching(/^INV-JOB-CN-/),
    });
    const { items } = (await rest.as(pat).get("/earnings")).body;
    expect(items.find(({ id }: Body) => id === job.id)).toMatchObject({
      amount: 6_000,
      commission: 600,
      status: "payable",
    });
  });

  describe("invalid requests", () => {
    const offer = async (more: object = {}): Promise<Body> => {
      const { id } = await market.ok(201, market.request(olga, listing));
      return {
        id,
        post: () =>
          rest.as(pat).post(`/quotes/${id}/offers`, {
            lines: buildOfferLines(8_000),
            ...time(),
            ...more,
          }),
      };
    };

    it("rejects accepting an outdated offer version, and names the current version", async () => {
      const quote = await market.offered(olga, pat, listing, time());
      await market.ok(
        200,
        rest.as(pat).post(`/quotes/${quote.id}/offers`, {
          lines: buildOfferLines(7_000),
          ...time(),
        }),
      );
      const { status, body } = await market.accept(olga, quote, 1);
      expect([status, body.code, body.current]).toEqual([409, "OFFER_STALE", 2]);
      expect(body.detail).toContain("version 2");
    });

    it("rejects an offer with an invalid currency, working time, expiry or amount", async () => {
      const { from, to } = time();
      const past = new Date(clock().getTime() - HOUR).toISOString();
      const odd = new Date(Date.parse(from) + 60_000).toISOString();
      for (const [wrong, expected] of [
        [{ currency: "USD" }, "422 OFFER_CURRENCY"],
        [{ from: to, to: from }, "422 OFFER_HOURS"],
        [{ from: past }, "422 OFFER_HOURS"],
        [{ from: odd }, "422 OFFER_HOURS"],
        [{ minutes: 600 }, "422 OFFER_FIELDS"],
        [{ expiresAt: past }, "422 OFFER_FIELDS"],
        [{ expiresAt: "2099-01-01T00:00:00Z" }, "422 OFFER_FIELDS"],
        [
          { lines: [...buildOfferLines(99_999_999), ...buildOfferLines(1)] },
          "422 OFFER_TOO_HIGH",
        ],
        [{ lines: buildOfferLines(0) }, "422 INVALID_INPUT"],
      ] as const)
        expect([wrong, await code((await offer(wrong)).post())]).toEqual([
          wrong,
          expected,
        ]);
    });

    it("rejects a start time outside the offered window, and accepts one inside it", async () => {
      const { from } = time();
      const to = new Date(Date.parse(from) + 8 * HOUR).toISOString();
      const quote = await market.offered(olga, pat, listing, { from, to, minutes: 120 });
      const accept = (begin: number) =>
        rest.as(olga).post(`/quotes/${quote.id}/accept`, {
          offerVersion: 1,
          from: new Date(begin).toISOString(),
        });
      expect(await code(accept(Date.parse(from) - HOUR))).toBe("422 HOURS_OUTSIDE_OFFER");
      expect(await code(accept(Date.parse(from) + 7 * HOUR))).toBe(
        "422 HOURS_OUTSIDE_OFFER",
      );
      const { jobId } = await market.ok(200, accept(Date.parse(from) + 3 * HOUR));
      expect(await market.job(olga, jobId)).toMatchObject({
        to: new Date(Date.parse(from) + 5 * HOUR).toISOString(),
      });
    });

    it("rejects quote requests for one's own listing, in a wrong building or to a sixth provider, and actions by the wrong party", async () => {
      expect(await code(market.request(pat, listing))).toBe("409 LISTING_OWN");
      const other = await rest.newBuilding(admin, "Oak");
      expect(
        await code(market.request(olga, listing, { buildingId: other.buildingId })),
      ).toBe("404 NOT_FOUND");
      await rest.moveIn(olga, other.manager, other.unitId);
      expect(
        await code(market.request(olga, listing, { buildingId: other.buildingId })),
      ).toBe("409 PROVIDER_NOT_ADMITTED");
      const quote = await market.offered(olga, pat, listing, time());
      expect(await code(market.accept(pat, quote))).toBe("403 QUOTE_OTHER_SIDE");
      expect(await code(market.accept(bob, quote))).toBe("404 NOT_FOUND");
      const otherListings = await market.twins(world, listing.id, 5);
      const { requestId } = quote;
      expect(await code(market.request(olga, listing, { requestId }))).toBe(
        "409 PROVIDER_ASKED_TWICE",
      );
      const answers = await Promise.all(
        otherListings.map((rival) => market.request(olga, rival, { requestId })),
      );
      const codes = answers
        .map(({ status, body }) => (status === 201 ? "asked" : body.code))
        .sort();
      expect(codes).toEqual(["RIVALS_TOO_MANY", "asked", "asked", "asked", "asked"]);
      await market.ok(200, market.accept(olga, quote));
      const all = (await rest.as(olga).get(`/quotes?requestId=${requestId}`)).body.items;
      expect(all.map(({ status }: Body) => status).sort()).toEqual([
        "accepted",
        "closed",
        "closed",
        "closed",
        "closed",
      ]);
      expect(await code(market.request(olga, otherListings[0], { requestId }))).toBe(
        "409 REQUEST_DECIDED",
      );
    });

    it("rejects a review before the job is completed, and a second review", async () => {
      const job = await market.booked(olga, pat, listing, time());
      const review = () =>
        code(rest.as(olga).post(`/jobs/${job.id}/reviews`, { stars: 1 }));
      expect(await review()).toBe("409 REVIEW_TOO_EARLY");
      await market.completed(olga, pat, job.id);
      expect(await review()).toBe("201 undefined");
      expect(await review()).toBe("409 REVIEW_TWICE");
    });
  });

  it("masks phone numbers and e-mail addresses in quote texts until a job is booked", async () => {
    const description =
      "Call me: 0170 1234567, or olga@example.com. On 2030-01-02 at 10:00, please.";
    const { id } = await market.ok(201, market.request(olga, listing, { description }));
    const hidden = "[hidden until a job is booked]";
    const seen = await market.ok(200, rest.as(pat).get(`/quotes/${id}`));
    expect(seen.description).toBe(
      `Call me: ${hidden}, or ${hidden}. On 2030-01-02 at 10:00, please.`,
    );
    const message = "My number is +49 30 901820.";
    const offered = { lines: buildOfferLines(100), message, ...time() };
    await market.ok(200, rest.as(pat).post(`/quotes/${id}/offers`, offered));
    expect((await rest.as(olga).get(`/quotes/${id}`)).body.offers[0].message).toBe(
      `My number is ${hidden}.`,
    );
    const { jobId } = await market.ok(200, market.accept(olga, { id }));
    await market.paid(olga, { quoteId: id });
    await market.becomes(olga, jobId, "booked");
    expect((await rest.as(pat).get(`/quotes/${id}`)).body.description).toBe(description);
    expect((await rest.as(olga).get(`/quotes/${id}`)).body.offers[0].message).toBe(
      message,
    );
  });

  it("after these tests the ledger's debits equal its credits", async () => {
    const { body } = await rest.ok(200, rest.as(admin).get("/ops/billing/trial-balance"));
    expect(body.lines).not.toEqual([]);
    expect(body.balanced).toBe(true);
  });
});
