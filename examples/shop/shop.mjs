// A shop with two services. `orders` takes an order, and `shipping` sends it, exactly once.
import {
  backbone,
  consumerMixin,
  idempotencyMixin,
  outboxMixin,
} from "@residents/backbone";
import { ServiceBroker } from "moleculer";
import { ObjectId } from "mongodb";

const { MONGO_URL, AMQP_URL, DB_PREFIX = "app", LOG_LEVEL = "warn" } = process.env;

export const broker = new ServiceBroker({
  logLevel: LOG_LEVEL,
  middlewares: [
    backbone({
      mongoUrl: MONGO_URL,
      amqpUrl: AMQP_URL,
      database: (service) => `${DB_PREFIX}_${service}`,
    }),
  ],
});

broker.createService({
  name: "orders",
  mixins: [outboxMixin(), idempotencyMixin()],
  actions: {
    place: {
      params: { sku: "string" },
      handler(ctx) {
        const { sku } = ctx.params;
        return this.transaction(ctx, async (tx) => {
          const _id = new ObjectId();
          const orderId = _id.toHexString();
          tx.collection("orders").later.insertOne({ _id, sku });
          tx.publish("order.placed", { orderId, sku });
          return { orderId };
        });
      },
    },
  },
});

broker.createService({
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: {
    async "order.*"(event, tx) {
      const { orderId, sku } = event.payload;
      if (!/^[A-Z]-\d+$/.test(sku)) throw new Error(`${sku} is not in the warehouse.`);
      tx.collection("shipments").later.insertOne({ orderId, sku });
    },
  },
});
