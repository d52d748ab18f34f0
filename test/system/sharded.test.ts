/**
 * Tests the library and the operators' commands on two real MongoDB shards. The fault test `shard-killed` runs the
 * whole product on shards.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, jest } from "@jest/globals";
import { consumerMixin, outboxMixin } from "#backbone";
import { createWorld } from "#harness/cluster";
import { runOperatorCommand } from "#harness/operate";
import { producerContract } from "#harness/probe-domain";
import { testServers } from "#harness/servers";
import { startShardedMongo } from "#harness/sharded-mongo";
import { waitFor } from "#harness/waits";
import { checkMongo } from "../../cli/servers/mongo-check.ts";
import { createMongoClient } from "../../mixins/base/mongo/client.ts";
import { abortOrphanedTransactions } from "../../mixins/base/mongo/orphans.ts";
import { readClusterMembers } from "../../mixins/base/mongo/sharding.ts";
import { HINT_EVENT } from "../../mixins/outbox/commit-hints.ts";
import { libraryGround } from "../integration/library/ground.ts";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";

const recordEffect = ({ payload }, tx) =>
  tx.collection("effects").insertOne({ ...payload });
const consumer = (name, type) => ({
  name,
  mixins: [consumerMixin()],
  consumes: { [type]: recordEffect },
});

const { cluster, ground, folder, servers, shop, node } = await setUp(async (defer) => {
  const folder = mkdtempSync(join(tmpdir(), "residents-shards-"));
  defer(() => rmSync(folder, { recursive: true, force: true }));
  const cluster = await startShardedMongo(folder);
  defer(cluster.stop);
  const servers = { ...testServers(), mongoUrl: cluster.url };
  const ground = await libraryGround(defer, servers);
  const { database } = ground.options;
  await cluster.place(database("orders"), 0);
  await cluster.place(database("shipping"), 1);
  for (const shardCollection of [
    `${database("orders")}.lines`,
    `${database("shipping")}.effects`,
  ])
    await cluster.admin({ shardCollection, key: { _id: "hashed" } });
  const orders = () => ({ name: "orders", mixins: [outboxMixin()] });
  // This node has no transporter, so its hints (messages that tell the relay of new outbox rows) are lost.
  const shop = await ground.start([orders()], { amqpUrl: false });
  const node = await ground.start(
    [orders(), consumer("shipping", "order.placed"), consumer("ledger", "order.paid")],
    { ordered: ["ledger"], relayOptions: { leaseMs: 10_000, sweepMs: 2_000 } },
  );
  return { cluster, ground, folder, servers, shop, node };
});
const defer = deferPerTest();
const db = (service) => ground.client.db(ground.options.database(service));
const transact = (broker, work) =>
  broker.getLocalService("orders").transaction(null, work);
const publish = (broker, type, payload) =>
  transact(broker, async (tx) => tx.publish(type, payload));
const lines = () => Array.from({ length: 30 }, () => ({}));
const effects = (service, filter, count) =>
  waitFor(
    async () => {
      const found = await ground.all(service, "effects", filter);
      return found.length >= count && found;
    },
    { message: `${count} effects of ${service}`, deadlineMs: 90_000 },
  );

describe("a transaction across shards", () => {
  it.each([
    ["inserts", (collection) => collection.insertOne({})],
    ["collects", (collection) => collection.later.insertOne({})],
    [
      "upserts",
      (collection) =>
        collection.updateOne({ n: 1 }, { $set: { n: 1 } }, { upsert: true }),
    ],
  ])(
    "a transaction that %s into a new collection commits once, with its event",
    async (name, write) => {
      const before = await db("orders").collection("lines").countDocuments();
      await transact(node, async (tx) => {
        await tx.collection("lines").insertMany(lines());
        await write(tx.collection(name));
        tx.publish("order.placed", { name });
      });
      expect(await ground.all("orders", name)).toHaveLength(1);
      expect(await ground.all("orders", "lines")).toHaveLength(before + 30);
      expect(await effects("shipping", { name }, 1)).toHaveLength(1);
    },
  );

  it("the transaction of a dead process is aborted", async () => {
    const dying = createMongoClient(cluster.url, "dying");
    const session = dying.startSession();
    session.startTransaction();
    await dying
      .db(db("orders").databaseName)
      .collection("lines")
      .insertMany(lines(), { session });
    jest.spyOn(session, "endSession").mockResolvedValue();
    await dying.close();
    expect(
      await waitFor(() => abortOrphanedTransactions(node.backbone.client), {
        message: "the orphan",
      }),
    ).toBe(1);
  });
});

describe("the relay on a sharded cluster", () => {
  const tenure = async () => (await node.call<{ tenure }>("relay.status")).tenure;

  it("each event is published once and in order, even if the message that tells the relay about it is lost", async () => {
    await publish(shop, "order.placed", { round: 0 });
    await effects("shipping", { round: 0 }, 1);
    await ground.settled();
    const { published } = await tenure();
    for (let n = 0; n < 10; n++)
      for (const type of ["order.placed", "order.paid"])
        await publish(n % 2 ? node : shop, type, { round: 1, n });
    await node.broadcast(HINT_EVENT, {
      database: db("orders").databaseName,
      ids: ["rolled back"],
    });
    expect((await effects("ledger", {}, 10)).map(({ n }) => n)).toEqual([
      ...Array(10).keys(),
    ]);
    await ground.settled();
    expect(await effects("shipping", { round: 1 }, 10)).toHaveLength(10);
    expect((await tenure()).published - published).toBe(20);
  });

  it("the periodic scan publishes events that were written while the relay had no resume token, and consumers drop duplicates", async () => {
    const { relay } = node.getLocalService("relay");
    await relay.stop();
    await publish(shop, "order.placed", { round: 2 });
    await db("relay")
      .collection("leases")
      .updateMany({}, { $unset: { token: 1 } });
    await node.call("orders.republishOutbox", {
      from: new Date(Date.now() - 3_600_000).toISOString(),
      to: new Date().toISOString(),
    });
    relay.start();
    await effects("shipping", { round: 2 }, 1);
    await ground.settled();
    expect(await ground.all("shipping", "effects", { round: 1 })).toHaveLength(10);
    expect(await ground.all("shipping", "attempts")).toEqual([]);
  });
});

describe("startup on a sharded cluster", () => {
  it("accepts a URL with several mongos routers, and identifies the cluster by its shards", async () => {
    const { host } = new URL(cluster.url);
    expect(await checkMongo(`mongodb://${host},${host}/`)).toMatchObject({
      isMongos: true,
    });
    expect((await readClusterMembers(db("unused"))).hosts.sort()).toEqual(
      cluster.shards
        .flatMap(({ members }) => members.map((member) => member.host))
        .sort(),
    );
  });

  it.each(["inbox", "outbox"])(
    "fails with the collection's name if the %s is sharded",
    async (name) => {
      const shardCollection = `${db(name).databaseName}.${name}`;
      await cluster.admin({ shardCollection, key: { at: 1 } });
      await expect(ground.start([consumer(name, "a.b")])).rejects.toThrow(
        `${shardCollection} must not be sharded`,
      );
    },
  );

  it("the product fails to start if any of its collections is sharded", async () => {
    const world = await createWorld({}, servers);
    defer(world.dispose);
    const shardCollection = `${world.env.DB_PREFIX}_${producerContract.service}.counters`;
    await cluster.admin({ shardCollection, key: { year: 1 } });
    await expect(
      world.startBroker({ contracts: [producerContract], services: [] }),
    ).rejects.toThrow(`${shardCollection} must not be sharded`);
  });
});

it("backup and restore cover the databases on both shards", async () => {
  const services = ["tickets", "billing"];
  const things = (database) => ground.client.db(database).collection("things");
  for (const [shard, service] of services.entries()) {
    await cluster.place(`kept_${service}`, shard);
    await things(`kept_${service}`).insertOne({ service });
  }
  const to = join(folder, "backups");
  await runOperatorCommand(
    { MONGO_URL: cluster.url, DB_PREFIX: "kept" },
    "backup",
    "--to",
    to,
  );
  await runOperatorCommand(
    { MONGO_URL: cluster.url, DB_PREFIX: "copy" },
    "restore",
    "--from",
    to,
  );
  for (const service of services)
    expect(await things(`copy_${service}`).find().toArray()).toMatchObject([{ service }]);
});
