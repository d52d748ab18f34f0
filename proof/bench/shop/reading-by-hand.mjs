// The reading program with a polling outbox and inboxes that batch. In bulk, simultaneous orders also share a transaction, and
// each transaction reads with one command: the most that we know how to get from these servers with the same guarantees.
import { randomUUID } from "node:crypto";
import amqp from "amqplib";
import { ServiceBroker } from "moleculer";
import { MongoClient } from "mongodb";
import { drive } from "./drive.mjs";
import { inBatches, poll } from "./hand-written.mjs";
import {
  BULK_EFFECTS,
  EFFECTS,
  findCustomerId,
  noteEffect,
  place,
  placeLater,
  readByIds,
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

/** Inserts and `later` writes go in one command before the commit. It needs MongoDB 8. */
function transact(service, work) {
  const run = async (session) => {
    const models = [];
    const collection = (name) => {
      const namespace = `${DB_PREFIX}_${service}.${name}`;
      if (!collections.has(namespace))
        collections.set(namespace, database(service).collection(name));
      const own = collections.get(namespace);
      const insertOne = (document) =>
        void models.push({ name: "insertOne", namespace, document });
      const updateLater = (filter, update, options) =>
        void models.push({ name: "updateOne", namespace, filter, update, ...options });
      return {
        find: (filter) => own.find(filter, { session }),
        findOne: (filter) => own.findOne(filter, { session }),
        updateOne: (filter, update, options) =>
          own.updateOne(filter, update, { ...options, session }),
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

function announce(tx, payload) {
  const eventId = randomUUID();
  tx.collection("outbox").insertOne({
    _id: eventId,
    body: JSON.stringify({ eventId, eventType: "order.placed", payload }),
  });
  return eventId;
}

const joinBulk = inBatches(async (calls) => {
  const eventIds = await transact("orders", async (tx) => {
    const ids = calls.map(({ sku }) => findCustomerId(sku));
    const customers = await readByIds(tx.collection("customers"), ids);
    return calls.map(({ sku }, at) =>
      announce(tx, placeLater(tx, sku, customers.get(ids[at]))),
    );
  });
  for (const [at, { resolve }] of calls.entries()) resolve(eventIds[at]);
});

const broker = new ServiceBroker({ logLevel: "error" });
broker.createService({
  name: "orders",
  actions: {
    place: {
      params: { sku: "string" },
      handler: ({ params: { sku } }) =>
        isBulk
          ? new Promise((resolve) => joinBulk({ sku, resolve }))
          : transact("orders", async (tx) => announce(tx, await place(tx, sku))),
    },
  },
});

const connect = () => amqp.connect(AMQP_URL, { noDelay: true });
const publishing = await (await connect()).createConfirmChannel();
const consuming = await connect();
const exchange = `${RELAY}.events`;
await publishing.assertExchange(exchange, "topic");

/** A duplicate would end the process, which the benchmark reports. */
async function handle(service, messages) {
  const events = messages.map(({ content }) => JSON.parse(content.toString()));
  const orders = events.map(({ payload }) => payload);
  await transact(service, async (tx) => {
    for (const { eventId } of events)
      tx.collection("inbox").insertOne({ _id: eventId, at: new Date() });
    if (isBulk) await BULK_EFFECTS[service](tx, orders);
    else for (const order of orders) await EFFECTS[service](tx, order);
  });
  orders.forEach(noteEffect);
}

for (const service of Object.keys(EFFECTS)) {
  await database(service)
    .collection("inbox")
    .createIndex({ at: 1 }, { expireAfterSeconds: 30 * 24 * 3_600 });
  const channel = await consuming.createChannel();
  const queue = `${RELAY}.${service}.q`;
  await channel.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
  await channel.bindQueue(queue, exchange, "#");
  await channel.prefetch(128);
  await channel.consume(
    queue,
    inBatches(async (messages) => {
      await handle(service, messages);
      channel.ack(messages.at(-1), true);
    }),
  );
}

const publish = ({ _id, body }) =>
  publishing.publish(exchange, "order.placed", Buffer.from(body), {
    messageId: _id,
    persistent: true,
  });
let rest;
await broker.start();
drive({
  broker,
  wake() {
    rest = poll(outbox, publishing, publish);
  },
  rest: () => rest(),
});
