/** Tests how the transaction runner handles common programming mistakes and failed commits. */
import { setImmediate as turn } from "node:timers/promises";
import { beforeEach, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { CommitUnknownError, outboxMixin, TransactionEndedError } from "#backbone";
import { isTransient, matching, readTogether } from "#backbone/support";
import { isolate } from "#backbone/testing";
import { withFailCommand } from "#harness/fail-point";
import { testServers } from "#harness/servers";
import { withTransaction } from "../../../mixins/base/mongo/with-transaction.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const appName = `runner-${crypto.randomUUID()}`;
const { client, service } = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl, { appName });
  defer(() => client.close());
  const schema = { name: "shop", mixins: [outboxMixin()] };
  const service = await isolate(schema, { mongoClient: client, strict: false });
  defer(() => service.stop());
  return { client, service };
});
const { db, inTransaction } = service.broker.backbone.store("shop", {});
const LINES = ["bolt", "nut", "washer"];
const stock = db.collection("stock");
const loadTakenCounts = async () =>
  (await stock.find().sort({ _id: 1 }).toArray()).map((item) => item.taken);
const take = (tx, _id) =>
  tx.collection("stock").updateOne({ _id }, { $inc: { taken: 1 } });

beforeEach(async () => {
  await Promise.all([stock.deleteMany({}), db.collection("outbox").deleteMany({})]);
  await stock.insertMany(LINES.map((_id) => ({ _id, taken: 0, bins: [{ bin: 1 }] })));
});

describe("parallel and unawaited operations", () => {
  it("each operation takes effect once, even if a parallel branch is still running when a conflict restarts the transaction", async () => {
    const second = Promise.withResolvers();
    const branches = [];
    await inTransaction(async (tx) => {
      await tx.collection("stock").findOne({});
      if (branches.length > 0) second.resolve();
      else await stock.updateOne({ _id: "bolt" }, { $set: { moved: true } });
      branches.push(second.promise.then(() => take(tx, "nut")));
      await Promise.all([take(tx, "bolt"), branches.at(-1), take(tx, "washer")]);
    });
    expect(await loadTakenCounts()).toEqual([1, 1, 1]);
    await expect(branches[0]).rejects.toBeInstanceOf(TransactionEndedError);
  });

  it("a write is committed even if the function forgets to await it", async () => {
    await inTransaction(async (tx) => {
      for (const line of LINES) take(tx, line);
    });
    expect(await loadTakenCounts()).toEqual([1, 1, 1]);
  });

  it("nothing is committed if an unawaited promise chain is still running when the function returns", async () => {
    const transaction = inTransaction(async (tx) => {
      await take(tx, "bolt");
      take(tx, "nut")
        .then(turn)
        .then(() => take(tx, "washer"))
        .catch(() => {});
    });
    await expect(transaction).rejects.toThrow("instead of forEach");
    expect(await loadTakenCounts()).toEqual([0, 0, 0]);
  });

  it("an async forEach fails the transaction without an unhandled rejection", async () => {
    const transaction = inTransaction(async (tx) =>
      LINES.forEach(async (line) => {
        await take(tx, line);
        tx.publish("line.taken", { line });
      }),
    );
    await expect(transaction).rejects.toBeInstanceOf(TransactionEndedError);
    expect([await loadTakenCounts(), await service.published()]).toEqual([[0, 0, 0], []]);
  });

  it("writes work inside a loop over a cursor and inside a cursor's map", async () => {
    await inTransaction(async (tx) => {
      const all = () => tx.collection("stock").find({}, { batchSize: 2 });
      for await (const { _id } of all()) await take(tx, _id);
      await all()
        .map(({ _id }) => take(tx, _id))
        .toArray();
    });
    expect(await loadTakenCounts()).toEqual([2, 2, 2]);
  });
});

it.each([
  ["publish", (tx) => tx.publish("order.placed", {})],
  ["a write", (tx) => take(tx, "bolt")],
  ["a cursor", (tx) => tx.collection("stock").find({}).toArray()],
  ["afterCommit", (tx) => tx.afterCommit(() => {})],
  ["the session", (tx) => tx.session],
])("using %s after the transaction throws TransactionEndedError", async (_, use) => {
  const tx = await inTransaction(async (tx) => tx);
  await expect(async () => use(tx)).rejects.toBeInstanceOf(TransactionEndedError);
});

it("an object that inherits from tx or proxies it has the same session", async () => {
  await inTransaction(async (tx) => {
    for (const derived of [Object.create(tx), new Proxy(tx, {})])
      expect(derived.session).toBe(tx.session);
  });
});

it("a spread copy of tx has all its members, and its writes belong to the transaction", async () => {
  const transaction = inTransaction(async (tx) => {
    const copy = { ...tx, user: "ann" };
    const { session } = copy;
    await copy.db.collection("stock").deleteMany({}, { session });
    copy.publish("stock.cleared", {});
    throw Object.keys(copy);
  });
  await expect(transaction).rejects.toEqual(
    expect.arrayContaining(
      "session db now cause collection publish schedule reschedule unschedule enqueue afterCommit".split(
        " ",
      ),
    ),
  );
  expect([await loadTakenCounts(), await service.published()]).toEqual([[0, 0, 0], []]);
});

describe("ending a transaction through its session", () => {
  const takeAnd = (end, options) => (line) =>
    inTransaction(async (tx) => {
      await take(tx, line);
      tx.publish("line.taken", { line });
      if (line === "washer") await tx.session[end]();
      return line;
    }, options);

  it.each([
    ["abortTransaction", undefined, [1, 1, 0], 2],
    ["abortTransaction", { group: "one" }, [1, 1, 0], 2],
    ["commitTransaction", { group: "one" }, [1, 1, 1], 3],
  ])(
    "%s with the options %j affects only the calling function's data and events",
    async (end, options, ...expectedState) => {
      expect(await Promise.all(LINES.map(takeAnd(end, options)))).toEqual(LINES);
      expect([await loadTakenCounts(), (await service.published()).length]).toEqual(
        expectedState,
      );
    },
  );

  it("aborting in a nested transaction makes the outer transaction fail", async () => {
    const outer = inTransaction(() => takeAnd("abortTransaction")("washer"));
    await expect(outer).rejects.toThrow("in the outermost function");
  });
});

describe("errors that the function catches", () => {
  it("a swallowed duplicate key error still fails the transaction, with a message that gives the remedy", async () => {
    let runs = 0;
    const transaction = inTransaction(async (tx) => {
      runs++;
      await take(tx, "nut");
      await tx
        .collection("stock")
        .insertOne({ _id: "bolt" })
        .catch(() => {});
    });
    await expect(transaction).rejects.toMatchObject({
      code: 11_000,
      message: expect.stringContaining("remedy: use updateOne with upsert"),
    });
    expect([runs, await loadTakenCounts()]).toEqual([1, [0, 0, 0]]);
  });

  it("a function may replace a caught error with its own, but a write conflict still causes a retry", async () => {
    const refuse = () => Promise.reject(new Error("It is taken."));
    await expect(
      inTransaction((tx) =>
        tx.collection("stock").insertOne({ _id: "bolt" }).catch(refuse),
      ),
    ).rejects.toThrow("It is taken.");
    await Promise.all(
      LINES.map(() => inTransaction((tx) => take(tx, "bolt").catch(refuse))),
    );
    expect(await loadTakenCounts()).toEqual([3, 0, 0]);
  });

  it("the transaction commits if the caught error arose before the driver sent anything", async () => {
    await inTransaction(async (tx) => {
      await tx
        .collection("stock")
        .insertMany([])
        .catch(() => {});
      await take(tx, "bolt");
    });
    expect(await loadTakenCounts()).toEqual([1, 0, 0]);
  });
});

describe("undefined values", () => {
  const undefinedFilter = { _id: undefined };
  const increment = { $inc: { taken: 1 } };

  it.each([
    ["findOne", (rows) => rows.findOne(undefinedFilter)],
    ["distinct", (rows) => rows.distinct("_id", undefinedFilter)],
    [
      "$elemMatch",
      (rows) => rows.countDocuments({ bins: { $elemMatch: { bin: undefined } } }),
    ],
    ["$pull", (rows) => rows.updateMany({}, { $pull: { bins: { bin: undefined } } })],
    [
      "arrayFilters",
      (rows) =>
        rows.updateMany({}, increment, { arrayFilters: [{ "b.bin": undefined }] }),
    ],
    [
      "a stage that is added later",
      (rows) => rows.aggregate().match(undefinedFilter).toArray(),
    ],
    [
      "$facet",
      (rows) =>
        rows.aggregate([{ $facet: { rows: [{ $match: undefinedFilter }] } }]).toArray(),
    ],
    [
      "readTogether",
      (_, source) => readTogether(source, { rows: matching("stock", undefinedFilter) }),
    ],
  ])(
    "undefined in a filter of %s is rejected, inside and outside a transaction",
    async (_, use) => {
      const message = "on stock has undefined for";
      await expect((async () => use(stock, { db: stock.db }))()).rejects.toThrow(message);
      await expect(
        inTransaction(async (tx) => use(tx.collection("stock"), tx)),
      ).rejects.toThrow(message);
    },
  );

  it("undefined fields are omitted from inserted and updated documents", async () => {
    await inTransaction(async (tx) => {
      const rows = tx.collection("stock");
      await rows.deleteMany({});
      await rows.insertOne({ _id: "a", note: undefined });
      await rows.updateOne({ _id: "a" }, { $set: { filter: { note: undefined } } });
      rows.later.insertOne({ _id: "b", note: undefined });
      tx.publish("order.placed", {});
    });
    expect(await stock.find().toArray()).toEqual([
      { _id: "a", filter: {} },
      { _id: "b" },
    ]);
  });
});

describe("failed commits", () => {
  const withFailingCommit = (mode, failure, work) =>
    withFailCommand(
      client,
      mode,
      { ...failure, failCommands: ["commitTransaction"], appName },
      work,
    );
  const place = (options) =>
    inTransaction(async (tx) => {
      await take(tx, "bolt");
      tx.publish("order.placed", {});
    }, options);

  it.each([
    ["has taken effect", { writeConcernError: { code: 64, errmsg: "Timed out" } }],
    ["has no label", { errorCode: 8 }],
  ])(
    "the transaction commits exactly once if the failed commit %s",
    async (_, failure) => {
      await withFailingCommit({ times: 3 }, failure, place);
      expect([await loadTakenCounts(), (await service.published()).length]).toEqual([
        [1, 0, 0],
        1,
      ]);
    },
  );

  it("the transaction is retried and commits once if the server aborted it before the commit", async () => {
    let runs = 0;
    await inTransaction(async (tx) => {
      const { session } = tx;
      await take(tx, "bolt");
      tx.publish("order.placed", {});
      // This read flushes the queued event, so that only the commit remains to be sent.
      await tx.db.collection("outbox").findOne({}, { session });
      // A fail point would leave the transaction open, and the next attempt could conflict with it.
      if (++runs <= 3) await client.db("admin").command({ killSessions: [session.id] });
    });
    expect(runs).toBeGreaterThan(3);
    expect([await loadTakenCounts(), (await service.published()).length]).toEqual([
      [1, 0, 0],
      1,
    ]);
  });

  it("a commit with an unknown outcome throws CommitUnknownError, and none of the grouped functions runs again", async () => {
    const failure = { writeConcernError: { code: 100, errmsg: "Not enough nodes" } };
    const errors = await withFailingCommit("alwaysOn", failure, () =>
      Promise.all(LINES.map(() => place({ group: "one" }).catch((error) => error))),
    );
    for (const error of errors)
      expect([
        error instanceof CommitUnknownError,
        error.cause.code,
        isTransient(error),
      ]).toEqual([true, 100, true]);
    await place();
    expect(await loadTakenCounts()).toEqual([4, 0, 0]);
  });
});

it("an abort signal ends a hanging transaction and releases its locks", async () => {
  const stop = new AbortController();
  const hang = async (session) => {
    await stock.updateOne({ _id: "bolt" }, { $inc: { taken: 10 } }, { session });
    stop.abort(new Error("Too slow."));
    await new Promise(() => {});
  };
  await expect(withTransaction(client, hang, { signal: stop.signal })).rejects.toThrow(
    "Too slow.",
  );
  await inTransaction((tx) => take(tx, "bolt"));
  expect(await loadTakenCounts()).toEqual([1, 0, 0]);
});
