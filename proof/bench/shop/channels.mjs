// The shop on @moleculer/channels, with a plain write on each side. A crash can lose a shipment or double it.
import Channels from "@moleculer/channels";
import { ServiceBroker } from "moleculer";
import { MongoClient, ObjectId } from "mongodb";
import { drive, shipped } from "./drive.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX } = process.env;
const client = await MongoClient.connect(MONGO_URL);
const orders = client.db(`${DB_PREFIX}_orders`).collection("orders");
const shipments = client.db(`${DB_PREFIX}_shipping`).collection("shipments");

// Its README measures throughput with 100 messages in flight; the default is 1. The queue is its default, a classic one.
const options = {
  maxInFlight: 128,
  amqp: {
    url: AMQP_URL,
    socketOptions: { noDelay: true },
    messageOptions: { persistent: true },
  },
};
const broker = new ServiceBroker({
  logLevel: "error",
  middlewares: [Channels.Middleware({ adapter: { type: "AMQP", options } })],
});

broker.createService({
  name: "orders",
  actions: {
    place: {
      params: { sku: "string" },
      async handler({ params: { sku } }) {
        const _id = new ObjectId();
        const orderId = _id.toHexString();
        await orders.insertOne({ _id, sku });
        await broker.sendToChannel("order.placed", { orderId, sku });
        return { orderId };
      },
    },
  },
});

broker.createService({
  name: "shipping",
  channels: {
    async "order.placed"({ orderId, sku }) {
      await shipments.insertOne({ orderId, sku });
      shipped(sku);
    },
  },
});

await broker.start();
drive({ broker });
