// Imports rows with the library of a checkout, and prints the milliseconds of processor time. It is a process of its own,
// because the library's async hook slows down everything in a process.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";

const { folder, rows: count, ways, options } = JSON.parse(process.argv[2]);
const load = createRequire(join(folder, "package.json"));
const { backbone, outboxMixin } = load("./mixins/index.ts");
const { ServiceBroker } = load("moleculer");

const insert = (row) => (tx) => tx.collection("items").insertOne({ ...row });
const actions = {
  async "all at once"(ctx) {
    await Promise.all(ctx.params.rows.map((row) => this.transaction(ctx, insert(row))));
  },
  async "in one transaction"(ctx) {
    await this.transaction(ctx, async (tx) => {
      for (const row of ctx.params.rows)
        await tx
          .collection("items")
          .updateOne({ _id: row.sku }, { $set: row }, { upsert: true });
    });
  },
  async "in turn"(ctx) {
    for (const row of ctx.params.rows) await this.transaction(ctx, insert(row));
  },
};

const { MONGO_URL: mongoUrl, DB_PREFIX } = process.env;
const database = () => `${DB_PREFIX}_imports`;
const broker = new ServiceBroker({
  logger: false,
  middlewares: [backbone({ mongoUrl, amqpUrl: false, database, ...options })],
});
broker.createService({ name: "shop", mixins: [outboxMixin()], actions });
await broker.start();
const db = broker.backbone.database("shop");
await db.createCollection("items");

async function measure(way, length) {
  const rows = Array.from({ length }, (_, at) => ({
    sku: `S-${at}`,
    name: `Lamp ${at}`,
    cents: at,
    tags: ["new", "sale"],
    size: { width: 1, height: 2 },
  }));
  const before = process.cpuUsage();
  await broker.call(`shop.${way}`, { rows });
  const { user, system } = process.cpuUsage(before);
  assert.equal((await db.collection("items").deleteMany({})).deletedCount, length);
  return (user + system) / 1_000;
}

const figures = {};
for (const way of ways) {
  // The first import warms up the compiler and the connections.
  await measure(way, 200);
  figures[way] = await measure(way, count);
}
await db.dropDatabase();
await broker.stop();
console.log(JSON.stringify(figures));
