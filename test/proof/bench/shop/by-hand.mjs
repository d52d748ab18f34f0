// The benchmarks' example shop, with a hand-written outbox and inbox instead of the library. The variable RELAY selects
// what publishes the outbox: `stream`, `polling` or `debezium`. With `separate`, it polls too, but sends the order and
// its event with a command each, as the library does if the order's insert is awaited.
// With `limit`, it is the fastest shop that we know: it uses the change stream, and simultaneous orders share a commit.
// Its outbox rows, inbox entries and indexes are then as large as the library's.

import { randomUUID } from "node:crypto";
import amqp from "amqplib";
import { ServiceBroker } from "moleculer";
import { MongoClient, ObjectId, Timestamp } from "mongodb";
import { recordShipment, serveBenchmark } from "./drive.mjs";
import { createBatcher, startPollingRelay } from "./hand-written.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX, RELAY } = process.env;
const isLimit = RELAY === "limit";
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
if (isLimit) {
  await outbox.createIndex({ arrived: 1 });
  for (const field of ["waits", "failed", "person", "otherPeople", "target"]) {
    const partialFilterExpression = { [field]: { $exists: true } };
    await outbox.createIndex({ [field]: 1 }, { partialFilterExpression });
  }
  const partialFilterExpression = { result: "ignored" };
  await inbox.createIndex({ reason: 1 }, { partialFilterExpression });
}

const createInboxDetails = ({ eventId, eventType }) => ({
  consumer: "shipping",
  eventId,
  eventType,
  attempt: 1,
  episode: 1,
  result: "handled",
});
const createRowDetails = (eventId) => ({
  eventId,
  version: "v1",
  timestamp: new Date(),
  meta: { correlationId: randomUUID(), actorId: "system", producer: "orders" },
  arrived: new Timestamp({ t: 0, i: 0 }),
});

const connect = () => amqp.connect(AMQP_URL, { noDelay: true });
const publishChannel = await (await connect()).createConfirmChannel();
const consumeChannel = await (await connect()).createChannel();
const [exchange, queue] = [`${RELAY}.events`, `${RELAY}.q`];
await consumeChannel.assertExchange(exchange, "topic");
await consumeChannel.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
await consumeChannel.bindQueue(queue, exchange, "#");
await consumeChannel.prefetch(128);

const { maxWireVersion } = await client.db("admin").command({ hello: 1 });

/**
 * Inserts the documents in one transaction. Each insert is a pair of a collection and a document. MongoDB 8 (wire
 * version 25) can take all inserts in one command.
 */
function insertTogether(inserts, isOneCommand = maxWireVersion >= 25) {
  const models = inserts.map(([{ namespace }, document]) => ({
    name: "insertOne",
    namespace,
    document,
  }));
  const write = async (session) => {
    if (isOneCommand) await client.bulkWrite(models, { session }).catch(throwCause);
    else
      for (const [collection, document] of inserts)
        await collection.insertOne(document, { session });
  };
  return client.withSession((session) =>
    session.withTransaction(write, { writeConcern }),
  );
}

function throwCause(error) {
  throw error.cause ?? error.writeErrors?.values().next().value ?? error;
}

const queueOrder = createBatcher(async (calls) => {
  await insertTogether([
    ...calls.map(({ inserts: [order] }) => order),
    ...calls.map(({ inserts: [, row] }) => row),
  ]);
  for (const { resolve } of calls) resolve();
}, 2);

function storeOrder(inserts) {
  if (isLimit) return new Promise((resolve) => queueOrder({ inserts, resolve }));
  return RELAY === "separate" ? insertTogether(inserts, false) : insertTogether(inserts);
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
        if (isLimit) Object.assign(row, createRowDetails(head.eventId));
        await storeOrder([
          [orders.collection("orders"), { _id, sku }],
          [outbox, row],
        ]);
        return { orderId };
      },
    },
  },
});

/**
 * Stores the inbox entries and shipments of several messages in one transaction. If one of the messages is a duplicate,
 * that transaction fails, and each message is then handled separately.
 */
async function ship(messages) {
  const events = messages
    .map(({ content }) => JSON.parse(content.toString()))
    // Ignores events without an order. The benchmark inserts them only to check that Debezium has caught up.
    .filter(({ payload }) => payload.orderId);
  if (events.length === 0) return;
  try {
    await insertTogether([
      ...events.map((event) => [
        inbox,
        { _id: event.eventId, at: new Date(), ...(isLimit && createInboxDetails(event)) },
      ]),
      ...events.map(({ payload }) => [shipments, payload]),
    ]);
    for (const { payload } of events) recordShipment(payload.sku);
  } catch (error) {
    if (error.code !== 11_000) throw error;
    if (messages.length > 1) for (const message of messages) await ship([message]);
  }
}

const receive = createBatcher(async (messages) => {
  await ship(messages);
  consumeChannel.ack(messages.at(-1), true);
});

const publish = ({ _id, eventType, body }) =>
  publishChannel.publish(exchange, eventType, Buffer.from(body), {
    messageId: _id,
    persistent: true,
  });

/** The ways to publish the outbox. Each function starts publishing, and returns a function that stops it. */
const relays = {
  /** Publishes from a change stream. The position in the stream is not saved, so a restart loses events. */
  async stream() {
    const stream = outbox.watch([{ $match: { operationType: "insert" } }]);
    const firstRead = stream.tryNext();
    const reading = (async () => {
      await firstRead;
      for await (const { fullDocument } of stream) publish(fullDocument);
    })().catch(() => {});
    await firstRead;
    return () => Promise.all([stream.close(), reading]);
  },
  polling: async () => startPollingRelay(outbox, publishChannel, publish),
  separate: () => relays.polling(),
  limit: () => relays.stream(),
  /** Starts nothing, because Debezium runs as a separate process. */
  async debezium() {
    return () => {};
  },
};

let stopBackgroundWork;
await broker.start();
serveBenchmark({
  broker,
  async resume() {
    const { consumerTag } = await consumeChannel.consume(queue, receive);
    const stopRelay = await relays[RELAY]();
    stopBackgroundWork = () =>
      Promise.all([stopRelay(), consumeChannel.cancel(consumerTag)]);
  },
  pause: () => stopBackgroundWork(),
});
