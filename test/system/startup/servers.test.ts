/** Tests how `npm start` supervises MongoDB and RabbitMQ when they or their supervisor are killed. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, jest } from "@jest/globals";
import amqp from "amqplib";
import { MongoClient } from "mongodb";
import { waitFor } from "#harness/waits";
import { type Servers, startServers } from "../../../cli/servers/servers.ts";
import { isAlive } from "../../../cli/system/processes.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { isLinux, itOnLinux as it } from "../../support/linux.ts";

const binDir = fileURLToPath(new URL("../../../.data/bin", import.meta.url));
const QUEUE = "kept";

/** Returns the program's name, to tell a server from a shell around it. */
const readProgramName = (pid: number): string =>
  basename(readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0")[0] as string);

/** Lists the live processes that have this folder in their environment. */
const listProcessesUsing = (folder: string): string[] =>
  readdirSync("/proc").filter((pid) => {
    try {
      return (
        /^\d+$/.test(pid) &&
        readFileSync(`/proc/${pid}/environ`, "utf8").includes(folder) &&
        isAlive(Number(pid))
      );
    } catch {
      return false;
    }
  });

const write = async (servers: Servers): Promise<void> => {
  const client = await MongoClient.connect(servers.mongoUrl);
  await client
    .db("app")
    .collection<{ _id: string }>("kept")
    .insertOne({ _id: "1" }, { writeConcern: { w: 1, j: true } });
  await client.close();
  const connection = await amqp.connect(servers.amqpUrl);
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue(QUEUE, { arguments: { "x-queue-type": "quorum" } });
  channel.sendToQueue(QUEUE, Buffer.from("1"), { persistent: true });
  await channel.waitForConfirms();
  await connection.close();
};

const { dataDir, servers, abandoned, said, seen } = await setUp(async (defer) => {
  const said: string[] = [];
  jest
    .spyOn(console, "log")
    .mockImplementation((line: unknown) => void said.push(String(line)));
  defer(() => jest.restoreAllMocks());
  const dataDir = mkdtempSync(join(tmpdir(), "residents-servers-"));
  defer(() => rmSync(dataDir, { recursive: true, force: true }));
  const seen: Servers["pids"][] = [];
  let servers: Servers | undefined;
  defer(() => servers?.stop());
  const start = (): Promise<Servers> =>
    startServers({
      dataDir,
      binDir,
      ports: { mongo: 29_017, amqp: 7_672 },
      onChange: () => servers && seen.push(servers.pids),
    });
  // The first servers are abandoned, as after a SIGKILL of their supervisor.
  servers = await start();
  await write(servers);
  const { mongoUrl, amqpUrl, pids } = servers;
  const abandoned = {
    mongoUrl,
    amqpUrl,
    pids: [pids.mongod as number, pids.rabbitmq as number],
  };
  // Starts again only on Linux, because a start needs /proc to find the abandoned servers.
  if (isLinux) servers = await start();
  return { dataDir, servers, abandoned, said, seen };
});

describe("supervised MongoDB and RabbitMQ", () => {
  /** Returns the numbers of stored documents and of queued messages. */
  const read = async (): Promise<[number, number]> => {
    const client = new MongoClient(servers.mongoUrl, {
      serverSelectionTimeoutMS: 30_000,
    });
    const documents = await client.db("app").collection("kept").countDocuments();
    await client.close();
    const messages = await waitFor(() => countMessages(servers.amqpUrl), {
      message: "a broker that answers",
      deadlineMs: 60_000,
    });
    return [documents, messages];
  };

  it("a start replaces the servers that a killed supervisor left behind, keeping their ports and data", async () => {
    expect(abandoned.pids.filter(isAlive)).toEqual([]);
    for (const name of ["mongod", "RabbitMQ"])
      expect(said.join("\n")).toContain(
        `${name}: stopping processes of an earlier start`,
      );
    expect(servers).toMatchObject({
      mongoUrl: abandoned.mongoUrl,
      amqpUrl: abandoned.amqpUrl,
    });
    expect(await read()).toEqual([1, 1]);
  });

  it("the reported pids belong to the servers themselves, not to a wrapper shell", () => {
    const { mongod, rabbitmq } = servers.pids;
    expect([
      readProgramName(mongod as number),
      readProgramName(rabbitmq as number),
    ]).toEqual(["mongod", "beam.smp"]);
  });

  it("killed servers are restarted on the same ports with the same data, and the restart is logged", async () => {
    servers.enableRestarts();
    const before = servers.pids;
    for (const pid of Object.values(before)) process.kill(pid as number, "SIGKILL");
    await waitFor(
      () => seen.some(({ mongod, rabbitmq }) => mongod === null && rabbitmq === null),
      {
        message: "the news of both ends",
        deadlineMs: 1_000,
      },
    );
    await waitFor(() => servers.pids.mongod !== null && servers.pids.rabbitmq !== null, {
      message: "new ones",
    });
    expect(await read()).toEqual([1, 1]);
    for (const name of ["mongod", "RabbitMQ"]) {
      expect(said.join("\n")).toMatch(
        new RegExp(`${name} exited \\(SIGKILL\\); restarting in 0.5 s. Its last lines:`),
      );
      await waitFor(() => said.some((line) => line.includes(`${name}: ready again`)), {
        message: `${name} is ready`,
      });
    }
  });

  it("stopping leaves no process behind, even right after RabbitMQ was killed", async () => {
    process.kill(servers.pids.rabbitmq as number, "SIGKILL");
    await waitFor(() => servers.pids.rabbitmq === null, { message: "its end" });
    await servers.stop();
    expect(listProcessesUsing(dataDir)).toEqual([]);
  });
});

async function countMessages(url: string): Promise<number | undefined> {
  try {
    const connection = await amqp.connect(url);
    const channel = await connection.createChannel();
    // Ignores these errors, because a quorum queue that has no leader yet closes the channel.
    channel.on("error", () => {});
    connection.on("error", () => {});
    const found = await channel
      .checkQueue(QUEUE)
      .finally(() => connection.close().catch(() => {}));
    return found.messageCount;
  } catch {
    return undefined;
  }
}
