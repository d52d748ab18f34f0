/**
 * `npm start` runs MongoDB, RabbitMQ and the Moleculer nodes, and supervises them until SIGINT or SIGTERM. `npm run
 * dev` runs the same script with `--watch`. `supervisor/development.ts` has the other options.
 */

import { join, resolve } from "node:path";
import { MongoClient } from "mongodb";
import { readIdentity } from "#backbone/operations";
import { loadMongoTlsFiles } from "#backbone/support";
import { loadFirm } from "#shared/firm";
import { listOmitted } from "#shared/installation/optional-services";
import { assertNoUnfinishedRestore } from "#shared/mongo/unfinished-restore";
import { getServerUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { needsFirstAdmin } from "../../services/iam/accounts/first-admin.ts";
import { buildDemoSettings, runDemo } from "../demo/start.ts";
import { commandLine } from "../installation/command-line.ts";
import { BIN_DIR, IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import {
  assertLocalAddresses,
  claimGatewayPort,
  toClientHost,
} from "../installation/listen.ts";
import { loadSettings } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import {
  claimDataDir,
  removeRunFile,
  tryWriteRunFile,
} from "../installation/run-file.ts";
import { ensureSecret, generatePassword } from "../installation/secrets.ts";
import { printIfModelMissing } from "../model/folder.ts";
import { reportBadSettings } from "../self-check/bad-settings.ts";
import { type Endpoints, SelfCheck } from "../self-check/self-check.ts";
import { findChangeStreamProblem } from "../servers/mongo-check.ts";
import { checkOpenFiles } from "../servers/open-files.ts";
import { recordQueueOwner, savePrivateName } from "../servers/queue-owner.ts";
import { type Servers, startServers, stopStartingServers } from "../servers/servers.ts";
import { updatePrograms } from "../servers/updates.ts";
import { printBanner } from "../supervisor/banner.ts";
import {
  buildDevSettings,
  buildInspectorFlags,
  buildWaitOptions,
  parseDevOptions,
  runRepl,
  warnOfUnloadedServices,
} from "../supervisor/development.ts";
import {
  assertKnownServices,
  buildNodeEnv,
  buildNodeId,
  listServiceNames,
  NODE_FLAGS,
  NODE_STOP_TIMEOUT_MS,
  Nodes,
  PRELOAD_FLAGS,
  planNodes,
  stopLeftoverNodes,
} from "../supervisor/nodes.ts";
import { waitUntilReady } from "../supervisor/readiness.ts";
import { reloadOnSave } from "../supervisor/reload.ts";
import { startSandboxIfNeeded } from "../supervisor/sandbox.ts";
import { startLogRotation } from "../system/logs.ts";
import { claimPorts } from "../system/ports.ts";
import { run, say } from "../terminal/say.ts";
import { createStopSignal } from "../terminal/stop-signal.ts";

const runsProductionServers = ({ NODE_ENV }: Env): boolean =>
  NODE_ENV === "production" && !(process.env.MONGO_URL && process.env.AMQP_URL);

/**
 * Returns NODE_ID as this machine's name, if the user has set it. The default of NODE_ID is not used, because it
 * changes with every start.
 */
const readMachineName = (): string | undefined =>
  process.env.NODE_ID?.trim() || undefined;

run(async () => {
  const startedAt = performance.now();
  const env = await loadSettingsOrReport();
  const dataDir = resolve(WORK_DIR, env.DATA_DIR);
  if (runsProductionServers(env)) refuseRoot();
  await claimDataDir(dataDir, { stopsBackup: true });
  const selfCheck =
    env.NODE_ENV === "production"
      ? new SelfCheck({ env, dataDir, binDir: BIN_DIR, machine: readMachineName() })
      : undefined;
  await supervise(env, dataDir, startedAt, selfCheck).catch(async (error: unknown) => {
    await selfCheck?.reportFailedStart(error);
    throw error;
  });
  process.exit(0);
});

async function loadSettingsOrReport(): Promise<Env> {
  try {
    const env = loadSettings(WORK_DIR);
    await loadFirm(env);
    return env;
  } catch (error) {
    // E-mails the settings error to the administrators. If the mail can't be sent, perhaps because of the same
    // settings, that failure is ignored so that the original error is shown.
    await reportBadSettings(WORK_DIR, error).catch(() => {});
    throw error;
  }
}

async function supervise(
  env: Env,
  dataDir: string,
  startedAt: number,
  selfCheck: SelfCheck | undefined,
): Promise<void> {
  const stopSignal = createStopSignal();
  const options = parseDevOptions(process.argv.slice(2));
  const { without } = options;
  assertKnownServices("--without", without, listServiceNames(ROOT));
  const makePlan = (): string[][] => {
    if (!IS_BUILT) warnOfUnloadedServices();
    const omittedServices = [...listOmitted(env), ...without];
    return planNodes(env.NODES, env.SERVICES, listServiceNames(ROOT), omittedServices);
  };
  const plan = makePlan();
  checkPrivateMongoLimits(env);
  const logDir = join(dataDir, "logs");
  await stopLeftoverNodes(logDir, NODE_STOP_TIMEOUT_MS);
  await assertLocalAddresses(env);
  const hasGateway = plan.flat().includes("gateway");
  const port = hasGateway ? await claimGatewayPort(env) : env.PORT;
  const programsUpdated = updatePrograms(BIN_DIR).then(() => true);
  if (!(await Promise.race([programsUpdated, stopSignal.promise]))) return;
  const url = `http://${env.HOST}:${port}`;
  const endpoints: Endpoints = { url: hasGateway ? url : undefined };
  selfCheck?.start(endpoints);
  let updateRunFile = (): void => {};
  const pendingServers = startServers({
    dataDir,
    binDir: BIN_DIR,
    ports: { mongo: 27_017, amqp: 5_672 },
    requiresLogin: runsProductionServers(env),
    // These URLs are passed only if the user has set them. Without a URL, `startServers` starts a server of its own.
    mongoUrl: process.env.MONGO_URL && env.MONGO_URL,
    amqpUrl: process.env.AMQP_URL && env.AMQP_URL,
    transporterUrl: process.env.AMQP_URL && env.TRANSPORTER_URL,
    managementUrl: process.env.RABBITMQ_MANAGEMENT_URL,
    recovery: { env, signal: stopSignal.signal },
    onChange: () => updateRunFile(),
  });
  const servers = await Promise.race([pendingServers, stopSignal.promise]);
  if (!servers) return stopEarly(pendingServers, dataDir);
  endpoints.mongoUrl = servers.mongoUrl;
  const sandbox = await startSandboxIfNeeded(
    env,
    dataDir,
    `http://${toClientHost(env.HOST)}:${port}`,
  );
  const metricsPorts = await claimPorts(
    plan.length,
    env.METRICS_PORT,
    [port],
    env.METRICS_HOST,
  );
  const nodeUrls = metricsPorts.map(
    (metricsPort) => `http://${toClientHost(env.METRICS_HOST)}:${metricsPort}`,
  );
  if (env.SERVICES.length + without.length > 0) endpoints.nodeUrls = nodeUrls;
  const adminPassword = ensureAdminPassword(env, dataDir);
  const nodeSettings = {
    ...buildSharedSettings(env, servers, port),
    ADMIN_PASSWORD: adminPassword,
    ...sandbox?.settings,
    ...buildDemoSettings(env, dataDir),
  };
  const inspectorFlags = await buildInspectorFlags(options, plan.length);
  const specs = plan.map((services, index) => ({
    id: `node-${index + 1}`,
    services,
    env: buildNodeEnv({
      NODE_ENV: env.NODE_ENV,
      NODE_ID: buildNodeId(readMachineName(), index),
      METRICS_PORT: String(metricsPorts[index]),
      MONGO_URL: servers.mongoUrl,
      AMQP_URL: servers.amqpUrl,
      TRANSPORTER_URL: servers.transporterUrl,
      ...nodeSettings,
      ...(options.watch && buildDevSettings(env)),
    }),
    flags: inspectorFlags[index],
  }));
  const stopMs = env.DRAIN_NOTICE_MS + NODE_STOP_TIMEOUT_MS;
  const nodes = new Nodes({
    logDir,
    specs,
    stopMs,
    onChange: () => updateRunFile(),
    isWatched: options.watch,
  });
  updateRunFile = () =>
    tryWriteRunFile(dataDir, {
      url,
      mongoUrl: servers.mongoUrl,
      amqpUrl: servers.amqpUrl,
      transporterUrl: servers.transporterUrl,
      managementUrl: servers.managementUrl,
      optionalServices: env.OPTIONAL_SERVICES,
      services: plan[0] ?? [],
      ...(env.NODE_ENV === "development" && { nodeSettings }),
      ...(options.watch && { reloads: true }),
      metricsUrl: `${nodeUrls[0]}/metrics`,
      pids: { supervisor: process.pid, ...servers.pids, nodes: nodes.pids },
    });
  say(
    `${specs.length === 1 ? "node" : `${specs.length} nodes`}: starting, logs in ${join(env.DATA_DIR, "logs")}`,
  );
  printMissingFeatures(env, plan.flat(), without);
  servers.enableRestarts();
  startLogRotation([
    join(dataDir, "mongod.log"),
    join(dataDir, "rabbitmq.log"),
    ...specs.map(({ id }) => nodes.getLogPath(id)),
  ]);
  const waitOptions = buildWaitOptions(options);
  let replEnded: Promise<void> | undefined;
  const offerRepl = (): void => {
    if (options.repl)
      replEnded = runRepl(new URL("./repl.ts", import.meta.url), stopSignal.signal).then(
        stopSignal.trigger,
      );
  };
  let stopWatching = async (): Promise<void> => {};
  try {
    await prepareDatabases(servers.mongoUrl, env, plan.flat(), dataDir);
    nodes.start();
    if (options.watch)
      stopWatching = reloadOnSave({
        // `makePlan` assigns the services to the nodes again at each restart, because the developer may have added a
        // service.
        restartNodes: () => nodes.restart(makePlan()),
        waitUntilReady: () => waitUntilReady(endpoints, undefined, waitOptions),
      });
    const isReady = await Promise.race([
      waitUntilReady(
        endpoints,
        () => findRelayFault(servers.mongoUrl, plan.flat()),
        waitOptions,
      ),
      nodes.waitForSetupFailure(),
      stopSignal.promise.then(() => false),
    ]);
    await keepNameIfReady(isReady, servers.mongoUrl, env, dataDir);
    if (isReady && !hasGateway) {
      console.log(`ready ${nodeUrls[0]}`);
      say("no gateway runs here, so that address has only /health/ready and /metrics");
      offerRepl();
    } else if (isReady) {
      const node = { flags: [...NODE_FLAGS, ...PRELOAD_FLAGS], env: specs[0]?.env };
      const demo = {
        env,
        url,
        dataDir,
        adminPassword,
        node,
        signal: stopSignal.signal,
      };
      await runDemo(demo, (accounts) => {
        console.log(`ready ${url}`);
        const payments = sandbox ? [["test payments", sandbox.url]] : [];
        const home = env.PUBLIC_URL ? getServerUrl(env) : url;
        const extraRows = [...payments, ...accounts];
        printBanner({ url: home, env, servers, adminPassword, extraRows, startedAt });
        offerRepl();
      });
    }
    await stopSignal.promise;
    say("stopping");
  } finally {
    selfCheck?.stop();
    stopSignal.trigger();
    await replEnded;
    await stopWatching();
    await nodes.stop();
    await sandbox?.close();
    await servers.stop();
    updateRunFile = () => {};
    removeRunFile(dataDir);
  }
}

function checkPrivateMongoLimits(env: Env): void {
  if (!process.env.MONGO_URL)
    checkOpenFiles(env.SERVICES.length + listOmitted(env).length === 0);
}

function printMissingFeatures(env: Env, services: string[], without: string[]): void {
  if (without.length > 0)
    say(
      `without ${without.join(", ")}; the start is ready once you run ${commandLine("service", without.join(" "))} in another terminal`,
    );
  const omittedServices = listOmitted(env);
  if (omittedServices.length > 0)
    say(`without ${omittedServices.join(", ")}; OPTIONAL_SERVICES adds them`);
  if (services.includes("ai")) printIfModelMissing(env);
}

/**
 * Throws if a restore is unfinished, or if the first administrator is needed but can't be created. The nodes check this
 * too, but a failing node would be restarted again and again. Then records the owner of the queues.
 */
const prepareDatabases = (
  mongoUrl: string,
  env: Env,
  services: string[],
  dataDir: string,
): Promise<void> =>
  withMongo(mongoUrl, async (client) => {
    await assertNoUnfinishedRestore(client, env.DB_PREFIX);
    if (services.includes("iam"))
      await needsFirstAdmin(client.db(`${env.DB_PREFIX}_iam`), env);
    await recordQueueOwner(dataDir, client.db(`${env.DB_PREFIX}_relay`));
  });

/** Saves the installation's name in the data directory. A start that was rejected as a copy keeps no name. */
async function keepNameIfReady(
  isReady: boolean,
  mongoUrl: string,
  { DB_PREFIX }: Env,
  dataDir: string,
): Promise<void> {
  if (!isReady || process.env.MONGO_URL) return;
  await withMongo(mongoUrl, async (client) => {
    const relayDb = client.db(`${DB_PREFIX}_relay`);
    savePrivateName(dataDir, relayDb, (await readIdentity(relayDb)).name);
  });
}

async function withMongo(
  mongoUrl: string,
  work: (client: MongoClient) => Promise<void>,
): Promise<void> {
  const client = new MongoClient(mongoUrl, loadMongoTlsFiles(mongoUrl));
  try {
    await work(client);
  } finally {
    await client.close();
  }
}

async function findRelayFault(
  mongoUrl: string,
  services: string[],
): Promise<string | undefined> {
  if (!services.includes("relay")) return undefined;
  await using client = new MongoClient(mongoUrl, loadMongoTlsFiles(mongoUrl));
  return await findChangeStreamProblem(client);
}

/** Stops the servers and exits. It is called when SIGINT or SIGTERM arrives while the servers are still starting. */
async function stopEarly(
  pendingServers: Promise<Servers>,
  dataDir: string,
): Promise<never> {
  pendingServers.catch(() => {});
  say("stopping");
  await stopStartingServers(dataDir);
  process.exit(0);
}

/**
 * Returns the first administrator's password. Outside production, a missing ADMIN_PASSWORD is generated once and stored
 * in the data directory.
 */
function ensureAdminPassword(env: Env, dataDir: string): string {
  if (env.ADMIN_PASSWORD || env.NODE_ENV === "production") return env.ADMIN_PASSWORD;
  return ensureSecret(join(dataDir, "admin-password"), generatePassword);
}

const buildSharedSettings = (
  env: Env,
  servers: Servers,
  port: number,
): NodeJS.ProcessEnv => ({
  PORT: String(port),
  DB_PREFIX: env.DB_PREFIX,
  RABBITMQ_MANAGEMENT_URL: servers.managementUrl ?? "",
  // The nodes normally refuse RabbitMQ queues that belong to another installation. A RabbitMQ that we start ourselves
  // serves only this data directory, so that check is turned off. Otherwise a new MONGO_URL would make our own
  // queues look foreign.
  ...(!process.env.AMQP_URL && { TAKE_OVER_QUEUES: "true" }),
});
