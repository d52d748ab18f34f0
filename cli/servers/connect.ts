/**
 * Finds the MongoDB server for a backup or restore: that of `MONGO_URL`, that of `npm start`, or one started on its
 * data.
 */

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { MongoClient } from "mongodb";
import { mongoFilesOf } from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { readEnv } from "../../services/settings.ts";
import { commandLine } from "../installation/command-line.ts";
import { BIN_DIR, WORK_DIR } from "../installation/folders.ts";
import { intoEnvironment } from "../installation/load-settings.ts";
import { refuseRoot } from "../installation/refuse-root.ts";
import { claimDataDir, findRunning, findStartTime } from "../installation/run-file.ts";
import { becomesReady } from "../system/becomes-ready.ts";
import { StartError, say } from "../terminal/say.ts";
import { checkMongo } from "./mongo-check.ts";
import { mongoFolder, startMongod } from "./mongod.ts";

const SERVERS_MS = 180_000;

export interface Reached {
  client: MongoClient;
  prefix: string;
  dataDir: string;
  /** `given`: MONGO_URL. `running`: the server of `npm start`. `resting`: started for this command. */
  how: "given" | "running" | "resting";
  /** URL for events. undefined: not configured. */
  amqpUrl: string | undefined;
  close(): Promise<void>;
}

/** Only the necessary settings, because the command may run without those of a node. */
export function loadDataSettings(): Pick<Env, "DB_PREFIX" | "DATA_DIR"> {
  intoEnvironment(WORK_DIR, [
    "DB_PREFIX",
    "DATA_DIR",
    "MONGO_URL",
    "AMQP_URL",
    "TAKE_OVER_QUEUES",
  ]);
  const { DB_PREFIX, DATA_DIR } = process.env;
  return readEnv({ DB_PREFIX, DATA_DIR });
}

/** @param mayBeNew create the data directory if it does not exist @throws StartError */
export async function reachMongo({ mayBeNew }: { mayBeNew: boolean }): Promise<Reached> {
  const { DB_PREFIX: prefix, DATA_DIR } = loadDataSettings();
  const dataDir = resolve(WORK_DIR, DATA_DIR);
  const { MONGO_URL, AMQP_URL } = process.env;
  const open = async (url: string, how: Reached["how"], amqpUrl = AMQP_URL) => {
    await checkMongo(url);
    const client = new MongoClient(url, { appName: "backup", ...mongoFilesOf(url) });
    return { client, prefix, dataDir, how, amqpUrl, close: () => client.close() };
  };
  if (MONGO_URL) return open(MONGO_URL, "given");
  await waitForServers(dataDir);
  const running = findRunning(dataDir);
  if (running) return open(running.mongoUrl, "running", running.amqpUrl);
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
  const reached = await open(server.url, "resting");
  const close = async (): Promise<void> => {
    await reached.close();
    await server.stop();
  };
  return { ...reached, close };
}

/** After a boot, the timer may make up for a missed backup while the service is still starting. */
async function waitForServers(dataDir: string): Promise<void> {
  const isOver = async (): Promise<boolean> =>
    !findStartTime(dataDir) || findRunning(dataDir) !== undefined;
  if (await isOver()) return;
  say("the service is starting; waiting for its MongoDB");
  await becomesReady(SERVERS_MS, isOver);
}
