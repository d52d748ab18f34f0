/**
 * `residents doctor` checks an installation and prints a remedy for each fault. It does not join the Moleculer cluster,
 * so it also works when the cluster is broken.
 */
import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { MongoClient } from "mongodb";
import type { Health } from "#backbone/operations";
import { loadMongoTlsFiles } from "#backbone/support";
import { canonicalEmail, findEmailProblem } from "#shared/formats/email";
import type { Env } from "#shared/settings/env";
import { findLatestBackup } from "../../services/ops/backups.ts";
import { checkAccessControl } from "../doctor/access-control.ts";
import { checkConsumers, checkDelivery, checkRights } from "../doctor/events.ts";
import { checkFailedWork, countFailedWork } from "../doctor/failed-work.ts";
import { checkMail } from "../doctor/mail.ts";
import { checkPauses } from "../doctor/pauses.ts";
import { checkProxy } from "../doctor/proxy.ts";
import { checkRabbitData } from "../doctor/rabbitmq.ts";
import { REMEDIES } from "../doctor/remedies.ts";
import { checkBackup, checkDisk } from "../doctor/storage.ts";
import { assertInstalledRelease, checkNode, checkVersions } from "../doctor/versions.ts";
import { commandLine, serviceCommand } from "../installation/command-line.ts";
import { findPauses } from "../installation/find-pauses.ts";
import { BIN_DIR, WORK_DIR } from "../installation/folders.ts";
import { isInstallation } from "../installation/installation.ts";
import { toClientHost } from "../installation/listen.ts";
import { loadSettings } from "../installation/load-settings.ts";
import { findRunning, findStartTime, type RunFile } from "../installation/run-file.ts";
import { checkMongo } from "../servers/mongo-check.ts";
import { checkRabbit } from "../servers/rabbit-check.ts";
import { findUpdates } from "../servers/updates.ts";
import type { Program } from "../servers/versions.ts";
import {
  areNodesReady,
  canServeAllRequests,
  describeReadiness,
  fetchReadiness,
  READY_TIMEOUT_MS,
} from "../supervisor/readiness.ts";
import { waitUntilReady } from "../system/wait-until-ready.ts";
import { Advice, Report } from "../terminal/report.ts";
import { run, StartError, say } from "../terminal/say.ts";

const CHECK_TIMEOUT_MS = 60_000;
/**
 * How long to wait for a sign that the service is starting. A new process must load its code before it writes anything
 * to the data directory.
 */
const LAUNCH_TIMEOUT_MS = 5_000;
const WITHOUT_WAITING = { waits: false };

const runsService = ({ SERVICES }: Env, service: string): boolean =>
  SERVICES.length === 0 || SERVICES.includes(service);

const isFirstNodeReady = ({ metricsUrl }: RunFile): Promise<boolean> =>
  areNodesReady([new URL(metricsUrl).origin]);

run(async () => {
  const mailTo = parseArgs({ options: { "mail-to": { type: "string" } } }).values[
    "mail-to"
  ];
  if (mailTo !== undefined && findEmailProblem(canonicalEmail(mailTo)))
    throw new StartError(`--mail-to is ${mailTo}`, "give one e-mail address");
  const env = loadSettings(WORK_DIR);
  const dataDir = resolve(WORK_DIR, env.DATA_DIR);
  await waitForStart(env, dataDir);
  const runFile = findRunning(dataDir);
  const report = new Report(CHECK_TIMEOUT_MS);
  await report.check("settings", () => checkSettings(env, findStartTime(dataDir)));
  await report.check("disk", () => checkDisk(existsSync(dataDir) ? dataDir : WORK_DIR));
  await report.check("Node.js", () => checkNode(new Date()));
  const url =
    process.env.GATEWAY_URL ||
    runFile?.url ||
    `http://${toClientHost(env.HOST)}:${env.PORT}`;
  const readiness = await fetchReadiness(url);
  await report.check("service", () => checkService(env, url, runFile, readiness));
  // Problems that only say that an operator has paused some work are left out here, because `checkServers` reports them
  // separately.
  const problems = readiness?.problems.filter(({ code }) => code !== "paused") ?? [];
  for (const { message, remedy } of problems)
    await report.check("progress", () => {
      throw new StartError(message, remedy);
    });
  if (!process.env.AMQP_URL)
    await report.check("RabbitMQ data", () => checkRabbitData(dataDir));
  await checkServers(report, env, runFile);
  await report.check("mail", () => checkMail(env, mailTo));
  await checkProxy(report, env);
  console.log(
    report.faults === 0 ? "No faults found." : `Faults found: ${report.faults}.`,
  );
  process.exit(report.faults === 0 ? 0 : 1);
});

/**
 * Waits for the service if it has only just been started. `systemctl start` returns long before the servers respond, so
 * the checks would otherwise report false faults.
 */
async function waitForStart(env: Env, dataDir: string): Promise<void> {
  if (isInstallation(WORK_DIR))
    await waitUntilReady(
      LAUNCH_TIMEOUT_MS,
      async () => findStartTime(dataDir) !== undefined,
    );
  const hasStartEnded = async (): Promise<boolean> => {
    const uptimeMs = Date.now() - (findStartTime(dataDir)?.getTime() ?? 0);
    if (uptimeMs > READY_TIMEOUT_MS) return true;
    const runFile = findRunning(dataDir);
    if (runFile && !runsService(env, "gateway")) return isFirstNodeReady(runFile);
    const readiness = runFile && (await fetchReadiness(runFile.url));
    return (
      canServeAllRequests(readiness) &&
      (readiness.status === "ready" || uptimeMs > CHECK_TIMEOUT_MS)
    );
  };
  if (await hasStartEnded()) return;
  say(
    `the service has just been started; waiting up to ${READY_TIMEOUT_MS / 1_000} s for it`,
  );
  await waitUntilReady(READY_TIMEOUT_MS, hasStartEnded);
}

function checkSettings(env: Env, startedAt: Date | undefined): string {
  if (env.NODE_ENV !== "production")
    throw new (env.PUBLIC_URL ? StartError : Advice)(
      `NODE_ENV is ${env.NODE_ENV}`,
      `before real people use it, set up production with \`${commandLine("init")}\``,
    );
  const envFile = statSync(join(WORK_DIR, ".env"), { throwIfNoEntry: false });
  if (envFile && envFile.mode & 0o006)
    throw new StartError(
      "Other users may open .env, which holds secrets",
      "chmod 600 .env",
    );
  if (envFile && startedAt && envFile.mtime > startedAt)
    throw new Advice(
      ".env has changed since the service started",
      "sudo systemctl restart residents",
    );
  if (env.ADMIN_PASSWORD)
    throw new Advice(
      "ADMIN_PASSWORD is needed only for the first start",
      "remove it once you have logged in",
    );
  return "valid for production";
}

async function checkService(
  env: Env,
  url: string,
  runFile?: RunFile,
  readiness?: Health,
): Promise<string> {
  const { MONGO_URL } = process.env;
  if (!runFile && (!MONGO_URL || isInstallation(WORK_DIR)))
    throw new StartError(
      `Nothing is running in ${WORK_DIR}${MONGO_URL ? "" : ", so servers, events and backup are not checked"}`,
      `${serviceCommand("start")}; if it does not stay up, see ${REMEDIES.logs}`,
    );
  if (runFile) assertInstalledRelease(runFile);
  // Without a local gateway, the local node is checked directly, because a gateway on another machine can be ready
  // while this node is down.
  if (runFile && !runsService(env, "gateway") && !(await isFirstNodeReady(runFile)))
    throw new StartError(
      "The node on this machine is not ready",
      `mend the findings below, or see ${REMEDIES.logs}`,
    );
  if (readiness?.status === "ready") return `${url} is ready`;
  if (!readiness && !runsService(env, "gateway") && !process.env.GATEWAY_URL)
    throw new Advice(
      "No gateway runs here, so readiness and progress are not checked",
      "run this beside a gateway, or set GATEWAY_URL to the address of one",
    );
  throw new StartError(
    `${url} is not ready: ${describeReadiness(readiness)}`,
    `mend the findings below, or see ${REMEDIES.logs}`,
  );
}

/**
 * Checks RabbitMQ and MongoDB, and then everything that depends on them. A check is skipped if a server that it needs
 * does not respond.
 */
async function checkServers(
  report: Report,
  env: Env,
  runFile: RunFile | undefined,
): Promise<void> {
  const mongoUrl = process.env.MONGO_URL ? env.MONGO_URL : runFile?.mongoUrl;
  const rabbit = process.env.AMQP_URL
    ? { amqpUrl: env.AMQP_URL, transporterUrl: env.TRANSPORTER_URL }
    : runFile;
  const versions = new Map<Program, string>();
  const hasRabbit =
    rabbit &&
    (await report.check("RabbitMQ", async () => {
      const version = await checkRabbit(rabbit.amqpUrl, "AMQP_URL", WITHOUT_WAITING);
      await checkRabbit(rabbit.transporterUrl, "TRANSPORTER_URL", WITHOUT_WAITING);
      versions.set("RabbitMQ", version);
      return `version ${version}`;
    }));
  const hasMongo =
    mongoUrl &&
    (await report.check("MongoDB", async () => {
      const { version } = await checkMongo(mongoUrl, "MONGO_URL", WITHOUT_WAITING);
      versions.set("MongoDB", version);
      return `version ${version}`;
    }));
  await report.check("updates", async () =>
    checkVersions(versions, await findUpdates(BIN_DIR)),
  );
  if (!hasMongo) return;
  const client = new MongoClient(mongoUrl, loadMongoTlsFiles(mongoUrl));
  const databases = { client, prefix: env.DB_PREFIX };
  await report.check("access control", () => checkAccessControl(mongoUrl, env.DB_PREFIX));
  await report.check("rights", () => checkRights(databases, runsService(env, "relay")));
  await report.check("pauses", async () => checkPauses(await findPauses(databases)));
  if (
    hasRabbit &&
    (await report.check("consumers", () => checkConsumers(rabbit.amqpUrl, databases)))
  )
    await report.check("events", () => checkDelivery(databases));
  await report.check("failed work", async () =>
    checkFailedWork(await countFailedWork(databases)),
  );
  await report.check("backup", async () =>
    checkBackup(await findLatestBackup(client.db(`${env.DB_PREFIX}_ops`)), new Date()),
  );
  await client.close();
}
