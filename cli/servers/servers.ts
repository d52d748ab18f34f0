/**
 * Provides MongoDB and RabbitMQ for `npm start`. It uses the servers whose URLs are configured, and starts its own for
 * the others.
 */
import { mkdirSync } from "node:fs";
import { MongoClient } from "mongodb";
import { stopLeftovers } from "../system/leftovers.ts";
import {
  hasRoom,
  readFreeBytes,
  type WatchedServer,
  watchForStall,
} from "../system/stall-watch.ts";
import { StartError, say } from "../terminal/say.ts";
import { checkMongo } from "./mongo-check.ts";
import {
  mongoFolder,
  type RunningServer,
  SERVER_STOP_TIMEOUT_MS,
  startMongod,
} from "./mongod.ts";
import { checkRabbit } from "./rabbit-check.ts";
import { type RunningRabbit, rabbitFolder, startRabbit } from "./rabbitmq.ts";
import { markDiskFull, type RecoveryOptions } from "./rabbitmq-recovery.ts";

export interface Servers {
  mongoUrl: string;
  amqpUrl: string;
  transporterUrl: string;
  managementUrl: string | null;
  /** The process ids of the servers. An id is null if the server is external or is currently not running. */
  readonly pids: { mongod: number | null; rabbitmq: number | null };
  /** After this call, the servers that `startServers` has started are restarted whenever they exit or stall. */
  enableRestarts: () => void;
  /** Stops the servers that `startServers` has started. External servers keep running. */
  stop: () => Promise<void>;
}

export interface ServersOptions {
  dataDir: string;
  binDir: string;
  ports: { mongo: number; amqp: number };
  /** The URLs of external servers. If a server's URL is given, that server is used and none is started. */
  mongoUrl?: string | undefined;
  amqpUrl?: string | undefined;
  transporterUrl?: string | undefined;
  managementUrl?: string | null | undefined;
  forTests?: boolean;
  /** Whether a MongoDB that we start requires authentication. A RabbitMQ that we start always requires it. */
  requiresLogin?: boolean;
  /** If it is given, a RabbitMQ that we start is recovered from a full disk. */
  recovery?: Omit<RecoveryOptions, "mongoUrl">;
  /** Called when a server's process has started or exited. */
  onChange?: () => void;
}

/**
 * Stops the MongoDB and RabbitMQ processes of a data directory. Call it if the user interrupts the start before
 * `startServers` has returned.
 */
export async function stopStartingServers(dataDir: string): Promise<void> {
  const folders = [mongoFolder(dataDir), rabbitFolder(dataDir)];
  await Promise.all(
    folders.map((folder) => stopLeftovers(folder, SERVER_STOP_TIMEOUT_MS)),
  );
}

export async function startServers(options: ServersOptions): Promise<Servers> {
  mkdirSync(options.dataDir, { recursive: true });
  assertFreeDiskSpace(options.dataDir);
  // Both servers start in parallel, because RabbitMQ alone needs about 15 s.
  const pendingMongo = provideMongo(options);
  const [mongo, rabbit] = await Promise.allSettled([
    pendingMongo,
    provideRabbit(options, async () => (await pendingMongo).url),
  ]);
  if (mongo.status === "fulfilled" && rabbit.status === "fulfilled") {
    const { server: mongod, url: mongoUrl } = mongo.value;
    const { server: broker, urls } = rabbit.value;
    const stopping = new AbortController();
    const watch = (
      server: RunningServer,
      watched: Omit<WatchedServer, "folder" | "getPid">,
    ): void => {
      server.enableRestarts();
      const getPid = (): number | null => server.pid;
      void watchForStall(
        { ...watched, folder: options.dataDir, getPid },
        stopping.signal,
      );
    };
    return {
      mongoUrl,
      ...urls,
      get pids() {
        return { mongod: mongod?.pid ?? null, rabbitmq: broker?.pid ?? null };
      },
      enableRestarts: () => {
        if (mongod) watch(mongod, { name: "mongod", probe: () => probeMongo(mongoUrl) });
        if (broker)
          watch(broker, {
            name: "RabbitMQ",
            probe: () => probeRabbit(broker),
            isSuspect: () => broker.recovery?.isSuspect,
          });
      },
      async stop() {
        stopping.abort();
        await Promise.all([mongod?.stop(), broker?.stop()]);
      },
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

/** Connects without a login, which would cost processor time, and accepts any state of the replica set. */
async function probeMongo(url: string): Promise<void> {
  await using client = new MongoClient(`mongodb://${new URL(url).host}`, {
    directConnection: true,
    serverSelectionTimeoutMS: 5_000,
    socketTimeoutMS: 5_000,
  });
  await client.db("admin").command({ ping: 1 });
}

/** Connects to both vhosts, because one can be down while the other works. */
async function probeRabbit(broker: RunningRabbit): Promise<void> {
  for (const url of [broker.url, broker.transporterUrl])
    await checkRabbit(url, "AMQP_URL", { waits: false });
  if ((await broker.recovery?.isUsable()) === false) throw new Error("A queue is down.");
  // A failure, such as a full disk, leaves the last inventory in place, and does not count as a stall.
  broker.recovery?.noteServing().catch(() => {});
}

interface ProvidedMongo {
  url: string;
  /** The server's process, if we have started it. It is absent for an external MongoDB. */
  server?: RunningServer;
}

async function provideMongo({
  mongoUrl,
  dataDir,
  binDir,
  ports,
  forTests = false,
  requiresLogin,
  onChange,
}: ServersOptions): Promise<ProvidedMongo> {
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

interface ProvidedRabbit {
  urls: Pick<Servers, "amqpUrl" | "transporterUrl" | "managementUrl">;
  /** The server's process, if we have started it. It is absent for an external RabbitMQ. */
  server?: RunningRabbit;
}

async function provideRabbit(
  {
    amqpUrl,
    transporterUrl = amqpUrl,
    managementUrl = null,
    dataDir,
    binDir,
    ports,
    recovery,
    onChange,
  }: ServersOptions,
  mongoUrl: () => Promise<string>,
): Promise<ProvidedRabbit> {
  if (!amqpUrl || !transporterUrl) {
    const server = await startRabbit({
      dataDir,
      binDir,
      port: ports.amqp,
      recovery: recovery && { ...recovery, mongoUrl },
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

function assertFreeDiskSpace(dir: string): void {
  if (hasRoom(dir)) return;
  markDiskFull(rabbitFolder(dir));
  throw new StartError(
    `The disk is full: ${Math.floor(readFreeBytes(dir) / 1024 / 1024)} MB are free in ${dir}, but 300 MB are needed`,
    "free some space, or set DATA_DIR to another disk",
  );
}
