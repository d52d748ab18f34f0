// The reading program on the library: as a user would first write it, or with the options of its page on batches.
import { backbone, consumerMixin, outboxMixin } from "@residents/backbone";
import { ServiceBroker } from "moleculer";
import { drive } from "./drive.mjs";
import {
  BULK_EFFECTS,
  EFFECTS,
  findCustomerId,
  noteEffect,
  place,
  placeLater,
  seed,
} from "./reading-work.mjs";

const { MONGO_URL, AMQP_URL, DB_PREFIX, RELAY } = process.env;
const hasOptions = RELAY === "options";
const broker = new ServiceBroker({
  logLevel: "warn",
  middlewares: [
    backbone({
      mongoUrl: MONGO_URL,
      amqpUrl: AMQP_URL,
      database: (name) => `${DB_PREFIX}_${name}`,
      plain: RELAY === "plain",
      restoreInput: !hasOptions,
      queuePrefix: `${RELAY}.`,
    }),
  ],
});

const announce = (tx, order) =>
  tx.publish("order.placed", order, { aggregateId: order.sku });

function placeAsWritten(ctx) {
  return this.transaction(ctx, async (tx) =>
    announce(tx, await place(tx, ctx.params.sku)),
  );
}

function placeInGroup(ctx) {
  const { sku } = ctx.params;
  const work = async (tx) => {
    const customer = await tx
      .collection("customers")
      .findOne({ _id: findCustomerId(sku) });
    return announce(tx, placeLater(tx, sku, customer));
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
      handler: hasOptions ? placeInGroup : placeAsWritten,
    },
  },
});

for (const name of Object.keys(EFFECTS)) {
  const handle = async ({ payload }, tx) => {
    await EFFECTS[name](tx, payload);
    tx.afterCommit(() => noteEffect(payload));
  };
  const handleAll = async (arrivals) => {
    const [{ tx }] = arrivals;
    const orders = arrivals.map(({ event }) => event.payload);
    await BULK_EFFECTS[name](tx, orders);
    tx.afterCommit(() => orders.forEach(noteEffect));
  };
  broker.createService({
    name,
    mixins: [consumerMixin()],
    consumes: { "order.placed": hasOptions ? { handleAll, pure: true } : handle },
  });
}

await seed(broker.backbone.database);
await broker.start();
const { relay } = broker.getLocalService("relay");
await relay.stop();
drive({ broker, wake: () => relay.start(), rest: () => relay.stop() });
