/**
 * Tests the Stripe adapter against stripe-mock, which validates each request against Stripe's OpenAPI description.
 * stripe-mock keeps no state and sends no webhooks, so providers.test.ts covers those with a fake server.
 */
import { spawn } from "node:child_process";
import { describe, expect, it } from "@jest/globals";
import { waitFor } from "#harness/waits";
import { claimRandomPort, isListening } from "../../cli/system/ports.ts";
import { ensureTool } from "../../scripts/testing/tools.ts";
import { stripeProvider } from "../../services/billing/documents/card-payments/providers/stripe.ts";
import { type Defer, setUp } from "../support/fixtures/set-up.ts";

const BINARY = process.env.STRIPE_MOCK ?? (await ensureTool("stripe-mock"));

async function startMock(defer: Defer): Promise<string> {
  const port = await claimRandomPort();
  const mock = spawn(BINARY, ["-http-port", String(port)], { stdio: "ignore" });
  defer(() => mock.kill());
  await waitFor(() => isListening(port), { message: "stripe-mock to listen" });
  return `http://127.0.0.1:${port}`;
}

const url = await setUp(startMock);

describe("the Stripe adapter against stripe-mock", () => {
  it("every request of the adapter is valid according to Stripe's OpenAPI description", async () => {
    const stripe = stripeProvider({
      secretKey: "sk_test_123",
      webhookSecrets: ["whsec_1"],
      url,
    });
    const subject = { type: "booking", id: "019b0000-0000-7000-8000-000000000002" };
    const payment = {
      key: "payment/1",
      paymentId: "p",
      amount: 1_250,
      currency: "EUR",
      subject,
    };
    const { ref, clientSecret } = await stripe.start(payment);
    expect([ref, clientSecret]).toEqual([
      expect.stringMatching(/^pi_/),
      expect.any(String),
    ]);
    expect(await stripe.read(ref)).toMatchObject({ ref, amount: expect.any(Number) });
    await stripe.cancel(ref);
    const refund = {
      ref,
      amount: 100,
      currency: "EUR",
      key: "refund/1/1",
      refundId: "r",
      attempt: 1,
    };
    expect(await stripe.refund(refund)).toMatchObject({
      ref: expect.stringMatching(/^re_/),
    });
    const account = "acct_123";
    await stripe.start({ ...payment, account, canWait: true });
    await stripe.cancel(ref, account);
    await stripe.refund({ ...refund, account });
    for (const movementFilter of [{ since: new Date() }, { payout: "po_123" }])
      expect(
        (await stripe.movements({ account, filter: movementFilter, after: "txn_123" }))
          .items,
      ).not.toEqual([]);
    for (const kind of ["building", "provider"] as const) {
      const opened = await stripe.openAccount({
        key: kind,
        kind,
        ownerId: "o",
        country: "DE",
      });
      expect(await stripe.readAccount(opened.ref, kind)).toMatchObject({
        ref: opened.ref,
      });
    }
    const [returnUrl, refreshUrl] = ["https://example.com/a", "https://example.com/b"];
    expect(
      await stripe.onboardingLink({ ref: account, returnUrl, refreshUrl }),
    ).toMatchObject({ url: expect.any(String) });
    const transfer = {
      transferId: "t",
      paymentRef: ref,
      destination: account,
      amount: 100,
      currency: "EUR",
    };
    expect(await stripe.transfer(transfer)).toMatchObject({
      ref: expect.stringMatching(/^tr_/),
    });
  });
});
