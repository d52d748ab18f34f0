/**
 * A program on the library alone, with a relay, so that it also runs in the checkout of an earlier release. It leaves one
 * effect for each event of the types in HANDLES.
 */
import { ServiceBroker, type ServiceSchema } from "moleculer";
import { backbone, type Consume, consumerMixin } from "#backbone";

// Exit with the runner, so that no orphan process remains.
process.on("disconnect", () => process.exit(1));

const { env } = process;
const note: Consume = ({ eventId, eventType }, tx) =>
  tx.collection("effects").insertOne({ eventId, eventType });
const middleware = backbone({
  mongoUrl: env.MONGO_URL,
  amqpUrl: env.AMQP_URL,
  database: (service) => `${env.DB_PREFIX}_${service}`,
  relayOptions: {
    leaseMs: Number(env.RELAY_LEASE_MS),
    sweepMs: Number(env.RELAY_SWEEP_MS),
  },
});
const broker = new ServiceBroker({
  nodeID: String(env.NODE_ID),
  middlewares: [middleware],
});
broker.createService({
  name: "courier",
  mixins: [consumerMixin()],
  consumes: Object.fromEntries(
    String(env.HANDLES)
      .split(",")
      .map((type) => [type, note]),
  ),
} as ServiceSchema);
await broker.start();
process.send?.("ready");
