// The shop with a hand-written outbox and inbox. RELAY says what carries the events: `stream`, `polling` or `debezium`.

import { randomUUID } from "node:crypto";
import amqp from "amqplib";
import { ServiceBroker } from "moleculer";
import { MongoClient, ObjectId } from "mongodb";
import { drive, shipped } from "./drive.mjs";
import { inBatches, poll } from "./hand-written.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX, RELAY } = process.env;
const writeConcern = { w: "majority", journal: true };

const client = await MongoClient.connect(MONGO_URL, { writeConcern });
const orders = client.db(process.env.OUTBOX_DB ?? `${DB_PREFIX}_orders`);
const shipping = client.db(`${DB_PREFIX}_shipping`);
const outbox = orders.collection("outbox");
const inbox = shipping.collection("inbox");
await orders.createCollection("orders");
await orders.createCollection("outbox");
const shipments = await shipping.createCollection("shipments");
await inbox.createIndex({ at: 1 }, { expireAfterSeconds: 30 * 24 * 3_600 });

const connect = () => amqp.connect(AMQP_URL, { noDelay: true });
const publishing = await (await connect()).createConfirmChannel();
const consuming = await (await connect()).createChannel();
const [exchange, queue] = [`${RELAY}.events`, `${RELAY}.q`];
await consuming.assertExchange(exchange, "topic");
await consuming.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
await consuming.bindQueue(queue, exchange, "#");
await consuming.prefetch(128);

const { maxWireVersion } = await client.db("admin").command({ hello: 1 });

/** One transaction, with as few commands as the server allows. */
function insertTogether(...inserts) {
  const models = inserts.map(([{ namespace }, document]) => ({
    name: "insertOne",
    namespace,
    document,
  }));
  const write = async (session) => {
    if (maxWireVersion >= 25) await client.bulkWrite(models, { session }).catch(unwrap);
    else for (const [to, document] of inserts) await to.insertOne(document, { session });
  };
  return client.withSession((session) =>
    session.withTransaction(write, { writeConcern }),
  );
}

function unwrap(error) {
  throw error.cause ?? error.writeErrors?.values().next().value ?? error;
}

const broker = new ServiceBroker({ logLevel: "error" });
broker.createService({
  name: "orders",
  actions: {
    place: {
      params: { sku: "string" },
      async handler({ params: { sku } }) {
        const _id = new ObjectId();
        const orderId = _id.toHexString();
        const head = { eventId: randomUUID(), eventType: "order.placed" };
        const body = JSON.stringify({ ...head, payload: { orderId, sku } });
        const row = { _id: head.eventId, eventType: head.eventType, body };
        await insertTogether([orders.collection("orders"), { _id, sku }], [outbox, row]);
        return { orderId };
      },
    },
  },
});

/** Commits the inbox entries and shipments of several messages together. After a duplicate, each has its own turn. */
async function ship(messages) {
  const events = messages
    .map(({ content }) => JSON.parse(content.toString()))
    // Others are the rows that show that Debezium has caught up.
    .filter(({ payload }) => payload.orderId);
  if (events.length === 0) return;
  try {
    await insertTogether(
      ...events.map(({ eventId }) => [inbox, { _id: eventId, at: new Date() }]),
      ...events.map(({ payload }) => [shipments, payload]),
    );
    for (const { payload } of events) shipped(payload.sku);
  } catch (error) {
    if (error.code !== 11_000) throw error;
    if (messages.length > 1) for (const one of messages) await ship([one]);
  }
}

const receive = inBatches(async (messages) => {
  await ship(messages);
  consuming.ack(messages.at(-1), true);
});

const publish = ({ _id, eventType, body }) =>
  publishing.publish(exchange, eventType, Buffer.from(body), {
    messageId: _id,
    persistent: true,
  });

/** Each starts to carry events, and returns how to end that. */
const relays = {
  /** It keeps no position, so a restart loses events. */
  async stream() {
    const stream = outbox.watch([{ $match: { operationType: "insert" } }]);
    const first = stream.tryNext();
    const reading = (async () => {
      await first;
      for await (const { fullDocument } of stream) publish(fullDocument);
    })().catch(() => {});
    await first;
    return () => Promise.all([stream.close(), reading]);
  },
  polling: async () => poll(outbox, publishing, publish),
  /** It is a process of its own. */
  async debezium() {
    return () => {};
  },
};

let rest;
await broker.start();
drive({
  broker,
  async wake() {
    const { consumerTag } = await consuming.consume(queue, receive);
    const end = await relays[RELAY]();
    rest = () => Promise.all([end(), consuming.cancel(consumerTag)]);
  },
  rest: () => rest(),
});
