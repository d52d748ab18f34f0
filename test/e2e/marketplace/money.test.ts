/** Tests the money side of marketplace jobs through the REST API: refunds, cancellation fees, disputes and payouts. */

import { describe, expect, it } from "@jest/globals";
import { publishEvents } from "#harness/crowd";
import { buildWorkSlot } from "#harness/market";
import type { Body } from "#harness/product";
import { MAX_CSV_EARNINGS } from "../../../services/billing/sources/payouts/model.ts";
import { copyUpTo } from "../../support/copies.ts";
import { download, textOfPdf } from "../../support/documents.ts";
import { code, DAY, HOUR, setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const {
  clock,
  world,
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
  wait,
} = await setUpMarketplace();

const waitForRefund = (paymentId: string, refundedAmount: number): Promise<Body> =>
  rest.whenSettled(
    async () =>
      (await rest.as(olga).get(`/payments/${paymentId}`)).body.refundedAmount ===
      refundedAmount,
    `${refundedAmount} to be refunded`,
  );

describe("marketplace payments, refunds and payouts", () => {
  const waitForRefusalEvent = (quoteId: string): Promise<Body> =>
    rest.whenSettled(async () => {
      const { items } = (
        await rest.as(admin).get("/ops/events?eventType=job.refused&limit=100")
      ).body;
      return items.find(({ aggregateId }: Body) => aggregateId === quoteId);
    }, "job.refused");

  it("a late payment leads to the event `job.refused` if another customer has booked the time slot meanwhile", async () => {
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
    // This payment arrives after the hold on its hours has ended.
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
    await publishEvents(till.broker, "billing", "payment.succeeded", [
      { ...paid, paidAt: clock().toISOString() },
    ]);
    await waitForRefusalEvent(ours.id);
    await market.paid(bob, { quoteId: theirs.id });
    await market.becomes(bob, won.jobId, "booked");
  });

  it("a payment is refunded if the tradesperson was suspended after the offer was accepted", async () => {
    const quote = await market.offered(olga, pat, listing, time());
    const other = await market.offered(olga, pat, listing, time());
    const { jobId } = await market.ok(200, market.accept(olga, quote));
    await market.ok(
      200,
      rest
        .as(manager)
        .post(`/providers/${provider.id}/suspend`, { reason: "No insurance." }),
    );
    await waitForRefund(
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

it("a cancelled job is refunded according to its cancellation policy, matching the preview", async () => {
  const job = await market.booked(olga, pat, listing, buildWorkSlot(clock(), 4), 9_999);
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
  await waitForRefund(job.paymentId, 5_000);
  const invoice = await rest.whenSettled(
    async () =>
      (await rest.as(olga).get(`/invoices?subjectId=${job.quoteId}`)).body.items[0],
    "an invoice for what the provider keeps",
  );
  expect(invoice).toMatchObject({ total: 4_999, paid: 4_999, credited: 0 });
  expect(invoice.lines[0].text).toBe("Cancellation fee: Six windows");
});

it("a job that the tradesperson reports as done is completed automatically, and a disputed one is decided by the manager", async () => {
  const job = await market.booked(olga, pat, listing, time());
  await market.ok(200, market.step(pat, job.id, "delivered"));
  await wait(7 * DAY);
  await market.becomes(olga, job.id, "completed");
  await market.ok(
    200,
    market.step(olga, job.id, "disputed", "Two windows were left out."),
  );
  expect(await code(market.step(pat, job.id, "completed"))).toBe("409 JOB_STEP_ILLEGAL");
  const decided = await market.ok(
    200,
    market.step(manager, job.id, "cancelled", "They were."),
  );
  expect(decided).toMatchObject({ refundAmount: job.amount });
});

it("the tradesperson is paid the price less commission exactly once, two days after completion", async () => {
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
  const earning = await rest.whenSettled(
    async () =>
      (await rest.as(pat).get("/earnings?status=payable")).body.items.find(
        ({ id }: Body) => id === job.id,
      ),
    "the job to be payable",
  );
  expect(earning).toMatchObject({ amount: 10_001, commission: 1_000, net: 9_001 });
  // The two days start when billing receives the job's completion event, so the test waits a little longer.
  await wait(2 * DAY + 2 * HOUR);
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

it("a response header says how many entries were left out of the earnings CSV because of its size limit", async () => {
  const countOmitted = async () =>
    (await rest.as(pat).get("/earnings.csv")).headers.get("omitted-count");
  expect(await countOmitted()).toBeNull();
  await copyUpTo(
    world,
    ["billing", "earnings"],
    { providerUserId: pat.id },
    MAX_CSV_EARNINGS + 2,
  );
  expect(await countOmitted()).toBe("2");
});
