/** A private mongod: a replica set with one member on loopback, with its data in the data directory. */

import type { ChildProcess } from "node:child_process";
import { mkdirSync } from "node:fs";
import { totalmem } from "node:os";
import { join } from "node:path";
import { MongoClient, MongoServerError } from "mongodb";
import { becomesReady } from "../system/becomes-ready.ts";
import { Kept } from "../system/kept-process.ts";
import { holds, stopLeftOver } from "../system/left-over.ts";
import { claimPort, isListening } from "../system/ports.ts";
import { isAlive, lastLines, startServer } from "../system/processes.ts";
import { StartError, say, seconds } from "../terminal/say.ts";
import { findMongod, hasMongoData, recordSeries } from "./mongod-binary.ts";
import { type MongodLogin, prepareLogin } from "./mongod-login.ts";
import { readMongodVersion } from "./mongod-program.ts";

/** `totalmem` is the host's, also in a container. */
const MEMORY = Math.min(totalmem(), process.constrainedMemory() || Infinity);
/** MongoDB stalls writers once changes fill a fifth of its cache, and the largest bank statement takes 200 MB. */
const CACHE_GB = MEMORY > 6 * 2 ** 30 ? 2 : 1;

export interface RunningServer {
  url: string;
  /** null: it is not running. */
  readonly pid: number | null;
  /** From now on it is restarted on the same port and data whenever it exits. */
  keep: () => void;
  /** Stops it completely. */
  stop: () => Promise<void>;
}

export interface MongodOptions {
  dataDir: string;
  /** Folder for downloaded programs. */
  binDir: string;
  /** First port to try. */
  port: number;
  /** Enables test commands (`failCommand`), and uses a smaller cache. */
  forTests?: boolean;
  requiresLogin?: boolean | undefined;
  /** Called when its pid has changed. */
  onChange?: (() => void) | undefined;
}

const READY_MS = 60_000;
/** The driver waits this long for a server that has died meanwhile, too. */
const ANSWER_MS = 10_000;
/** Together with the nodes' 8 s, a shutdown takes 15 s. Killing mongod loses nothing because of its journal. */
export const SERVER_STOP_MS = 6_000;
const LEFT_OVER_STOP_MS = 20_000;

export const mongoFolder = (dataDir: string): string => join(dataDir, "mongo");

export async function startMongod({
  dataDir,
  binDir,
  port: wanted,
  forTests = false,
  requiresLogin = false,
  onChange,
}: MongodOptions): Promise<RunningServer> {
  const since = performance.now();
  const dbPath = mongoFolder(dataDir);
  const binary = await findMongod(binDir, dbPath);
  const version = await readMongodVersion(binary);
  mkdirSync(dbPath, { recursive: true });
  // Before the first data, because this start may be interrupted.
  if (!hasMongoData(dbPath)) recordSeries(dbPath, version);
  await stopLeftOver(dbPath, LEFT_OVER_STOP_MS, "mongod");
  const port = await claimPort(wanted);
  const log = join(dataDir, "mongod.log");
  const cacheGb = forTests ? 0.5 : CACHE_GB;
  const login = prepareLogin(dataDir, requiresLogin);
  const spec = { binary, dbPath, port, log, cacheGb, forTests, extra: login?.args ?? [] };
  const server = new Kept({
    name: "mongod",
    launch: () => spawnMongod(spec),
    log,
    ...(onChange && { onChange }),
    ready: (pid) => primary(port, pid, log, login),
  });
  const stop = async (): Promise<void> => {
    await server.stop(SERVER_STOP_MS);
    await stopLeftOver(dbPath, SERVER_STOP_MS);
  };
  try {
    await primary(port, server.start() ?? notStarted(binary), log, login);
    recordSeries(dbPath, version);
  } catch (error) {
    await stop();
    throw error;
  }
  say(`mongod: ready on port ${port}, ${seconds(since)} (version ${version}, ${binary})`);
  return {
    url: `mongodb://${login?.userInfo ?? ""}127.0.0.1:${port}/?replicaSet=rs0`,
    get pid() {
      return server.pid ?? null;
    },
    keep: () => server.keep(),
    stop,
  };
}

function notStarted(binary: string): never {
  throw new StartError(
    `mongod could not be started (${binary})`,
    "see its path and rights, or set MONGO_URL",
  );
}

export interface MongodSpec {
  binary: string;
  dbPath: string;
  port: number;
  /** File for stdout and stderr. */
  log: string;
  cacheGb: number;
  forTests: boolean;
  /** Default: `rs0`. */
  setName?: string;
  /** Additional arguments. */
  extra?: readonly string[];
}

/**
 * By default, eviction starts when updates occupy 2.5 % of the cache. A small cache reaches that within half a minute.
 * The eviction thread then scans many small trees without evicting anything, and uses a third of mongod's CPU time.
 */
const EVICTION =
  "eviction_updates_target=10,eviction_updates_trigger=20,eviction_dirty_target=10";

const FOR_TESTS = [
  "enableTestCommands=1",
  // Every test file drops about a thousand collections and indexes. By default, MongoDB keeps their files open for
  // another five minutes, until it reaches the limit.
  "minSnapshotHistoryWindowInSeconds=0",
  // Nobody reads these statistics, and collecting them takes 1.4 % of a core.
  "diagnosticDataCollectionEnabled=false",
  // By default, two cores admit only a few operations at once. A file that creates its collections then keeps the open
  // transactions of other files waiting, and these can in turn slow down every creation until they expire.
  "storageEngineConcurrentWriteTransactions=128",
  "storageEngineConcurrentReadTransactions=128",
  // conda-forge's mongod is a debug build. If it may use the disk, it creates a table for even the smallest `$group`.
  "allowDiskUseByDefault=false",
];

/** A member of a replica set on loopback. */
export function spawnMongod({
  binary,
  dbPath,
  port,
  log,
  cacheGb,
  forTests,
  setName = "rs0",
  extra = [],
}: MongodSpec): ChildProcess {
  const args = [
    "--replSet",
    setName,
    "--bind_ip",
    "127.0.0.1",
    "--port",
    String(port),
    "--dbpath",
    dbPath,
  ];
  args.push(
    "--wiredTigerCacheSizeGB",
    String(cacheGb),
    "--wiredTigerEngineConfigString",
    EVICTION,
    "--quiet",
    // Slow operations would be logged with their names and addresses, which outlive an erased account there.
    "--slowOpSampleRate",
    "0",
    // A socket file that another user has left in /tmp would prevent the start.
    "--nounixsocket",
    ...extra,
  );
  if (forTests) args.push(...FOR_TESTS.flatMap((one) => ["--setParameter", one]));
  return startServer({
    file: binary,
    args,
    env: { ...process.env, ...holds(dbPath) },
    log,
  });
}

/** Initiates the replica set at the first start, updates its port if necessary, and waits for the primary. */
async function primary(
  port: number,
  pid: number,
  log: string,
  login?: MongodLogin,
): Promise<void> {
  const isReady = await becomesReady(READY_MS, async () => {
    if (!isAlive(pid)) throw died(log);
    return (await isListening(port)) && isPrimary(`127.0.0.1:${port}`, login);
  });
  if (!isReady)
    throw new StartError(
      `mongod has no primary after ${READY_MS / 1000} s`,
      `see ${log}`,
    );
}

/** Returns false while the server does not respond. */
async function isPrimary(host: string, login?: MongodLogin): Promise<boolean> {
  // A client whose first connection failed stays closed (driver 7.9), so each attempt needs a new one.
  const client = new MongoClient(`mongodb://${host}/?directConnection=true`, {
    serverSelectionTimeoutMS: ANSWER_MS,
    ...login?.asMember,
  });
  try {
    if (!(await ensurePrimary(client, host))) return false;
    await login?.ensureUser(client.db("admin"));
    return true;
  } catch {
    return false;
  } finally {
    await client.close();
  }
}

async function ensurePrimary(client: MongoClient, host: string): Promise<boolean> {
  const admin = client.db("admin");
  const config = { _id: "rs0", members: [{ _id: 0, host }] };
  try {
    const { config: present } = await admin.command({ replSetGetConfig: 1 });
    if (present.members[0].host !== host) {
      await admin.command({
        replSetReconfig: {
          ...present,
          version: present.version + 1,
          members: [{ ...present.members[0], host }],
        },
        force: true,
      });
    }
  } catch (error) {
    const notYetInitialized =
      error instanceof MongoServerError && error.codeName === "NotYetInitialized";
    if (!notYetInitialized) throw error;
    await admin.command({ replSetInitiate: config });
  }
  const hello = await admin.command({ hello: 1 });
  return hello.isWritablePrimary === true;
}

function died(log: string): StartError {
  const tail = lastLines(log, 40);
  if (/No space left|disk.*full|errno.*28/i.test(tail))
    return new StartError(
      "mongod died: the disk is full",
      "free some space below DATA_DIR, then start again",
    );
  if (/incompatible|featureCompatibilityVersion/i.test(tail)) {
    return new StartError(
      "mongod died: its data was written by another version",
      "set MONGODB_VERSION to the series that wrote it, such as 7.0, or move the data directory away",
    );
  }
  const reason = /"msg":"([^"]+)","attr":\{"error":"([^"]+)"/.exec(tail);
  return new StartError(
    `mongod died at its start${reason ? ` (${reason[2]})` : ""}`,
    `see ${log}`,
  );
}
