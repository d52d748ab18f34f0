/** Servers for the tests, with their own ports and data, so that `npm start` can run at the same time. */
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
const file = join(dataDir, "run.json");
/** Specific to this checkout, because others may run their tests at the same time. */
const inMemory = join(
  "/dev/shm",
  `residents-test-${createHash("sha256").update(ROOT).digest("hex").slice(0, 12)}`,
);
const PORTS = { mongo: 27_117, amqp: 5_772 };
const GB = 1024 ** 3;

export interface TestServersFile {
  mongoUrl: string;
  amqpUrl: string;
  managementUrl: string;
  /** The process that keeps them running. */
  pid: number;
  /** They stop when the tests of that process end. */
  isForOneRun: boolean;
}

export interface TestServers extends TestServersFile {
  stop: () => Promise<void>;
}

/** Uses the servers of `npm run test:servers`, or starts new ones. */
export async function startTestServers({
  isForOneRun = false,
  onlyMongo = false,
} = {}): Promise<TestServers> {
  const kept = readKeptServers();
  if (kept) return { ...kept, stop: async () => {} };
  clear();
  mkdirSync(dataDir, { recursive: true });
  if (hasRoomInMemory())
    for (const folder of [mongoFolder, rabbitFolder]) {
      mkdirSync(folder(inMemory), { recursive: true, mode: 0o700 });
      symlinkSync(folder(inMemory), folder(dataDir));
    }
  const options = { dataDir, binDir: BIN_DIR, forTests: true };
  const servers = onlyMongo
    ? withoutRabbit(await startMongod({ ...options, port: PORTS.mongo }))
    : await startServers({ ...options, ports: PORTS });
  const facts: TestServersFile = {
    mongoUrl: servers.mongoUrl,
    amqpUrl: servers.amqpUrl,
    managementUrl: servers.managementUrl ? withoutLogin(servers.managementUrl) : "",
    pid: process.pid,
    isForOneRun,
  };
  writeFileSync(file, JSON.stringify(facts), { mode: 0o600 });
  const stop = async (): Promise<void> => {
    rmSync(file, { force: true });
    await servers.stop();
    rmSync(inMemory, { recursive: true, force: true });
  };
  return { ...facts, stop };
}

const withoutRabbit = ({ url, stop }: RunningServer) => ({
  mongoUrl: url,
  amqpUrl: "",
  managementUrl: null,
  stop,
});

function clear(): void {
  for (const folder of [dataDir, inMemory])
    rmSync(folder, { recursive: true, force: true });
}

/**
 * Every test file creates and drops about 200 collections and 85 queues, and each waits for the disk several times. The data
 * are temporary, so they are kept in memory if there is enough (about 1 GB, plus up to 1.2 GB of oplog).
 */
function hasRoomInMemory(): boolean {
  try {
    const { bavail, bsize } = statfsSync("/dev/shm");
    return bavail * bsize > 4 * GB && freemem() > 8 * GB;
  } catch {
    return false;
  }
}

export function readKeptServers(): TestServersFile | undefined {
  try {
    const facts = JSON.parse(readFileSync(file, "utf8")) as TestServersFile;
    return isAlive(facts.pid) ? facts : undefined;
  } catch {
    return undefined;
  }
}

function withoutLogin(text: string): string {
  const url = new URL(text);
  url.username = "";
  url.password = "";
  return url.origin;
}
