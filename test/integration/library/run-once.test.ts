/** Tests that a transaction's function runs at most once with `retry: false`. */
import { Readable } from "node:stream";
import { expect, it, jest } from "@jest/globals";
import { consumerMixin, idempotencyMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const NO_RETRY = { retry: false };
const defer = deferPerTest();
const add = (tx, _id) => tx.collection("people").insertOne({ _id });

async function startShop(options = {}) {
  let work = (_ctx) => {};
  const schema = {
    name: "shop",
    mixins: [consumerMixin(), idempotencyMixin()],
    actions: { run: (ctx) => work(ctx) },
    consumes: { "file.uploaded": () => transaction(async () => {}, NO_RETRY) },
  };
  const shop = await isolate(schema, {
    strict: false,
    mongoUrl: testServers().mongoUrl,
    ...options,
  });
  defer(shop.stop);
  await shop.db.createCollection("people");
  const service = shop.broker.getLocalService("shop");
  const transaction = (run, txOptions, ctx = null) =>
    service.transaction(ctx, run, txOptions);
  const callWithKey = (run) => {
    work = run;
    return shop.call("shop.run", { rows: 0 }, { meta: { idempotencyKey: "key-1" } });
  };
  const listIds = () => shop.db.collection("people").distinct("_id");
  return { ...shop, transaction, callWithKey, listIds };
}

it.each([{}, { strict: true }])(
  "a streamed import with `retry: false` stores every row, and its idempotency key prevents a second import: %j",
  async (options) => {
    const { transaction, callWithKey, listIds, published, db } = await startShop(options);
    const rows = Readable.from(["ada", "ben"]);
    const importRows = (ctx) =>
      transaction(
        async (tx) => {
          for await (const id of rows) await add(tx, id).then(() => ctx.params.rows++);
          await db
            .collection("people")
            .insertOne({ _id: "cem" }, { session: tx.session });
          tx.publish("import.done", {});
          return ctx.params.rows;
        },
        NO_RETRY,
        ctx,
      );
    expect([await callWithKey(importRows), await callWithKey(importRows)]).toEqual([
      2, 2,
    ]);
    expect([await listIds(), (await published()).length]).toEqual([
      ["ada", "ben", "cem"],
      1,
    ]);
  },
);

it.each([
  ["as the parameters", (stream) => [stream, {}]],
  ["without parameters", (stream) => [{}, { stream }]],
])(
  "replays the response for the same stream, and rejects another one, if it is passed %s",
  async (_, toCall) => {
    const { broker, callWithKey } = await startShop();
    let stream = Readable.from([]);
    await callWithKey(async () => (await stream.toArray()).join(""));
    const send = (...chunks) => {
      stream = Readable.from(chunks);
      const [params, options] = toCall(stream);
      return broker.call("shop.run", params, {
        ...options,
        meta: { idempotencyKey: "upload" },
      });
    };
    expect([await send("ada"), await send("a", "da")]).toEqual(["ada", "ada"]);
    await expect(send("cleo")).rejects.toMatchObject({ type: "IDEMPOTENCY_KEY_REUSED" });
  },
);

it("replays the response for a stream whose parameters identify it", async () => {
  const { broker, callWithKey } = await startShop();
  let runs = 0;
  await callWithKey(() => ++runs);
  const send = () =>
    broker.call(
      "shop.run",
      { sha256: "ab" },
      { stream: Readable.from(["ada"]), meta: { idempotencyKey: "upload" } },
    );
  expect([await send(), await send()]).toEqual([2, 2]);
});

it("with `retry: false`, the function runs once, and the insert of a duplicate key throws immediately", async () => {
  const { transaction, listIds, db } = await startShop();
  await add(db, "taken");
  const work = jest.fn((tx) =>
    add(tx, "taken").catch(() => Promise.reject(new Error("Taken."))),
  );
  await expect(transaction(work, NO_RETRY)).rejects.toThrow("Taken.");
  expect([work.mock.calls.length, await listIds()]).toEqual([1, ["taken"]]);
});

it.each([
  [false, 112, 1],
  [true, undefined, 2],
])(
  "with retry: %s, a write conflict gives the code %s after %i runs",
  async (retry, code, runs) => {
    const { transaction, db } = await startShop();
    await add(db, "ada");
    const visit = (source) =>
      source.collection("people").updateOne({ _id: "ada" }, { $inc: { visits: 1 } });
    const work = jest.fn(async (tx) => {
      await tx.collection("people").findOne({ _id: "ada" });
      if (work.mock.calls.length === 1) await visit(db);
      await visit(tx);
    });
    const errorCode = await transaction(work, { retry }).catch((error) => error.code);
    expect([errorCode, work.mock.calls.length]).toEqual([code, runs]);
  },
);

it("with `retry: false`, nested transactions that lock keys in opposite orders commit without a rerun", async () => {
  const { transaction, listIds } = await startShop();
  const lockBoth = (first, second) =>
    transaction(async (tx) => {
      await tx.lock(first);
      await tx.lock(second);
      await add(tx, first);
    });
  const work = jest.fn(() => Promise.all([lockBoth("a", "b"), lockBoth("b", "a")]));
  await transaction(work, NO_RETRY);
  expect([work.mock.calls.length, await listIds()]).toEqual([1, ["a", "b"]]);
});

it("`retry: false` is rejected for a grouped or nested transaction and inside a handler, before the function runs", async () => {
  const { transaction, callWithKey, deliver } = await startShop();
  const work = jest.fn();
  const nest = (ctx) =>
    transaction(() => transaction(work, NO_RETRY, ctx), undefined, ctx);
  await expect(transaction(work, { ...NO_RETRY, group: "all" })).rejects.toThrow(
    "can't have a group",
  );
  await expect(nest(null)).rejects.toThrow("can't be nested");
  await expect(callWithKey(nest)).rejects.toThrow("can't be nested");
  await expect(deliver("file.uploaded", {})).rejects.toThrow("can't be nested");
  expect(work).not.toHaveBeenCalled();
});

it.each([
  [{ retry: 0 }, "write retry: false"],
  [{ retries: false }, "has retries, which is no option"],
  [{ preload: { people: "ada" } }, "give it a group"],
])("the options %j are rejected before the function runs", async (options, remedy) => {
  const { transaction } = await startShop();
  const work = jest.fn();
  await expect(transaction(work, options)).rejects.toThrow(remedy);
  expect(work).not.toHaveBeenCalled();
});
