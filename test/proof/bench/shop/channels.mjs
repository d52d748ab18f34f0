// The benchmarks' example shop, built on @moleculer/channels. It has no outbox and no inbox, so a crash can lose a
// shipment or store it twice.
import Channels from "@moleculer/channels";
import { ServiceBroker } from "moleculer";
import { MongoClient, ObjectId } from "mongodb";
import { recordShipment, serveBenchmark } from "./drive.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX } = process.env;
const client = await MongoClient.connect(MONGO_URL);
const orders = client.db(`${DB_PREFIX}_orders`).collection("orders");
const shipments = client.db(`${DB_PREFIX}_shipping`).collection("shipments");

// `maxInFlight` is raised from its default of 1, because the package's README measures throughput with 100. The queue
// has the package's default type, a classic queue.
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
      recordShipment(sku);
    },
  },
});

await broker.start();
serveBenchmark({ broker });
