/** Tests whose queues a restore empties, when each of MongoDB and RabbitMQ is either private or the operator's own. */
import { cpSync, existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { connect } from "amqplib";
import { MongoClient } from "mongodb";
import { readIdentity, saveIdentity } from "#backbone/operations";
import { dropDatabases } from "#harness/databases";
import { NODE_READY_TIMEOUT_MS } from "#harness/node-process";
import { npmStart } from "#harness/npm-start";
import { runOperatorCommand, spawnCommand } from "#harness/operate";
import { createUniquePrefix, createVhost, testServers } from "#harness/servers";
import { acquireServerLock } from "#harness/turns";
import { findPrivateName, savePrivateName } from "../../../cli/servers/queue-owner.ts";
import { rabbitFolder } from "../../../cli/servers/rabbitmq.ts";
import { claimRandomPort, tryClaimPort } from "../../../cli/system/ports.ts";
import { newFolder } from "../../support/fixtures/package.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";

const QUEUE = "search.q";
const { mongoUrl } = testServers();
const client = await setUp(async (defer) => {
  const client = new MongoClient(mongoUrl);
  defer(() => client.close());
  defer(await acquireServerLock(client, "backups"));
  return client;
});
const defer = deferPerTest();

async function newInstallation(mongo: string, rabbit: string) {
  const DB_PREFIX = createUniquePrefix();
  defer(() => dropDatabases(client, DB_PREFIX));
  const vhost = await createVhost();
  defer(vhost.dispose);
  const settings = {
    DB_PREFIX,
    DATA_DIR: newFolder(defer),
    ...(mongo === "external" && { MONGO_URL: mongoUrl }),
    ...(rabbit === "external" && { AMQP_URL: vhost.amqpUrl }),
  };
  const backups = newFolder(defer);
  const start = async () => {
    const METRICS_PORT = String(await claimRandomPort());
    const started = npmStart(
      { ...settings, SERVICES: "search,relay", METRICS_PORT },
      settings.DATA_DIR,
    );
    defer(started.dispose);
    await started.said("ready http", NODE_READY_TIMEOUT_MS);
    const stop = async () => {
      started.child.kill("SIGTERM");
      await started.exited(60_000);
    };
    return { ...started.run(), stop };
  };
  const restore = (changes = {}) =>
    spawnCommand({ ...settings, ...changes }, "restore", ["--from", backups, "--replace"])
      .done;
  const backUp = () => runOperatorCommand(settings, "backup", "--to", backups);
  return { settings, start, restore, backUp };
}

/** Leaves one message in the queue, and returns a function that counts the messages there. */
async function leaveMessage(amqpUrl: string) {
  const connection = await connect(amqpUrl);
  defer(() => connection.close());
  const channel = await connection.createConfirmChannel();
  channel.sendToQueue(QUEUE, Buffer.from("newer than the backup"));
  await channel.waitForConfirms();
  return { channel, count: async () => (await channel.checkQueue(QUEUE)).messageCount };
}

describe.each(["private", "external"])("with a MongoDB that is %s", (mongo) => {
  const newCopy = () => {
    const DB_PREFIX = createUniquePrefix();
    defer(() => dropDatabases(client, DB_PREFIX));
    return { DB_PREFIX };
  };

  it("a restore empties an external RabbitMQ, unless it restores a copy or a service is running", async () => {
    const { settings, start, restore, backUp } = await newInstallation(mongo, "external");
    const { stop } = await start();
    await backUp();
    await stop();
    const { channel, count } = await leaveMessage(settings.AMQP_URL);

    const copy = mongo === "private" ? { DATA_DIR: newFolder(defer) } : newCopy();
    expect((await restore(copy)).output).toContain("belong to another installation");
    const { consumerTag } = await channel.consume("search.dlq", () => {});
    expect((await restore()).output).toContain("Nodes still run search");
    await channel.cancel(consumerTag);
    expect(await count()).toBe(1);

    expect(await restore()).toMatchObject({ code: 0 });
    expect(await count()).toBe(0);
    await start();
  });

  it("a restore empties the private RabbitMQ, unless it restores a copy or the product is running", async () => {
    const { settings, start, restore, backUp } = await newInstallation(mongo, "private");
    const { stop } = await start();
    await backUp();
    expect((await restore()).output).toMatch(
      /is running on this data|still run .*search/,
    );
    await stop();
    const folder = rabbitFolder(settings.DATA_DIR);

    const { code, output } = await restore(newCopy());
    expect(output).toContain("may belong to another installation, and were kept");
    expect([code, existsSync(folder)]).toEqual([0, true]);

    // With an external MongoDB, only the product's queues are emptied, so that other teams keep theirs.
    const isDeleted = mongo === "private";
    expect((await restore()).output).toMatch(
      isDeleted ? /starts with empty queues/ : /\d+ messages removed/,
    );
    expect(existsSync(folder)).toBe(!isDeleted);
  });
});

describe("an installation with a private MongoDB", () => {
  it("keeps its queues in an external RabbitMQ when MongoDB gets another port", async () => {
    const { start } = await newInstallation("private", "external");
    const first = await start();
    await first.stop();
    const port = Number(new URL(first.mongoUrl).port);
    await tryClaimPort(port);
    expect((await start()).mongoUrl).not.toContain(`:${port}/`);
  });

  const newRelayDb = () => {
    const prefix = createUniquePrefix();
    defer(() => dropDatabases(client, prefix));
    return client.db(`${prefix}_relay`);
  };

  it("keeps the name that release 1.7.0 has stored", async () => {
    const relayDb = newRelayDb();
    const identity = await readIdentity(relayDb);
    expect(await findPrivateName(newFolder(defer), relayDb)).toBeUndefined();
    await saveIdentity(relayDb, identity);
    expect(await findPrivateName(newFolder(defer), relayDb)).toBe(identity.name);
  });

  it("keeps its name if its data directory is moved, but a copy or a new directory has none", async () => {
    const relayDb = newRelayDb();
    const parent = newFolder(defer);
    const [original, copy, moved] = ["a", "b", "c"].map((name) => join(parent, name));
    mkdirSync(original);
    const name = "first";
    savePrivateName(original, relayDb, name);
    cpSync(original, copy, { recursive: true });
    expect(await findPrivateName(copy, relayDb)).toBeUndefined();
    renameSync(original, moved);
    expect(await findPrivateName(moved, relayDb)).toBe(name);
    mkdirSync(original);
    expect(await findPrivateName(original, relayDb)).toBeUndefined();
  });
});
