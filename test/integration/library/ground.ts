/**
 * Starts plain Moleculer brokers with the library, on their own databases and vhost, without loading any of the
 * application.
 */
import { ServiceBroker } from "moleculer";
import { MongoClient } from "mongodb";
import { backbone } from "#backbone";
import { settled } from "#backbone/testing";
import { createResources } from "#harness/ground";
import { testServers } from "#harness/servers";
import { createWhenSettled, DEADLINE_MS, LONG_LEASE_MS, waitFor } from "#harness/waits";

/**
 * Reserves databases and a vhost for one test or file, and returns helpers that start brokers on them. `all` reads the
 * matching documents of a service's collection.
 */
export async function libraryGround(defer, servers = testServers()) {
  const client = new MongoClient(servers.mongoUrl, { readConcernLevel: "majority" });
  defer(() => client.close());
  const { prefix, amqpUrl, release } = await createResources(client, servers);
  defer(release);
  const options = {
    mongoUrl: servers.mongoUrl,
    amqpUrl,
    database: (service) => `${prefix}_${service}`,
    retryDelaysSeconds: [0.05, 0.1],
    relayOptions: { leaseMs: LONG_LEASE_MS, sweepMs: 2_000 },
  };
  const brokers: ServiceBroker[] = [];
  defer(() => Promise.all(brokers.map((broker) => broker.stop())));
  const create = (backboneOptions = {}, brokerOptions = {}) => {
    const broker = new ServiceBroker({
      nodeID: `${prefix}-${brokers.length}`,
      logger: false,
      skipProcessEventRegistration: true,
      registry: { stopDelay: 0 },
      middlewares: [backbone({ ...options, ...backboneOptions })],
      ...brokerOptions,
    });
    brokers.push(broker);
    return broker;
  };
  const start = async (services, backboneOptions = {}, brokerOptions = {}) => {
    const broker = create(backboneOptions, brokerOptions);
    for (const service of services) broker.createService(service);
    await broker.start();
    return broker;
  };
  return {
    prefix,
    options,
    client,
    create,
    start,
    settled: () => settled(brokers),
    whenSettled: createWhenSettled(() => settled(brokers, { deadlineMs: DEADLINE_MS })),
    all: (service, collection, filter = {}) =>
      client.db(options.database(service)).collection(collection).find(filter).toArray(),
  };
}

/** Waits for an open dead letter of the service that matches `filter`, and returns its details. */
export async function waitForDeadLetter(broker, service, filter = {}) {
  const { id } = await waitFor(
    async () =>
      (await broker.call(`${service}.deadLetters.list`, { status: "open", ...filter }))
        .items[0],
    { message: `a dead letter of ${service}` },
  );
  return broker.call(`${service}.deadLetters.show`, { id });
}
