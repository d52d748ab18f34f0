/**
 * Tests payments when things go wrong: races, repeated or forged webhooks, provider outages, disputes and unauthorized
 * access.
 */

import { expect, it } from "@jest/globals";
import { expectBooksToBalance } from "#harness/court";
import { CARD, SANDBOX_SECRET } from "#harness/paying";
import type { Body } from "#harness/product";
import { waitFor } from "#harness/waits";
import { signWebhook } from "../../../cli/sandbox/webhooks.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { eventOf, setUpPayments } from "../../support/fixtures/payments.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const {
  world,
  till,
  rest,
  house,
  ann,
  bob,
  book,
  paid,
  refund,
  refundsOf,
  atProvider,
  webhook,
  refundBecomes,
  disputeBecomes,
  heldByProvider,
} = await setUpPayments();

it("partial refunds work, and a refund that exceeds the amount left to refund is rejected", async () => {
  const { paymentId } = await paid();
  await rest.ok(
    201,
    refund(paymentId, { amount: 500, reason: "error", note: "The net was torn." }),
  );
  const tooMuch = await refund(paymentId, { amount: 701, reason: "error" });
  expect(tooMuch.body).toMatchObject({
    code: "REFUND_TOO_HIGH",
    detail: "Only 7.00 EUR are left to refund.",
  });
  expect((await rest.ok(201, refund(paymentId, { reason: "error" }))).body).toMatchObject(
    { amount: 700 },
  );
  expect((await rest.as(ann).get(`/payments/${paymentId}`)).body.refundedAmount).toBe(
    1_200,
  );
  const unpaid = await till.paymentOf(ann, (await book()).id);
  expect((await refund(unpaid.id, { reason: "error" })).body.code).toBe(
    "NOTHING_TO_REFUND",
  );
});

it("a repeated confirmation gets the same address for paying, which is not stored in plain text", async () => {
  const { id } = await till.paymentOf(ann, (await book()).id);
  const confirm = () =>
    rest
      .as(ann)
      .call("POST", `/payments/${id}/confirm`, {}, { "idempotency-key": "pay-1" });
  const [first, again] = [await confirm(), await confirm()];
  expect([again.body, again.headers.get("idempotency-replayed")]).toEqual([
    first.body,
    "true",
  ]);
  const stored = await world.client
    .db(`${world.env.DB_PREFIX}_billing`)
    .collection("idempotency")
    .find()
    .toArray();
  expect(JSON.stringify(stored)).not.toContain(first.body.payUrl);
});

it("a refund that the bank rejects is listed as failed, and an operator can retry it", async () => {
  const booking = await book();
  const paymentId = await till.payFor(ann, booking.id, CARD.keepsRefunds);
  await house.becomes(`/payments/${paymentId}`, "succeeded");
  const { id } = (await rest.ok(201, refund(paymentId, { reason: "duplicate" }))).body;
  const failed = await house.until(
    "/ops/billing/refunds?status=failed",
    ({ items }) => items.some((one: Body) => one.id === id),
    "to show it",
  );
  expect(failed.items[0].failure).toBe("The card's account is closed.");
  const there = atProvider(paymentId);
  if (there) there.keepsRefunds = false;
  const retry = () => rest.as(house.admin).post(`/ops/billing/refunds/${id}/retry`);
  await rest.ok(200, retry());
  await refundBecomes(paymentId, "succeeded");
  expect((await retry()).body.code).toBe("REFUND_NOT_FAILED");
});

it("an operator can mark a failed refund as settled and cancel a pending payment, and both actions are audited", async () => {
  const [refunded, open] = [await book(), await book()];
  const paymentId = await till.payFor(ann, refunded.id, CARD.keepsRefunds);
  await house.becomes(`/payments/${paymentId}`, "succeeded");
  const { id } = (await rest.ok(201, refund(paymentId, { reason: "error" }))).body;
  const settle = () =>
    rest
      .as(house.admin)
      .post(`/ops/billing/refunds/${id}/settle`, { reason: "By transfer." });
  await refundBecomes(paymentId, "failed");
  expect((await rest.ok(200, settle())).body).toMatchObject({
    status: "succeeded",
    failure: null,
  });
  expect((await settle()).body.code).toBe("REFUND_NOT_FAILED");
  const cancel = (payment: string) =>
    rest.as(house.admin).post(`/ops/billing/payments/${payment}/cancel`, {
      reason: "The page was lost.",
    });
  const payment = await till.paymentOf(ann, open.id);
  await till.confirm(ann, payment.id);
  await rest.ok(200, cancel(payment.id));
  await house.becomes(`/payments/${payment.id}`, "cancelled");
  expect(atProvider(payment.id)?.status).toBe("cancelled");
  expect((await cancel(payment.id)).body.code).toBe("PAYMENT_ENDED");
  expect((await cancel(paymentId)).body.code).toBe("ALREADY_PAID");
  const { items } = await house.until(
    `/buildings/${house.buildingId}/audit?action=intervention.made`,
    (audit) => audit.items.length === 3,
    "to have both, and the refund that was sent again",
  );
  expect(items.map(({ detail }: Body) => [detail.step, detail.reason])).toEqual([
    ["payment_cancelled", "The page was lost."],
    ["refund_paid_otherwise", "By transfer."],
    ["refund_sent_again", null],
  ]);
});

it("duplicate, concurrent, early and out-of-order webhooks confirm each booking with exactly one event", async () => {
  const [twice, first, held] = [await book(), await book(), await book()];
  await till.payFor(ann, twice.id, CARD.twice);
  await till.payFor(ann, first.id, CARD.toldFirst);
  till.sandbox.webhooks.held = [];
  const { id } = await till.paymentOf(ann, held.id);
  const payUrl = await till.confirm(ann, id);
  await till.pay(payUrl, CARD.declined);
  await till.pay(payUrl);
  const events = till.sandbox.webhooks.held.splice(0);
  till.sandbox.webhooks.held = undefined;
  expect(events.map(({ type }) => type)).toEqual([
    "payment.declined",
    "payment.succeeded",
  ]);
  const many = Array.from({ length: 10 }, () => [...events].reverse()).flat();
  const statuses = await Promise.all(
    many.map((event) => till.sandbox.webhooks.send(event)),
  );
  expect(new Set(statuses)).toEqual(new Set([200]));
  for (const booking of [twice, first, held]) {
    await house.becomes(`/bookings/${booking.id}`, "confirmed");
    await world.settled();
    const { items } = (
      await rest.as(house.admin).get("/ops/events?eventType=payment.succeeded&limit=100")
    ).body;
    const payment = await till.paymentOf(ann, booking.id);
    expect(
      items.filter(({ aggregateId }: Body) => aggregateId === payment.id).length,
    ).toBe(1);
  }
});

it("a webhook that is unsigned, wrongly signed, too old or altered is rejected and counted", async () => {
  const body = eventOf("pay_1");
  const now = new Date();
  const old = new Date(now.getTime() - 301_000);
  const cases = [
    [body, undefined],
    [body, signWebhook(body, "another secret", now)],
    [body, signWebhook(body, SANDBOX_SECRET, old)],
    [`${body} `, signWebhook(body, SANDBOX_SECRET, now)],
  ] as const;
  for (const [sent, signature] of cases)
    expect(await webhook(sent, signature)).toMatchObject({
      status: 400,
      body: { code: "WEBHOOK_REFUSED" },
    });
  // A signed webhook about an unknown payment is stored and ignored.
  expect(await webhook(body, signWebhook(body, SANDBOX_SECRET, now))).toMatchObject({
    status: 200,
  });
  const state = await house.until(
    "/ops/billing/state",
    ({ webhooks }) => webhooks.some(({ status }: Body) => status === "ignored"),
    "to show the ignored one",
  );
  const refused = state.webhooks.filter(({ status }: Body) =>
    status.startsWith("refused"),
  );
  expect(
    Object.fromEntries(refused.map(({ status, count }: Body) => [status, count])),
  ).toEqual({
    "refused: unsigned": 1,
    "refused: forged": 2,
    "refused: old": 1,
  });
});

it("no payment or refund is lost or duplicated when the payment provider is down, or fails after processing a request", async () => {
  allowServerErrors(503);
  const { paymentId } = await paid();
  const next = await till.paymentOf(ann, (await book()).id);
  till.sandbox.trouble = { status: 503 };
  const unavailable = await rest.as(ann).post(`/payments/${next.id}/confirm`);
  expect([unavailable.status, unavailable.headers.get("retry-after")]).toEqual([
    503,
    "5",
  ]);
  till.sandbox.trouble = { status: 500, afterwards: true };
  await rest.ok(201, refund(paymentId, { amount: 300, reason: "error" }));
  expect((await rest.as(ann).post(`/payments/${next.id}/confirm`)).status).toBe(503);
  await waitFor(() => atProvider(paymentId)?.refunds.length, {
    message: "the refund at the provider",
  });
  till.sandbox.trouble = {};
  await refundBecomes(paymentId, "succeeded");
  expect(atProvider(paymentId)?.refunds).toHaveLength(1);
  await till.pay(await till.confirm(ann, next.id), CARD.breaks);
  await house.becomes(`/payments/${next.id}`, "succeeded");
  expect(
    till.sandbox.book.all.filter(({ reference }) => reference === next.id),
  ).toHaveLength(1);
});

it("an open dispute blocks refunds and notifies the manager, and a lost one marks the payment as returned", async () => {
  const cases = await Promise.all(
    (["won", "lost"] as const).map(async (end) => ({
      end,
      booking: await book(),
    })),
  );
  for (const { end, booking } of cases) {
    const id = await till.payFor(ann, booking.id, CARD.disputed);
    await disputeBecomes(`/payments/${id}`, "opened");
    expect((await refund(id, { reason: "goodwill" })).body.code).toBe("PAYMENT_DISPUTED");
    await disputeBecomes(`/bookings/${booking.id}`, "opened");
    const there = atProvider(id);
    if (there) till.sandbox.book.decide(there, end);
    const decided = await disputeBecomes(`/payments/${id}`, end);
    expect([decided.refundedAmount, decided.returnedAmount ?? 0]).toEqual([
      0,
      end === "lost" ? 1_200 : 0,
    ]);
  }
  await house.isTold(house.manager, "A resident is disputing a payment of €12.00");
});

it("a booking cancelled during a payment dispute is refunded once the dispute is won", async () => {
  const booking = await book();
  const id = await till.payFor(ann, booking.id, CARD.disputed);
  await house.becomes(`/bookings/${booking.id}`, "confirmed");
  await disputeBecomes(`/payments/${id}`, "opened");
  await rest.ok(200, rest.as(ann).post(`/bookings/${booking.id}/cancel`));
  const known = payments(world.client.db(`${world.env.DB_PREFIX}_billing`));
  await rest.whenSettled(
    async () => (await known.findOne({ _id: id }))?.promised,
    "billing to know that a refund is promised",
  );
  const there = atProvider(id);
  if (there) till.sandbox.book.decide(there, "won");
  await refundBecomes(id, "succeeded");
  expect((await refundsOf(id))[0]).toMatchObject({
    amount: 1_200,
    reason: "cancellation",
  });
});

it("other residents can't see a payment, and only its payer can confirm it, at the amount that the server has set", async () => {
  const { paymentId } = await paid();
  for (const path of [`/payments/${paymentId}`, `/payments/${paymentId}/refunds`])
    expect(await rest.as(bob).get(path)).toMatchObject({
      status: 404,
      body: { code: "NOT_FOUND" },
    });
  expect((await rest.as(bob).post(`/payments/${paymentId}/confirm`)).status).toBe(404);
  const open = await till.paymentOf(ann, (await book()).id);
  expect(
    (await rest.as(ann).post(`/payments/${open.id}/confirm`, { amount: 1 })).status,
  ).toBe(422);
  expect(
    (await rest.as(house.manager).post(`/payments/${open.id}/confirm`)).body.code,
  ).toBe("NOT_THE_PAYER");
  expect((await fetch(`${till.sandbox.url}/pay/guessed`)).status).toBe(404);
});

it("deactivating a resource either refunds or keeps its paid bookings, as the manager chooses", async () => {
  const [kept, closed] = [await house.newCourt(), await house.newCourt()];
  const [stays, goes] = [
    await house.bookPaid(ann, kept),
    await house.bookPaid(bob, closed),
  ];
  const changes = { status: "inactive", reason: "The floor is renewed." };
  const close = (id: string, affected: string) =>
    rest.ok(
      200,
      rest.as(house.manager).patch(`/resources/${id}`, { ...changes, affected }),
    );
  expect((await close(kept.id, "keep")).body.status).toBe("inactive");
  await close(closed.id, "cancel");
  await house.until(
    `/bookings/${goes.booking.id}`,
    ({ refundedAmount }) => refundedAmount === 1_200,
    "to be paid back",
  );
  expect((await rest.as(ann).get(`/bookings/${stays.booking.id}`)).body.status).toBe(
    "confirmed",
  );
});

it("after all tests the books balance and match the payment provider's records", async () => {
  await expectBooksToBalance(world, rest, house.admin);
  const { lines } = (
    await rest
      .as(house.admin)
      .get(`/ops/billing/trial-balance?buildingId=${house.buildingId}`)
  ).body;
  const getBalance = (account: string) =>
    lines.find((line: Body) => line.account === account)?.balance ?? 0;
  expect([
    getBalance("provider_clearing:sandbox"),
    getBalance("refunds_pending"),
    getBalance("dispute_reserve"),
  ]).toEqual([heldByProvider(), 0, 0]);
  // An operator has paid one refund from the bank account, in an earlier test.
  expect(getBalance(`bank:${house.buildingId}`)).toBe(-1_200);
});
