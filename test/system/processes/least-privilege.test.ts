/** Tests the product with the accounts that `deploy/users.mjs` creates, on a mongod that enforces their permissions. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { createWorld } from "#harness/cluster";
import { NODE_READY_TIMEOUT_MS, startNode } from "#harness/node-process";
import { allServices } from "#harness/product";
import { ROOT } from "#harness/root";
import { callManagementApi, createVhost, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { withTransaction } from "../../../mixins/base/mongo/with-transaction.ts";
import { guardedMongod, PASSWORD } from "../../support/fixtures/guarded-mongod.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";

const DAY_S = 24 * 3600;

const {
  world,
  mongo,
  settingsOf: buildSettings,
} = await setUp(async (defer) => {
  const mongo = await guardedMongod(defer);
  const servers = { ...testServers(), mongoUrl: mongo.urlOf("root") };
  const world = await createWorld({}, servers);
  defer(() => world.dispose());
  const transporter = await createVhost();
  defer(transporter.dispose);
  const prefix = world.env.DB_PREFIX;
  const { username, password, host } = new URL(servers.amqpUrl);
  await promisify(execFile)(process.execPath, ["deploy/users.mjs"], {
    cwd: ROOT,
    env: {
      DB_PREFIX: prefix,
      MONGO_ROOT_URL: servers.mongoUrl,
      RABBITMQ_ROOT_URL: servers.managementUrl.replace(
        "//",
        `//${username}:${password}@`,
      ),
      EVENTS_VHOST: prefix,
      TRANSPORTER_VHOST: transporter.name,
      MONGO_NODE_PASSWORD: PASSWORD,
      EVENTS_PASSWORD: PASSWORD,
      TRANSPORTER_PASSWORD: PASSWORD,
    },
  });
  for (const vhost of [prefix, transporter.name])
    defer(() => callManagementApi("DELETE", `/api/users/residents-${vhost}`));
  const buildAmqpUrl = (vhost: string) =>
    `amqp://residents-${vhost}:${PASSWORD}@${host}/${vhost}`;
  const buildSettings = (kind: "node" | "relay", services: readonly string[]) => ({
    NODE_ID: `${prefix}-${kind}`,
    SERVICES: services.join(","),
    MONGO_URL: mongo.urlOf(`${prefix}-${kind}`),
    AMQP_URL: buildAmqpUrl(prefix),
    TRANSPORTER_URL: buildAmqpUrl(transporter.name),
    RABBITMQ_MANAGEMENT_URL: servers.managementUrl,
  });
  return { world, mongo, settingsOf: buildSettings };
});

const afterTest = deferPerTest();

async function start(settings: Record<string, string>) {
  const node = await startNode(world, settings);
  afterTest(() => node.stop());
  return node;
}

describe("least-privilege server accounts", () => {
  it(
    "the whole product runs without any access being denied by MongoDB or RabbitMQ",
    async () => {
      const others = allServices.filter((name) => name !== "relay");
      const relay = await start(buildSettings("relay", ["relay"]));
      const node = await start(buildSettings("node", others));
      await node.ready();
      const { rest } = node;
      const admin = await rest.admin();
      const person = await rest.newPerson(admin, "Cora");
      const { unitId, manager } = await rest.newBuilding(admin, "Lime");
      await rest.moveIn(person, manager, unitId);
      const about = {
        unitId,
        category: "other",
        title: "A tap",
        description: "It drips.",
      };
      await rest.ok(201, rest.as(person).post("/tickets", about));
      await rest.ok(200, rest.as(admin).get("/ops/queues"));
      expect(mongo.refusals()).toEqual([]);
      expect(relay.logs() + node.logs()).not.toMatch(
        /ACCESS.REFUSED|RABBITMQ_MANAGEMENT_URL/,
      );
    },
    2 * NODE_READY_TIMEOUT_MS,
  );

  it(
    "a node may change the inbox's TTL index when INBOX_RETENTION_DAYS changes",
    async () => {
      const inbox = world.client.db(`${world.env.DB_PREFIX}_tickets`).collection("inbox");
      for (const days of [30, 45]) {
        const node = await start({
          ...buildSettings("node", ["tickets"]),
          INBOX_RETENTION_DAYS: String(days),
        });
        await waitFor(
          () =>
            node.child.exitCode !== null ||
            /ServiceBroker with \d+ service/.test(node.logs()),
          { deadlineMs: NODE_READY_TIMEOUT_MS, message: node.logs },
        );
        expect(mongo.refusals()).toEqual([]);
        const ttlSeconds = (await inbox.indexes()).flatMap(
          (index) => index.expireAfterSeconds ?? [],
        );
        expect(ttlSeconds).toEqual([days * DAY_S]);
        await node.stop();
      }
    },
    2 * NODE_READY_TIMEOUT_MS,
  );

  it("a node may write to several collections with one command", async () => {
    const client = new MongoClient(buildSettings("node", []).MONGO_URL);
    afterTest(() => client.close());
    const db = client.db(`${world.env.DB_PREFIX}_tickets`);
    const [made, changed] = [db.collection("made"), db.collection("changed")];
    await withTransaction(client, async (_, collected) => {
      collected.add(made, { name: "insertOne", document: {} });
      collected.add(changed, { name: "deleteMany", filter: {} });
      const update = { $set: { n: 1 } };
      collected.add(changed, {
        name: "updateOne",
        filter: {},
        update,
        call: { method: "updateOne", options: { upsert: true } },
      });
    });
    expect([await made.countDocuments(), await changed.countDocuments()]).toEqual([1, 1]);
  });

  it("a node can't read another application's database", async () => {
    const client = new MongoClient(buildSettings("node", []).MONGO_URL);
    afterTest(() => client.close());
    await expect(client.db("other").collection("things").findOne()).rejects.toMatchObject(
      {
        codeName: "Unauthorized",
      },
    );
  });
});
