/**
 * Runs Debezium Server, as an alternative to our relay that the benchmarks compare it with. Its MongoDB connector,
 * outbox router and RabbitMQ sink are tuned for low latency. If Java or Maven is missing, Debezium is skipped with a
 * note. Its process is suspended (SIGSTOP) while other variants are measured, because its open change stream would slow
 * them down.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Db } from "mongodb";
import { findFreePort } from "../../../../cli/system/ports.ts";
import { runProgram, stopProcess, which } from "../../../../cli/system/processes.ts";
import { say } from "../../../../cli/terminal/say.ts";
import type { OutboxRow } from "../../../../mixins/outbox/row.ts";
import { registerCleanup } from "./cleanups.ts";
import type { Fixture } from "./fixture.ts";
import type { BenchOptions } from "./options.ts";
import { createOutboxRows } from "./rows.ts";

const VERSION = "2.7.3.Final";
const ARTIFACT = `io.debezium:debezium-server-dist:${VERSION}:tar.gz`;
const BIN = fileURLToPath(new URL("../../../../.data/bin", import.meta.url));

/** The name of the database that Debezium reads, and the prefix of its exchange and its queue. */
export const DEBEZIUM = "debezium";
export const DEBEZIUM_QUEUE = `${DEBEZIUM}.q`;

export interface DebeziumPeer {
  isAvailable: boolean;
  notes: readonly string[];
  /**
   * Resumes Debezium's suspended process, waits until it has caught up with the oplog, and runs `measure`. Then
   * suspends the process again.
   */
  whileResumed<T>(measure: () => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

export async function openDebezium(
  { debezium }: BenchOptions,
  fixture: Fixture,
): Promise<DebeziumPeer> {
  const unavailablePeer = (reason: string): DebeziumPeer => {
    const notes = [`Debezium Server ${VERSION} was left out: ${reason}.`];
    return {
      isAvailable: false,
      notes,
      whileResumed: (measure) => measure(),
      close: async () => {},
    };
  };
  if (!debezium) return unavailablePeer("--no-debezium");
  for (const program of ["java", "mvn", "tar"])
    if (!which(program)) return unavailablePeer(`there is no ${program} here`);
  try {
    return await start(fixture, await ensureDownloaded());
  } catch (error) {
    return unavailablePeer((error as Error).message.split("\n", 1)[0] as string);
  }
}

/** Downloads and unpacks Debezium Server with Maven, unless that has been done before, and returns its folder. */
async function ensureDownloaded(): Promise<string> {
  const home = join(BIN, `debezium-server-${VERSION}`);
  const folder = join(home, "debezium-server");
  if (existsSync(join(folder, "run.sh"))) return folder;
  say(`Debezium Server ${VERSION}: fetching it (450 MB) by Maven`);
  mkdirSync(home, { recursive: true });
  const copyGoal = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy";
  await runOrThrow("mvn", [
    "-q",
    "-B",
    copyGoal,
    `-Dartifact=${ARTIFACT}`,
    `-DoutputDirectory=${home}`,
  ]);
  const archive = join(home, `debezium-server-dist-${VERSION}.tar.gz`);
  await runOrThrow("tar", ["xzf", archive, "-C", home]);
  rmSync(archive);
  return folder;
}

async function runOrThrow(program: string, args: readonly string[]): Promise<void> {
  const { code, output } = await runProgram(program, args);
  if (code !== 0)
    throw new Error(`${program} failed: ${output.trim().split("\n", 1)[0]}`);
}

async function start(fixture: Fixture, home: string): Promise<DebeziumPeer> {
  const db = await fixture.prepareDatabase(DEBEZIUM);
  const exchange = `${DEBEZIUM}.events`;
  await fixture.channel.assertExchange(exchange, "topic", { durable: true });
  await fixture.channel.assertQueue(DEBEZIUM_QUEUE, {
    durable: true,
    arguments: { "x-queue-type": "quorum" },
  });
  await fixture.channel.bindQueue(DEBEZIUM_QUEUE, exchange, "#");
  const folder = mkdtempSync(join(tmpdir(), "residents-debezium-"));
  const server = await spawnServer(
    home,
    folder,
    buildConfig(fixture, db.databaseName, exchange, folder),
  );
  const stop = registerCleanup(async () => {
    server.kill("SIGCONT");
    if (server.exitCode === null) {
      const exited = once(server, "exit");
      await stopProcess(server.pid as number, 5_000);
      await exited;
    }
    rmSync(folder, { recursive: true, force: true });
  });
  try {
    await waitUntilCaughtUp(fixture, db, server);
  } catch (error) {
    await stop();
    throw error;
  }
  server.kill("SIGSTOP");
  return {
    isAvailable: true,
    notes: [],
    whileResumed: async (measure) => {
      server.kill("SIGCONT");
      await waitUntilCaughtUp(fixture, db, server);
      return measure().finally(() => server.kill("SIGSTOP"));
    },
    close: async () => void (await stop()),
  };
}

/**
 * Waits until Debezium publishes a new outbox row, which proves that it has caught up with the oplog. A row is inserted
 * every 500 ms, because Debezium ignores rows that were inserted before it started.
 */
async function waitUntilCaughtUp(
  { channel }: Fixture,
  db: Db,
  server: ChildProcess,
): Promise<void> {
  const outbox = db.collection<OutboxRow>("outbox");
  const deadline = performance.now() + 60_000;
  while ((await channel.checkQueue(DEBEZIUM_QUEUE)).messageCount === 0) {
    if (server.exitCode !== null) throw new Error(`it ended with ${server.exitCode}`);
    if (performance.now() > deadline)
      throw new Error("it published nothing within a minute");
    await outbox.insertMany(createOutboxRows(1));
    await delay(500);
  }
  await outbox.deleteMany({});
  await delay(500);
  await channel.purgeQueue(DEBEZIUM_QUEUE);
}

async function spawnServer(
  home: string,
  folder: string,
  config: string,
): Promise<ChildProcess> {
  mkdirSync(join(folder, "config"));
  writeFileSync(join(folder, "config", "application.properties"), config);
  const logFd = openSync(join(folder, "log"), "a", 0o600);
  const runner = `debezium-server-dist-${VERSION}-runner.jar`;
  const classPath = [
    join(home, runner),
    join(folder, "config"),
    join(home, "lib", "*"),
  ].join(delimiter);
  const port = await findFreePort(25_000);
  const args = [
    `-Dquarkus.http.host=127.0.0.1`,
    `-Dquarkus.http.port=${port}`,
    "-cp",
    classPath,
    "io.debezium.server.Main",
  ];
  return spawn("java", args, { cwd: folder, stdio: ["ignore", logFd, logFd] });
}

/**
 * Returns the text of Debezium's `application.properties`. Debezium polls every 5 ms, takes up to 2,048 events in a
 * batch, and publishes persistent messages that RabbitMQ confirms.
 */
function buildConfig(
  { world }: Fixture,
  database: string,
  exchange: string,
  folder: string,
): string {
  const amqp = new URL(world.env.AMQP_URL);
  const sink = "debezium.sink.rabbitmq";
  const router = "debezium.transforms.outbox";
  const lines = {
    "debezium.sink.type": "rabbitmq",
    [`${sink}.connection.host`]: amqp.hostname,
    [`${sink}.connection.port`]: amqp.port,
    [`${sink}.connection.username`]: amqp.username,
    [`${sink}.connection.password`]: amqp.password,
    [`${sink}.connection.virtual.host`]: decodeURIComponent(amqp.pathname.slice(1)),
    [`${sink}.connection.connection.requested.heartbeat`]: 0,
    [`${sink}.exchange`]: exchange,
    [`${sink}.routingKeyFromTopicName`]: true,
    [`${sink}.deliveryMode`]: 2,
    [`${sink}.ackTimeout`]: 30_000,
    "debezium.format.value": "simplestring",
    "debezium.format.key": "simplestring",
    "debezium.source.connector.class": "io.debezium.connector.mongodb.MongoDbConnector",
    "debezium.source.mongodb.connection.string": world.env.MONGO_URL,
    "debezium.source.topic.prefix": "bench",
    "debezium.source.collection.include.list": `${database}.outbox`,
    "debezium.source.capture.scope": "database",
    "debezium.source.capture.target": database,
    "debezium.source.capture.mode": "change_streams",
    "debezium.source.snapshot.mode": "never",
    "debezium.source.skipped.operations": "u,d,t",
    "debezium.source.tombstones.on.delete": false,
    "debezium.source.poll.interval.ms": 5,
    "debezium.source.max.batch.size": 2_048,
    "debezium.source.max.queue.size": 8_192,
    "debezium.source.offset.storage":
      "org.apache.kafka.connect.storage.FileOffsetBackingStore",
    "debezium.source.offset.storage.file.filename": join(folder, "offsets"),
    "debezium.source.offset.flush.interval.ms": 1_000,
    "debezium.transforms": "outbox",
    [`${router}.type`]:
      "io.debezium.connector.mongodb.transforms.outbox.MongoEventRouter",
    [`${router}.collection.field.event.id`]: "_id",
    [`${router}.collection.field.event.key`]: "_id",
    [`${router}.collection.field.event.payload`]: "body",
    [`${router}.route.by.field`]: "eventType",
    [`${router}.route.topic.regex`]: "(.*)",
    [`${router}.route.topic.replacement`]: "$1",
    "quarkus.log.console.json": false,
  };
  return Object.entries(lines)
    .map(([name, value]) => `${name}=${value}`)
    .join("\n");
}
