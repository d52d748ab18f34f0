/** Providers by REST: refunds and payouts for their jobs, admission, pictures, moderation and documents. */

import { describe, expect, it } from "@jest/globals";
import { facts } from "../../proof/world/crowd.ts";
import { WINDOWS, workTime } from "../../proof/world/market.ts";
import { type Body, PNG } from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { download, textOfPdf } from "../support/documents.ts";
import { code, HOUR, setUpMarketplace } from "../support/fixtures/marketplace.ts";

const {
  clock,
  till,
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
  isTold,
} = await setUpMarketplace();

const DAY = 24 * HOUR;

describe("the marketplace", () => {
  /** Time goes on; tokens that were given out before have expired then. */
  const wait = async (ms: number): Promise<void> => {
    clock.ahead += ms;
    await rest.renew(admin, manager, olga, bob, pat);
  };

  const isRefunded = (paymentId: string, refundedAmount: number): Promise<Body> =>
    waitFor(
      async () =>
        (await rest.as(olga).get(`/payments/${paymentId}`)).body.refundedAmount ===
        refundedAmount,
      {
        message: `${refundedAmount} to be refunded`,
      },
    );

  describe("money that comes for nothing goes back", () => {
    const refused = (quoteId: string): Promise<Body> =>
      waitFor(
        async () => {
          const { items } = (
            await rest.as(admin).get("/ops/events?eventType=job.refused&limit=100")
          ).body;
          return items.find(({ aggregateId }: Body) => aggregateId === quoteId);
        },
        { message: "job.refused" },
      );

    it("when the hours are somebody else's by then", async () => {
      const at = time();
      const [ours, theirs] = [
        await market.offered(olga, pat, listing, at),
        await market.offered(bob, pat, listing, at),
      ];
      const { jobId } = await market.ok(200, market.accept(olga, ours));
      const late = await market.payable(olga, jobId);
      expect(await code(market.accept(bob, theirs))).toBe("409 HOURS_TAKEN");
      await wait(21 * 60_000);
      await market.becomes(olga, jobId, "cancelled");
      expect((await rest.as(olga).get(`/quotes/${ours.id}`)).body).toMatchObject({
        status: "offered",
        jobId: null,
      });
      const won = await market.ok(200, market.accept(bob, theirs));
      // A payment that was on its way for longer than the hours were kept.
      const { paymentId, buildingId: house, amount, currency } = late;
      const subject = { type: "quote" as const, id: ours.id };
      const paid = {
        paymentId,
        subject,
        payerId: olga.id,
        buildingId: house,
        amount,
        currency,
      };
      await facts(till.broker, "billing", "payment.succeeded", [
        { ...paid, paidAt: clock().toISOString() },
      ]);
      await refused(ours.id);
      await market.paid(bob, { quoteId: theirs.id });
      await market.becomes(bob, won.jobId, "booked");
    });

    it("when the provider was suspended meanwhile, who gets no new work until verified again", async () => {
      const quote = await market.offered(olga, pat, listing, time());
      const other = await market.offered(olga, pat, listing, time());
      const { jobId } = await market.ok(200, market.accept(olga, quote));
      await market.ok(
        200,
        rest
          .as(manager)
          .post(`/providers/${provider.id}/suspend`, { reason: "No insurance." }),
      );
      await isRefunded(
        await market.paid(olga, { quoteId: quote.id }),
        quote.offers[0].amount,
      );
      expect(await market.job(olga, jobId)).toMatchObject({
        status: "cancelled",
        refundAmount: 0,
      });
      expect(await code(market.accept(olga, other))).toBe("409 PROVIDER_SUSPENDED");
      expect(await code(market.request(olga, listing))).toBe("409 PROVIDER_SUSPENDED");
      expect(
        (await rest.as(bob).get("/listings")).body.items.map(({ id }: Body) => id),
      ).not.toContain(listing.id);
      await market.ok(200, rest.as(manager).post(`/providers/${provider.id}/verify`));
      expect(
        (await rest.as(bob).get("/listings")).body.items.map(({ id }: Body) => id),
      ).toContain(listing.id);
      await market.ok(200, market.accept(olga, other));
      await rest.renew(pat);
    });
  });

  it("gives back by the policy that the job has copied, and shows before what that is", async () => {
    const job = await market.booked(olga, pat, listing, workTime(clock(), 4), 9_999);
    const preview = await market.ok(
      200,
      rest.as(olga).get(`/jobs/${job.id}/cancellation-preview`),
    );
    expect(preview).toMatchObject({
      refundPercent: 50,
      refundAmount: 5_000,
      currency: "EUR",
    });
    expect(await code(market.step(pat, job.id, "cancelled"))).toBe(
      "422 JOB_REASON_MISSING",
    );
    const cancelled = await market.ok(200, market.step(olga, job.id, "cancelled"));
    expect(cancelled).toMatchObject({ status: "cancelled", refundAmount: 5_000 });
    await isRefunded(job.paymentId, 5_000);
    const invoice = await waitFor(
      async () =>
        (await rest.as(olga).get(`/invoices?subjectId=${job.quoteId}`)).body.items[0],
      { message: "an invoice for what the provider keeps" },
    );
    expect(invoice).toMatchObject({ total: 4_999, paid: 4_999, credited: 0 });
    expect(invoice.lines[0].text).toBe("Cancellation fee: Six windows");
  });

  it("completes delivered work by itself, and leaves disputes to the manager", async () => {
    const job = await market.booked(olga, pat, listing, time());
    await market.ok(200, market.step(pat, job.id, "delivered"));
    await wait(7 * DAY);
    await market.becomes(olga, job.id, "completed");
    await market.ok(
      200,
      market.step(olga, job.id, "disputed", "Two windows were left out."),
    );
    expect(await code(market.step(pat, job.id, "completed"))).toBe(
      "409 JOB_STEP_ILLEGAL",
    );
    const decided = await market.ok(
      200,
      market.step(manager, job.id, "cancelled", "They were."),
    );
    expect(decided).toMatchObject({ refundAmount: job.amount });
  });

  it("pays the provider two days after the end, less the commission, once, and the books add up", async () => {
    const job = await market.booked(olga, pat, listing, time(), 10_001);
    await market.completed(olga, pat, job.id);
    const runs = `/buildings/${buildingId}/payout-runs`;
    await rest.ok(
      200,
      rest.as(pat).call("PUT", "/payout-account", {
        holder: "Pat",
        iban: "DE89 3704 0044 0532 0130 00",
      }),
    );
    expect(
      await code(
        rest.as(pat).call("PUT", "/payout-account", { holder: "Pat", iban: "DE89" }),
      ),
    ).toBe("422 IBAN_INVALID");
    await wait(2 * DAY + 2 * HOUR);
    const earning = await waitFor(
      async () =>
        (await rest.as(pat).get("/earnings?status=payable")).body.items.find(
          ({ id }: Body) => id === job.id,
        ),
      { message: "the job to be payable" },
    );
    expect(earning).toMatchObject({ amount: 10_001, commission: 1_000, net: 9_001 });
    expect(await code(rest.as(manager).post(runs))).toBe("409 HOUSE_ACCOUNT_MISSING");
    await rest.ok(
      200,
      rest
        .as(manager)
        .patch(`/buildings/${buildingId}/billing`, { iban: "DE75512108001245126199" }),
    );
    const answers = await Promise.all([1, 2, 3].map(() => rest.as(manager).post(runs)));
    const [made, ...others] = answers.sort((a, b) => a.status - b.status);
    expect(others.map(({ body }) => body.code)).toEqual([
      "NOTHING_TO_PAY_OUT",
      "NOTHING_TO_PAY_OUT",
    ]);
    const run = made?.body;
    expect(run.payouts).toHaveLength(1);
    expect(run.payouts[0].amount).toBe(run.amount);
    const xml = (await rest.ok(200, rest.as(manager).get(`/payout-runs/${run.id}.xml`)))
      .body;
    expect(xml).toContain("<IBAN>DE89370400440532013000</IBAN>");
    expect(xml).toContain(`<CtrlSum>${(run.amount / 100).toFixed(2)}</CtrlSum>`);
    expect((await rest.as(pat).get("/earnings.csv")).body).toContain(job.id);
    const printed = await download(
      `${rest.url}/api/v1/earnings.pdf?language=de`,
      pat.token,
    );
    expect(printed).toMatchObject({ status: 200, type: "application/pdf" });
    expect(await textOfPdf(printed.bytes)).toContain("Windows cleaned");
    const balance = (await rest.ok(200, rest.as(admin).get("/ops/billing/trial-balance")))
      .body;
    expect(balance).toMatchObject({ balanced: true });
  });

  it("has the role provider in the buildings that have admitted the provider, and in no others", async () => {
    const roles = async () => (await rest.as(admin).get(`/users/${pat.id}`)).body.roles;
    const has = (count: number) =>
      waitFor(async () => (await roles()).length === count, {
        message: `${count} roles`,
      });
    await has(1);
    expect(await roles()).toEqual([{ role: "provider", buildingId }]);
    await market.ok(
      200,
      rest.as(manager).post(`/providers/${provider.id}/dismiss`, { buildingId }),
    );
    await has(0);
    expect(await code(market.request(olga, listing))).toBe("409 PROVIDER_NOT_ADMITTED");
    await market.ok(
      200,
      rest.as(manager).post(`/providers/${provider.id}/admit`, { buildingId }),
    );
    await has(1);
    await rest.renew(pat);
  });

  it("shows pictures of a service to who may see it, until its provider deletes them", async () => {
    const path = `/listings/${listing.id}/photos`;
    const sent = await market.ok(
      201,
      rest.as(pat).call("POST", `${path}?name=Before.png`, PNG),
    );
    const { items } = await market.ok(200, rest.as(olga).get(path));
    expect(items).toMatchObject([
      { id: sent.id, name: "Before.png", type: "image/png", listingId: listing.id },
    ]);
    expect(
      (await fetch(rest.url + items[0].thumbnailUrl)).headers.get("content-type"),
    ).toBe("image/webp");
    expect(await code(rest.as(olga).call("POST", `${path}?name=a.png`, PNG))).toBe(
      "403 PROVIDER_ONLY",
    );
    expect(
      await code(
        rest.as(pat).call("POST", `${path}?name=a.pdf`, Buffer.from("%PDF-1.7\n")),
      ),
    ).toBe("415 PICTURE_UNREADABLE");
    const cover = async (): Promise<string | null> =>
      (await market.ok(200, rest.as(olga).get(`/listings?providerId=${provider.id}`)))
        .items[0].coverUrl;
    expect((await fetch(rest.url + (await cover()))).status).toBe(200);
    await market.ok(204, rest.as(pat).delete(`${path}/${sent.id}`));
    expect((await fetch(rest.url + items[0].url)).status).toBe(404);
    expect(await cover()).toBeNull();
  });

  it("hides a service whose text AI moderation doubts, until a manager has looked", async () => {
    const text = {
      title: "Stupid idiots welcome",
      description: "You stupid idiots, I will kill you.",
    };
    const rude = await market.ok(
      201,
      rest.as(pat).post("/listings", { ...WINDOWS, ...text }),
    );
    const path = `/listings/${rude.id}`;
    await waitFor(async () => (await rest.as(pat).get(path)).body.hidden, {
      message: "the listing to be hidden",
    });
    expect((await rest.as(olga).get(path)).status).toBe(404);
    expect(await code(rest.as(olga).post(`${path}/approve`))).toBe("403 FORBIDDEN");
    expect(await market.ok(200, rest.as(manager).post(`${path}/approve`))).toMatchObject({
      hidden: false,
    });
    expect((await rest.as(olga).get(path)).status).toBe(200);
    await market.ok(200, rest.as(pat).patch(path, { status: "closed" }));
    expect(await code(rest.as(pat).patch(path, { status: "published" }))).toBe(
      "409 LISTING_STEP_ILLEGAL",
    );
  });

  it("hides a review whose text AI moderation doubts, and counts it once a manager has approved it", async () => {
    const { id: jobId } = await market.booked(olga, pat, listing, time());
    await market.completed(olga, pat, jobId);
    const reviews = `/providers/${provider.id}/reviews`;
    const hidden = async () =>
      (await market.ok(200, rest.as(manager).get(`${reviews}?hidden=true`))).items;
    const text = "You stupid idiots, I will kill you.";
    const { id } = await market.ok(
      201,
      rest.as(olga).post(`/jobs/${jobId}/reviews`, { stars: 1, text }),
    );
    await market.ok(201, rest.as(pat).post(`/jobs/${jobId}/reviews`, { stars: 5 }));
    await waitFor(async () => (await hidden()).length === 1, {
      message: "the review to be hidden",
    });
    await waitFor(() => isTold(manager, "review_to_check"), { message: "the manager" });
    await waitFor(() => isTold(olga, "review_status_changed"), { message: "the author" });
    const shown = async () =>
      (await market.ok(200, rest.as(bob).get(reviews))).items.map((one: Body) => one.id);
    expect(await shown()).not.toContain(id);
    const { count } = (await rest.as(bob).get(`/providers/${provider.id}`)).body.rating;
    expect(
      await market.ok(200, rest.as(manager).post(`/reviews/${id}/approve`)),
    ).toMatchObject({ status: "shown" });
    expect(await shown()).toContain(id);
    expect((await rest.as(bob).get(`/providers/${provider.id}`)).body.rating.count).toBe(
      count + 1,
    );
  });

  it("suspends a provider whose document has expired, 30 days after saying so", async () => {
    const documents = `/providers/${provider.id}/documents`;
    const expiresAt = new Date(clock().getTime() + 40 * DAY).toISOString();
    const query = `?kind=insurance&name=Insurance.png&expiresAt=${encodeURIComponent(expiresAt)}`;
    const { id } = await market.ok(
      201,
      rest.as(pat).call("POST", documents + query, PNG),
    );
    expect(await code(rest.as(pat).call("POST", documents + query, "no picture"))).toBe(
      "422 DOCUMENT_TYPE",
    );
    expect((await rest.as(olga).get(documents)).status).toBe(404);
    const file = await rest.ok(200, rest.as(manager).get(`${documents}/${id}`));
    expect(file.headers.get("content-type")).toBe("image/png");
    await wait(11 * DAY);
    await waitFor(() => isTold(pat, "document_expiring"), { message: "the document" });
    await wait(30 * DAY);
    const status = async () =>
      (await rest.as(pat).get(`/providers/${provider.id}`)).body.status;
    await waitFor(async () => (await status()) === "suspended", {
      message: "the provider to be suspended",
    });
  });
});
