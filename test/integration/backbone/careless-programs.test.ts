/**
 * Random programs on `tx`, with missing awaits, parallel branches, caught errors, conflicts and duplicate keys. Several run
 * at once. Each ends with exactly the effects of its steps in the order of their calls, or with none and a clear error.
 * `CARELESS_RUNS` and `CARELESS_SEED` search further.
 */
import { setImmediate as turn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import fc from "fast-check";
import { consumerMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "../../../proof/world/servers.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const works = new Map();
const service = await setUp(async (defer) => {
  const handle = ({ payload }, tx) => works.get(payload.owner)(tx);
  const consumes = { "plain.came": handle, "pure.came": { handle, pure: true } };
  const schema = { name: "shop", mixins: [consumerMixin()], consumes };
  const service = await isolate(schema, { mongoUrl: testServers().mongoUrl });
  defer(() => service.stop());
  for (const name of ["rows", "counters"]) await service.db.createCollection(name);
  return service;
});
const { db, inTransaction } = service.broker.backbone.store("shop", {});

const WAYS = {
  action: (owner) => inTransaction(works.get(owner)),
  group: (owner) => inTransaction(works.get(owner), { group: "one" }),
  handler: (owner) => service.deliver("plain.came", { owner }),
  pure: (owner) => service.deliver("pure.came", { owner }),
};

/** What each step does to MongoDB, and to the model. Rows are the program's own, and the counter is shared. */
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
  way: fc.constantFrom(...Object.keys(WAYS)),
  blocks: fc.array(block, { minLength: 1, maxLength: 2 }),
});
const emptyState = () => ({ rows: {}, counted: 0, published: 0, steps: 0, misread: 0 });

async function runBranch(tx, owner, state, steps, join) {
  for (const { name, key, isLater, style } of steps) {
    // A branch that nobody awaits is invisible while it waits for something else. Its late use of tx can only throw.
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
  works.set(owner, async (tx) => {
    const state = emptyState();
    last = state;
    for (const { join, branches } of blocks) {
      const begun = branches.map((steps) => runBranch(tx, owner, state, steps, join));
      running.push(Promise.allSettled(begun));
      if (join !== "forEach") await Promise[join](begun);
    }
  });
  const error = await WAYS[way](owner).then(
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

it("a careless program has exactly its effects, or none and a clear error", async () => {
  const outcomes = new Set();
  const check = async (programs) => {
    await Promise.all([
      db.collection("rows").deleteMany({}),
      db.collection("outbox").deleteMany({}),
      db.collection("counters").replaceOne({ _id: "all" }, { n: 0 }, { upsert: true }),
    ]);
    const begun = programs.map(runProgram);
    await Promise.allSettled(begun);
    const states = await Promise.all(begun);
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
    fc.asyncProperty(fc.array(program, { minLength: 2, maxLength: 5 }), check),
    {
      seed: Number(process.env.CARELESS_SEED ?? 1),
      numRuns: Number(process.env.CARELESS_RUNS ?? 80),
    },
  );
  expect(outcomes).toEqual(new Set(["committed", 11_000, "TRANSACTION_ENDED"]));
});
