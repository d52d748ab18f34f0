/** Tests what a payer's browser receives when it confirms a payment and billing uses Stripe. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import billing from "../../../services/billing/billing.service.ts";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { connectedAccounts } from "../../../services/billing/sources/connected-accounts/repository.ts";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { KEY, StripePeer } from "../../support/peers/stripe.ts";

const { peer, broker } = await setUp(async (defer) => {
  const [world, peer] = [await createWorld(), await StripePeer.start()];
  defer(() => world.dispose());
  defer(() => peer.close());
  const env = {
    STRIPE_SECRET_KEY: KEY,
    STRIPE_PUBLISHABLE_KEY: "pk_test_1",
    STRIPE_WEBHOOK_SECRETS: ["whsec_1"],
    STRIPE_URL: peer.url,
  };
  return {
    peer,
    broker: await world.startBroker({ contracts, services: [billing], env }),
  };
});

it("confirming a payment returns the Stripe keys and the building's Stripe account, even if Stripe first responds 500", async () => {
  const [db, now] = [broker.backbone.database("billing"), new Date()];
  const [id, payerId, buildingId] = [newId(), newId(), newId()];
  const subject = { type: "invoice" as const, id: newId() };
  const charge = {
    subject,
    payerId,
    buildingId,
    amount: 35_000,
    currency: "EUR",
    expiresAt: null,
  };
  await payments(db).insertOne(newPayment(id, charge, null, now));
  await connectedAccounts(db).insertOne({
    _id: buildingId,
    kind: "building",
    provider: "stripe",
    ref: "acct_1",
    status: "active",
    isSubmitted: true,
    canPayOut: true,
    missing: [],
    version: 1,
    createdAt: now,
    updatedAt: now,
  });
  const meta = { actor: { userId: payerId, sessionId: "s", roles: [], memberships: [] } };
  const confirm = () => broker.call("billing.confirmPayment", { id }, { meta });
  peer.breaks = "before";
  const first = await confirm();
  const [intent] = peer.intents.values();
  expect(intent).toMatchObject({ account: "acct_1", excluded: [] });
  expect(first).toMatchObject({
    provider: "stripe",
    publishableKey: "pk_test_1",
    connectedAccount: "acct_1",
    clientSecret: intent?.client_secret,
    payUrl: null,
  });
  expect(await confirm()).toEqual(first);
});
