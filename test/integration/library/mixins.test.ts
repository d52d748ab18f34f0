/** Tests the mixins in a plain Moleculer application, with the default validator and without contracts or settings. */
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { MongoClient } from "mongodb";
import {
  consumerMixin,
  idempotencyMixin,
  jobsMixin,
  outboxMixin,
  untilDone,
} from "#backbone";
import { waitFor } from "#harness/waits";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const publisher = (name = "orders") => ({
  name,
  mixins: [outboxMixin(), idempotencyMixin()],
  actions: {
    place: {
      params: { sku: "string" },
      async handler(ctx) {
        const {
          sku,
          type = "order.placed",
          payload = { sku },
          options,
          fails,
        } = ctx.params;
        const eventId = await this.transaction(ctx, async (tx) => {
          await tx.collection("orders").insertOne({ sku });
          const id = tx.publish(type, payload, options);
          if (fails) throw new Error("No stock.");
          return id;
        });
        return { eventId, sku };
      },
    },
    async placeTwo(ctx) {
      return [
        await ctx.call(`${name}.place`, { sku: "inner-1" }),
        await ctx.call(`${name}.place`, { sku: "inner-2" }),
      ];
    },
    async writeTwice(ctx) {
      await this.transaction(ctx, async () => 1);
      await this.transaction(ctx, async () => 2);
    },
  },
});

const shipping = {
  name: "shipping",
  mixins: [consumerMixin(), outboxMixin()],
  consumes: {
    async "order.*"({ payload, version, meta }, tx) {
      if (payload.sku === "broken") throw new Error("Not in the warehouse.");
      await tx
        .collection("shipments")
        .insertOne({ sku: payload.sku, version, meta, by: this.name });
    },
    "order.cancelled": {
      handle: ({ payload }, tx) => tx.collection("returns").insertOne(payload),
    },
  },
};

const shop = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const broker = await ground.start(
    [publisher(), shipping],
    { tenantField: "shopId" },
    { metrics: true },
  );
  return { ...ground, broker };
});
const { broker } = shop;
const place = (params, meta = {}) => broker.call("orders.place", params, { meta });
const loadShipments = async (sku) => {
  await shop.settled();
  return shop.all("shipping", "shipments", { sku });
};
const defer = deferPerTest();

describe("outbox and consumer", () => {
  it("an event takes effect once, and carries the actor and the request id of its call", async () => {
    await broker.call(
      "orders.place",
      { sku: "A-1" },
      { requestID: "r-1", meta: { user: { id: 7 } } },
    );
    const meta = { actorId: "7", correlationId: "r-1", producer: "orders" };
    expect(await loadShipments("A-1")).toMatchObject([
      { version: "v1", by: "shipping", meta },
    ]);
  });

  it("a request id that is too long for AMQP does not block the event", async () => {
    await broker.call("orders.place", { sku: "A-long" }, { requestID: "r".repeat(300) });
    expect(await loadShipments("A-long")).toHaveLength(1);
  });

  it("the most specific handler gets the event, and a publisher can set the version", async () => {
    await place({ sku: "A-2", type: "order.cancelled" });
    await place({ sku: "A-3", options: { version: "v2" } });
    expect(await loadShipments("A-2")).toEqual([]);
    expect(await shop.all("shipping", "returns")).toMatchObject([{ sku: "A-2" }]);
    expect(await loadShipments("A-3")).toMatchObject([{ version: "v2" }]);
  });

  it.each([
    [{ fails: true }, "No stock."],
    [{ type: "order placed" }, "words with dots between them"],
    [{ payload: [1] }, "must be an object"],
    [{ options: { version: "2" } }, "must be v1, v2"],
  ])(
    "a call that fails with %j stores neither its write nor its event",
    async (params, message) => {
      await expect(place({ sku: "A-4", ...params })).rejects.toThrow(message);
      expect(await loadShipments("A-4")).toEqual([]);
      expect(await shop.all("orders", "orders", { sku: "A-4" })).toEqual([]);
    },
  );

  it("a failing event is dead-lettered, can be edited only within its tenant, and can be replayed", async () => {
    await place({ sku: "broken", payload: { sku: "broken", shopId: "north" } });
    const { id, ...deadLetterFields } = await waitForDeadLetter(broker, "shipping");
    expect(deadLetterFields).toMatchObject({
      attempts: 4,
      message: "Not in the warehouse.",
      shopId: "north",
    });
    const edit = (payload) =>
      broker.call(
        "shipping.deadLetters.edit",
        { id, payload },
        { meta: { user: { id: "kim" } } },
      );
    await expect(edit({ sku: "A-5", shopId: "south" })).rejects.toMatchObject({
      code: "DEAD_LETTER_EDIT_REFUSED",
    });
    await edit({ sku: "A-5", shopId: "north" });
    await broker.call("shipping.deadLetters.replay", { id });
    expect(await loadShipments("A-5")).toHaveLength(1);
    const { status, audit } = await broker.call("shipping.deadLetters.show", { id });
    expect(status).toBe("resolved");
    expect(audit).toContainEqual(
      expect.objectContaining({ step: "edited", actorId: "kim" }),
    );
  });

  it("operator actions validate their parameters, and are not exposed through an API gateway", async () => {
    await expect(
      broker.call("shipping.deadLetters.list", { limit: "many" }),
    ).rejects.toMatchObject({ code: "INVALID_INPUT" });
    const published = broker.registry
      .getActionList({ skipInternal: true })
      .filter(({ action }) => (action.visibility ?? "published") === "published");
    expect(published.map(({ name }) => name).sort()).toEqual([
      "orders.place",
      "orders.placeTwo",
      "orders.writeTwice",
    ]);
  });

  it("the library's metrics appear in Moleculer's registry", async () => {
    await place({ sku: "A-6" });
    await shop.settled();
    await broker.backbone.metrics.sampleNow();
    const value = (name, labels) => broker.metrics.getMetric(name).get(labels).value;
    expect(value("backbone_relay_holder", {})).toBe(1);
    expect(
      value("backbone_consumer_messages_total", {
        consumer: "shipping",
        result: "handled",
      }),
    ).toBeGreaterThan(0);
  });

  it("a service created after the start gets its queue, and can schedule a job for an event", async () => {
    const run =
      async ({ data }) =>
      (tx) =>
        tx.collection("sent").insertOne(data);
    const mail = broker.createService({
      name: "mail.v1",
      mixins: [
        consumerMixin(),
        jobsMixin({ kinds: [{ kind: "confirm", run, ...untilDone }] }),
      ],
      consumes: {
        "order.placed": ({ eventId, payload }, tx) =>
          tx.schedule({ kind: "confirm", key: eventId, data: payload }),
      },
    });
    await broker.waitForServices("mail.v1", 30_000, 20);
    await place({ sku: "A-7" });
    await shop.settled();
    expect(await shop.all("mail-v1", "sent")).toMatchObject([{ sku: "A-7" }]);
    await broker.destroyService(mail);
  });
});

describe("idempotency", () => {
  it("a repeated key returns the first response without rerunning the action, separately for each actor", async () => {
    const first = await place({ sku: "K-1" }, { idempotencyKey: "k1" });
    const meta = { idempotencyKey: "k1" };
    expect(await place({ sku: "K-1" }, meta)).toEqual(first);
    expect(await loadShipments("K-1")).toHaveLength(1);
    await place({ sku: "K-1" }, { idempotencyKey: "k1", user: { id: "other" } });
    expect(await loadShipments("K-1")).toHaveLength(2);
  });

  it("only one of several concurrent calls runs, and any errors of the others are retryable", async () => {
    const calls = await Promise.allSettled(
      Array.from({ length: 6 }, () => place({ sku: "K-2" }, { idempotencyKey: "k2" })),
    );
    expect(await loadShipments("K-2")).toHaveLength(1);
    for (const { reason } of calls.filter(({ status }) => status === "rejected"))
      expect(reason).toMatchObject({
        code: 409,
        type: "IDEMPOTENCY_KEY_IN_USE",
        retryable: true,
      });
  });

  it("a key reused with other parameters is rejected, and a failed call does not use up the key", async () => {
    await expect(
      place({ sku: "K-3", fails: true }, { idempotencyKey: "k3" }),
    ).rejects.toThrow("No stock.");
    await place({ sku: "K-3" }, { idempotencyKey: "k3" });
    await expect(place({ sku: "K-4" }, { idempotencyKey: "k3" })).rejects.toMatchObject({
      code: 422,
      type: "IDEMPOTENCY_KEY_REUSED",
    });
  });

  it("nested action calls do not inherit the key", async () => {
    const call = () =>
      broker.call("orders.placeTwo", {}, { meta: { idempotencyKey: "k5" } });
    expect(await call()).toEqual(await call());
    expect(
      [await loadShipments("inner-1"), await loadShipments("inner-2")].map(
        ({ length }) => length,
      ),
    ).toEqual([1, 1]);
  });

  it("calls that share one meta object are each idempotent", async () => {
    const meta = { idempotencyKey: "k7" };
    const callBoth = () =>
      Promise.all([
        broker.call("orders.placeTwo", {}, { meta }),
        place({ sku: "K-7" }, meta),
      ]);
    const [, first] = await callBoth();
    expect((await callBoth())[1]).toEqual(first);
    expect(await loadShipments("K-7")).toHaveLength(1);
    expect(meta).toEqual({ idempotencyKey: "k7", idempotencyReplayed: true });
  });

  it("an action that is called with an idempotency key may not run a second transaction", async () => {
    await broker.call("orders.writeTwice");
    await expect(
      broker.call("orders.writeTwice", {}, { meta: { idempotencyKey: "k6" } }),
    ).rejects.toThrow("in one transaction");
  });
});

describe("several nodes", () => {
  it("the relay publishes the outbox of a new service, even if its node has no RabbitMQ connection", async () => {
    const otherNode = await shop.start([publisher("kiosk")], { amqpUrl: false });
    await otherNode.call("kiosk.place", { sku: "N-1" });
    expect(await loadShipments("N-1")).toMatchObject([{ meta: { producer: "kiosk" } }]);
  });

  it("a MongoClient that the application supplies is used with majority writes, and stays open after the broker stops", async () => {
    const mongoClient = new MongoClient(shop.options.mongoUrl, { w: 1 });
    defer(() => mongoClient.close());
    const otherNode = await shop.start([publisher("phone")], {
      mongoUrl: undefined,
      mongoClient,
    });
    await otherNode.call("phone.place", { sku: "N-2" });
    expect(await loadShipments("N-2")).toHaveLength(1);
    expect(otherNode.backbone.database("phone").writeConcern).toMatchObject({
      w: "majority",
    });
    await otherNode.stop();
    expect(await mongoClient.db("admin").command({ ping: 1 })).toMatchObject({ ok: 1 });
  });
});

describe("options of the `backbone` middleware", () => {
  it('an event that no queue is bound for waits for one, unless the option `unrouted` is "drop"', async () => {
    const ground = await libraryGround(defer);
    const state = (node) => node.call("orders.outboxState");
    const dropping = await ground.start([publisher()], {
      exchange: "shop.events",
      relayOptions: { unrouted: "drop" },
    });
    await dropping.call("orders.place", { sku: "dropped" });
    await ground.settled();
    expect(await state(dropping)).toMatchObject({ pending: 0, unroutable: 0 });
    await dropping.stop();

    const keeping = await ground.start([publisher()], { exchange: "shop.events" });
    await keeping.call("orders.place", { sku: "kept" });
    await ground.settled();
    expect(await state(keeping)).toMatchObject({ unroutable: 1 });
    await ground.start([shipping], { exchange: "shop.events" });
    await waitFor(async () => (await state(keeping)).pending === 0, {
      message: "the sweep",
    });
    await ground.settled();
    expect(await ground.all("shipping", "shipments")).toMatchObject([{ sku: "kept" }]);

    const connection = await amqp.connect(ground.options.amqpUrl);
    defer(() => connection.close());
    const channel = await connection.createChannel();
    channel.on("error", () => {});
    await channel.checkExchange("shop.events");
    await expect(channel.checkExchange("app.events")).rejects.toThrow("NOT_FOUND");
  });
});
