/** Provides MongoDB and RabbitMQ for a start: those in the settings, or private ones. */
import { mkdirSync, statfsSync } from "node:fs";
import { stopLeftOver } from "../system/left-over.ts";
import { StartError, say } from "../terminal/say.ts";
import { checkMongo } from "./mongo-check.ts";
import {
  mongoFolder,
  type RunningServer,
  SERVER_STOP_MS,
  startMongod,
} from "./mongod.ts";
import { checkRabbit } from "./rabbit-check.ts";
import { rabbitFolder, startRabbit } from "./rabbitmq.ts";

export interface Servers {
  mongoUrl: string;
  amqpUrl: string;
  transporterUrl: string;
  managementUrl: string | null;
  /** null: not started by us, or currently not running. */
  readonly pids: { mongod: number | null; rabbitmq: number | null };
  /** From now on, servers started here are restarted whenever they exit. */
  keep: () => void;
  /** Stops the servers that were started here. */
  stop: () => Promise<void>;
}

export interface ServersOptions {
  dataDir: string;
  binDir: string;
  ports: { mongo: number; amqp: number };
  /** Existing servers are used and left running. */
  mongoUrl?: string | undefined;
  amqpUrl?: string | undefined;
  transporterUrl?: string | undefined;
  managementUrl?: string | null | undefined;
  forTests?: boolean;
  /** For the private MongoDB. RabbitMQ always has one. */
  requiresLogin?: boolean;
  /** For code of earlier commits, which uses features that RabbitMQ has deprecated. */
  permitsDeprecated?: boolean | undefined;
  /** Called when a pid has changed. */
  onChange?: () => void;
}

/** Stops processes on the data directory if the start is interrupted. */
export async function stopStarting(dataDir: string): Promise<void> {
  const folders = [mongoFolder(dataDir), rabbitFolder(dataDir)];
  await Promise.all(folders.map((folder) => stopLeftOver(folder, SERVER_STOP_MS)));
}

const LEAST_FREE_BYTES = 300 * 1024 * 1024;

export async function startServers(options: ServersOptions): Promise<Servers> {
  mkdirSync(options.dataDir, { recursive: true });
  refuseFullDisk(options.dataDir);
  // In parallel, because RabbitMQ needs 15 s.
  const [mongo, rabbit] = await Promise.allSettled([mongoOf(options), rabbitOf(options)]);
  if (mongo.status === "fulfilled" && rabbit.status === "fulfilled") {
    const { server: mongod, url: mongoUrl } = mongo.value;
    const { server: broker, urls } = rabbit.value;
    return {
      mongoUrl,
      ...urls,
      get pids() {
        return { mongod: mongod?.pid ?? null, rabbitmq: broker?.pid ?? null };
      },
      keep: () => {
        mongod?.keep();
        broker?.keep();
      },
      stop: async () => void (await Promise.all([mongod?.stop(), broker?.stop()])),
    };
  }
  await Promise.all(
    [mongo, rabbit].map((result) =>
      result.status === "fulfilled" ? result.value.server?.stop() : undefined,
    ),
  );
  throw mongo.status === "rejected"
    ? mongo.reason
    : (rabbit as PromiseRejectedResult).reason;
}

interface Mongo {
  url: string;
  /** Set if we have started it. */
  server?: RunningServer;
}

async function mongoOf({
  mongoUrl,
  dataDir,
  binDir,
  ports,
  forTests = false,
  requiresLogin,
  onChange,
}: ServersOptions): Promise<Mongo> {
  if (!mongoUrl) {
    const server = await startMongod({
      dataDir,
      binDir,
      port: ports.mongo,
      forTests,
      requiresLogin,
      onChange,
    });
    return { url: server.url, server };
  }
  const { version, setName } = await checkMongo(mongoUrl);
  say(`MongoDB: ${version}, ${setName ? `set ${setName}` : "sharded"}, from MONGO_URL`);
  return { url: mongoUrl };
}

interface Rabbit {
  urls: Pick<Servers, "amqpUrl" | "transporterUrl" | "managementUrl">;
  /** Set if we have started it. */
  server?: RunningServer;
}

async function rabbitOf({
  amqpUrl,
  transporterUrl = amqpUrl,
  managementUrl = null,
  dataDir,
  binDir,
  ports,
  permitsDeprecated,
  onChange,
}: ServersOptions): Promise<Rabbit> {
  if (!amqpUrl || !transporterUrl) {
    const server = await startRabbit({
      dataDir,
      binDir,
      port: ports.amqp,
      permitsDeprecated,
      onChange,
    });
    const { url, transporterUrl, managementUrl } = server;
    return { urls: { amqpUrl: url, transporterUrl, managementUrl }, server };
  }
  const version = await checkRabbit(amqpUrl);
  if (transporterUrl !== amqpUrl) await checkRabbit(transporterUrl, "TRANSPORTER_URL");
  say(`RabbitMQ: ${version}, from AMQP_URL`);
  return { urls: { amqpUrl, transporterUrl, managementUrl } };
}

function refuseFullDisk(dir: string): void {
  const { bavail, bsize } = statfsSync(dir);
  if (bavail * bsize < LEAST_FREE_BYTES) {
    throw new StartError(
      `The disk is full: ${Math.floor((bavail * bsize) / 1024 / 1024)} MB are free in ${dir}, but 300 MB are needed`,
      "free some space, or set DATA_DIR to another disk",
    );
  }
}
