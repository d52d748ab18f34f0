/**
 * Tests the installation's record of its databases and queues, the ownership of queues, and collections that are not
 * the library's.
 */

import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { createVhost } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const ground = await setUp(libraryGround);
const defer = deferPerTest();
const { database } = ground.options;
const db = (name) => ground.client.db(database(name));
const orders = () => ({ name: "orders", mixins: [outboxMixin()] });
const consumer = (name) => ({
  name,
  mixins: [consumerMixin()],
  consumes: {
    "order.placed": ({ payload }, tx) => tx.collection("effects").insertOne(payload),
  },
});
const webshopDatabase = (name) => database(name === "orders" ? "webshop" : name);
const copyDatabase = (name) => database(`copy_${name}`);

const relay = await ground.start([]);
const shipping = await ground.start([consumer("shipping")], { relay: false });
const shop = await ground.start([orders()], { relay: false, database: webshopDatabase });
const place = (n) =>
  shop
    .getLocalService("orders")
    .transaction(null, async (tx) => tx.publish("order.placed", { n }));
const effect = (service, n) =>
  waitFor(() => db(service).collection("effects").findOne({ n }), {
    message: `effect ${n} of ${service}`,
  });

describe("service databases", () => {
  it("the relay reads each service's outbox from the database that the service has registered", async () => {
    await place(1);
    expect(await effect("shipping", 1)).toMatchObject({ n: 1 });
  });

  it("the relay picks up a new service's database without giving up its lease", async () => {
    const changes = db("relay").collection("leases").watch();
    defer(() => changes.close());
    await changes.tryNext();
    const late = await ground.start([{ ...orders(), name: "late" }], { relay: false });
    await late
      .getLocalService("late")
      .transaction(null, async (tx) => tx.publish("order.placed", { n: 0 }));
    await effect("shipping", 0);
    const leaseWasValid = [];
    for (let change = await changes.tryNext(); change; change = await changes.tryNext()) {
      const { updateDescription, fullDocument, wallTime } = change;
      const { expiresAt } = updateDescription?.updatedFields ?? fullDocument;
      if (expiresAt) leaseWasValid.push(expiresAt > wallTime);
    }
    expect(new Set(leaseWasValid)).toEqual(new Set([true]));
  });

  it("a node fails to start if it uses another database than the service's other nodes", async () => {
    await expect(ground.start([orders()], { relay: false })).rejects.toThrow(
      /orders has the database \w+_webshop.*Remedy/,
    );
  });
});

describe("deleted exchanges and queues", () => {
  it("a stopped service's deleted queue is recreated, unless the service has been retired", async () => {
    const mail = await ground.start([consumer("mail")], { relay: false });
    const retire = () => relay.call("relay.retire", { service: "mail" });
    await expect(retire()).rejects.toThrow("still runs mail");
    defer(() => mail.stop());
    await mail.destroyService("mail");
    await db("relay")
      .collection("service_releases")
      .updateMany({ service: "mail" }, { $set: { runsUntil: new Date(0) } });
    const connection = await amqp.connect(ground.options.amqpUrl);
    defer(() => connection.close());
    const channel = await connection.createChannel();
    await channel.deleteQueue("mail.q");
    await channel.deleteExchange("app.events");
    await place(2);
    await effect("shipping", 2);
    await waitFor(() => channel.get("mail.q", { noAck: true }), {
      message: "the event in mail.q",
    });

    expect(await retire()).toEqual({ retired: true });
    await channel.deleteQueue("mail.q");
    for (const node of [relay, mail]) await node.backbone.connection.repair();
    channel.on("error", () => {});
    await expect(channel.checkQueue("mail.q")).rejects.toThrow("404");
  });
});

describe("a second installation on the same vhost", () => {
  const ownershipError =
    /shipping\.q belongs to another installation \(\w+_relay-\w{8}\).*queuePrefix/;

  it("the second installation can't use the first one's queues while they have consumers, even by force", async () => {
    for (const takeOverQueues of [false, true])
      await expect(
        ground.start([consumer("shipping")], { database: copyDatabase, takeOverQueues }),
      ).rejects.toThrow(ownershipError);
  });

  it("a node fails to start if its `queuePrefix` differs from that of the installation whose database it uses", async () => {
    await expect(ground.start([], { queuePrefix: "trial." })).rejects.toThrow(
      "runs with the exchange app.events",
    );
  });

  it("a restored copy of the databases neither publishes to the original installation's queues nor reads its outboxes", async () => {
    for (const coll of ["services", "service_releases", "installation_identity"])
      await db("relay")
        .collection(coll)
        .aggregate([{ $out: { db: copyDatabase("relay"), coll } }])
        .toArray();
    await expect(ground.start([], { database: copyDatabase })).rejects.toThrow(
      ownershipError,
    );
    const copy = await ground.start([], { database: copyDatabase, queuePrefix: "copy." });
    defer(() => copy.stop());
    const { items }: { items: object[] } = await copy.call("relay.installation");
    expect(items).toContainEqual({
      service: "orders",
      database: copyDatabase("orders"),
      releases: [],
    });
  });

  it("another installation gets the queues only with `takeOverQueues`, while an in-place restore keeps its own queues", async () => {
    await Promise.all([relay, shop, shipping].map((node) => node.stop()));
    await db("relay").dropDatabase();
    await (await ground.start([consumer("shipping")])).stop();
    const startMoved = (options) =>
      ground.start([consumer("shipping")], { database: copyDatabase, ...options });
    await expect(startMoved({})).rejects.toThrow(ownershipError);
    await (await startMoved({ takeOverQueues: true })).stop();
    await expect(ground.start([consumer("shipping")])).rejects.toThrow("copy_relay");
  });
});

describe("a second vhost with the same databases", () => {
  it("a node starts there only after the first vhost's nodes have stopped or crashed", async () => {
    const { start, options, client, all } = await libraryGround(defer);
    const { amqpUrl, dispose } = await createVhost();
    defer(dispose);
    const fast = { relay: false, relayOptions: { leaseMs: 500 } };
    const startThere = () => start([consumer("caretaker")], { ...fast, amqpUrl });
    const first = await start([orders()], fast);
    await expect(startThere()).rejects.toThrow(/another RabbitMQ or vhost.*`database`/);
    expect(await all("relay", "service_releases", { service: "caretaker" })).toEqual([]);

    const otherName = options.amqpUrl.replace("127.0.0.1", "localhost");
    await (await start([orders()], { ...fast, amqpUrl: otherName })).stop();

    const [{ vhost }] = await all("relay", "backbone.node_reports", {
      node: first.nodeID,
    });
    await first.stop();
    expect(await all("relay", "backbone.node_reports", { vhost })).toEqual([]);
    const crashed = {
      node: "crashed",
      vhost,
      at: new Date(),
      runsUntil: new Date(Date.now() + 1_000),
      workers: [],
    };
    await client
      .db(options.database("relay"))
      .collection("backbone.node_reports")
      .insertOne(crashed);
    await (await startThere()).stop();
  });
});

describe("collisions with an application's own collections", () => {
  const startIn = (name) =>
    ground.start([{ name: "school", mixins: [jobsMixin({ kinds: [] })] }], {
      amqpUrl: false,
      database: () => database(name),
    });

  it.each(["inbox", "attempts", "jobs", "services"])(
    "an application's own collection named %s stops the start, and stays unchanged",
    async (name) => {
      const ownCollection = db(name).collection(name);
      await ownCollection.insertOne({ pupil: "Ida", at: new Date(0) });
      await expect(startIn(name)).rejects.toThrow(
        `needs: ${name}. Remedy: give backbone() a collectionPrefix`,
      );
      expect([
        await ownCollection.countDocuments(),
        (await ownCollection.indexes()).length,
      ]).toEqual([1, 1]);
    },
  );

  it("with a collectionPrefix, the node starts and leaves the application's collection alone", async () => {
    await db("club").collection("inbox").insertOne({ member: "Ida" });
    const start = (options) =>
      ground.start([consumer("club")], { database: () => database("club"), ...options });
    await expect(start({})).rejects.toThrow("collectionPrefix");
    await start({ collectionPrefix: "backbone_" });
    expect(await db("club").collection("inbox").indexes()).toHaveLength(1);
  });

  it("a TTL index that release 1.0.0 put on an application's collection is changed to expire only the library's documents", async () => {
    const inbox = db("earlier").collection("inbox");
    await db("earlier").createCollection("dead_letter_audit");
    await inbox.createIndex({ at: 1 }, { expireAfterSeconds: 86_400 });
    const ownDocument = { pupil: "Ida", result: "ignored", at: new Date() };
    await inbox.insertOne(ownDocument);
    await startIn("earlier");
    expect(await inbox.findOne({ pupil: "Ida" })).toEqual(ownDocument);
    expect(
      (await inbox.indexes()).filter((index) => index.expireAfterSeconds),
    ).toMatchObject([{ partialFilterExpression: { consumer: { $exists: true } } }]);
  });
});
