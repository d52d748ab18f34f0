/** Tests that a transaction batches writes whose results nobody reads, and that they behave as if sent immediately. */

import { beforeEach, describe, expect, it } from "@jest/globals";
import { type Document, MongoClient } from "mongodb";
import { consumerMixin, type Tx } from "#backbone";
import { isDuplicateKey } from "#backbone/support";
import { isolate } from "#backbone/testing";
import { withFailCommand } from "#harness/fail-point";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { refreshCatalog } from "../../../mixins/base/mongo/catalog.ts";
import { isInfrastructureFailure } from "../../../mixins/base/util/errors/failure.ts";
import { type Defer, setUp } from "../../support/fixtures/set-up.ts";

interface Thing {
  _id: string;
  n?: number;
  code?: string;
}
const things = (tx: Tx) => tx.collection<Thing>("things");

const TRANSACTIONAL = new Set(["insert", "update", "delete", "bulkWrite", "find"]);
let handle: (tx: Tx) => unknown = () => {};

async function start(defer: Defer) {
  const appName = `collected-${crypto.randomUUID()}`;
  const { mongoUrl } = testServers();
  const client = new MongoClient(mongoUrl, { monitorCommands: true, appName });
  const admin = new MongoClient(mongoUrl);
  defer(() => Promise.all([client.close(), admin.close()]).then(() => {}));
  const commands: string[] = [];
  client.on("commandStarted", ({ commandName, command }) => {
    if (command.autocommit === false && TRANSACTIONAL.has(commandName))
      commands.push(commandName);
  });
  const run = async (_event: unknown, tx: Tx) => handle(tx);
  const consumes = { "plain.came": run, "pure.came": { handle: run, pure: true } };
  const service = await isolate(
    { name: "shop", mixins: [consumerMixin()], consumes },
    { mongoClient: client, strict: false },
  );
  defer(() => service.stop());
  const { maxWireVersion } = await admin.db("admin").command({ hello: 1 });
  const store = service.broker.backbone.store("shop" as string, {});
  const failing = <T>(errorCode: number, work: () => Promise<T>): Promise<T> => {
    const failCommands = ["bulkWrite", "insert"];
    return withFailCommand(
      admin,
      { times: 1 },
      { failCommands, errorCode, appName },
      work,
    );
  };
  const failingCommits = <T>(failure: object, work: () => Promise<T>): Promise<T> => {
    const data = { ...failure, failCommands: ["commitTransaction"], appName };
    return withFailCommand(admin, "alwaysOn", data, work);
  };
  return {
    service,
    store,
    commands,
    failingCommits,
    failing,
    isNew: maxWireVersion >= 25,
  };
}

const { service, store, commands, failingCommits, failing, isNew } = await setUp(start);
const { db } = service;
const stored = () => db.collection<Thing>("things").find().sort({ _id: 1 }).toArray();
const count = (name: string) => db.collection(name).countDocuments();
const job = (key: string, data: Document = {}) => ({ kind: "mail", key, data });

beforeEach(async () => {
  await db.collection("things").createIndex({ code: 1 }, { unique: true, sparse: true });
  for (const name of ["things", "outbox", "jobs", "inbox"])
    await db.collection(name).deleteMany({});
  commands.length = 0;
});

describe("batched writes in a transaction", () => {
  it("sends all writes as one command, or as one command per collection before MongoDB 8", async () => {
    await store.inTransaction(async (tx) => {
      things(tx).later.insertMany([{ _id: "a" }, { _id: "b" }]);
      await tx.schedule(job("1"));
      tx.publish("thing.made", {});
      tx.collection<Thing>("not_made_yet").later.insertOne({ _id: "c" });
    });
    expect(commands).toEqual(
      isNew ? ["bulkWrite"] : ["insert", "update", "insert", "insert"],
    );
    expect(await Promise.all(["things", "jobs", "not_made_yet"].map(count))).toEqual([
      2, 1, 1,
    ]);
    const row = await db.collection("outbox").findOne();
    expect(row?.arrived.t).toBeGreaterThan(0);
  });

  it("keeps the order of the writes, and the values that they had when they were queued", async () => {
    await store.inTransaction(async (tx) => {
      const { later } = things(tx);
      const data = { _id: "", n: 0 };
      for (const _id of ["a", "b", "c"]) {
        later.insertOne(Object.assign(data, { _id, n: data.n + 1 }));
        await tx.schedule(job(_id, data));
      }
      later.updateMany({}, { $inc: { n: 10 } });
      later.deleteOne({ _id: "b" });
      later.updateOne({ _id: "b" }, [{ $set: { n: 0 } }], { upsert: true });
      later.deleteMany({ n: 13 });
      await tx.unschedule(job("c"));
    });
    expect(await stored()).toEqual([
      { _id: "a", n: 11 },
      { _id: "b", n: 0 },
    ]);
    const jobs = await db.collection("jobs").find().sort({ _id: 1 }).toArray();
    expect(jobs.map(({ data }) => data.n)).toEqual([1, 2]);
  });

  it("every kind of read sees the queued writes of its collection, even when reads run concurrently", async () => {
    const direct = service.broker.backbone.database("shop").collection("things");
    const joined = [
      { $lookup: { from: "things", pipeline: [], as: "all" } },
      { $unwind: "$all" },
    ];
    await db.collection("one").insertOne({});
    await store.inTransaction(async (tx) => {
      const { session } = tx;
      const reads = [
        () => things(tx).countDocuments({}),
        async () => (await things(tx).find({}).sort({ _id: 1 }).toArray()).length,
        async () => (await Array.fromAsync(things(tx).find({}))).length,
        async () => (await things(tx).updateMany({}, { $inc: { n: 1 } })).matchedCount,
        async () => (await direct.distinct("_id", {}, { session })).length,
        async () =>
          (await tx.db.collection("one").aggregate(joined, { session }).toArray()).length,
      ];
      for (const [index, read] of reads.entries()) {
        things(tx).later.insertOne({ _id: String(index) });
        expect(await Promise.all([read(), read()])).toEqual([index + 1, index + 1]);
      }
      await tx.schedule(job("1"));
      expect(await tx.db.collection("jobs").findOne({}, { session })).not.toBeNull();
    });
  });

  it("queued writes are not flushed by reads of other collections, or by a loop over a cursor", async () => {
    await db.collection<Thing>("things").insertMany([{ _id: "a" }, { _id: "b" }]);
    await store.inTransaction(async (tx) => {
      for await (const { _id } of things(tx).find({})) {
        things(tx).later.updateOne({ _id }, { $set: { n: 1 } });
        await tx.collection("attempts").findOne({});
      }
    });
    expect(commands).toEqual(["find", "find", "find", "update"]);
  });

  it("queued writes are not flushed by a read of another id, unless a collation makes the ids equal", async () => {
    await db.createCollection("things");
    await db.createCollection("names", { collation: { locale: "en", strength: 1 } });
    await refreshCatalog(db);
    const seen = await store.inTransaction(async (tx) => {
      things(tx).later.insertOne({ _id: "a" });
      const found = [
        await things(tx).findOne({ _id: "b" }),
        await things(tx).findOne({ _id: "a" }),
      ];
      tx.collection("names").later.insertOne({ _id: "Kim" });
      return [...found, await tx.collection("names").findOne({ _id: "kim" })];
    });
    expect(seen).toEqual([null, { _id: "a" }, { _id: "Kim" }]);
    expect(commands).toEqual(["find", "insert", "find", "insert", "find"]);
  });

  it("commits a batch that is too large for one command", async () => {
    const text = "x".repeat(200_000);
    await store.inTransaction(async (tx) => {
      things(tx).later.insertMany(
        Array.from({ length: 1_200 }, (_, n) => ({ _id: `${n}` })),
      );
      for (let n = 0; n < 90; n++) tx.publish("thing.made", { text });
    });
    expect([await count("things"), await count("outbox")]).toEqual([1_200, 90]);
  });

  it("rejects writes after the transaction has ended", async () => {
    const tx = await store.inTransaction(async (tx) => tx);
    expect(() => things(tx).later.insertOne({ _id: "a" })).toThrow("outside of its");
    await expect(tx.schedule(job("1"))).rejects.toThrow("outside of its");
  });
});

describe("failures of batched writes", () => {
  const insertDuplicates = (tx: Tx): void => {
    tx.publish("thing.made", {});
    things(tx).later.insertMany(["a", "b"].map((_id) => ({ _id, code: "same" })));
  };
  const incrementAndPublish = async (tx: Tx): Promise<void> => {
    tx.publish("thing.made", {});
    things(tx).later.updateOne({ _id: "a" }, { $inc: { n: 1 } }, { upsert: true });
  };

  it("a duplicate key aborts the transaction with an error that names the index", async () => {
    const error = await store
      .inTransaction(async (tx) => insertDuplicates(tx))
      .catch((e) => e);
    expect([isDuplicateKey(error), isInfrastructureFailure(error)]).toEqual([
      true,
      false,
    ]);
    expect(error.keyPattern).toEqual({ code: 1 });
    expect([await count("things"), await count("outbox")]).toEqual([0, 0]);
  });

  it.each([
    ["swallows", () => null],
    ["replaces", () => Promise.reject(new Error("The name is taken."))],
  ])(
    "a duplicate key aborts the transaction even if the operation that flushed the batch %s the error",
    async (_, react) => {
      const transaction = store.inTransaction(async (tx) => {
        insertDuplicates(tx);
        await things(tx).insertOne({ _id: "c" }).catch(react);
      });
      await expect(transaction).rejects.toMatchObject({ code: 11_000 });
      expect(await count("things")).toBe(0);
    },
  );

  it("commits nothing if the driver rejects a write before it reaches MongoDB", async () => {
    const transaction = store.inTransaction(async (tx) => {
      await things(tx).insertOne({ _id: "a" });
      tx.publish("thing.made", {});
      things(tx).later.updateOne({ _id: "a" }, { n: 1 });
      await things(tx)
        .findOne({})
        .catch(() => null);
    });
    await expect(transaction).rejects.toThrow("atomic");
    expect([await count("things"), await count("outbox")]).toEqual([0, 0]);
  });

  it("retries the transaction after a write conflict", async () => {
    await Promise.all(
      Array.from({ length: 6 }, () => store.inTransaction(incrementAndPublish)),
    );
    expect([await stored(), await count("outbox")]).toEqual([[{ _id: "a", n: 6 }], 6]);
  });

  it("retries after the primary steps down, and treats a full disk as an outage", async () => {
    await failing(10_107, () => store.inTransaction(incrementAndPublish));
    const error = await failing(14_031, () =>
      store.inTransaction(incrementAndPublish).catch((e) => e),
    );
    expect([error.code, isInfrastructureFailure(error)]).toEqual([14_031, true]);
    expect([await stored(), await count("outbox")]).toEqual([[{ _id: "a", n: 1 }], 1]);
  });
});

describe("concurrent transactions with only batched writes", () => {
  const make = (thing: Thing) =>
    store.inTransaction(async (tx) => {
      things(tx).later.insertOne(thing);
      return tx.publish("thing.made", thing);
    });
  const twentyThings = Array.from({ length: 20 }, (_, n) => ({
    _id: `${n}`,
    code: `${n}`,
  }));
  const published = async () =>
    (await service.published()).map(({ payload }) => payload._id).sort();

  it("concurrent transactions are combined into shared MongoDB commands", async () => {
    await Promise.all(twentyThings.map(make));
    expect(commands.length).toBeLessThan(20);
    expect(await published()).toEqual(twentyThings.map(({ _id }) => _id).sort());
  });

  it("concurrent transactions are combined even if all of them update the same counter", async () => {
    const countUp = async (tx) =>
      things(tx).later.updateOne({ _id: "all" }, { $inc: { n: 1 } }, { upsert: true });
    await Promise.all(twentyThings.map(() => store.inTransaction(countUp)));
    expect(await stored()).toEqual([{ _id: "all", n: 20 }]);
    expect(commands.length).toBeLessThan(10);
  });

  it("a duplicate key fails only the transaction that caused it", async () => {
    await make({ _id: "first", code: "7" });
    const results = await Promise.allSettled(twentyThings.map(make));
    expect(
      results.flatMap((result, n) => (result.status === "rejected" ? [n] : [])),
    ).toEqual([7]);
    expect(results[7]).toMatchObject({ reason: { code: 11_000 } });
    expect(await published()).toEqual((await stored()).map(({ _id }) => _id));
    expect(await count("things")).toBe(20);
  });

  it("a transaction with a write conflict does not delay the others", async () => {
    await using session = db.client.startSession();
    session.startTransaction();
    await db.collection<Thing>("things").insertOne({ _id: "7" }, { session });
    const pendingInserts = twentyThings.map(make);
    await Promise.all(pendingInserts.toSpliced(7, 1));
    await session.abortTransaction();
    await pendingInserts[7];
    expect(await count("things")).toBe(20);
  });

  it("a transaction does not wait with those that need a blocked document", async () => {
    await db.collection<Thing>("things").insertOne({ _id: "held", n: 0 });
    await using session = db.client.startSession();
    session.startTransaction();
    await db.collection<Thing>("things").deleteOne({ _id: "held" }, { session });
    const sent: string[] = [];
    const record = ({ command }) => sent.push(JSON.stringify(command));
    const countUp = (_id, code) =>
      store.inTransaction(async (tx) =>
        things(tx).later.updateOne(
          { _id },
          { $inc: { n: 1 }, $set: { code } },
          { upsert: true },
        ),
      );
    db.client.on("commandStarted", record);
    const first = countUp("held", "first call");
    await waitFor(() => sent.some((command) => command.includes("first call")), {
      message: "the first commit",
    });
    const second = countUp("held", "second call");
    await countUp("free", "third call");
    db.client.off("commandStarted", record);
    await session.abortTransaction();
    await Promise.all([first, second]);
    expect(sent.find((command) => command.includes("third call"))).not.toContain(
      "second call",
    );
    expect((await stored()).map(({ n }) => n)).toEqual([1, 2]);
  });

  it("the writes are not sent again after a commit with an unknown result", async () => {
    const unknown = { writeConcernError: { code: 100, errmsg: "Not enough nodes" } };
    const results = await failingCommits(unknown, () =>
      Promise.allSettled(
        twentyThings.map(() =>
          store.inTransaction(async (tx) => tx.publish("thing.made", {})),
        ),
      ),
    );
    expect(
      results.map((result) => result.status === "rejected" && result.reason.code),
    ).toEqual(twentyThings.map(() => "COMMIT_UNKNOWN"));
    expect(await count("outbox")).toBe(20);
  });

  it("a transaction that has used its session directly is rolled back as a whole when a write fails", async () => {
    await make({ _id: "first" });
    const own = db.client.db(db.databaseName).collection<Thing>("things");
    const transaction = store.inTransaction(async (tx) => {
      await own.insertOne({ _id: "a" }, { session: tx.session });
      things(tx).later.insertOne({ _id: "first" });
    });
    await expect(transaction).rejects.toMatchObject({ code: 11_000 });
    expect(await stored()).toEqual([{ _id: "first" }]);
  });
});

/** Runs `work` as an event handler, and returns the result of its last run. */
async function inHandler(work, node = service) {
  const results = [];
  handle = async (tx) => results.push(await work(tx));
  await node.deliver("plain.came", {});
  return results.at(-1);
}

describe("a handler's awaited inserts", () => {
  it("consecutive inserts share a command, and store each document as it was at the call", async () => {
    const [firstDoc, secondDoc] = [{ n: 1 }, { n: 2 }];
    const results = await inHandler(async (tx) => {
      const first = await things(tx).insertOne(firstDoc);
      firstDoc.n = 7;
      return [first, await things(tx).insertMany([secondDoc])];
    });
    // The other insert is that of the inbox entry.
    expect(commands).toEqual(["insert", "insert"]);
    expect(await stored()).toEqual([{ _id: firstDoc._id, n: 1 }, secondDoc]);
    expect(results).toEqual([
      { acknowledged: true, insertedId: firstDoc._id },
      { acknowledged: true, insertedCount: 1, insertedIds: { 0: secondDoc._id } },
    ]);
  });

  it("an insert is sent immediately if its document contains a value that can't be copied", async () => {
    const bytes = Buffer.from("a");
    await inHandler(async (tx) => {
      await things(tx).insertOne({ bytes });
      bytes.write("b");
    });
    expect(String((await stored())[0].bytes)).toBe("a");
  });

  it.each([
    ["returns", () => {}],
    ["reads", (tx) => things(tx).findOne({})],
    ["throws", () => Promise.reject(new Error("Something else."))],
  ])(
    "a duplicate key is thrown at the insert's await, even if the function then %s",
    async (_, next) => {
      await db.collection("things").insertOne({ _id: "a" });
      const transaction = inHandler(async (tx) => {
        await things(tx)
          .insertOne({ _id: "a" })
          .catch(() => Promise.reject(new Error("It is taken.")));
        await next(tx);
      });
      await expect(transaction).rejects.toThrow("It is taken.");
    },
  );

  it("nothing is committed if an unawaited promise chain continues after an insert", async () => {
    const transaction = inHandler(async (tx) => {
      void things(tx)
        .insertOne({ _id: "a" })
        .then(() => new Promise(() => {}));
    });
    await expect(transaction).rejects.toMatchObject({ code: "TRANSACTION_ENDED" });
    expect(await count("things")).toBe(0);
  });

  it("a read that uses `tx.session` directly sees earlier inserts, at the cost of one rerun per service", async () => {
    let runs = 0;
    const insertAndCount = async (tx) => {
      runs++;
      await things(tx).insertOne({});
      const plain = tx.db.client.db(tx.db.databaseName).collection("things");
      return plain.countDocuments({}, { session: tx.session });
    };
    const counts = [
      await inHandler(insertAndCount, secondNode.service),
      await inHandler(insertAndCount, secondNode.service),
    ];
    expect([counts, runs]).toEqual([[1, 2], 3]);
    secondNode.commands.length = 0;
  });
});

const secondNode = await setUp(start);

(isNew ? it : it.skip)(
  "falls back to single commands if the server rejects bulkWrite as unknown",
  async () => {
    const write = async (tx: Tx): Promise<void> => {
      tx.publish("thing.made", {});
      await tx.schedule(job("1"));
    };
    await secondNode.failing(59, () => secondNode.store.inTransaction(write));
    expect(secondNode.commands).toEqual(["bulkWrite", "insert", "update"]);
    expect(await secondNode.service.published()).toHaveLength(1);
  },
);

describe("inbox entries that detect duplicate events", () => {
  const eventId = "0198c0de-0000-7000-8000-000000000001";
  const deliver = (eventType: string) => service.deliver(eventType, {}, { eventId });

  it("the entry is written before the handler runs, so the handler never runs for a duplicate", async () => {
    let runs = 0;
    handle = () => runs++;
    expect([await deliver("plain.came"), await deliver("plain.came"), runs]).toEqual([
      "handled",
      "duplicate",
      1,
    ]);
  });

  it("the writes of a handler declared as pure are sent together with its inbox entry, and a duplicate event has no effect", async () => {
    let hooks = 0;
    handle = (tx) => {
      things(tx).later.updateOne({ _id: "a" }, { $inc: { n: 1 } }, { upsert: true });
      tx.publish("thing.made", {});
      tx.afterCommit(() => hooks++);
    };
    expect(await deliver("pure.came")).toBe("handled");
    expect(commands).toEqual(isNew ? ["bulkWrite"] : ["insert", "update", "insert"]);
    expect(await deliver("pure.came")).toBe("duplicate");
    expect([await stored(), await count("outbox"), hooks]).toEqual([
      [{ _id: "a", n: 1 }],
      1,
      1,
    ]);
  });

  it.each<[string, typeof handle]>([
    ["its own duplicate key", (tx) => things(tx).insertOne({ _id: "a" })],
    [
      "what it finds",
      async (tx) => {
        if (await things(tx).findOne({})) throw new Error("It is there already.");
        things(tx).later.insertOne({ _id: "a" });
      },
    ],
  ])(
    "a duplicate event is recognised even if a handler declared as pure fails on %s",
    async (_, handler) => {
      handle = handler;
      expect([await deliver("pure.came"), await deliver("pure.came")]).toEqual([
        "handled",
        "duplicate",
      ]);
    },
  );

  it("any MongoDB error while writing the inbox entry counts as an outage", async () => {
    handle = () => {};
    const error = await failing(2, () => deliver("plain.came").catch((e) => e));
    expect([error.name, isInfrastructureFailure(error)]).toEqual([
      "BookkeepingError",
      true,
    ]);
  });

  it("no inbox entry is written if a handler declared as pure fails for a new event", async () => {
    handle = (tx) => things(tx).later.insertMany([{ _id: "a" }, { _id: "a" }]);
    await expect(deliver("pure.came")).rejects.toMatchObject({ code: 11_000 });
    expect(await count("inbox")).toBe(0);
  });
});
