/**
 * Tests the ids, options and errors of `later` writes.
 * @jest-sandbox because it expects warnings that a process emits only once
 */
import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";
import { Collection, ObjectId } from "mongodb";
import { outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { setUp } from "../../support/fixtures/set-up.ts";

const start = (strict) =>
  setUp(async (defer) => {
    const charge = () =>
      service.db
        .collection("charges")
        .insertOne({})
        .then(() => {});
    const schema = { name: "shop", mixins: [outboxMixin()], actions: { charge } };
    const { mongoUrl } = testServers();
    const service = await isolate(schema, { mongoUrl, strict });
    defer(() => service.stop());
    for (const name of ["charges", "rows"]) await service.db.createCollection(name);
    const transaction = (work) =>
      service.broker.getLocalService("shop").transaction(null, work);
    return { db: service.db, broker: service.broker, transaction };
  });
const { db, broker, transaction } = await start(false);
const strict = await start(true);
const rows = (source) => source.collection("rows");
const stored = () => rows(db).find().toArray();

const warnings = [];
beforeEach(async () => {
  warnings.length = 0;
  jest.spyOn(process, "emitWarning").mockImplementation((text) => warnings.push(text));
  for (const name of ["charges", "rows"]) await db.collection(name).deleteMany();
});
afterEach(() => jest.restoreAllMocks());

it("a write that fails after the call of an action warns once, but not if the call came before the write", async () => {
  await rows(db).insertOne({ _id: "paid" });
  const pay = (isCallFirst) =>
    transaction(async (tx) => {
      if (isCallFirst) await broker.call("shop.charge");
      rows(tx).later.insertOne({ _id: "paid" });
      tx.publish("invoice.paid", {});
      if (!isCallFirst) await broker.call("shop.charge");
    });
  await expect(pay(true)).rejects.toMatchObject({
    keyValue: { _id: "paid" },
    message: expect.stringMatching(/^E11000 .* \(later.insertOne on rows\)$/),
    stack: expect.stringContaining("(later.insertOne on rows)"),
  });
  expect(warnings).toEqual([]);
  for (const _ of [1, 2])
    await expect(pay(false)).rejects.toMatchObject({ code: 11_000 });
  expect(warnings).toEqual([
    expect.stringMatching(/^later.insertOne on rows .* shop.charge/),
  ]);
});

it("a read after the call of an action sees what the action has committed", async () => {
  const count = await transaction(async (tx) => {
    rows(tx).later.insertOne({});
    await broker.call("shop.charge");
    return tx.collection("charges").countDocuments();
  });
  expect([count, warnings]).toEqual([1, []]);
});

it.each([
  ["a plain object", () => ({})],
  ["an instance of a class", () => new (class Order {})()],
])(
  "%s gets its id at the call, so that an event and another collection can use it",
  async (_, create) => {
    const order = create();
    const eventId = await transaction(async (tx) => {
      rows(tx).later.insertOne(order);
      tx.collection("charges").later.insertOne(order);
      return tx.publish("order.placed", { orderId: order._id });
    });
    const { body } = await db.collection("outbox").findOne({ eventId });
    expect(JSON.parse(body).payload).toEqual({ orderId: order._id.toHexString() });
    for (const name of ["rows", "charges"])
      expect(await db.collection(name).distinct("_id")).toEqual([order._id]);
  },
);

it("an object that a loop reuses gets a new id for each insert, also across transactions and in a second run", async () => {
  const row = {};
  const frozen = Object.freeze({ n: 2 });
  for (const _ of [1, 2])
    await strict.transaction(async (tx) => {
      for (row.n = 0; row.n < 2; row.n++) rows(tx).later.insertOne(row);
      rows(tx).later.insertOne(frozen);
    });
  expect((await rows(strict.db).find().toArray()).map(({ n }) => n)).toEqual([
    0, 1, 2, 0, 1, 2,
  ]);
});

it("an id that the application has chosen is never replaced", async () => {
  const row = { _id: new ObjectId() };
  await expect(
    transaction(async (tx) => rows(tx).later.insertMany([row, row])),
  ).rejects.toMatchObject({ code: 11_000 });
});

it("an instance of a class has one id, also in two collections and in its toBSON", async () => {
  class Order {}
  class Note {
    toBSON() {
      return { _id: this._id, key: this._id.toHexString() };
    }
  }
  const [first, second, note] = [new Order(), new Order(), new Note()];
  await transaction(async (tx) => {
    rows(tx).later.insertMany([first, second, note]);
    tx.collection("charges").later.insertOne(first);
    await tx.collection("charges").insertOne(second);
  });
  expect(await stored()).toEqual(
    [first, second, note.toBSON()].map((row) => ({ ...row })),
  );
  expect(await db.collection("charges").find().toArray()).toEqual([
    { ...first },
    { ...second },
  ]);
});

it("an instance whose toBSON needs a new id is stored as the driver stores it", async () => {
  class Order {
    #id;
    get _id() {
      return this.#id;
    }
    set _id(id) {
      this.#id = new ObjectId(id);
    }
    toBSON() {
      return { _id: this.#id };
    }
  }
  const [alone, archived] = [new Order(), new Order()];
  const line = new (class Line {
    toBSON = () => ({ sku: "A" });
  })();
  await transaction(async (tx) => {
    rows(tx).later.insertMany([alone, archived, line, line]);
    await tx.collection("charges").insertOne(archived);
  });
  expect(await stored()).toMatchObject([
    alone.toBSON(),
    archived.toBSON(),
    { sku: "A" },
    { sku: "A" },
  ]);
  expect(await db.collection("charges").find().toArray()).toEqual([archived.toBSON()]);
});

it.each([
  ["nothing", () => {}],
  ["a read", (tx) => tx.collection("charges").countDocuments()],
  ["the function's own commit", (tx) => tx.session.commitTransaction()],
])(
  "a command on tx.session that nobody awaits is committed, if %s follows",
  async (_, follow) => {
    for (let _id = 0; _id < 10; _id++)
      await transaction(async (tx) => {
        rows(tx).later.insertOne({ _id });
        const updates = [{ q: { _id }, u: { $set: { isPaid: true } } }];
        void db.command({ update: "rows", updates }, { session: tx.session });
        await follow(tx);
      });
    expect(await rows(db).countDocuments({ isPaid: true })).toBe(10);
  },
);

it.each(["deleteOne", "deleteMany"])(
  "%s deletes nothing without a filter, but accepts an empty filter",
  async (method) => {
    await rows(db).insertOne({ _id: "a" });
    const remove = (filter) => transaction(async (tx) => rows(tx).later[method](filter));
    await expect(remove(undefined)).rejects.toThrow(
      "A write to rows has undefined as its filter",
    );
    expect(await stored()).toHaveLength(1);
    await remove({});
    expect(await stored()).toEqual([]);
  },
);

it("updates and deletes with a hint share a command, and an unknown index still fails", async () => {
  const single = ["updateOne", "deleteOne"].map((method) =>
    jest.spyOn(Collection.prototype, method),
  );
  await rows(db).insertMany([{ _id: "a" }, { _id: "b" }]);
  const change = (hint) =>
    transaction(async (tx) => {
      rows(tx).later.updateOne({ _id: "a" }, { $inc: { n: 1 } }, { hint });
      rows(tx).later.deleteOne({ _id: "b" }, { hint });
    });
  for (const hint of ["_id_", { _id: 1 }]) await change(hint);
  await expect(change("missing")).rejects.toMatchObject({ code: 2 });
  expect(await stored()).toEqual([{ _id: "a", n: 2 }]);
  const calls = single.flatMap(({ mock }) => mock.contexts);
  expect(calls.filter(({ collectionName }) => collectionName === "rows")).toEqual([]);
});

it("an option that `later` does not apply is an error", async () => {
  await expect(
    transaction(async (tx) => rows(tx).later.insertOne({}, { ordered: false })),
  ).rejects.toThrow("later.insertOne on rows has ordered, which is no option");
  expect(await stored()).toEqual([]);
});

it("a bulk operation on tx.session follows the writes before it, without a second run", async () => {
  let runs = 0;
  await transaction(async (tx) => {
    runs++;
    const bulk = rows(tx.db).initializeOrderedBulkOp({ session: tx.session });
    rows(tx).later.insertOne({ _id: "a" });
    await bulk
      .find({ _id: "a" })
      .updateOne({ $set: { isPaid: true } })
      .execute();
  });
  expect([await stored(), runs]).toEqual([[{ _id: "a", isPaid: true }], 1]);
});

it("a command on tx.session still works after the function has aborted its transaction", async () => {
  await transaction(async (tx) => {
    const { session } = tx;
    rows(tx).later.insertOne({ _id: "dropped" });
    await session.abortTransaction();
    await db.command({ insert: "rows", documents: [{ _id: "kept" }] }, { session });
  });
  expect(await stored()).toEqual([{ _id: "kept" }]);
});

it("a circular document fails with BSON's error", async () => {
  const row = {};
  Object.assign(row, { left: row, right: row });
  await expect(transaction(async (tx) => rows(tx).later.insertOne(row))).rejects.toThrow(
    "circular",
  );
});
