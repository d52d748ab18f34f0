/**
 * Starts Residents' own mongod, as a replica set with one member. It listens on loopback and keeps its data in the data
 * directory.
 */

import type { ChildProcess } from "node:child_process";
import { mkdirSync, statSync } from "node:fs";
import { constants, totalmem } from "node:os";
import { join } from "node:path";
import { MongoClient, MongoServerError } from "mongodb";
import { buildFolderMarker, stopLeftovers } from "../system/leftovers.ts";
import { claimPort, isListening } from "../system/ports.ts";
import { isAlive, readTail, startServer } from "../system/processes.ts";
import { SupervisedProcess } from "../system/supervised-process.ts";
import { waitUntilReady } from "../system/wait-until-ready.ts";
import { formatElapsed, StartError, say } from "../terminal/say.ts";
import { findMongod, hasMongoData, recordSeries } from "./mongod-binary.ts";
import { type MongodLogin, prepareLogin } from "./mongod-login.ts";
import { readMongodVersion } from "./mongod-program.ts";

/**
 * The available memory. A container's limit is taken into account, because `totalmem` returns the host's memory even in
 * a container.
 */
const MEMORY_BYTES = Math.min(totalmem(), process.constrainedMemory() || Infinity);
/**
 * The size of MongoDB's cache, in GB. MongoDB stalls writers once modified data fill a fifth of the cache. Importing
 * the largest allowed bank statement modifies 200 MB, so the cache must have at least 1 GB.
 */
const CACHE_GB = MEMORY_BYTES > 6 * 2 ** 30 ? 2 : 1;

export interface RunningServer {
  url: string;
  /** The server's process id, or null while it is not running. */
  readonly pid: number | null;
  /** After this call, the server is restarted with the same port and data whenever it exits. */
  enableRestarts: () => void;
  /** Stops the server and all its child processes, without a restart. */
  stop: () => Promise<void>;
}

export interface MongodOptions {
  dataDir: string;
  /** The folder for downloaded programs. */
  binDir: string;
  /** The preferred port. If it is busy, the next free port is used. */
  port: number;
  /** Whether to enable MongoDB's test commands, such as `failCommand`, and to use a smaller cache. */
  forTests?: boolean;
  /** The release series to run, such as `8.3`. By default, MONGODB_VERSION or the data decide. */
  series?: string;
  requiresLogin?: boolean | undefined;
  /** Called when the server's process has started or exited. */
  onChange?: (() => void) | undefined;
}

const READY_TIMEOUT_MS = 60_000;
/**
 * The driver's server selection timeout while mongod starts. It is short because the driver also waits this long for a
 * mongod that has crashed.
 */
const SELECTION_TIMEOUT_MS = 10_000;
/**
 * How long MongoDB or RabbitMQ may take to shut down before it is killed. With the nodes' 8 s, a shutdown takes up to
 * about 15 s. Killing mongod loses no data, because of its journal.
 */
export const SERVER_STOP_TIMEOUT_MS = 6_000;
const LEFTOVER_STOP_TIMEOUT_MS = 20_000;

export const mongoFolder = (dataDir: string): string => join(dataDir, "mongo");

export async function startMongod({
  dataDir,
  binDir,
  port: preferredPort,
  forTests = false,
  series,
  requiresLogin = false,
  onChange,
}: MongodOptions): Promise<RunningServer> {
  const startedAt = performance.now();
  const dbPath = mongoFolder(dataDir);
  const binary = await findMongod(binDir, dbPath, series);
  const version = await readMongodVersion(binary);
  mkdirSync(dbPath, { recursive: true });
  // The release series is recorded before mongod writes any data, so that an interrupted start can't leave data of an
  // unknown version.
  if (!hasMongoData(dbPath)) recordSeries(dbPath, version);
  await stopLeftovers(dbPath, LEFTOVER_STOP_TIMEOUT_MS, "mongod");
  const port = await claimPort(preferredPort);
  const log = join(dataDir, "mongod.log");
  const logStart = statSync(log, { throwIfNoEntry: false })?.size ?? 0;
  const cacheGb = forTests ? 0.5 : CACHE_GB;
  const login = prepareLogin(dataDir, requiresLogin);
  const spec = { binary, dbPath, port, log, cacheGb, forTests, extra: login?.args ?? [] };
  const server = new SupervisedProcess({
    name: "mongod",
    launch: () => spawnMongod(spec),
    log,
    ...(onChange && { onChange }),
    waitUntilReady: (pid) => waitForPrimary(port, pid, log, logStart, login),
  });
  const stop = async (): Promise<void> => {
    await server.stop(SERVER_STOP_TIMEOUT_MS);
    await stopLeftovers(dbPath, SERVER_STOP_TIMEOUT_MS);
  };
  try {
    await waitForPrimary(
      port,
      server.start() ?? throwNotStarted(binary),
      log,
      logStart,
      login,
    );
    recordSeries(dbPath, version);
  } catch (error) {
    await stop();
    throw error;
  }
  say(
    `mongod: ready on port ${port}, ${formatElapsed(startedAt)} (version ${version}, ${binary})`,
  );
  return {
    url: `mongodb://${login?.userInfo ?? ""}127.0.0.1:${port}/?replicaSet=rs0`,
    get pid() {
      return server.pid ?? null;
    },
    enableRestarts: () => server.enableRestarts(),
    stop,
  };
}

function throwNotStarted(binary: string): never {
  throw new StartError(
    `mongod could not be started (${binary})`,
    "see its path and rights, or set MONGO_URL",
  );
}

export interface MongodSpec {
  binary: string;
  dbPath: string;
  port: number;
  /** The file that receives stdout and stderr. */
  log: string;
  cacheGb: number;
  forTests: boolean;
  /** The name of the replica set, `rs0` by default. */
  setName?: string;
  /** Additional command-line arguments for mongod. */
  extra?: readonly string[];
}

/**
 * Raises the thresholds at which WiredTiger, MongoDB's storage engine, evicts data from its cache. By default, eviction
 * starts when updates occupy 2.5 % of the cache, which a small cache reaches within half a minute. The eviction thread
 * then scans many small collections and indexes without evicting anything, and uses a third of mongod's CPU time.
 */
const EVICTION_CONFIG =
  "eviction_updates_target=10,eviction_updates_trigger=20,eviction_dirty_target=10";

const TEST_PARAMETERS = [
  "enableTestCommands=1",
  // Closes the files of dropped collections at once. Every test file drops about a thousand collections and indexes,
  // and by default MongoDB keeps their files open for five minutes, which exhausts the limit on open files.
  "minSnapshotHistoryWindowInSeconds=0",
  // Turns off diagnostic statistics, which the tests don't need and which cost 1.4 % of a CPU core.
  "diagnosticDataCollectionEnabled=false",
  // Allows more concurrent operations than the few that MongoDB admits on two cores. Otherwise a test file that creates
  // its collections and the open transactions of other test files block each other, until those transactions expire.
  "storageEngineConcurrentWriteTransactions=128",
  "storageEngineConcurrentReadTransactions=128",
  // Keeps aggregations in memory. conda-forge's mongod is a debug build, which creates a table on disk for even the
  // smallest `$group` if it may use the disk.
  "allowDiskUseByDefault=false",
];

/** Spawns a mongod process as a replica set member that listens on loopback. */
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
    EVICTION_CONFIG,
    "--quiet",
    // Turns off the log of slow operations. It would contain people's names and addresses, which would remain in the
    // log after their accounts are deleted.
    "--slowOpSampleRate",
    "0",
    // Turns off the Unix socket, because a socket file that another user has left in /tmp would prevent the start.
    "--nounixsocket",
    ...extra,
  );
  if (forTests)
    args.push(...TEST_PARAMETERS.flatMap((parameter) => ["--setParameter", parameter]));
  return startServer({
    file: binary,
    args,
    env: { ...process.env, ...buildFolderMarker(dbPath) },
    log,
  });
}

/** Initiates the replica set at the first start, updates its port if necessary, and waits for the primary. */
async function waitForPrimary(
  port: number,
  pid: number,
  log: string,
  logStart: number,
  login?: MongodLogin,
): Promise<void> {
  const isReady = await waitUntilReady(READY_TIMEOUT_MS, async () => {
    if (!isAlive(pid)) throw createCrashError(log, logStart);
    return (await isListening(port)) && isPrimary(`127.0.0.1:${port}`, login);
  });
  if (!isReady)
    throw new StartError(
      `mongod has no primary after ${READY_TIMEOUT_MS / 1000} s`,
      `see ${log}`,
    );
}

/**
 * Sets up the replica set and the database user if necessary, and returns whether the server is a writable primary.
 * Returns false while the server does not respond.
 */
async function isPrimary(host: string, login?: MongodLogin): Promise<boolean> {
  // Each attempt creates a new client, because a client whose first connection has failed stays closed (as of driver
  // 7.9).
  const client = new MongoClient(`mongodb://${host}/?directConnection=true`, {
    serverSelectionTimeoutMS: SELECTION_TIMEOUT_MS,
    ...login?.systemUserOptions,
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
    const { config: currentConfig } = await admin.command({ replSetGetConfig: 1 });
    if (currentConfig.members[0].host !== host) {
      await admin.command({
        replSetReconfig: {
          ...currentConfig,
          version: currentConfig.version + 1,
          members: [{ ...currentConfig.members[0], host }],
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

interface LogEntry {
  /** The severity, such as `E` for an error and `F` for a fatal error. */
  s: string;
  id: number;
  msg: string;
  /** The storage engine gives the system's error number as `error`, or in a `reason` such as `13: Permission denied`. */
  attr?: { error?: unknown; reason?: unknown };
}

const { EACCES, EDQUOT, ENOSPC, ENOTSUP, EPERM } = constants.errno;
/** The ids of the messages "Wrong mongod version" and "This version of MongoDB is too recent to start up". */
const WRONG_VERSION_IDS = [20573, 4671205];

function parseEntry(line: string): LogEntry[] {
  try {
    return [JSON.parse(line)];
  } catch {
    // The tail may begin in the middle of a line.
    return [];
  }
}

/** Explains why mongod has died, by the ids and error numbers that it has logged after the byte at `logStart`. */
export function createCrashError(log: string, logStart: number): StartError {
  const failures = readTail(log, logStart)
    .split("\n")
    .flatMap(parseEntry)
    .filter(({ s }) => s === "E" || s === "F");
  const hasErrno = (...numbers: number[]): boolean =>
    failures.some(({ attr }) =>
      numbers.includes(Number.parseInt(String(attr?.error ?? attr?.reason), 10)),
    );
  if (hasErrno(ENOSPC, EDQUOT))
    return new StartError(
      "mongod died: the disk is full",
      "free some space below DATA_DIR, then start again",
    );
  if (hasErrno(EACCES, EPERM))
    return new StartError(
      "mongod died: it has no permission for one of its files",
      `make this user the owner of all files below DATA_DIR (chown -R); ${log} names the file`,
    );
  if (hasErrno(ENOTSUP) || failures.some(({ id }) => WRONG_VERSION_IDS.includes(id)))
    return new StartError(
      "mongod died: its data was written by another version",
      "set MONGODB_VERSION to the series that wrote it, such as 7.0, or move the data directory away",
    );
  const [cause] = failures;
  const reason = typeof cause?.attr?.error === "string" ? cause.attr.error : cause?.msg;
  return new StartError(
    `mongod died at its start${reason ? ` (${reason})` : ""}`,
    `see ${log}`,
  );
}
