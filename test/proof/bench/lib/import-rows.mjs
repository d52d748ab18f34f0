// Stores many rows with the library of a given checkout, and prints the processor time in milliseconds.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";

const { folder, rows: count, ways, isInParams } = JSON.parse(process.argv[2]);
const requireFromCheckout = createRequire(join(folder, "package.json"));
const { backbone, outboxMixin } = requireFromCheckout("./mixins/index.ts");
const { ServiceBroker } = requireFromCheckout("moleculer");

let rows = [];
const insert = (row) => (tx) => tx.collection("items").insertOne({ ...row });
const actions = {
  async "all at once"(ctx) {
    await Promise.all(rows.map((row) => this.transaction(ctx, insert(row))));
  },
  async "in one transaction"(ctx) {
    await this.transaction(ctx, async (tx) => {
      for (const row of rows)
        await tx
          .collection("items")
          .updateOne({ _id: row.sku }, { $set: row }, { upsert: true });
    });
  },
  async "in turn"(ctx) {
    for (const row of rows) await this.transaction(ctx, insert(row));
  },
};

const { MONGO_URL: mongoUrl, DB_PREFIX } = process.env;
const database = () => `${DB_PREFIX}_imports`;
const broker = new ServiceBroker({
  logger: false,
  middlewares: [backbone({ mongoUrl, amqpUrl: false, database })],
});
broker.createService({ name: "shop", mixins: [outboxMixin()], actions });
await broker.start();
const db = broker.backbone.database("shop");
await db.createCollection("items");

async function measure(way, length) {
  rows = Array.from({ length }, (_, index) => ({
    sku: `S-${index}`,
    name: `Lamp ${index}`,
    cents: index,
    tags: ["new", "sale"],
    size: { width: 1, height: 2 },
  }));
  const before = process.cpuUsage();
  await broker.call(`shop.${way}`, isInParams ? { rows } : {});
  const { user, system } = process.cpuUsage(before);
  assert.equal((await db.collection("items").deleteMany({})).deletedCount, length);
  return (user + system) / 1_000;
}

const figures = {};
for (const mode of ways) {
  // A small import runs first, to warm up the JIT compiler and the connections.
  await measure(mode, 200);
  figures[mode] = await measure(mode, count);
}
await db.dropDatabase();
await broker.stop();
console.log(JSON.stringify(figures));
