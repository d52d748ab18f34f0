/**
 * A node with a relay and one consumer. It uses only the library, so it also runs in a checkout of an earlier release.
 * The consumer stores one document for each event whose type is listed in the environment variable HANDLES.
 */
import { ServiceBroker, type ServiceSchema } from "moleculer";
import { backbone, type Consume, consumerMixin } from "#backbone";

// Exits when the parent process exits, so that no orphan process remains.
process.on("disconnect", () => process.exit(1));

const { env } = process;
const recordEffect: Consume = ({ eventId, eventType }, tx) =>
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
      .map((type) => [type, recordEffect]),
  ),
} as ServiceSchema);
await broker.start();
process.send?.("ready");
