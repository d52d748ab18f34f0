/**
 * Tests common mistakes in plain JavaScript: nested transactions, forgotten awaits, and loosely typed jobs.
 * @jest-sandbox because it expects warnings that a process emits only once
 */
import { describe, expect, it, jest } from "@jest/globals";
import { ObjectId } from "mongodb";
import { consumerMixin, jobsMixin } from "#backbone";
import { waitFor } from "#harness/waits";
import { migrateLibraryData } from "../../../mixins/migrations/index.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const add = (_id) => (tx) =>
  tx.collection("counts").updateOne({ _id }, { $inc: { n: 1 } }, { upsert: true });
const fail = () => Promise.reject(new Error("Refused."));
const run = (work) => broker.getLocalService("shop").transaction(null, work);
/**
 * Returns a function that increments a counter twice, once through `inner`. It would conflict with itself unless
 * `inner` joins its transaction.
 */
const addTwice =
  (id, inner = () => run(add(id))) =>
  async (tx) => {
    await tx.collection("counts").findOne({ _id: id });
    await inner();
    await add(id)(tx);
  };
const kinds = [
  { kind: "add", run: async ({ data }) => addTwice(data.id) },
  {
    kind: "async",
    run: fail,
    retryAfter: async (n) => (n < 2 ? 1 : null),
    giveUp: () => add("async"),
  },
  {
    kind: "throttled",
    async run({ data }, { throttle }) {
      void throttle(Number(data.ms));
    },
    retryAfter: () => null,
  },
  {
    kind: "nan",
    run: async (job) => (job.failures ? add("nan") : fail()),
    retryAfter: () => Number.NaN,
  },
];
const shop = {
  name: "shop",
  // The job types are split over two mixins, to test that they are merged.
  mixins: [
    consumerMixin(),
    jobsMixin({ kinds: kinds.slice(0, 1) }),
    { mixins: [jobsMixin({ kinds: kinds.slice(1) })] },
  ],
  actions: { add: { repeatable: true, handler: ({ params }) => run(add(params.id)) } },
  consumes: { "thing.counted": ({ payload }, tx) => addTwice(payload.id)(tx) },
};
const { broker, all, settled, create } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  return { ...ground, broker: await ground.start([shop]) };
});
const count = async (_id) => (await all("shop", "counts", { _id }))[0]?.n ?? 0;
const waitForCount = (id) => waitFor(() => count(id), { message: id });
const schedule = (...jobs) => run((tx) => tx.schedule(...jobs));
async function collectWarnings(work) {
  const warnings = [];
  const spy = jest
    .spyOn(process, "emitWarning")
    .mockImplementation((warning) => warnings.push(warning));
  await work().finally(() => spy.mockRestore());
  return warnings.join("\n");
}

describe("nested transactions", () => {
  it.each([
    ["transaction", (id) => run(addTwice(id))],
    ["handler", (id) => run((tx) => tx.publish("thing.counted", { id }))],
    ["job", (id) => schedule({ kind: "add", data: { id } })],
    ["function that does not await it", (id) => run(() => void run(addTwice(id)))],
  ])("a transaction nested in a %s takes effect once", async (id, begin) => {
    await begin(id);
    await settled();
    expect(await count(id)).toBe(2);
  });

  it.each([
    ["the outer one fails", (id) => run(add(id)).then(fail)],
    [
      "its own error is caught",
      (id) => run((tx) => add(id)(tx).then(fail)).catch(() => {}),
    ],
  ])("nothing is committed if %s", async (id, work) => {
    await expect(run(() => work(id))).rejects.toThrow("Refused.");
    expect(await count(id)).toBe(0);
  });

  it("the error of a nested transaction that has written nothing may be caught", async () => {
    const readAndFail = (tx) => tx.collection("counts").findOne({}).then(fail);
    await run(addTwice("looked", () => run(readAndFail).catch(() => {})));
    expect(await count("looked")).toBe(1);
  });

  it.each([
    ["a commit stands by itself", () => {}, 1],
    ["a failure fails too", fail, 0],
  ])(
    "a nested transaction that starts after its parent has ended: after %s",
    async (id, end, expected) => {
      const ended = Promise.withResolvers();
      const late = [];
      await run(() => {
        late.push(ended.promise.then(() => run(add(id))));
        return end();
      }).then(ended.resolve, ended.resolve);
      await Promise.allSettled(late);
      expect(await count(id)).toBe(expected);
    },
  );

  it("a transaction in a repeatable action that conflicts with its caller throws TRANSACTION_SELF_CONFLICT", async () => {
    const ended = run(
      addTwice("called", () => broker.call("shop.add", { id: "called" })),
    );
    await expect(ended).rejects.toMatchObject({ code: "TRANSACTION_SELF_CONFLICT" });
  });
});

it("a number that is no delay or no key is rejected where it is given", async () => {
  const delays = ["NaN", "Infinity", String(Date.now()), "-1"];
  await schedule(...delays.map((ms) => ({ kind: "throttled", data: { ms } })));
  await settled();
  const { items } = await broker.call("shop.failedJobs.list", { kind: "throttled" });
  expect(items.map(({ error }) => error.code)).toEqual(Array(3).fill("TypeError"));
  await expect(run((tx) => tx.lock(Number.NaN))).rejects.toThrow(/key/);
  await expect(schedule({ kind: "add", key: Number.NaN, data: {} })).rejects.toThrow(
    /key/,
  );
  const consumes = { "thing.counted": { handle() {}, lingerMs: Number.NaN } };
  const pools = (pool) => [
    jobsMixin({ kinds: [], pools: () => [{ concurrency: 1, lanes: { a: 1 }, ...pool }] }),
  ];
  for (const [schema, message] of [
    [{ mixins: [consumerMixin()], consumes }, /lingerMs/],
    [{ mixins: pools({ concurrency: Number.NaN }) }, /concurrency/],
    [{ mixins: pools({ lanes: { a: Number.NaN } }) }, /weight/],
  ])
    expect(() => create().createService({ name: "wrong", ...schema })).toThrow(message);
});

it.each([
  ["document", (tx, n) => tx.collection("counts").insertOne({ deep: [{ n }] })],
  [
    "collected write",
    (tx, n) => tx.collection("counts").later.updateMany({}, { $set: { n } }),
  ],
  ["filter", (tx, n) => tx.collection("counts").deleteMany({ n })],
  ["payload", (tx, n) => tx.publish("thing.counted", { n })],
  ["job", (tx, n) => tx.schedule({ kind: "add", data: { n } })],
])("rejects an unawaited promise in a %s", async (_, use) => {
  const ended = run((tx) => use(tx, tx.collection("counts").countDocuments({})));
  await expect(ended).rejects.toThrow("has a promise as n; remedy: await it.");
});

it("the driver's other collection methods also run in the transaction, with their options", async () => {
  const collation = { locale: "en", strength: 2 };
  const ended = run(async (tx) => {
    const tags = tx.collection("tags");
    await tags.insertMany(["a", "b", "c"].map((tag) => ({ tag })));
    await tags.replaceOne({ tag: "a" }, { tag: "x" });
    await tags.findOneAndReplace({ tag: "x" }, { tag: "y" });
    await tags.findOneAndDelete({ tag: "b" });
    await tags.deleteOne({ tag: "C" }, { collation });
    throw [await tags.distinct("tag"), await tags.aggregate([{ $count: "n" }]).toArray()];
  });
  await expect(ended).rejects.toEqual([["y"], [{ n: 1 }]]);
  expect(await all("shop", "tags")).toEqual([]);
});

describe("loosely typed job options", () => {
  const dueAt = new Date("2200-01-01T10:00:00Z");

  it("a job's `dueAt` may be a string or a number, and its `key` is optional", async () => {
    await schedule(
      { kind: "add", dueAt: dueAt.toISOString() },
      { kind: "add", dueAt: dueAt.getTime() },
      { kind: "add", dueAt, key: new ObjectId() },
    );
    expect(await all("shop", "jobs", { dueAt })).toHaveLength(3);
  });

  it.each([
    [{ kind: "add", dueAt: 60_000 }, "give a Date"],
    [{ kind: "add", dueAt: "3.4.2200" }, "give a Date"],
    [{ kind: "add", dueAt: new Date("soon") }, "give a Date"],
    [{ kind: "add", runAt: dueAt }, "as dueAt"],
    [{ kind: "add", key: { id: 1 } }, "must be a text"],
    [[{ kind: "add" }], "tx.schedule(...jobs)"],
  ])(
    "rejects the invalid job %j, even if schedule is not awaited",
    async (job, remedy) => {
      await expect(run((tx) => void tx.schedule(job))).rejects.toThrow(remedy);
    },
  );

  it("a job that 1.0.0 stored with a string as dueAt still runs", async () => {
    await schedule({ kind: "add", key: "old", dueAt, data: { id: "old" } });
    const db = broker.backbone.database("shop");
    await db
      .collection("jobs")
      .updateOne({ _id: "add/old" }, { $set: { dueAt: "2020-01-01T00:00:00.000Z" } });
    await db
      .collection("inbox")
      .createIndex({ at: 1 }, { expireAfterSeconds: 2_592_000 });
    await migrateLibraryData(db);
    expect(await db.collection("inbox").indexExists("at_1")).toBe(false);
    await schedule({ kind: "add", data: { id: "new" } });
    expect([await waitForCount("old"), await waitForCount("new")]).toEqual([2, 2]);
  });

  it("jobs finish even if `retryAfter` is async or returns NaN", async () => {
    const warnings = await collectWarnings(async () => {
      await schedule({ kind: "async" }, { kind: "nan" }, { kind: "ad" });
      expect([await waitForCount("async"), await waitForCount("nan")]).toEqual([1, 1]);
    });
    expect(warnings).toMatch(/The job ad in.*\n.*job nan has failed/);
  });
});

it("a misspelled handler option and an async `when` condition are rejected", async () => {
  const declare = async (options) =>
    create().createService({
      name: "other",
      mixins: [consumerMixin()],
      consumes: { "a.b": { ...options, handle() {} } },
    });
  await expect(declare({ timeout: 1 })).rejects.toThrow(
    "has timeout, which is no option",
  );
  await expect(declare({ when: async () => false })).rejects.toThrow("wrong when");
});
