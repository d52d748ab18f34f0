// `node load.mjs 1000` places that many orders, eight at a time. Kill it, and start it again as often as you like:
// each order has an idempotency key, so it is placed once and shipped once.
import { setTimeout as delay } from "node:timers/promises";
import { broker } from "./shop.mjs";

const total = Number(process.argv[2] ?? 1_000);
await broker.start();

let next = 0;
async function customer() {
  for (let number = next++; number < total; number = next++) {
    const meta = { idempotencyKey: `order-${number}` };
    await broker.call("orders.place", { sku: `A-${number}` }, { meta });
    if (number % 100 === 99) console.log(`placed ${number + 1}`);
  }
}
await Promise.all(Array.from({ length: 8 }, customer));

// After a kill, the dead process holds the relay's lease for five more seconds.
const shipments = broker.backbone.database("shipping").collection("shipments");
while ((await shipments.countDocuments({ sku: /^A-/ })) < total) await delay(250);
console.log(`shipped ${total}`);
await broker.stop();
