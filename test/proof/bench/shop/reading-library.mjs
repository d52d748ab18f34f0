// The shop of the benchmark `reading`, built on the library. It is written either as a user would first write it or,
// with RELAY=options, with the options of mixins/docs/batches.md.
import { backbone, consumerMixin, outboxMixin } from "@residents/backbone";
import { ServiceBroker } from "moleculer";
import { serveBenchmark } from "./drive.mjs";
import {
  BULK_EFFECTS,
  EFFECTS,
  findCustomerId,
  placeOrder,
  placeWithDeferredWrites,
  recordEffect,
  seed,
} from "./reading-work.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX, RELAY } = process.env;
const isTuned = RELAY.startsWith("options");
const broker = new ServiceBroker({
  logLevel: "warn",
  middlewares: [
    backbone({
      mongoUrl: MONGO_URL,
      amqpUrl: AMQP_URL,
      database: (name) => `${DB_PREFIX}_${name}`,
      plain: RELAY.startsWith("plain"),
      queuePrefix: `${RELAY}.`,
    }),
  ],
});

const publishOrder = (tx, order) =>
  tx.publish("order.placed", order, { aggregateId: order.sku });

function placeWithDefaults(ctx) {
  return this.transaction(ctx, async (tx) =>
    publishOrder(tx, await placeOrder(tx, ctx.params.sku)),
  );
}

function placeInGroup(ctx) {
  const { sku } = ctx.params;
  const work = async (tx) => {
    const customer = await tx
      .collection("customers")
      .findOne({ _id: findCustomerId(sku) });
    return publishOrder(tx, placeWithDeferredWrites(tx, sku, customer));
  };
  const preload = { customers: findCustomerId(sku) };
  return this.transaction(ctx, work, { group: "orders", preload });
}

broker.createService({
  name: "orders",
  mixins: [outboxMixin()],
  actions: {
    place: {
      params: { sku: "string" },
      handler: isTuned ? placeInGroup : placeWithDefaults,
    },
  },
});

for (const name of Object.keys(EFFECTS)) {
  const handle = async ({ payload }, tx) => {
    await EFFECTS[name](tx, payload);
    tx.afterCommit(() => recordEffect(payload));
  };
  const handleAll = async (arrivals) => {
    const [{ tx }] = arrivals;
    const orders = arrivals.map(({ event }) => event.payload);
    await BULK_EFFECTS[name](tx, orders);
    tx.afterCommit(() => orders.forEach(recordEffect));
  };
  broker.createService({
    name,
    mixins: [consumerMixin()],
    consumes: { "order.placed": isTuned ? { handleAll, pure: true } : handle },
  });
}

await seed(broker.backbone.database);
await broker.start();
const { relay } = broker.getLocalService("relay");
await relay.stop();
serveBenchmark({ broker, resume: () => relay.start(), pause: () => relay.stop() });
