/** Tests the Stripe adapter in the edge cases that Stripe's documentation warns of, against a stateful mock. */
import { describe, expect, it } from "@jest/globals";
import { isKeyForbidden } from "../../../services/billing/documents/card-payments/errors.ts";
import { retryWithNewKey } from "../../../services/billing/documents/card-payments/fresh-key.ts";
import { stripeProvider } from "../../../services/billing/documents/card-payments/providers/stripe.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { buildSignedWebhook, KEY, StripePeer } from "../../support/peers/stripe.ts";

const { peer, stripe } = await setUp(async (defer) => {
  const peer = await StripePeer.start();
  defer(() => peer.close());
  return {
    peer,
    stripe: stripeProvider({
      secretKey: KEY,
      webhookSecrets: ["whsec_1"],
      url: peer.url,
    }),
  };
});

let paymentCount = 0;
const money = { amount: 35_000, currency: "EUR" };
const start = (overrides = {}, key = `payment/${paymentCount++}`) =>
  stripe.start({
    key,
    paymentId: "p",
    subject: { type: "invoice", id: "i" },
    ...money,
    ...overrides,
  });
async function createPaidPayment(): Promise<string> {
  const { ref } = await start();
  peer.pay(ref);
  return ref;
}

describe("a 500 response that Stripe replays for the same idempotency key", () => {
  it("the payment can still be started with a fresh key", async () => {
    peer.breaks = "before";
    await expect(start({}, "spent")).rejects.toMatchObject({ code: "UNAVAILABLE" });
    await expect(start({}, "spent")).rejects.toMatchObject({ code: "UNAVAILABLE" });
    expect(await retryWithNewKey("spent", (key) => start({}, key))).toMatchObject({
      status: "requires_action",
    });
  });

  it("a refund is not duplicated after the key expires, and a failed refund can be attempted again", async () => {
    const ref = await createPaidPayment();
    const refund = (attempt: number) =>
      stripe.refund({
        ref,
        ...money,
        amount: 100,
        key: `refund/r/${attempt}`,
        refundId: "r",
        attempt,
      });
    peer.breaks = "after";
    await expect(refund(1)).rejects.toMatchObject({ code: "UNAVAILABLE" });
    peer.forgetKeys();
    expect(await refund(1)).toMatchObject({ status: "succeeded", refundId: "r" });
    expect(peer.refunds).toHaveLength(1);
    Object.assign(peer.refunds[0] ?? {}, { status: "failed" });
    expect(await refund(1)).toMatchObject({ status: "failed" });
    expect(await refund(2)).toMatchObject({ status: "succeeded", attempt: 2 });
    expect(peer.refunds).toHaveLength(2);
  });

  it("a transfer is not duplicated after the key expires", async () => {
    const transferRequest = {
      transferId: "t",
      paymentRef: await createPaidPayment(),
      destination: "acct_1",
      ...money,
    };
    peer.breaks = "after";
    await expect(stripe.transfer(transferRequest)).rejects.toMatchObject({
      code: "UNAVAILABLE",
    });
    peer.forgetKeys();
    await stripe.transfer(transferRequest);
    expect(peer.transfers).toEqual([
      expect.objectContaining({ destination: "acct_1", source_transaction: "ch_1" }),
    ]);
  });
});

it.each([
  ["forbidden", true],
  ["down", false],
])(
  "a request that finds Stripe %s counts as an outage, which jobs retry (blames the key: %s)",
  async (fate, isForbidden) => {
    const ref = await createPaidPayment();
    peer.fates.push(fate);
    const error = await stripe
      .refund({ ref, ...money, key: `refund/${fate}/1`, refundId: fate, attempt: 1 })
      .catch((error) => error);
    expect([error.code, isKeyForbidden(error)]).toEqual(["UNAVAILABLE", isForbidden]);
  },
);

it("offers SEPA direct debit only for payments that are allowed to take several days", async () => {
  const [held, open] = [await start(), await start({ canWait: true })];
  expect(peer.intents.get(held.ref)?.excluded).toContain("sepa_debit");
  expect(peer.intents.get(open.ref)?.excluded).toEqual([]);
});

it("a direct charge is found only through its connected account, and a webhook names that account", async () => {
  const { ref } = await start({ account: "acct_1" });
  await expect(stripe.read(ref)).rejects.toMatchObject({ data: { isUnknown: true } });
  expect(await stripe.cancel(ref, "acct_1")).toMatchObject({ status: "cancelled" });
  const { body, signature } = buildSignedWebhook(
    "payout.paid",
    { object: "payout" },
    "whsec_1",
    new Date(),
    "acct_1",
  );
  expect(stripe.parseWebhook(body, signature, new Date())).toMatchObject({
    account: "acct_1",
    ref: null,
  });
});

const WITHDRAWAL: [number, number] = [-35_000, 2_000];
it.each<[string, [number, number][], string, string, string]>([
  ["warning_needs_response", [], "general", "opened", "inquiry"],
  ["warning_closed", [], "general", "won", "inquiry"],
  ["prevented", [], "fraudulent", "won", "inquiry"],
  ["prevented", [WITHDRAWAL], "fraudulent", "lost", "chargeback"],
  ["needs_response", [WITHDRAWAL], "fraudulent", "opened", "chargeback"],
  ["won", [WITHDRAWAL, [35_000, 0]], "fraudulent", "won", "chargeback"],
  ["lost", [WITHDRAWAL], "insufficient_funds", "lost", "bounce"],
])(
  "maps Stripe's dispute status %s with the balance changes %j and the reason %s to %s (%s)",
  async (stripeStatus, balanceChanges, reason, status, kind) => {
    const ref = await createPaidPayment();
    peer.dispute(ref, stripeStatus, balanceChanges, reason);
    const changes = balanceChanges.map(([amount, fee]) => ({ amount, fee }));
    expect((await stripe.read(ref)).dispute).toMatchObject({ status, kind, changes });
  },
);

it("lists balance transactions in pages, each with its payout, transfer or payment", async () => {
  const buildTransaction = (
    id: string,
    reporting_category: string,
    amount: number,
    source: object | null,
  ) => ({
    id,
    reporting_category,
    amount,
    source,
    fee: 0,
    currency: "eur",
    created: 1_800_000_000,
  });
  const payout = {
    object: "payout",
    id: "po_1",
    arrival_date: 1_800_086_400,
    reconciliation_status: "completed",
    statement_descriptor: "LIME",
    trace_id: { value: null },
  };
  peer.balanceTransactions.push(
    buildTransaction("txn_1", "payout", -900, payout),
    buildTransaction("txn_2", "transfer", -90, {
      object: "transfer",
      metadata: { transferId: "t" },
    }),
    buildTransaction("txn_3", "fee", -10, null),
    buildTransaction("txn_4", "topup", 5, { object: "topup" }),
    ...Array.from({ length: 97 }, (_, index) =>
      buildTransaction(`txn_c${index}`, "charge", 10, {
        object: "charge",
        payment_intent: "pi_1",
      }),
    ),
  );
  const filter = { since: new Date(0) };
  const first = await stripe.movements({ filter });
  expect(first.items.slice(0, 5)).toMatchObject([
    {
      kind: "payout",
      amount: -900,
      currency: "EUR",
      payout: { ref: "po_1", items: "listed", marks: ["Stripe", "LIME"] },
    },
    { kind: "transfer", transferId: "t" },
    { kind: "fee", paymentRef: null },
    { kind: "other" },
    { kind: "charge", paymentRef: "pi_1" },
  ]);
  expect(await stripe.movements({ filter, after: first.next })).toMatchObject({
    items: [{ ref: "txn_c96" }],
    next: undefined,
  });
});

it("names the cause if Stripe rejects the API key or can't be reached, without quoting the key", async () => {
  const read = (secretKey: string, url: string) =>
    stripeProvider({ secretKey, webhookSecrets: ["whsec_1"], url }).read("pi_1");
  await expect(read("sk_test_expired", peer.url)).rejects.toMatchObject({
    code: "UNAVAILABLE",
    message:
      "The payment provider (stripe) is unavailable: StripeAuthenticationError, 401.",
  });
  const stoppedPeer = await StripePeer.start();
  const { url } = stoppedPeer;
  await stoppedPeer.close();
  await expect(read(KEY, url)).rejects.toThrow("StripeConnectionError, ECONNREFUSED");
});

it("logs the id of a rejected request, and leaves it out of the message for users", async () => {
  const logged: string[] = [];
  const provider = stripeProvider({
    secretKey: KEY,
    webhookSecrets: [],
    url: peer.url,
    warn: (line) => logged.push(line),
  });
  await expect(provider.read("pi_unknown")).rejects.toThrow(/refused it: No such/);
  expect(logged).toEqual(["Stripe answered 404 to the request req_1."]);
});
