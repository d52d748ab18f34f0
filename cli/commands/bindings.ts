/**
 * Lists bindings and queues in RabbitMQ left by earlier versions; with `--remove` it deletes the bindings. An operator
 * must decide this, because only they know that an earlier version will not return.
 *
 *   npm run bindings                    lists what the contracts of this version do not contain
 *   npm run bindings -- --remove        after the last node of the earlier version has stopped
 *   RABBITMQ_ROOT_URL, EVENTS_VHOST     management API with login; default: the server of `npm start`
 *   MONGO_URL, DB_PREFIX                the record of the installation; what a running release binds is kept
 */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Db, MongoClient } from "mongodb";
import {
  buildTopology,
  EVENTS_EXCHANGE,
  type FoundQueue,
  findStaleTopology,
  readBindings,
  readReleases,
  retireService,
} from "#backbone/operations";
import { loadMongoTlsFiles } from "#backbone/support";
import { contracts } from "../../services/contracts.ts";
import { readEnv } from "../../services/settings.ts";
import { commandLine } from "../installation/command-line.ts";
import { WORK_DIR } from "../installation/folders.ts";
import { loadIntoEnvironment } from "../installation/load-settings.ts";
import { findRunning, readRunFile } from "../installation/run-file.ts";
import { createManagementClient, type ManagementClient } from "../teams/management.ts";
import { run, StartError, say, warn } from "../terminal/say.ts";

run(async () => {
  const { values } = parseArgs({
    options: { remove: { type: "boolean", default: false } },
  });
  const { api, relayDb } = createClients();
  if (!relayDb)
    warn(
      "MONGO_URL is not set, so running releases are not seen, and the relay binds the queue of a removed service again",
    );
  await listStale(api, relayDb, values.remove).finally(() => relayDb?.client.close());
});

async function listStale(
  api: ManagementClient,
  relayDb: Db | undefined,
  remove: boolean,
): Promise<void> {
  const { vhost } = api;
  const exchange = await readBindings(api, EVENTS_EXCHANGE);
  const queues = await api.get<FoundQueue[]>(["queues", vhost]);
  if (!exchange || !queues)
    throw new StartError(
      `the vhost ${vhost} has no exchange ${EVENTS_EXCHANGE}`,
      "set EVENTS_VHOST to the vhost of AMQP_URL",
    );
  const releases = relayDb ? await readReleases(relayDb) : [];
  const activeContracts = [
    ...contracts,
    ...releases.filter(({ isRunning }) => isRunning),
  ];
  if (remove && relayDb) await retireRemovedServices(relayDb, releases, activeContracts);
  const stale = findStaleTopology(
    { queues, bindings: exchange.bindings },
    buildTopology({ contracts: activeContracts }),
  );
  for (const queue of stale.queues)
    say(
      `${queue}: this version's services do not consume it; delete it with its .dlq and .retry.* once it is empty`,
    );
  for (const binding of stale.bindings) {
    const { queue, pattern } = binding;
    if (remove) await exchange.remove(binding);
    say(
      `${queue} <- ${pattern}: ${remove ? "removed" : "not in the contracts of this version"}`,
    );
  }
  if (stale.bindings.length === 0)
    say("every binding is in the contracts of this version, or of a running one");
  else if (!remove)
    say(
      `to remove them, once no node of an earlier version runs: ${commandLine("bindings", "--remove")}`,
    );
}

type ServiceList = readonly { service: string }[];

/**
 * Unregisters the services that the installation has run before but no longer runs. The relay (the outbox publisher)
 * binds the queue of every registered service, so it would otherwise restore the removed bindings.
 */
async function retireRemovedServices(
  relayDb: Db,
  releases: ServiceList,
  activeContracts: ServiceList,
): Promise<void> {
  for (const { service } of releases)
    if (!activeContracts.some((contract) => contract.service === service))
      await retireService(relayDb, service);
}

function createClients(): { api: ManagementClient; relayDb: Db | undefined } {
  loadIntoEnvironment(WORK_DIR, [
    "RABBITMQ_ROOT_URL",
    "EVENTS_VHOST",
    "DATA_DIR",
    "MONGO_URL",
    "DB_PREFIX",
  ]);
  const { RABBITMQ_ROOT_URL, DATA_DIR, DB_PREFIX, MONGO_URL } = process.env;
  const env = readEnv({ DATA_DIR, DB_PREFIX });
  const dataDir = resolve(WORK_DIR, env.DATA_DIR);
  const runFile = RABBITMQ_ROOT_URL ? undefined : readRunFile(dataDir);
  const url = MONGO_URL || (runFile ?? findRunning(dataDir))?.mongoUrl;
  return {
    api: createManagementClient(process.env, dataDir, URL.parse(runFile?.amqpUrl ?? "")),
    relayDb: url
      ? new MongoClient(url, loadMongoTlsFiles(url)).db(`${env.DB_PREFIX}_relay`)
      : undefined,
  };
}
