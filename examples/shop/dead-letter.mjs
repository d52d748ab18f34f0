// An order with a mistyped article fails six times, becomes a dead letter, and is corrected and replayed.
import { setTimeout as delay } from "node:timers/promises";
import { settled } from "@residents/backbone/testing";
import { broker } from "./shop.mjs";

await broker.start();
const { orderId } = await broker.call("orders.place", { sku: "a1" });
console.log(`Placed order ${orderId}. Its retries take 15 seconds.`);

let letter;
while (!letter) {
  await delay(250);
  [letter] = (await broker.call("shipping.deadLetters.list", { status: "open" })).items;
}
const { id, attempts, message, payload } = await broker.call(
  "shipping.deadLetters.show",
  { id: letter.id },
);
console.log(`Dead after ${attempts} attempts: ${message}`);

await broker.call("shipping.deadLetters.edit", {
  id,
  payload: { ...payload, sku: "A-1" },
});
await broker.call("shipping.deadLetters.replay", { id });
await settled(broker);

const { status } = await broker.call("shipping.deadLetters.show", { id });
const shipments = broker.backbone.database("shipping").collection("shipments");
console.log(
  `The letter is ${status}. Shipments of the order: ${await shipments.countDocuments({ orderId })}.`,
);
await broker.stop();
