/**
 * Connects a command such as `backup` or `restore` to MongoDB. It uses MONGO_URL if that is set, or else the MongoDB of
 * a running `npm start`. If neither exists, it starts a MongoDB on the data directory.
 */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { MongoClient } from "mongodb";
import { loadMongoTlsFiles } from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { readEnv } from "../../services/settings.ts";
import { commandLine } from "../installation/command-line.ts";
import { BIN_DIR, WORK_DIR } from "../installation/folders.ts";
import { loadIntoEnvironment } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import { claimDataDir, findRunning, findStartTime } from "../installation/run-file.ts";
import { waitUntilReady } from "../system/wait-until-ready.ts";
import { StartError, say } from "../terminal/say.ts";
import { checkMongo } from "./mongo-check.ts";
import { mongoFolder, startMongod } from "./mongod.ts";

const SERVER_START_TIMEOUT_MS = 180_000;

export interface MongoConnection {
  client: MongoClient;
  prefix: string;
  dataDir: string;
  /**
   * Where the server comes from. `given` means that MONGO_URL names it, `running` that a running `npm start` has
   * started it, and `resting` that Residents is stopped and this command has started it.
   */
  source: "given" | "running" | "resting";
  /** The RabbitMQ URL for events. It is undefined if AMQP_URL is not set and the private RabbitMQ is not running. */
  amqpUrl: string | undefined;
  close(): Promise<void>;
}

/**
 * Loads only the settings that are needed to reach the data, so that the command also works without the other settings
 * that a node requires.
 */
export function loadDataSettings(): Pick<Env, "DB_PREFIX" | "DATA_DIR"> {
  loadIntoEnvironment(WORK_DIR, [
    "DB_PREFIX",
    "DATA_DIR",
    "MONGO_URL",
    "AMQP_URL",
    "TAKE_OVER_QUEUES",
  ]);
  const { DB_PREFIX, DATA_DIR } = process.env;
  return readEnv({ DB_PREFIX, DATA_DIR });
}

/**
 * Connects to the installation's MongoDB, and starts that server first if necessary.
 * @param mayBeNew whether MongoDB may be started on a data directory that has no data yet
 * @throws StartError if there are no data, or the server can't be used
 */
export async function connectToMongo({
  mayBeNew,
}: {
  mayBeNew: boolean;
}): Promise<MongoConnection> {
  const { DB_PREFIX: prefix, DATA_DIR } = loadDataSettings();
  const dataDir = resolve(WORK_DIR, DATA_DIR);
  const { MONGO_URL, AMQP_URL } = process.env;
  const open = async (
    url: string,
    source: MongoConnection["source"],
    amqpUrl = AMQP_URL,
  ) => {
    await checkMongo(url);
    const client = new MongoClient(url, { appName: "backup", ...loadMongoTlsFiles(url) });
    return { client, prefix, dataDir, source, amqpUrl, close: () => client.close() };
  };
  if (MONGO_URL)
    return open(MONGO_URL, "given", AMQP_URL || findRunning(dataDir)?.amqpUrl);
  await waitForServers(dataDir);
  const runFile = findRunning(dataDir);
  if (runFile) return open(runFile.mongoUrl, "running", runFile.amqpUrl);
  if (!mayBeNew && !existsSync(mongoFolder(dataDir)))
    throw new StartError(
      `${dataDir} contains no MongoDB data`,
      `set MONGO_URL, or the DATA_DIR of \`${commandLine("start")}\``,
    );
  const requiresLogin = process.env.NODE_ENV === "production";
  if (requiresLogin) refuseRoot();
  await claimDataDir(dataDir);
  say(
    "nothing is running on this data directory, so MongoDB is started for this command",
  );
  const server = await startMongod({
    dataDir,
    binDir: BIN_DIR,
    port: 27_017,
    requiresLogin,
  });
  const connection = await open(server.url, "resting");
  const close = async (): Promise<void> => {
    await connection.close();
    await server.stop();
  };
  return { ...connection, close };
}

/**
 * If Residents is just starting, waits up to three minutes for its MongoDB. This happens after a boot, when systemd's
 * timer runs a missed backup at once.
 */
async function waitForServers(dataDir: string): Promise<void> {
  const isStartFinished = async (): Promise<boolean> =>
    !findStartTime(dataDir) || findRunning(dataDir) !== undefined;
  if (await isStartFinished()) return;
  say("the service is starting; waiting for its MongoDB");
  await waitUntilReady(SERVER_START_TIMEOUT_MS, isStartFinished);
}
