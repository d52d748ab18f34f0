/**
 * Tests a transaction's second run after a real write conflict. It either stores the right data, or fails because the
 * call's input has changed.
 * @jest-sandbox because it expects warnings that a process emits only once
 */
import { Readable } from "node:stream";
import { setTimeout as sleep, setImmediate as turn } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, jest } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { setUp } from "../../support/fixtures/set-up.ts";

let program = (_ctx) => {};
const { broker, db } = await setUp(async (defer) => {
  const cluster = { transporter: "Fake", namespace: crypto.randomUUID(), logger: false };
  const schema = {
    name: "shop",
    mixins: [outboxMixin()],
    actions: {
      ...Object.fromEntries(
        ["run", "warned", "quiet", "large"].map((name) => [name, (ctx) => program(ctx)]),
      ),
      local: (ctx) => turn().then(() => ctx.params.change(ctx.meta)),
    },
    events: { heard: (ctx) => program(ctx) },
  };
  const service = await isolate(schema, {
    mongoUrl: testServers().mongoUrl,
    broker: cluster,
    strict: false,
  });
  defer(() => service.stop());
  const other = new ServiceBroker({
    ...cluster,
    nodeID: "other",
    skipProcessEventRegistration: true,
  });
  const today = (ctx) => void Object.assign(ctx.meta, ctx.params);
  other.createService({ name: "rates", actions: { today } });
  await other.start();
  defer(() => other.stop());
  await service.broker.waitForServices("rates", 0, 20);
  for (const name of ["bookings", "turns"]) await service.db.createCollection(name);
  return service;
});
const shop = broker.getLocalService("shop");
const run = (
  params,
  work,
  meta = { user: { id: "mara", visits: 0 } },
  action = "run",
) => {
  program = work;
  return broker.call(`shop.${action}`, params, { meta });
};
const bookings = (source) => source.collection("bookings");
const book = (tx, amount) => bookings(tx).insertOne({ amount });
const loadAmounts = async () =>
  (await bookings(db).find().toArray()).map(({ amount }) => amount);
const createRows = (length) => Array.from({ length }, () => ({ amount: 7 }));
const convert = (row) => (tx) => {
  row.amount *= 100;
  return book(tx, row.amount);
};

/** Runs `work` in a transaction whose first run ends in a real write conflict. */
function runWithConflict(ctx, work, options) {
  const _id = crypto.randomUUID();
  let runs = 0;
  const transaction = async (tx) => {
    const isFirst = runs++ === 0;
    const result = await work(tx, isFirst);
    await tx.collection("turns").findOne({ _id });
    if (isFirst) await db.collection("turns").insertOne({ _id });
    await tx.collection("turns").updateOne({ _id }, { $inc: { n: 1 } }, { upsert: true });
    return result;
  };
  return shop.transaction(ctx, transaction, options);
}

/** Keeps another transaction of the same call open while `work` runs. */
async function withOpenTransaction(ctx, work) {
  const { promise, resolve } = Promise.withResolvers();
  const other = shop.transaction(ctx, () => promise);
  return work().finally(() => resolve() ?? other);
}

async function expectRefusal(result, change) {
  await expect(result).rejects.toMatchObject({
    code: "TRANSACTION_INPUT_CHANGED",
    message: expect.stringContaining(`but ${change} has changed`),
  });
  expect(await loadAmounts()).toEqual([]);
}

const warnings = [];
beforeEach(async () => {
  warnings.length = 0;
  jest.spyOn(process, "emitWarning").mockImplementation((...args) => warnings.push(args));
  await bookings(db).deleteMany({});
});
afterEach(() => jest.restoreAllMocks());

describe("a function that has changed its input does not run again", () => {
  class Money {
    amount = 7;
  }
  class Sealed {
    #cents = 7;
    valueOf = this.#cents;
  }

  it.each([
    ["a parameter", "params.amount", ({ params }) => (params.amount *= 100)],
    ["a deleted parameter", "params.amount", ({ params }) => delete params.amount],
    ["a new nested field", "params.row", ({ params }) => (params.row.note = "a")],
    [
      "an instance in an instance",
      "params.order",
      ({ params }) => (params.order.price.amount *= 100),
    ],
    [
      "a replaced instance",
      "params.sealed",
      ({ params }) => (params.sealed = new Sealed()),
    ],
    ["an array", "params.list", ({ params }) => params.list.shift()],
    ["a date", "params.at", ({ params }) => params.at.setTime(5)],
    ["a set", "params.tags", ({ params }) => params.tags.clear()],
    ["a map's value", "params.byId", ({ params }) => params.byId.get(1).n++],
    ["all parameters", "params.amount", (ctx) => (ctx.params = {})],
    ["a field of meta", "meta.user", ({ meta }) => meta.user.visits++],
    ["a field of locals", "locals.cart", ({ locals }) => locals.cart.items.push(1)],
  ])("after a change of %s", async (_, field, change) => {
    const params = {
      amount: 7,
      row: {},
      order: Object.assign(new Money(), { price: new Money() }),
      sealed: new Sealed(),
      list: [1, 2],
      at: new Date(0),
      tags: new Set(["a"]),
      byId: new Map([[1, { n: 1 }]]),
    };
    const result = run(params, (ctx) => {
      ctx.locals.cart = { items: [] };
      return runWithConflict(ctx, (tx) =>
        sleep(1).then(() => book(tx, change(ctx) && 1)),
      );
    });
    await expectRefusal(result, `ctx.${field}`);
  });

  it("after a change in the copy of meta that a remote call has returned", () =>
    expectRefusal(
      run({}, (ctx) =>
        runWithConflict(ctx, async (tx) => {
          await ctx.call("rates.today", {});
          await book(tx, ++ctx.meta.user.visits);
        }),
      ),
      "ctx.meta.user",
    ));

  it("after a change to a row that a loop has taken out of the parameters", () =>
    expectRefusal(
      run({ rows: createRows(2) }, async (ctx) => {
        await shop.transaction(ctx, async () => {});
        await runWithConflict(ctx, convert(ctx.params.rows.shift()));
      }),
      "ctx.params",
    ));

  it("after a change late in a large import", () =>
    expectRefusal(
      run({ rows: createRows(20_000) }, async (ctx) => {
        for (let left = 10; left > 0; left--) await shop.transaction(ctx, async () => {});
        await runWithConflict(ctx, convert(ctx.params.rows[6]));
      }),
      "ctx.params.rows",
    ));

  it("after a change in an event listener", async () => {
    const outcome = Promise.withResolvers();
    program = (ctx) => outcome.resolve(runWithConflict(ctx, convert(ctx.params)));
    await broker.emit("heard", { amount: 7 });
    await expectRefusal(outcome.promise, "ctx.params.amount");
  });

  it("after it has added a field while another transaction of the call was open", () =>
    expectRefusal(
      run({}, (ctx) =>
        withOpenTransaction(ctx, () =>
          runWithConflict(ctx, async (tx) => {
            ctx.locals.id ??= (await book(tx, 7)).insertedId;
          }),
        ),
      ),
      "ctx.locals.id",
    ));

  it("after it has begun to read the call's stream", () =>
    expectRefusal(
      run(Readable.from(createRows(10)), (ctx) =>
        runWithConflict(ctx, async (tx) => {
          await bookings(tx).findOne({});
          for await (const row of ctx.params) await book(tx, row.amount);
        }),
      ),
      "ctx.params",
    ));

  it.each([
    ["inserts", (tx) => book(tx, 7), undefined],
    [
      "later inserts in a group",
      (tx) => bookings(tx).later.insertOne({}),
      { group: "a" },
    ],
    [
      "upserts",
      (tx) => bookings(tx).updateOne({}, { $inc: { amount: 7 } }, { upsert: true }),
      undefined,
    ],
  ])("after %s from an iterator that it has used up", (_, write, options) => {
    const rows = createRows(3).values();
    const work = async (tx) => {
      for (const _row of rows) await write(tx);
    };
    return expectRefusal(
      runWithConflict(null, work, options),
      "the source of its writes, such as an iterator,",
    );
  });
});

describe("a function runs again, and stores its data once", () => {
  it("if it inserts its parameters after adding a field", async () => {
    const seen = [];
    await run({ amount: 7 }, (ctx) =>
      runWithConflict(ctx, (tx) => {
        seen.push({ ...ctx.params });
        ctx.params.createdAt = new Date();
        return bookings(tx).insertOne(ctx.params);
      }),
    );
    expect([seen, await loadAmounts()]).toEqual([[{ amount: 7 }, { amount: 7 }], [7]]);
  });

  it.each([
    ["insertMany", (tx, rows) => bookings(tx).insertMany(rows)],
    ["later", (tx, rows) => bookings(tx).later.insertMany(rows)],
    [
      "bulkWrite",
      (tx, rows) =>
        bookings(tx).bulkWrite(rows.map((document) => ({ insertOne: { document } }))),
    ],
  ])(
    "if %s has generated ids deep in the input, even next to another transaction",
    async (_, insert) => {
      const rows = [{ amount: 7 }, { _id: undefined, amount: 8 }];
      const work = (tx) =>
        insert(
          tx,
          rows.filter(({ _id }) => !_id),
        );
      await run({ order: { rows } }, (ctx) =>
        withOpenTransaction(ctx, () => runWithConflict(ctx, work)),
      );
      expect(await bookings(db).find().toArray()).toEqual(rows);
    },
  );

  it("if it remembers an inserted id in ctx.locals, which then names the stored document", async () => {
    const id = await run({}, async (ctx) => {
      await runWithConflict(ctx, async (tx) => {
        ctx.locals.id ??= (await book(tx, 7)).insertedId;
      });
      return ctx.locals.id;
    });
    expect(await bookings(db).distinct("_id")).toEqual([id]);
  });

  it.each([
    [
      "a remote action",
      (ctx) => ctx.call("rates.today", { server: Math.random(), at: 1 }),
    ],
    [
      "a local action",
      (ctx) => ctx.call("shop.local", { change: ({ trail }) => trail.push(1) }),
    ],
    ["the gateway's field", async (ctx) => (ctx.meta.$statusCode += 1)],
  ])("if meta has changed through %s", async (_, change) => {
    const meta = { trail: [], server: 0, since: new Date(), $statusCode: 200 };
    const line = (ctx) =>
      runWithConflict(ctx, (tx) => change(ctx).then(() => book(tx, 7)));
    await run({}, (ctx) => Promise.all([line(ctx), line(ctx)]), meta);
    expect(await loadAmounts()).toEqual([7, 7]);
  });

  it("if a cache in ctx.locals has changed", async () => {
    await run({}, (ctx) => {
      ctx.locals.cache = new Map();
      return runWithConflict(ctx, (tx) =>
        book(tx, ctx.locals.cache.set(Math.random(), 1) && 7),
      );
    });
    expect(await loadAmounts()).toEqual([7]);
  });

  it("if the input was changed between its transactions", async () => {
    await run({ rows: createRows(300) }, async (ctx) => {
      while (ctx.params.rows.length > 0) {
        const chunk = ctx.params.rows.splice(0, 100);
        for (const row of chunk) row.amount *= 100;
        await runWithConflict(ctx, (tx) => bookings(tx).insertMany(chunk));
      }
    });
    expect(await loadAmounts()).toEqual(Array(300).fill(700));
  });

  it("if each row of a stream has its own transaction", async () => {
    await run(Readable.from(createRows(3)), async (ctx) => {
      for await (const row of ctx.params)
        await runWithConflict(ctx, (tx) => book(tx, row.amount));
    });
    expect(await loadAmounts()).toEqual([7, 7, 7]);
  });

  it.each([
    ["the transaction", (tx) => bookings(tx).findOne({})],
    [
      "the service's database",
      () => bookings(broker.backbone.database("shop")).findOne({}),
    ],
    ["an action", () => broker.call("rates.today", {})],
  ])("if it writes less because of what it has read through %s", async (_, read) => {
    await runWithConflict(null, async (tx, isFirst) => {
      await read(tx);
      for (const amount of isFirst ? [1, 2, 3] : [7]) await book(tx, amount);
    });
    expect(await loadAmounts()).toEqual([7]);
  });

  it("if the input is circular or deeply nested, or has a broker, a revoked proxy and a getter that throws", async () => {
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    const params = {
      proxy,
      broker,
      deep: Array.from({ length: 20_000 }).reduce((inner) => ({ inner }), {}),
      closed: {
        get value() {
          throw new Error("No.");
        },
      },
    };
    params.itself = params;
    await run(params, (ctx) => runWithConflict(ctx, (tx) => book(tx, 7)));
    expect(await loadAmounts()).toEqual([7]);
  });
});

describe("a transaction without a conflict", () => {
  it("commits, and warns once if a second run would have failed", async () => {
    const work = async (ctx) => {
      for (const row of ctx.params.rows) await shop.transaction(ctx, convert(row));
    };
    await run({ rows: createRows(3) }, work, {}, "warned");
    expect(await loadAmounts()).toEqual([700, 700, 700]);
    expect(warnings).toEqual([
      [
        expect.stringContaining(
          "ctx.params.rows has changed during a transaction of shop.warned",
        ),
        { code: "BACKBONE_INPUT_CHANGED" },
      ],
    ]);
  });

  it("does not warn of a generated id, a new field, merged meta, or a change with retry: false", async () => {
    const work = async (ctx) => {
      await shop.transaction(ctx, async (tx) => {
        ctx.locals.clerk ??= await ctx.call("rates.today", { server: "b" });
        await bookings(tx).insertOne(ctx.params.row);
      });
      await shop.transaction(ctx, convert(ctx.params.row), { retry: false });
    };
    await run({ row: { amount: 7 } }, work, { server: "a" }, "quiet");
    expect([await loadAmounts(), warnings]).toEqual([[7, 700], []]);
  });

  it("reads a large input a few times, however many transactions the call has", async () => {
    const get = jest.fn();
    const probe = Object.defineProperty({}, "value", { get, enumerable: true });
    const work = async (ctx) => {
      for (let left = 100; left > 0; left--) await shop.transaction(ctx, async () => {});
    };
    await run({ probe, ballast: Array(100_000).fill(0) }, work, {}, "large");
    expect(get.mock.calls.length).toBeLessThanOrEqual(6);
  });
});
