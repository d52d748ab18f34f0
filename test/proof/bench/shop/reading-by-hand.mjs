// The shop of the benchmark `reading`, written without the library. It polls its outbox, and its consumers handle
// events in batches. With RELAY=bulk, simultaneous orders also share a transaction, and each transaction reads with one
// command. That is the fastest design that we know with the same guarantees.
import { randomUUID } from "node:crypto";
import amqp from "amqplib";
import { ServiceBroker } from "moleculer";
import { MongoClient } from "mongodb";
import { serveBenchmark } from "./drive.mjs";
import { createBatcher, startPollingRelay } from "./hand-written.mjs";
import {
  BULK_EFFECTS,
  EFFECTS,
  findCustomerId,
  placeOrder,
  placeWithDeferredWrites,
  readByIds,
  recordEffect,
  seed,
} from "./reading-work.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX, RELAY } = process.env;
const isBulk = RELAY === "bulk";
const writeConcern = { w: "majority", journal: true };
const client = await MongoClient.connect(MONGO_URL, { writeConcern });
const database = (service) => client.db(`${DB_PREFIX}_${service}`);
await seed(database);
const outbox = await database("orders").createCollection("outbox");
const collections = new Map();

/**
 * Runs `work` in a transaction. Its inserts, and the writes that it makes through `later`, are collected and sent in
 * one `bulkWrite` before the commit. This needs MongoDB 8.
 */
function transact(service, work) {
  const run = async (session) => {
    const models = [];
    const collection = (name) => {
      const namespace = `${DB_PREFIX}_${service}.${name}`;
      if (!collections.has(namespace))
        collections.set(namespace, database(service).collection(name));
      const driverCollection = collections.get(namespace);
      const insertOne = (document) =>
        void models.push({ name: "insertOne", namespace, document });
      const updateLater = (filter, update, options) =>
        void models.push({ name: "updateOne", namespace, filter, update, ...options });
      return {
        find: (filter) => driverCollection.find(filter, { session }),
        findOne: (filter) => driverCollection.findOne(filter, { session }),
        updateOne: (filter, update, options) =>
          driverCollection.updateOne(filter, update, { ...options, session }),
        insertOne,
        later: { insertOne, updateOne: updateLater },
      };
    };
    const result = await work({ collection });
    await client.bulkWrite(models, { session });
    return result;
  };
  return client.withSession((session) => session.withTransaction(run, { writeConcern }));
}

function addToOutbox(tx, payload) {
  const eventId = randomUUID();
  tx.collection("outbox").insertOne({
    _id: eventId,
    body: JSON.stringify({ eventId, eventType: "order.placed", payload }),
  });
  return eventId;
}

const queueBulkOrder = createBatcher(async (calls) => {
  const eventIds = await transact("orders", async (tx) => {
    const ids = calls.map(({ sku }) => findCustomerId(sku));
    const customers = await readByIds(tx.collection("customers"), ids);
    return calls.map(({ sku }, index) =>
      addToOutbox(tx, placeWithDeferredWrites(tx, sku, customers.get(ids[index]))),
    );
  });
  for (const [index, { resolve }] of calls.entries()) resolve(eventIds[index]);
});

const broker = new ServiceBroker({ logLevel: "error" });
broker.createService({
  name: "orders",
  actions: {
    place: {
      params: { sku: "string" },
      handler: ({ params: { sku } }) =>
        isBulk
          ? new Promise((resolve) => queueBulkOrder({ sku, resolve }))
          : transact("orders", async (tx) => addToOutbox(tx, await placeOrder(tx, sku))),
    },
  },
});

const connect = () => amqp.connect(AMQP_URL, { noDelay: true });
const publishChannel = await (await connect()).createConfirmChannel();
const consumeConnection = await connect();
const exchange = `${RELAY}.events`;
await publishChannel.assertExchange(exchange, "topic");

/**
 * Handles a batch of messages for one service in one transaction. A duplicate message is not caught: it would crash the
 * process, and the benchmark would report that.
 */
async function handle(service, messages) {
  const events = messages.map(({ content }) => JSON.parse(content.toString()));
  const orders = events.map(({ payload }) => payload);
  await transact(service, async (tx) => {
    for (const { eventId } of events)
      tx.collection("inbox").insertOne({ _id: eventId, at: new Date() });
    if (isBulk) await BULK_EFFECTS[service](tx, orders);
    else for (const order of orders) await EFFECTS[service](tx, order);
  });
  orders.forEach(recordEffect);
}

for (const service of Object.keys(EFFECTS)) {
  await database(service)
    .collection("inbox")
    .createIndex({ at: 1 }, { expireAfterSeconds: 30 * 24 * 3_600 });
  const channel = await consumeConnection.createChannel();
  const queue = `${RELAY}.${service}.q`;
  await channel.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
  await channel.bindQueue(queue, exchange, "#");
  await channel.prefetch(128);
  await channel.consume(
    queue,
    createBatcher(async (messages) => {
      await handle(service, messages);
      channel.ack(messages.at(-1), true);
    }),
  );
}

const publish = ({ _id, body }) =>
  publishChannel.publish(exchange, "order.placed", Buffer.from(body), {
    messageId: _id,
    persistent: true,
  });
let stopRelay;
await broker.start();
serveBenchmark({
  broker,
  resume() {
    stopRelay = startPollingRelay(outbox, publishChannel, publish);
  },
  pause: () => stopRelay(),
});
