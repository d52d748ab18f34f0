/**
 * Starts MongoDB and RabbitMQ for the tests. They have their own ports and data, so that `npm start` can run at the
 * same time.
 */
import { createHash } from "node:crypto";
import {
  mkdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { freemem } from "node:os";
import { join } from "node:path";
import { BIN_DIR, ROOT } from "../../cli/installation/folders.ts";
import {
  mongoFolder,
  type RunningServer,
  startMongod,
} from "../../cli/servers/mongod.ts";
import { rabbitFolder } from "../../cli/servers/rabbitmq.ts";
import { startServers } from "../../cli/servers/servers.ts";
import { isAlive } from "../../cli/system/processes.ts";

const dataDir = join(ROOT, ".data", "test");
const runFile = join(dataDir, "run.json");
/**
 * The folder for the servers' data on the RAM disk. Its name has a hash of this checkout's path, because other
 * checkouts may run their tests at the same time.
 */
const ramDiskDir = join(
  "/dev/shm",
  `residents-test-${createHash("sha256").update(ROOT).digest("hex").slice(0, 12)}`,
);
const PORTS = { mongo: 27_117, amqp: 5_772 };
const GB = 1024 ** 3;

export interface TestServersFile {
  mongoUrl: string;
  amqpUrl: string;
  managementUrl: string;
  /** The id of the process that has started the servers and keeps them running. */
  pid: number;
  /** True if the servers stop at the end of one test run. False if `npm run test:servers` keeps them running. */
  isForOneRun: boolean;
}

export interface TestServers extends TestServersFile {
  stop: () => Promise<void>;
}

/**
 * Returns the test servers that are already running, for example from `npm run test:servers`, or else starts new
 * servers.
 */
export async function startTestServers({
  isForOneRun = false,
  onlyMongo = false,
} = {}): Promise<TestServers> {
  const runningServers = findRunningServers();
  if (runningServers) return { ...runningServers, stop: async () => {} };
  deleteData();
  mkdirSync(dataDir, { recursive: true });
  if (hasEnoughMemory())
    for (const getFolder of [mongoFolder, rabbitFolder]) {
      mkdirSync(getFolder(ramDiskDir), { recursive: true, mode: 0o700 });
      symlinkSync(getFolder(ramDiskDir), getFolder(dataDir));
    }
  const options = { dataDir, binDir: BIN_DIR, forTests: true };
  const servers = onlyMongo
    ? withoutRabbit(await startMongod({ ...options, port: PORTS.mongo }))
    : await startServers({ ...options, ports: PORTS });
  const serverInfo: TestServersFile = {
    mongoUrl: servers.mongoUrl,
    amqpUrl: servers.amqpUrl,
    managementUrl: servers.managementUrl ? removeCredentials(servers.managementUrl) : "",
    pid: process.pid,
    isForOneRun,
  };
  writeFileSync(runFile, JSON.stringify(serverInfo), { mode: 0o600 });
  const stop = async (): Promise<void> => {
    rmSync(runFile, { force: true });
    await servers.stop();
    rmSync(ramDiskDir, { recursive: true, force: true });
  };
  return { ...serverInfo, stop };
}

const withoutRabbit = ({ url, stop }: RunningServer) => ({
  mongoUrl: url,
  amqpUrl: "",
  managementUrl: null,
  stop,
});

function deleteData(): void {
  for (const folder of [dataDir, ramDiskDir])
    rmSync(folder, { recursive: true, force: true });
}

/**
 * Returns whether the servers' data fit on the RAM disk. They need about 1 GB, plus up to 1.2 GB of oplog. The RAM disk
 * speeds up the tests, because a test file creates and drops about 200 collections and 85 queues, and each of these
 * waits for the disk several times.
 */
function hasEnoughMemory(): boolean {
  try {
    const { bavail, bsize } = statfsSync("/dev/shm");
    return bavail * bsize > 4 * GB && freemem() > 8 * GB;
  } catch {
    return false;
  }
}

export function findRunningServers(): TestServersFile | undefined {
  try {
    const serverInfo = JSON.parse(readFileSync(runFile, "utf8")) as TestServersFile;
    return isAlive(serverInfo.pid) ? serverInfo : undefined;
  } catch {
    return undefined;
  }
}

function removeCredentials(text: string): string {
  const url = new URL(text);
  url.username = "";
  url.password = "";
  return url.origin;
}
