/** Tests that a webhook that arrives many times concurrently is stored once and publishes one event. */
import { expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { newId } from "#backbone/basics";
import { inTransaction, OUTBOX } from "#backbone/operations";
import { createUniquePrefix, testServers } from "#harness/servers";
import { createRegistry } from "#shared/domain/registry";
import {
  ensureWebhookIndexes,
  storeWebhook,
  WEBHOOKS,
} from "../../../services/billing/documents/card-payments/webhooks.ts";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { client, db } = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl, {
    ignoreUndefined: true,
    readConcernLevel: "majority",
  });
  defer(() => client.close());
  const db = client.db(`${createUniquePrefix()}_billing`);
  defer(() => db.dropDatabase());
  await ensureWebhookIndexes(db);
  return { client, db };
});

it("a webhook that arrives twenty times at once is stored once and publishes one event", async () => {
  const now = new Date();
  const cause = { correlationId: newId(), actorId: "system:test" };
  const options = {
    client,
    db,
    service: "billing",
    registry: createRegistry(contracts),
    now,
    cause,
  };
  const notice = {
    id: "evt_1",
    type: "payment.succeeded",
    createdAt: now,
    paymentId: newId(),
    ref: "pay_1",
  };
  const receiveWebhook = () =>
    inTransaction<"billing", boolean>(options, (tx) =>
      storeWebhook(tx, "sandbox", notice),
    );
  const results = await Promise.all(Array.from({ length: 20 }, receiveWebhook));
  expect(results.filter((isNew) => isNew)).toHaveLength(1);
  expect(await db.collection(WEBHOOKS).countDocuments()).toBe(1);
  expect(
    await db.collection(OUTBOX).countDocuments({ eventType: "webhook.received" }),
  ).toBe(1);
});
