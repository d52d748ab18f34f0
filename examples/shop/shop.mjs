// A shop with two services. `orders` takes an order, and `shipping` sends it, exactly once.
import {
  backbone,
  consumerMixin,
  idempotencyMixin,
  outboxMixin,
} from "@residents/backbone";
import { ServiceBroker } from "moleculer";

export const broker = new ServiceBroker({
  logLevel: process.env.LOG_LEVEL ?? "warn",
  middlewares: [
    backbone({ mongoUrl: process.env.MONGO_URL, amqpUrl: process.env.AMQP_URL }),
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
          const { insertedId } = await tx.collection("orders").insertOne({ sku });
          const orderId = insertedId.toHexString();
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
    async "order.*"({ payload: { orderId, sku } }, tx) {
      if (!/^[A-Z]-\d+$/.test(sku)) throw new Error(`${sku} is not in the warehouse.`);
      await tx.collection("shipments").insertOne({ orderId, sku });
    },
  },
});
