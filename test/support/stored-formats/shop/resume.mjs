// Restarts the recorded shop. Customers repeat their orders, and an operator corrects the dead letters and ends the
// pauses. Usage: `resume.mjs <article>...`.
import { setTimeout as delay } from "node:timers/promises";
import { settled } from "@residents/backbone/testing";
import { digest } from "./digest.mjs";
import { broker } from "./shop.mjs";
import { survey } from "./survey.mjs";

const skus = process.argv.slice(2);
broker.createService(survey);
broker.createService(digest);
await broker.start();

const placed = {};
for (const sku of skus)
  placed[sku] = await broker.call(
    "orders.place",
    { sku },
    { meta: { idempotencyKey: sku } },
  );

const attempts = {};
const shipments = broker.backbone.database("shipping").collection("shipments");
while ((await shipments.distinct("sku")).length < skus.length) {
  const { items } = await broker.call("shipping.deadLetters.list", { status: "open" });
  for (const { id } of items) {
    const letter = await broker.call("shipping.deadLetters.show", { id });
    const { sku } = letter.payload;
    attempts[sku] = letter.attempts;
    await broker.call("shipping.deadLetters.edit", {
      id,
      payload: { ...letter.payload, sku: sku.replace("a", "A-") },
    });
    await broker.call("shipping.deadLetters.replay", { id });
  }
  await delay(100);
}

const digests = broker.backbone.database("digest").collection("digests");
const digestsWhilePaused = await digests.countDocuments();
const { items: pauses } = await broker.call("relay.pauses");
for (const { service, kind } of pauses)
  await broker.call("relay.resume", { service, kind, reason: "Mended." });
await settled(broker);
await broker.stop();
console.log(JSON.stringify({ placed, attempts, pauses, digestsWhilePaused }));
