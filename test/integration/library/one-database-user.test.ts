/** Tests the library with a MongoDB user as managed hosts provide it, with only `readWrite` on one database. */
import { expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { consumerMixin, outboxMixin } from "#backbone";
import { checkHealth } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { guardedMongod, PASSWORD } from "../../support/fixtures/guarded-mongod.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

it("the library works with a MongoDB user limited to one database, and health is degraded if a service needs another", async () => {
  const { urlOf } = await guardedMongod(defer);
  const root = new MongoClient(urlOf("root"));
  defer(() => root.close());
  await root.db("admin").command({
    createUser: "shop",
    pwd: PASSWORD,
    roles: [{ role: "readWrite", db: "shop" }],
  });
  const ground = await libraryGround(defer);
  const db = root.db("shop");
  const services = [
    ...["orders", "stock", "prices"].map((name) => ({ name, mixins: [outboxMixin()] })),
    {
      name: "shipping",
      mixins: [consumerMixin()],
      consumes: { "order.placed": (_, tx) => tx.collection("shipments").insertOne({}) },
    },
  ];
  let placed = 0;
  for (const inboxDays of [30, 60]) {
    const broker = await ground.start(services, {
      mongoUrl: urlOf("shop"),
      database: () => "shop",
      retention: { inboxDays },
      relayOptions: { sweepMs: 600_000 },
    });
    // The sweep at the start can publish only the first event, so the others must come through the change stream.
    for (const _ of [1, 2, 3]) {
      await broker
        .getLocalService("orders")
        .transaction(null, async (tx) => tx.publish("order.placed", {}));
      placed += 1;
      await ground.settled();
      expect(await db.collection("shipments").countDocuments()).toBe(placed);
    }
    const streams = await root
      .db("admin")
      .aggregate([
        { $currentOp: { allUsers: true, idleCursors: true } },
        { $match: { ns: /^shop\./, "cursor.tailable": true } },
      ])
      .toArray();
    expect(streams).not.toEqual([]);
    expect(await db.collection("inbox").indexes()).toContainEqual(
      expect.objectContaining({ expireAfterSeconds: inboxDays * 86_400 }),
    );
    expect(await checkHealth(broker)).toMatchObject({ status: "ready" });
    await broker.stop();
  }

  await root
    .db("admin")
    .command({ grantRolesToUser: "shop", roles: [{ role: "readWrite", db: "mail" }] });
  const broker = await ground.start([{ name: "mail", mixins: [outboxMixin()] }], {
    mongoUrl: urlOf("shop"),
    database: (service) => (service === "mail" ? "mail" : "shop"),
  });
  const streamFault = await waitFor(
    async () => (await broker.call("relay.status")).streamFault,
    { message: "the fault of the stream" },
  );
  expect(streamFault).toMatch(/may not read the change stream.*Remedy: allow/);
  expect(await checkHealth(broker)).toMatchObject({
    status: "degraded",
    dependencies: { relay: { state: "stalled", streamFault } },
  });
});
