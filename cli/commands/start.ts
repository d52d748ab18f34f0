/** `npm start`: runs the servers and nodes, and supervises them until SIGINT or SIGTERM. `npm run dev` adds `--watch`. */

import { join, resolve } from "node:path";
import { MongoClient } from "mongodb";
import { mongoFilesOf } from "#backbone/support";
import { loadFirm } from "#shared/firm";
import { listOmitted } from "#shared/installation/optional-services";
import { refuseHalfRestored } from "#shared/mongo/unfinished-restore";
import { homeUrl } from "#shared/settings/addresses";
import type { Env } from "#shared/settings/env";
import { needsFirstAdmin } from "../../services/iam/accounts/first-admin.ts";
import { demoSettings, runDemo } from "../demo/start.ts";
import { commandLine } from "../installation/command-line.ts";
import { BIN_DIR, IS_BUILT, ROOT, WORK_DIR } from "../installation/folders.ts";
import { addressOf, portOf, refuseForeignAddresses } from "../installation/listen.ts";
import { loadSettings } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import { claimDataDir, keepRunFile, removeRunFile } from "../installation/run-file.ts";
import { ensureSecret, generatePassword } from "../installation/secrets.ts";
import { sayIfModelIsMissing } from "../model/folder.ts";
import { reportBadSettings } from "../self-check/bad-settings.ts";
import { type Running, SelfCheck } from "../self-check/self-check.ts";
import { findStreamRefusal } from "../servers/mongo-check.ts";
import { type Servers, startServers, stopStarting } from "../servers/servers.ts";
import { updatePrograms } from "../servers/updates.ts";
import {
  compileCacheOf,
  knownServices,
  NODE_FLAGS,
  Nodes,
  nameNode,
  PRELOAD,
  planNodes,
  stopLeftOverNodes,
} from "../supervisor/nodes.ts";
import { waitUntilReady } from "../supervisor/readiness.ts";
import { reloadOnSave } from "../supervisor/reload.ts";
import { sandboxOf } from "../supervisor/sandbox.ts";
import { keepRotating } from "../system/logs.ts";
import { freePorts } from "../system/ports.ts";
import { run, say, seconds } from "../terminal/say.ts";

/** Time limit per node. With 6 s for the servers afterwards, a shutdown takes 15 s. Killing a process loses nothing. */
const STOP_MS = 8_000;

const runsProductionServers = ({ NODE_ENV }: Env): boolean =>
  NODE_ENV === "production" && !(process.env.MONGO_URL && process.env.AMQP_URL);

/** The default of NODE_ID changes with every start, so only a given one names the machine. */
const readMachineName = (): string | undefined =>
  process.env.NODE_ID?.trim() || undefined;

run(async () => {
  const since = performance.now();
  const env = await loadOrReport();
  const dataDir = resolve(WORK_DIR, env.DATA_DIR);
  if (runsProductionServers(env)) refuseRoot();
  await claimDataDir(dataDir, { stopsBackup: true });
  const selfCheck =
    env.NODE_ENV === "production"
      ? new SelfCheck({ env, dataDir, binDir: BIN_DIR, machine: readMachineName() })
      : undefined;
  await supervise(env, dataDir, since, selfCheck).catch(async (error: unknown) => {
    await selfCheck?.reportFailedStart(error);
    throw error;
  });
  process.exit(0);
});

async function loadOrReport(): Promise<Env> {
  try {
    const env = loadSettings(WORK_DIR);
    await loadFirm(env);
    return env;
  } catch (error) {
    // The settings may be too broken for a mail, and then their error is what counts.
    await reportBadSettings(WORK_DIR, error).catch(() => {});
    throw error;
  }
}

async function supervise(
  env: Env,
  dataDir: string,
  since: number,
  selfCheck: SelfCheck | undefined,
): Promise<void> {
  const stopped = Promise.withResolvers<void>();
  const stopping = new AbortController();
  void stopped.promise.then(() => stopping.abort());
  for (const signal of ["SIGINT", "SIGTERM"] as const)
    process.on(signal, () => stopped.resolve());
  const makePlan = (): string[][] =>
    planNodes(env.NODES, env.SERVICES, knownServices(ROOT), listOmitted(env));
  const plan = makePlan();
  const logDir = join(dataDir, "logs");
  await stopLeftOverNodes(logDir, STOP_MS);
  await refuseForeignAddresses(env);
  const hasGateway = plan.flat().includes("gateway");
  const port = hasGateway ? await portOf(env) : env.PORT;
  const updating = updatePrograms(BIN_DIR).then(() => true);
  if (!(await Promise.race([updating, stopped.promise]))) return;
  const url = `http://${env.HOST}:${port}`;
  const running: Running = { url: hasGateway ? url : undefined };
  selfCheck?.start(running);
  let note = (): void => {};
  const starting = startServers({
    dataDir,
    binDir: BIN_DIR,
    ports: { mongo: 27_017, amqp: 5_672 },
    requiresLogin: runsProductionServers(env),
    // Only if configured; otherwise we start our own servers.
    mongoUrl: process.env.MONGO_URL && env.MONGO_URL,
    amqpUrl: process.env.AMQP_URL && env.AMQP_URL,
    transporterUrl: process.env.AMQP_URL && env.TRANSPORTER_URL,
    managementUrl: process.env.RABBITMQ_MANAGEMENT_URL,
    onChange: () => note(),
  });
  const servers = await Promise.race([starting, stopped.promise]);
  if (!servers) return stopEarly(starting, dataDir);
  running.mongoUrl = servers.mongoUrl;
  const sandbox = await sandboxOf(env, dataDir, `http://${addressOf(env.HOST)}:${port}`);
  const metricsPorts = await freePorts(
    plan.length,
    env.METRICS_PORT,
    [port],
    env.METRICS_HOST,
  );
  const nodeUrls = metricsPorts.map(
    (one) => `http://${addressOf(env.METRICS_HOST)}:${one}`,
  );
  if (env.SERVICES.length > 0) running.nodeUrls = nodeUrls;
  const adminPassword = adminPasswordOf(env, dataDir);
  const specs = plan.map((services, index) => ({
    id: `node-${index + 1}`,
    services,
    env: nodeEnv(env, servers, {
      id: nameNode(readMachineName(), index),
      port,
      metricsPort: metricsPorts[index] as number,
      adminPassword,
      more: { ...sandbox?.settings, ...demoSettings(env, dataDir) },
    }),
  }));
  const stopMs = env.DRAIN_NOTICE_MS + STOP_MS;
  const nodes = new Nodes({ logDir, specs, stopMs, onChange: () => note() });
  note = () =>
    keepRunFile(dataDir, {
      url,
      mongoUrl: servers.mongoUrl,
      amqpUrl: servers.amqpUrl,
      transporterUrl: servers.transporterUrl,
      managementUrl: servers.managementUrl,
      optionalServices: env.OPTIONAL_SERVICES,
      metricsUrl: `${nodeUrls[0]}/metrics`,
      pids: { supervisor: process.pid, ...servers.pids, nodes: nodes.pids },
    });
  say(
    `${specs.length === 1 ? "node" : `${specs.length} nodes`}: starting, logs in ${join(env.DATA_DIR, "logs")}`,
  );
  sayWhatIsMissing(env, plan.flat());
  servers.keep();
  keepRotating([
    join(dataDir, "mongod.log"),
    join(dataDir, "rabbitmq.log"),
    ...specs.map(({ id }) => nodes.logOf(id)),
  ]);
  let stopWatching = async (): Promise<void> => {};
  try {
    await checkData(servers.mongoUrl, env, plan.flat());
    nodes.start();
    if (process.argv.includes("--watch"))
      stopWatching = reloadOnSave({
        // Planned again, because there may be a new domain.
        restartNodes: () => nodes.restart(makePlan()),
        waitUntilReady: () => waitUntilReady(running),
      });
    const isReady = await Promise.race([
      waitUntilReady(running, () => findRelayFault(servers.mongoUrl, plan.flat())),
      nodes.waitForRefusal(),
      stopped.promise.then(() => false),
    ]);
    if (isReady && !hasGateway) {
      console.log(`ready ${nodeUrls[0]}`);
      say("no gateway runs here, so that address has only /health/ready and /metrics");
    } else if (isReady) {
      const node = { flags: [...NODE_FLAGS, ...PRELOAD], env: specs[0]?.env };
      const demo = { env, url, dataDir, adminPassword, node, signal: stopping.signal };
      await runDemo(demo, (accounts) => {
        console.log(`ready ${url}`);
        const payments = sandbox ? [["test payments", sandbox.url]] : [];
        const home = env.PUBLIC_URL ? homeUrl(env) : url;
        printLinks(home, env, adminPassword, [...payments, ...accounts], since);
      });
    }
    await stopped.promise;
    say("stopping");
  } finally {
    selfCheck?.stop();
    await stopWatching();
    await nodes.stop();
    await sandbox?.close();
    await servers.stop();
    note = () => {};
    removeRunFile(dataDir);
  }
}

function sayWhatIsMissing(env: Env, services: string[]): void {
  const omitted = listOmitted(env);
  if (omitted.length > 0)
    say(`without ${omitted.join(", ")}; OPTIONAL_SERVICES adds them`);
  if (services.includes("ai")) sayIfModelIsMissing(env);
}

/** Every node checks this too. Doing it here avoids restarting them again and again. */
async function checkData(mongoUrl: string, env: Env, services: string[]): Promise<void> {
  const client = new MongoClient(mongoUrl, mongoFilesOf(mongoUrl));
  try {
    await refuseHalfRestored(client, env.DB_PREFIX);
    if (services.includes("iam"))
      await needsFirstAdmin(client.db(`${env.DB_PREFIX}_iam`), env);
  } finally {
    await client.close();
  }
}

async function findRelayFault(
  mongoUrl: string,
  services: string[],
): Promise<string | undefined> {
  if (!services.includes("relay")) return undefined;
  await using client = new MongoClient(mongoUrl, mongoFilesOf(mongoUrl));
  return await findStreamRefusal(client);
}

/** Handles a signal that arrives while the servers are still starting. */
async function stopEarly(starting: Promise<Servers>, dataDir: string): Promise<never> {
  starting.catch(() => {});
  say("stopping");
  await stopStarting(dataDir);
  process.exit(0);
}

/** In development, a password is generated once per data directory. */
function adminPasswordOf(env: Env, dataDir: string): string {
  if (env.ADMIN_PASSWORD || env.NODE_ENV === "production") return env.ADMIN_PASSWORD;
  return ensureSecret(join(dataDir, "admin-password"), generatePassword);
}

function nodeEnv(
  env: Env,
  servers: Servers,
  node: {
    id: string;
    port: number;
    metricsPort: number;
    adminPassword: string;
    more: NodeJS.ProcessEnv;
  },
): NodeJS.ProcessEnv {
  // moleculer-runner also reads SERVICES, but expects other values.
  const { SERVICES: _, ...inherited } = process.env;
  return {
    ...inherited,
    NODE_ENV: env.NODE_ENV,
    NODE_COMPILE_CACHE: compileCacheOf(WORK_DIR),
    NODE_ID: node.id,
    PORT: String(node.port),
    METRICS_PORT: String(node.metricsPort),
    MONGO_URL: servers.mongoUrl,
    AMQP_URL: servers.amqpUrl,
    // The private RabbitMQ serves only this data directory, whose MongoDB may get another port.
    ...(!process.env.AMQP_URL && { TAKE_OVER_QUEUES: "true" }),
    TRANSPORTER_URL: servers.transporterUrl,
    RABBITMQ_MANAGEMENT_URL: servers.managementUrl ?? "",
    ADMIN_PASSWORD: node.adminPassword,
    ...node.more,
  };
}

function printLinks(
  url: string,
  env: Env,
  adminPassword: string,
  demo: string[][],
  since: number,
): void {
  const admin =
    env.NODE_ENV === "production"
      ? []
      : [["admin", `${env.ADMIN_EMAIL}  password ${adminPassword}`]];
  const rows = [
    ["portal", `${url}/app/`],
    ["API reference", `${url}/docs`],
    ["events", `${url}/docs/events`],
    ["operations", `${url}/console`],
    ["health", `${url}/health/ready`],
    ["REPL", commandLine("repl")],
    ...admin,
    ...demo,
  ];
  for (const [name = "", value] of rows) console.log(`  ${name.padEnd(15)} ${value}`);
  if (IS_BUILT && env.NODE_ENV === "development")
    say(
      `this is a trial with development settings; \`${commandLine("init")}\` sets up production`,
    );
  say(`started in ${seconds(since)}; Ctrl-C stops it`);
}
