/**
 * Tests transactions with random programs that misuse `tx`: missing awaits, parallel branches, caught errors, conflicts
 * and duplicate keys. Several programs run at once. Each must either commit the effects of its steps in call order, or
 * commit nothing and throw a clear error. Set `CARELESS_RUNS` and `CARELESS_SEED` to try more programs.
 * Other random programs are played with `later`, with `await` and with the plain driver, which must all agree.
 */
import { setImmediate as turn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { BSON, MongoClient } from "mongodb";
import { consumerMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { setUp } from "../../support/fixtures/set-up.ts";
import {
  describeError,
  playWrites,
  writeProgram,
} from "../../support/programs/writes.ts";

const RUNS = {
  seed: Number(process.env.CARELESS_SEED ?? 1),
  numRuns: Number(process.env.CARELESS_RUNS ?? 80),
};
const programsByOwner = new Map();
const service = await setUp(async (defer) => {
  const handle = ({ payload }, tx) => programsByOwner.get(payload.owner)(tx);
  const consumes = { "plain.came": handle, "pure.came": { handle, pure: true } };
  const schema = { name: "shop", mixins: [consumerMixin()], consumes };
  const service = await isolate(schema, {
    strict: false,
    mongoUrl: testServers().mongoUrl,
  });
  defer(() => service.stop());
  for (const name of ["rows", "counters"]) await service.db.createCollection(name);
  return service;
});
const { db, inTransaction } = service.broker.backbone.store("shop", {});

const ENTRY_POINTS = {
  action: (owner) => inTransaction(programsByOwner.get(owner)),
  group: (owner) => inTransaction(programsByOwner.get(owner), { group: "one" }),
  handler: (owner) => service.deliver("plain.came", { owner }),
  pure: (owner) => service.deliver("pure.came", { owner }),
};

/**
 * What each step does to MongoDB (`real`) and to the expected state (`model`). Each program has its own rows, and all
 * programs share one counter.
 */
const STEPS = {
  insert: {
    real: ({ rows, _id, owner }) => rows.insertOne({ _id, owner, n: 0 }),
    model(state, _id) {
      state.hasDuplicate ||= _id in state.rows;
      state.rows[_id] = 0;
    },
  },
  update: {
    real: ({ rows, _id }) => rows.updateOne({ _id }, { $inc: { n: 1 } }),
    model: (state, _id) => _id in state.rows && state.rows[_id]++,
  },
  remove: {
    real: ({ rows, _id }) => rows.deleteOne({ _id }),
    model: (state, _id) => delete state.rows[_id],
  },
  count: {
    real: ({ counters }) => counters.updateOne({ _id: "all" }, { $inc: { n: 1 } }),
    model: (state) => state.counted++,
  },
  publish: {
    real: ({ tx, owner }) => tx.publish("thing.made", { owner }),
    model: (state) => state.published++,
  },
  read: {
    real: ({ tx, owner }) => tx.collection("rows").countDocuments({ owner }),
    model: (state) => Object.keys(state.rows).length,
  },
};

const step = fc.record({
  name: fc.constantFrom(...Object.keys(STEPS)),
  key: fc.nat(3),
  isLater: fc.boolean(),
  style: fc.constantFrom("awaited", "awaited", "forgotten", "caught", "slow"),
});
const branch = fc.array(step, { minLength: 1, maxLength: 3 });
const block = fc.record({
  join: fc.constantFrom("all", "all", "allSettled", "forEach"),
  branches: fc.array(branch, { minLength: 1, maxLength: 3 }),
});
const program = fc.record({
  way: fc.constantFrom(...Object.keys(ENTRY_POINTS)),
  blocks: fc.array(block, { minLength: 1, maxLength: 2 }),
});
const emptyState = () => ({ rows: {}, counted: 0, published: 0, steps: 0, misread: 0 });

async function runBranch(tx, owner, state, steps, join) {
  for (const { name, key, isLater, style } of steps) {
    // Branches of a `forEach` get no delay. Nobody awaits them, so the transaction can't detect a delayed branch, whose
    // later use of `tx` could only throw.
    if (style === "slow" && join !== "forEach") await turn();
    const open = (collection) =>
      isLater ? tx.collection(collection).later : tx.collection(collection);
    const _id = `${owner}/${key}`;
    const result = STEPS[name].real({
      tx,
      owner,
      _id,
      rows: open("rows"),
      counters: open("counters"),
    });
    const expected = STEPS[name].model(state, _id);
    state.steps++;
    if (style === "forgotten") continue;
    const value = await (style === "caught" ? result?.catch?.(() => {}) : result);
    if (name === "read" && value !== expected) state.misread++;
  }
}

async function runProgram({ way, blocks }, owner) {
  let last = emptyState();
  const running = [];
  programsByOwner.set(owner, async (tx) => {
    const state = emptyState();
    last = state;
    for (const { join, branches } of blocks) {
      const promises = branches.map((steps) => runBranch(tx, owner, state, steps, join));
      running.push(Promise.allSettled(promises));
      if (join !== "forEach") await Promise[join](promises);
    }
  });
  const error = await ENTRY_POINTS[way](owner).then(
    () => undefined,
    (error) => error,
  );
  await Promise.all(running);
  if (error) {
    expect([
      ...(last.hasDuplicate ? [11_000] : []),
      ...(blocks.some(({ join }) => join === "forEach") ? ["TRANSACTION_ENDED"] : []),
    ]).toContain(error.code ?? error);
    return { ...emptyState(), outcome: error.code };
  }
  const steps = blocks.flatMap(({ branches }) => branches.flat()).length;
  expect([last.steps, last.misread, Boolean(last.hasDuplicate)]).toEqual([
    steps,
    0,
    false,
  ]);
  return { ...last, outcome: "committed" };
}

it("a random program that misuses the transaction API either commits all its writes, or none and throws a clear error", async () => {
  const outcomes = new Set();
  const check = async (programs) => {
    await Promise.all([
      db.collection("rows").deleteMany({}),
      db.collection("outbox").deleteMany({}),
      db.collection("counters").replaceOne({ _id: "all" }, { n: 0 }, { upsert: true }),
    ]);
    const promises = programs.map(runProgram);
    await Promise.allSettled(promises);
    const states = await Promise.all(promises);
    const rows = await db.collection("rows").find().toArray();
    expect({
      rows: Object.fromEntries(rows.map(({ _id, n }) => [_id, n])),
      counted: (await db.collection("counters").findOne()).n,
      published: (await service.published()).map(({ payload }) => payload.owner).sort(),
    }).toEqual({
      rows: Object.assign({}, ...states.map((state) => state.rows)),
      counted: states.reduce((sum, { counted }) => sum + counted, 0),
      published: states.flatMap(({ published }, owner) => Array(published).fill(owner)),
    });
    for (const { outcome } of states) outcomes.add(outcome);
  };
  await fc.assert(
    fc.property(fc.array(program, { minLength: 2, maxLength: 5 }), check),
    RUNS,
  );
  expect(outcomes).toEqual(new Set(["committed", 11_000, "TRANSACTION_ENDED"]));
});

it("a random program stores the same documents, or gets the same error, with later, with await and with the plain driver", async () => {
  await using client = new MongoClient(testServers().mongoUrl, { ignoreUndefined: true });
  const plainDb = client.db(db.databaseName);
  const validator = { $jsonSchema: { properties: { n: { maximum: 100 } } } };
  await db.createCollection("things", { validator });
  await db.collection("things").createIndex({ code: 1 }, { unique: true, sparse: true });
  const withLibrary = (open) => (program) =>
    inTransaction(async (tx) => {
      if (program.publishes) tx.publish("thing.made", {});
      return playWrites(program, open(tx.collection("things")), tx.db, () => tx.session);
    });
  const ways = [
    (program) =>
      client.withSession((session) =>
        session.withTransaction(() =>
          playWrites(program, plainDb.collection("things"), plainDb, () => session, {
            session,
          }),
        ),
      ),
    withLibrary((things) => things),
    withLibrary((things) => things.later),
  ];
  const outcomes = new Set();
  const check = async (program) => {
    const results = [];
    for (const play of ways) {
      await plainDb.collection("things").deleteMany({});
      const outcome = await play(program).catch(describeError);
      const rows = await plainDb
        .collection("things")
        .find({}, { sort: "_id", promoteValues: false })
        .toArray();
      results.push({ outcome, rows: BSON.EJSON.serialize(rows, { relaxed: false }) });
    }
    const [expected] = results;
    expect(results).toEqual([expected, expected, expected]);
    outcomes.add(expected.outcome.code ?? expected.outcome.name ?? "committed");
  };
  await fc.assert(fc.property(writeProgram, check), RUNS);
  expect([...outcomes]).toEqual(
    expect.arrayContaining(["committed", 11_000, 121, "BSONVersionError"]),
  );
});
