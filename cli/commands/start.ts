/**
 * `npm start` runs MongoDB, RabbitMQ and the Moleculer nodes, and supervises them until SIGINT or SIGTERM. `npm run
 * dev` runs the same script with `--watch`. `supervisor/development.ts` has the other options.
 */

import { join, resolve } from "node:path";
import { loadFirm } from "#shared/firm";
import { listOmitted } from "#shared/installation/optional-services";
import { VERSION } from "#shared/node/version";
import type { Env } from "#shared/settings/env";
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
import { printIfModelMissing } from "../model/folder.ts";
import { reportBadSettings } from "../self-check/bad-settings.ts";
import { type Endpoints, SelfCheck } from "../self-check/self-check.ts";
import { checkOpenFiles } from "../servers/open-files.ts";
import { type Servers, startServers, stopStartingServers } from "../servers/servers.ts";
import { updatePrograms } from "../servers/updates.ts";
import { parseDevOptions, warnOfUnloadedServices } from "../supervisor/development.ts";
import { buildNodeSpecs, readMachineName } from "../supervisor/node-specs.ts";
import {
  assertKnownServices,
  listServiceNames,
  NODE_STOP_TIMEOUT_MS,
  Nodes,
  planNodes,
  stopLeftoverNodes,
} from "../supervisor/nodes.ts";
import { runNodes } from "../supervisor/run-nodes.ts";
import { startSandboxIfNeeded } from "../supervisor/sandbox.ts";
import { startLogRotation } from "../system/logs.ts";
import { run, say } from "../terminal/say.ts";
import { createStopSignal } from "../terminal/stop-signal.ts";

const runsProductionServers = ({ NODE_ENV }: Env): boolean =>
  NODE_ENV === "production" && !(process.env.MONGO_URL && process.env.AMQP_URL);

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
  const pendingServers = startOwnServers(env, dataDir, stopSignal.signal, () =>
    updateRunFile(),
  );
  const servers = await Promise.race([pendingServers, stopSignal.promise]);
  if (!servers) return stopEarly(pendingServers, dataDir);
  endpoints.mongoUrl = servers.mongoUrl;
  const sandbox = await startSandboxIfNeeded(
    env,
    dataDir,
    `http://${toClientHost(env.HOST)}:${port}`,
  );
  const installation = { env, dataDir, options, port, servers, sandbox };
  const nodeSpecs = await buildNodeSpecs(plan, installation);
  const { specs, nodeUrls, nodeSettings } = nodeSpecs;
  if (env.SERVICES.length + without.length > 0) endpoints.nodeUrls = nodeUrls;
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
      version: VERSION,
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
  try {
    await runNodes({
      ...installation,
      ...nodeSpecs,
      nodes,
      plan,
      makePlan,
      endpoints,
      startedAt,
      stopSignal,
      replScript: new URL("./repl.ts", import.meta.url),
    });
  } finally {
    selfCheck?.stop();
    await nodes.stop();
    await sandbox?.close();
    await servers.stop();
    updateRunFile = () => {};
    removeRunFile(dataDir);
  }
}

const startOwnServers = (
  env: Env,
  dataDir: string,
  signal: AbortSignal,
  onChange: () => void,
): Promise<Servers> =>
  startServers({
    dataDir,
    binDir: BIN_DIR,
    ports: { mongo: 27_017, amqp: 5_672 },
    requiresLogin: runsProductionServers(env),
    // These URLs are passed only if the user has set them. Without a URL, `startServers` starts a server of its own.
    mongoUrl: process.env.MONGO_URL && env.MONGO_URL,
    amqpUrl: process.env.AMQP_URL && env.AMQP_URL,
    transporterUrl: process.env.AMQP_URL && env.TRANSPORTER_URL,
    managementUrl: process.env.RABBITMQ_MANAGEMENT_URL,
    recovery: { env, signal },
    onChange,
  });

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
