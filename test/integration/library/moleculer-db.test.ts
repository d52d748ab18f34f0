/** Tests `OutboxAdapter`, the moleculer-db adapter that publishes an event for each change of an entity. */
import { describe, expect, it } from "@jest/globals";
import DbService from "moleculer-db";
import Type from "typebox";
import { consumerMixin, idempotencyMixin, outboxMixin } from "#backbone";
import { defineContract, event } from "#backbone/contracts";
import { OutboxAdapter } from "#backbone/db";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

async function startProducts(options = {}, adapterOptions = undefined) {
  const schema = {
    name: "products",
    mixins: [
      DbService,
      outboxMixin({ entity: "product" }),
      consumerMixin(),
      idempotencyMixin(),
    ],
    adapter: new OutboxAdapter(adapterOptions),
    collection: "products",
    settings: { fields: ["_id", "name", "price"] },
    actions: {
      bundle(ctx) {
        return this.transaction(ctx, async () => {
          await this._create(ctx, { name: "Lamp" });
          const seen = await this.adapter.count();
          if (ctx.params.fails) throw new Error("No bulb.");
          await this._create(ctx, { name: "Bulb" });
          return seen;
        });
      },
      raise() {
        return this.adapter.updateMany({ price: { $lt: 10 } }, { $inc: { price: 10 } });
      },
    },
    consumes: {
      async "delivery.arrived"({ payload }) {
        await this.adapter.insert({ name: payload.name });
        if (payload.fails) throw new Error("Damaged.");
      },
    },
  };
  const service = await isolate(schema, {
    strict: false,
    mongoUrl: testServers().mongoUrl,
    ...options,
  });
  defer(service.stop);
  const events = async () =>
    (await service.published()).map(({ eventType, payload }) => [eventType, payload]);
  const { adapter } = service.broker.getLocalService("products");
  return { ...service, adapter, events, count: () => service.call("products.count") };
}

it("create, update and remove publish events with only the entity's public fields", async () => {
  const { call, events, count } = await startProducts();
  const { _id } = await call("products.create", { name: "Lamp", price: 5, cost: 2 });
  expect(await call("products.update", { id: _id, price: 6 })).toEqual({
    _id,
    name: "Lamp",
    price: 6,
  });
  expect(await call("products.get", { id: _id })).toMatchObject({ price: 6 });
  await call("products.remove", { id: _id });
  expect(await count()).toBe(0);
  expect(await events()).toEqual([
    ["product.created", { _id, name: "Lamp", price: 5 }],
    ["product.updated", { _id, name: "Lamp", price: 6 }],
    ["product.removed", { _id, name: "Lamp", price: 6 }],
  ]);
});

it("bulk changes publish one event per entity, and `list` supports sorting and paging", async () => {
  const { call, events } = await startProducts();
  await call("products.insert", {
    entities: [3, 20, 7].map((price) => ({ name: "Lamp", price })),
  });
  expect(await call("products.raise")).toBe(2);
  expect((await events()).map(([type, { price }]) => `${type} ${price}`).sort()).toEqual([
    "product.created 20",
    "product.created 3",
    "product.created 7",
    "product.updated 13",
    "product.updated 17",
  ]);
  const page = await call("products.list", { sort: "-price", pageSize: 2, page: 2 });
  expect(page).toMatchObject({ total: 3, rows: [{ price: 13 }] });
});

it("`remove` with an unknown id, or with a query object as id, changes nothing and does not use up the idempotency key", async () => {
  const { call, events, count } = await startProducts();
  await call("products.create", { name: "Lamp" });
  for (const id of ["missing", "missing", { $ne: null }])
    await expect(
      call("products.remove", { id }, { meta: { idempotencyKey: "k" } }),
    ).rejects.toMatchObject({ code: 404 });
  expect([await count(), (await events()).length]).toEqual([1, 1]);
});

it("the entity is not stored if its event violates the contract", async () => {
  const events = { "product.created": event({ name: Type.String() }) };
  const contract = defineContract({
    service: "products",
    events,
    consumes: ["delivery.*"],
  });
  const { call, count } = await startProducts({ contracts: [contract] });
  await expect(call("products.create", { price: 1 })).rejects.toThrow(
    "product.created v1",
  );
  expect(await count()).toBe(0);
});

it("the service does not start without a contract if other services have one", async () => {
  const contracts = [defineContract({ service: "stock", events: {}, consumes: [] })];
  await expect(startProducts({ contracts })).rejects.toThrow(
    /Remedy: declare product\.created/,
  );
});

it("the adapter joins the transaction of an action or a handler", async () => {
  const { call, deliver, events, count } = await startProducts();
  await expect(call("products.bundle", { fails: true })).rejects.toThrow("No bulb.");
  await expect(
    deliver("delivery.arrived", { name: "Desk", fails: true }),
  ).rejects.toThrow("Damaged.");
  expect([await count(), await events()]).toEqual([0, []]);
  expect(await call("products.bundle")).toBe(1);
  const sent = { eventId: "01932b6e-7c00-7000-8000-000000000001" };
  expect(await deliver("delivery.arrived", { name: "Desk" }, sent)).toBe("handled");
  expect(await deliver("delivery.arrived", { name: "Desk" }, sent)).toBe("duplicate");
  expect((await events()).map(([, { name }]) => name)).toEqual(["Lamp", "Bulb", "Desk"]);
  await expect(deliver("order.placed", {})).rejects.toThrow(
    "does not consume order.placed",
  );
});

it.each([
  ["writes", (adapter, name) => adapter.insert({ name }), 2],
  ["reads", (adapter, name) => adapter.findOne({ name }), 0],
])(
  "an import from an iterator keeps its rows if the adapter %s after an insert through tx",
  async (_, use, entities) => {
    const { adapter, db, count } = await startProducts();
    const names = ["Lamp", "Bulb"].values();
    await adapter.service.transaction(null, async (tx) => {
      for (const name of names) {
        await tx.collection("log").insertOne({ name });
        await use(adapter, name);
      }
    });
    expect([await db.collection("log").countDocuments(), await count()]).toEqual([
      2,
      entities,
    ]);
  },
);

it("a later import from an iterator fails if its first row is a duplicate and it uses the adapter", async () => {
  const { adapter, db, count } = await startProducts();
  const importAll = (names) =>
    adapter.service.transaction(null, async (tx) => {
      for (const name of names) {
        await tx.collection("log").insertOne({ _id: name });
        await adapter.insert({ name });
      }
    });
  await importAll(["Lamp"].values());
  await expect(importAll(["Lamp", "Bulb"].values())).rejects.toMatchObject({
    code: 11000,
  });
  expect([await db.collection("log").countDocuments(), await count()]).toEqual([1, 1]);
});

it("a cursor of the adapter sees the writes of its transaction", async () => {
  const { adapter } = await startProducts();
  const seen = await adapter.service.transaction(null, async () => {
    await adapter.insert({ name: "Lamp" });
    return [await adapter.createCursor().toArray(), await adapter.createCursor({}, true)];
  });
  expect(seen).toMatchObject([[{ name: "Lamp" }], 1]);
});

it("a create with an idempotency key happens once, and its stored response has no hidden field", async () => {
  const { call, count, db } = await startProducts();
  const create = () =>
    call("products.create", { name: "Lamp", cost: 2 }, { meta: { idempotencyKey: "k" } });
  expect(await create()).toEqual(await create());
  expect(await count()).toBe(1);
  expect((await db.collection("idempotency").findOne()).answer).not.toContain("cost");
});

it("concurrent updates of one entity all succeed, each with its event", async () => {
  const { adapter, events } = await startProducts();
  const { _id } = await adapter.insert({ price: 0 });
  await Promise.all(
    Array.from({ length: 300 }, () => adapter.updateById(_id, { $inc: { price: 1 } })),
  );
  expect((await events()).map(([, { price }]) => price)).toEqual([...Array(301).keys()]);
});

it("the event of an oversized entity omits large fields and lists them", async () => {
  const { call, events, count } = await startProducts();
  const { _id } = await call("products.create", { name: "é".repeat(140_000), price: 5 });
  await call("products.remove", { id: _id });
  const payload = { _id, price: 5, _omitted: ["name"] };
  expect(await events()).toEqual([
    ["product.created", payload],
    ["product.removed", payload],
  ]);
  expect(await count()).toBe(0);
});

it("with the option `dropIn: false`, an update ignores undefined values and counts every matched document", async () => {
  const { adapter, events } = await startProducts({}, { dropIn: false });
  await adapter.collection.insertOne({ _id: "a", price: 5 });
  const update = { $set: { name: "Lamp", price: undefined } };
  expect(await adapter.updateById("a", update)).toEqual({
    _id: "a",
    name: "Lamp",
    price: 5,
  });
  expect(await adapter.updateMany({}, update)).toBe(1);
  expect(await events()).toHaveLength(2);
});

it("with `dropIn: true`, updates behave as they do with moleculer-db's official MongoDB adapter", async () => {
  const { adapter, events } = await startProducts({}, { dropIn: true });
  await adapter.db.collection("products").insertMany([
    { _id: "a", sizes: [1, 2], price: 5 },
    { _id: "b", price: 6 },
  ]);
  expect(await adapter.updateMany({ sizes: 2 }, { $set: { "sizes.$": 3 } })).toBe(1);
  expect(await adapter.updateMany({}, { $set: { price: 5 } })).toBe(1);
  expect(await adapter.updateById("a", { $set: { price: undefined } })).toEqual({
    _id: "a",
    sizes: [1, 3],
    price: null,
  });
  expect((await events()).map(([, { _id }]) => _id)).toEqual(["a", "b", "a"]);
});

it("without `dropIn`, an update to undefined is rejected, and changes nothing", async () => {
  const { adapter } = await startProducts();
  await adapter.collection.insertOne({ _id: "a", price: 5 });
  const update = { $set: { price: undefined } };
  await expect(adapter.updateById("a", update)).rejects.toThrow("dropIn");
  await expect(adapter.updateMany({}, update)).rejects.toThrow("dropIn");
  expect(await adapter.updateById("a", { $set: { name: null } })).toEqual({
    _id: "a",
    name: null,
    price: 5,
  });
});

it("a search is ordered by relevance, unless it has `sort`", async () => {
  const { adapter } = await startProducts();
  await adapter.collection.createIndex({ name: "text" });
  await adapter.collection.insertMany([
    { name: "Lamp with a long cable and a switch", price: 1 },
    { name: "Lamp", price: 2 },
  ]);
  const listPrices = async (params) =>
    (await adapter.find({ search: "lamp", ...params })).map(({ price }) => price);
  expect([await listPrices(), await listPrices({ sort: "price" })]).toEqual([
    [2, 1],
    [1, 2],
  ]);
});

it("entity events that no queue is bound for are dropped after an hour, while other events keep waiting", async () => {
  const ground = await libraryGround(defer);
  let aheadMs = 0;
  const broker = await ground.start(
    [
      {
        name: "notes",
        mixins: [DbService, outboxMixin()],
        adapter: new OutboxAdapter(),
        collection: "notes",
        settings: { excludeFields: [] },
      },
    ],
    { clock: () => new Date(Date.now() + aheadMs) },
  );
  const listWaiting = async () =>
    (await ground.all("notes", "outbox", { waits: { $exists: true } })).map(
      ({ eventType }) => eventType,
    );
  await broker.call("notes.insert", { entities: [{}, {}] });
  await broker
    .getLocalService("notes")
    .transaction(null, async (tx) => tx.publish("note.read", {}));
  await ground.settled();
  expect(await listWaiting()).toHaveLength(3);
  aheadMs = 3_600_000;
  await waitFor(async () => (await listWaiting()).length < 2, { message: "the sweep" });
  await broker.call("notes.create", {});
  await ground.settled();
  expect(await listWaiting()).toEqual(["note.read"]);
});

it("a URI or a misspelt option of the adapter is an error, which does not reveal the password", () => {
  expect(() => new OutboxAdapter("mongodb://me:secret@db.invalid/shop")).toThrow(
    /^(?!.*secret).*takes no URI.*backbone\(\{ database/,
  );
  expect(() => new OutboxAdapter({ dropin: true })).toThrow(
    "has dropin, which is no option",
  );
});

describe.each([
  ["a read through tx", (tx) => tx.collection("prices").countDocuments({})],
  ["an adapter", (_, adapter) => adapter.count()],
])("while %s is sending awaited inserts", (_, read) => {
  const getRawDb = (_, { client, db }) => client.db(db.databaseName);

  it.each([
    ["tx.db", (tx) => tx.db],
    ["the driver's own database", getRawDb],
  ])(
    "commands with tx.session on %s see the inserts, and an import from an iterator keeps its rows",
    async (_, getDb) => {
      const { broker, db, adapter } = await startProducts();
      await db.createCollection("logs");
      const rows = [{ euros: 3 }, { euros: 4 }].values();
      const [, count, found] = await broker
        .getLocalService("products")
        .transaction(null, async (tx) => {
          for (const row of rows) await tx.collection("prices").insertOne(row);
          const prices = getDb(tx, adapter).collection("prices");
          return Promise.all([
            read(tx, adapter),
            prices.countDocuments({}, { session: tx.session }),
            prices.find({}, { session: tx.session }).toArray(),
            getDb(tx, adapter).collection("logs").insertOne({}, { session: tx.session }),
          ]);
        });
      expect([
        count,
        found.length,
        await db.collection("prices").countDocuments(),
        await db.collection("logs").countDocuments(),
      ]).toEqual([2, 2, 2, 1]);
    },
  );

  it("a write with tx.session is not stored if MongoDB rejects the inserts", async () => {
    const { broker, db, adapter } = await startProducts();
    await db.createCollection("logs");
    await db.collection("prices").insertOne({ _id: 1 });
    const importing = broker.getLocalService("products").transaction(null, async (tx) => {
      await tx.collection("prices").insertOne({ _id: 1 });
      await Promise.all([
        read(tx, adapter),
        getRawDb(tx, adapter).collection("logs").insertOne({}, { session: tx.session }),
      ]);
    });
    await expect(importing).rejects.toMatchObject({ code: 11000 });
    expect(await db.collection("logs").countDocuments()).toBe(0);
  });
});

it("a function runs once if it uses adapters in parallel after an insert, and tx.session after them", async () => {
  const { broker, db, adapter } = await startProducts();
  const prices = broker.backbone.client.db(db.databaseName).collection("prices");
  let runs = 0;
  const count = await broker.getLocalService("products").transaction(null, async (tx) => {
    runs++;
    await tx.collection("prices").insertOne({ euros: 3 });
    await Promise.all([
      adapter.count(),
      adapter.find(),
      adapter.insert({ name: "Lamp" }),
    ]);
    return prices.countDocuments({}, { session: tx.session });
  });
  expect([count, runs]).toEqual([1, 1]);
});

it("removeMany rejects an undefined filter, and removes every entity with an empty one", async () => {
  const { adapter } = await startProducts();
  await adapter.insert({ name: "Lamp" });
  await expect(adapter.removeMany(undefined)).rejects.toThrow("undefined as its filter");
  expect(await adapter.removeMany({})).toBe(1);
});
