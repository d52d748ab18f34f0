/** Tests opening Stripe connected accounts when the platform may use only one of Stripe's two account APIs, v1 or v2. */
import { beforeEach, expect, it } from "@jest/globals";
import { retryWithNewKey } from "../../../services/billing/documents/card-payments/fresh-key.ts";
import { stripeProvider } from "../../../services/billing/documents/card-payments/providers/stripe.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { HttpPeer } from "../../support/peers/http.ts";
import { KEY } from "../../support/peers/stripe.ts";

const LINK = { url: "https://example.com/form", expires_at: "2027-01-01T00:00:00.000Z" };
const ANSWERS = { "/v1/account": { country: "AT" }, "/v2/core/account_links": LINK };
const ACCOUNT = { id: "acct_1", details_submitted: false };
const V2 = "/v2/core/accounts";

/** The HTTP status and the error that the mock returns, by request path. */
const failures = new Map();
const posted = [];
beforeEach(() => {
  failures.clear();
  posted.length = 0;
});

const stripe = await setUp(async (defer) => {
  const peer = await HttpPeer.start(({ method, path, body, headers }) => {
    if (method === "POST")
      posted.push({ path, body: String(body), key: headers["idempotency-key"] });
    const [status, error] = failures.get(path) ?? [200];
    return {
      status,
      body: JSON.stringify(error ? { error } : (ANSWERS[path] ?? ACCOUNT)),
    };
  });
  defer(() => peer.close());
  return stripeProvider({ secretKey: KEY, webhookSecrets: [], url: peer.url });
});
const open = (overrides = {}) =>
  stripe.openAccount({
    key: "k",
    kind: "building",
    ownerId: "o",
    email: "ann@example.com",
    ...overrides,
  });
const rejectPath = (path, message = "Use v2.") =>
  failures.set(path, [400, { type: "invalid_request_error", message }]);

it("uses the v1 accounts API while it works, and does not switch to v2 during an outage", async () => {
  expect(await open()).toMatchObject({ ref: "acct_1" });
  failures.set("/v1/accounts", [503, { message: "Later." }]);
  await expect(open()).rejects.toMatchObject({ code: "UNAVAILABLE" });
  expect(posted.map(({ path }) => path)).toEqual(["/v1/accounts", "/v1/accounts"]);
});

it.each([
  ["building", "DE", "de", "merchant", "stripe"],
  ["provider", undefined, "at", "recipient", "application"],
])(
  "opens a %s's account with the v2 API if v1 rejects the request",
  async (kind, country, sentCountry, role, collector) => {
    rejectPath("/v1/accounts");
    expect(await open({ kind, country })).toMatchObject({
      ref: "acct_1",
      isSubmitted: false,
    });
    expect(posted[1]).toMatchObject({ path: V2, key: "k/v2" });
    expect(JSON.parse(posted[1].body)).toMatchObject({
      contact_email: "ann@example.com",
      identity: { country: sentCountry },
      configuration: { [role]: { capabilities: {} } },
      defaults: { responsibilities: { losses_collector: collector } },
    });
  },
);

it("reports both error messages if v1 and v2 reject the request", async () => {
  rejectPath("/v1/accounts");
  rejectPath(V2, "Not in this country.");
  await expect(open()).rejects.toThrow("Use v2. With Accounts v2: Not in this country.");
});

it("retries with a new idempotency key if v2 has seen the key with other parameters", async () => {
  rejectPath("/v1/accounts");
  failures.set(V2, [409, { code: "idempotency_error", message: "Used." }]);
  const opening = retryWithNewKey("k", (key) =>
    open({ key }).finally(() => failures.delete(V2)),
  );
  expect(await opening).toMatchObject({ ref: "acct_1" });
});

it("gets the onboarding link from the v2 API if v1 rejects the request", async () => {
  rejectPath("/v1/account_links");
  expect(
    await stripe.onboardingLink({
      ref: "acct_1",
      returnUrl: LINK.url,
      refreshUrl: LINK.url,
    }),
  ).toEqual({ url: LINK.url, expiresAt: new Date(LINK.expires_at) });
});
