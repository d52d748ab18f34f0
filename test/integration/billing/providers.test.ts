/**
 * Tests the Stripe adapter against a stateful mock of Stripe's API, and the sandbox adapter against the sandbox server.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { startSandbox } from "../../../cli/sandbox/server.ts";
import { signWebhook } from "../../../cli/sandbox/webhooks.ts";
import { WebhookRefusedError } from "../../../services/billing/documents/card-payments/errors.ts";
import { sandboxProvider } from "../../../services/billing/documents/card-payments/providers/sandbox.ts";
import { stripeProvider } from "../../../services/billing/documents/card-payments/providers/stripe.ts";
import {
  fromStripeAmount,
  toStripeAmount,
} from "../../../services/billing/documents/card-payments/providers/stripe-objects.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { buildSignedWebhook, KEY, StripePeer } from "../../support/peers/stripe.ts";

const PAYMENT = "019b0000-0000-7000-8000-000000000001";
const SECRETS = ["whsec_old", "whsec_new"] as const;
const buildPaymentRequest = (key = "payment/1", amount = 1_250, currency = "EUR") => ({
  key,
  paymentId: PAYMENT,
  amount,
  currency,
  subject: { type: "booking", id: "019b0000-0000-7000-8000-000000000002" },
});
const buildRefundRequest = (ref: string, key: string, amount: number) => ({
  ref,
  key,
  amount,
  currency: "EUR",
  refundId: key,
  attempt: 1,
});
const getRejectionReason = (work: () => unknown): unknown => {
  try {
    work();
  } catch (error) {
    if (error instanceof WebhookRefusedError) return error.data.why;
    throw error;
  }
  return undefined;
};

const { peer, stripe } = await setUp(async (defer) => {
  const peer = await StripePeer.start();
  defer(() => peer.close());
  const options = { secretKey: KEY, webhookSecrets: SECRETS, url: peer.url };
  return { peer, stripe: stripeProvider(options) };
});

describe("Stripe adapter", () => {
  it("creates one payment per idempotency key, even if the first response is lost, and records what the payment is for", async () => {
    peer.fates.push("cut");
    const [first, second] = [
      await stripe.start(buildPaymentRequest()),
      await stripe.start(buildPaymentRequest()),
    ];
    expect([...peer.intents.keys()]).toEqual([first.ref]);
    expect(second.ref).toBe(first.ref);
    expect(first).toMatchObject({
      status: "requires_action",
      amount: 1_250,
      currency: "EUR",
      payUrl: null,
    });
    expect(first.clientSecret).toContain("_secret_");
    expect(peer.intents.get(first.ref)?.metadata).toMatchObject({
      paymentId: PAYMENT,
      subjectType: "booking",
    });
  });

  it("reports a payment's state: a declined card, success with the fee, refunds and disputes", async () => {
    const { ref } = await stripe.start(buildPaymentRequest("payment/2"));
    peer.decline(ref, "Your card was declined.");
    expect(await stripe.read(ref)).toMatchObject({
      status: "requires_action",
      declined: "Your card was declined.",
    });
    peer.pay(ref, "processing");
    expect(await stripe.read(ref)).toMatchObject({
      status: "processing",
      clientSecret: null,
    });
    peer.pay(ref);
    expect(await stripe.read(ref)).toMatchObject({
      status: "succeeded",
      fee: 42,
      declined: null,
      dispute: null,
    });
    const refund = await stripe.refund(buildRefundRequest(ref, "refund/1/1", 250));
    expect(await stripe.refund(buildRefundRequest(ref, "refund/1/1", 250))).toEqual(
      refund,
    );
    await expect(
      stripe.refund(buildRefundRequest(ref, "refund/2/1", 1_001)),
    ).rejects.toMatchObject({
      code: "PROVIDER_REFUSED",
    });
    expect(await stripe.read(ref)).toMatchObject({
      refundedAmount: 250,
      refunds: [refund],
    });
    for (const [stripeValue, ownValue] of [
      ["needs_response", "opened"],
      ["under_review", "opened"],
      ["lost", "lost"],
    ] as const) {
      peer.dispute(ref, stripeValue);
      expect((await stripe.read(ref)).dispute).toMatchObject({
        amount: 1_250,
        status: ownValue,
      });
    }
  });

  it("cancels an unpaid payment, and leaves a paid one unchanged", async () => {
    const { ref } = await stripe.start(buildPaymentRequest("payment/3"));
    expect(await stripe.cancel(ref)).toMatchObject({ status: "cancelled" });
    const paid = await stripe.start(buildPaymentRequest("payment/4"));
    peer.pay(paid.ref);
    expect(await stripe.cancel(paid.ref)).toMatchObject({ status: "succeeded" });
  });

  it("distinguishes an unavailable Stripe from a rejected request", async () => {
    for (const fate of ["down", "busy"] as const) {
      peer.fates.push(fate);
      await expect(stripe.read("pi_1")).rejects.toMatchObject({
        code: "UNAVAILABLE",
        status: 503,
      });
    }
    await expect(stripe.read("pi_1")).rejects.toMatchObject({ code: "PROVIDER_REFUSED" });
    const wrong = stripeProvider({
      secretKey: "sk_wrong",
      webhookSecrets: [],
      url: peer.url,
    });
    await expect(wrong.read("pi_1")).rejects.toMatchObject({ code: "UNAVAILABLE" });
  });

  it("accepts a webhook signed with either of two configured secrets, and rejects altered, old and unsigned ones", () => {
    const now = new Date("2027-01-01T12:00:00Z");
    const intent = {
      object: "payment_intent",
      id: "pi_9",
      metadata: { paymentId: PAYMENT },
    };
    for (const secret of SECRETS) {
      const { body, signature } = buildSignedWebhook(
        "payment_intent.succeeded",
        intent,
        secret,
        now,
      );
      const notice = {
        type: "payment_intent.succeeded",
        ref: "pi_9",
        paymentId: PAYMENT,
        createdAt: now,
      };
      expect(stripe.parseWebhook(body, signature, now)).toMatchObject(notice);
      expect(
        getRejectionReason(() => stripe.parseWebhook(`${body} `, signature, now)),
      ).toBe("forged");
      expect(
        getRejectionReason(() =>
          stripe.parseWebhook(body, signature, new Date(now.getTime() + 301_000)),
        ),
      ).toBe("old");
      expect(getRejectionReason(() => stripe.parseWebhook(body, "", now))).toBe(
        "unsigned",
      );
    }
    const foreign = buildSignedWebhook(
      "payment_intent.succeeded",
      intent,
      "whsec_other",
      now,
    );
    expect(
      getRejectionReason(() => stripe.parseWebhook(foreign.body, foreign.signature, now)),
    ).toBe("forged");
    const refund = { object: "refund", id: "re_1", payment_intent: "pi_9", metadata: {} };
    const refundWebhook = buildSignedWebhook("refund.updated", refund, SECRETS[1], now);
    expect(
      stripe.parseWebhook(refundWebhook.body, refundWebhook.signature, now),
    ).toMatchObject({
      ref: "pi_9",
      paymentId: null,
    });
  });

  it("converts amounts for currencies whose decimals at Stripe differ from ISO 4217", () => {
    const cases = [
      ["EUR", 1_250, 1_250],
      ["JPY", 1_250, 1_250],
      ["KWD", 1_250, 1_250],
      ["ISK", 1_250, 125_000],
      ["MGA", 1_200, 12],
    ] as const;
    for (const [currency, ownValue, stripeValue] of cases)
      expect([
        toStripeAmount(ownValue, currency),
        fromStripeAmount(stripeValue, currency),
      ]).toEqual([stripeValue, ownValue]);
    expect(() => toStripeAmount(1_250, "MGA")).toThrow(/steps of 100/);
  });
});

const SECRET = "a secret";

const { server, sandbox } = await setUp(async (defer) => {
  const server = await startSandbox({ secret: SECRET });
  defer(() => server.close());
  const sandbox = sandboxProvider({
    url: server.url,
    secret: SECRET,
    buildReturnUrl: () => null,
  });
  return { server, sandbox };
});

describe("sandbox adapter", () => {
  const pay = (url: string | null, number: string) =>
    fetch(url ?? "", { method: "POST", body: new URLSearchParams({ number }) });

  it("creates one payment per idempotency key, and rejects a client with the wrong secret", async () => {
    const [first, second] = [
      await sandbox.start(buildPaymentRequest()),
      await sandbox.start(buildPaymentRequest()),
    ];
    expect(second.ref).toBe(first.ref);
    const wrongSecretProvider = sandboxProvider({
      url: server.url,
      secret: "another",
      buildReturnUrl: () => null,
    });
    await expect(wrongSecretProvider.read(first.ref)).rejects.toMatchObject({
      code: "PROVIDER_REFUSED",
    });
  });

  it("a refund that is repeated after a server error is made only once", async () => {
    const { ref, payUrl } = await sandbox.start(buildPaymentRequest("payment/2"));
    expect((await pay(payUrl, "4000000000000119")).status).toBe(500);
    expect(await sandbox.read(ref)).toMatchObject({ status: "succeeded", fee: 13 });
    server.trouble = { status: 500, afterwards: true, isKept: true };
    await expect(
      sandbox.refund(buildRefundRequest(ref, "refund/1/1", 1_000)),
    ).rejects.toMatchObject({
      code: "UNAVAILABLE",
    });
    server.trouble = {};
    expect(
      await sandbox.refund(buildRefundRequest(ref, "refund/1/1", 1_000)),
    ).toMatchObject({
      status: "succeeded",
    });
    expect(await sandbox.read(ref)).toMatchObject({ refundedAmount: 1_000 });
    await expect(
      sandbox.refund(buildRefundRequest(ref, "refund/2/1", 251)),
    ).rejects.toMatchObject({
      code: "PROVIDER_REFUSED",
    });
  });

  it("lists the test cards on its start page, and rejects any other card", async () => {
    expect(await (await fetch(server.url)).text()).toContain("4242424242424242");
    const { payUrl } = await sandbox.start(buildPaymentRequest("payment/3"));
    const answer = await pay(payUrl, "4111111111111111");
    expect([answer.status, (await answer.text()).includes("not a test card")]).toEqual([
      422,
      true,
    ]);
  });

  it("the sandbox keeps its payments across a restart, and does not start in production", async () => {
    const folder = mkdtempSync(join(tmpdir(), "sandbox-"));
    const file = join(folder, "payments.json");
    const first = await startSandbox({ secret: SECRET, file });
    const before = sandboxProvider({
      url: first.url,
      secret: SECRET,
      buildReturnUrl: () => null,
    });
    const { ref, payUrl } = await before.start(buildPaymentRequest());
    await pay(payUrl, "4242424242424242");
    await first.close();
    const second = await startSandbox({ secret: SECRET, file });
    const after = sandboxProvider({
      url: second.url,
      secret: SECRET,
      buildReturnUrl: () => null,
    });
    expect(await after.read(ref)).toMatchObject({ status: "succeeded" });
    await second.close();
    rmSync(folder, { recursive: true });
    const { NODE_ENV } = process.env;
    process.env.NODE_ENV = "production";
    await expect(startSandbox({ secret: SECRET })).rejects.toThrow(
      "refused in production",
    );
    process.env.NODE_ENV = NODE_ENV;
  });

  it("distinguishes forged, old, unsigned and malformed webhooks", () => {
    const now = new Date("2027-01-01T12:00:00Z");
    const event = {
      id: "evt_1",
      type: "payment.succeeded",
      createdAt: now.toISOString(),
    };
    const body = JSON.stringify({
      ...event,
      data: { payment: "pay_1", reference: PAYMENT },
    });
    const signature = signWebhook(body, SECRET, now);
    expect(sandbox.parseWebhook(body, signature, now)).toMatchObject({
      id: "evt_1",
      ref: "pay_1",
      paymentId: PAYMENT,
    });
    expect(
      getRejectionReason(() => sandbox.parseWebhook(`${body} `, signature, now)),
    ).toBe("forged");
    expect(
      getRejectionReason(() =>
        sandbox.parseWebhook(body, signature, new Date(now.getTime() + 301_000)),
      ),
    ).toBe("old");
    expect(
      getRejectionReason(() =>
        sandbox.parseWebhook(body, signature, new Date(now.getTime() - 301_000)),
      ),
    ).toBe("old");
    expect(getRejectionReason(() => sandbox.parseWebhook(body, "v1=1", now))).toBe(
      "unsigned",
    );
    expect(
      getRejectionReason(() =>
        sandbox.parseWebhook("{}", signWebhook("{}", SECRET, now), now),
      ),
    ).toBe("malformed");
  });
});
