/**
 * Tests the state of `ctx.params`, `ctx.meta` and `ctx.locals` when a transaction's function runs a second time. The
 * library must undo the first run's changes, and keep those of other code.
 */
import { setTimeout as sleep, setImmediate as turn } from "node:timers/promises";
import { beforeEach, describe, expect, it, jest } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { ObjectId } from "mongodb";
import { outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";

const { mongoUrl } = testServers();
const deferInTest = deferPerTest();
let program = (_ctx) => {};
const { broker, db } = await setUp(async (defer) => {
  const cluster = { transporter: "Fake", namespace: crypto.randomUUID(), logger: false };
  const schema = {
    name: "shop",
    mixins: [outboxMixin()],
    actions: {
      run: (ctx) => program(ctx),
      warned: (ctx) => program(ctx),
      local: (ctx) => turn().then(() => ctx.params.change(ctx.meta)),
    },
    events: { heard: (ctx) => program(ctx) },
  };
  const service = await isolate(schema, { mongoUrl, broker: cluster });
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
  for (const name of ["bookings", "customers"]) await service.db.createCollection(name);
  return service;
});
const shop = broker.getLocalService("shop");
const run = (params, work, meta = { user: { id: "mara", visits: 0 } }) => {
  program = work;
  return broker.call("shop.run", params, { meta });
};
const book = (tx, amount) => tx.collection("bookings").insertOne({ amount });
const loadBookedAmounts = async () =>
  (await db.collection("bookings").find().toArray()).map(({ amount }) => amount);
const createRows = (length) => Array.from({ length }, () => ({ amount: 7 }));

/** Runs `work` in a transaction whose first run ends in a real write conflict, so that `work` runs twice. */
function runWithConflict(ctx, work) {
  const _id = crypto.randomUUID();
  let runs = 0;
  return shop.transaction(ctx, async (tx) => {
    const isFirst = runs++ === 0;
    const [result] = await Promise.all([
      work(tx, isFirst),
      tx.collection("turns").findOne({ _id }),
    ]);
    if (isFirst) await db.collection("turns").insertOne({ _id });
    await tx.collection("turns").updateOne({ _id }, { $inc: { n: 1 } }, { upsert: true });
    return result;
  });
}
const convert = (row) => (tx) => {
  row.amount *= 100;
  return book(tx, row.amount);
};

/** Ways to call `change` at different moments within a transaction's function. */
const CHANGE_TIMINGS = {
  "at once": (change) => change(),
  "after a read": (change, tx) => tx.collection("turns").findOne({}).then(change),
  "after a timer": (change) => sleep(1).then(change),
  "in a callback": (change) =>
    new Promise((resolve) => setTimeout(() => resolve(change()), 1)),
  "after a remote call": (change, _, ctx) => ctx.call("rates.today", {}).then(change),
};

beforeEach(() => db.collection("bookings").deleteMany({}));

describe("undoing a transaction function's changes to its input before a retry", () => {
  it.each(Object.keys(CHANGE_TIMINGS))(
    "undoes a change that is made %s",
    async (place) => {
      await run({ amount: 7 }, (ctx) =>
        runWithConflict(ctx, (tx) =>
          CHANGE_TIMINGS[place](() => convert(ctx.params)(tx), tx, ctx),
        ),
      );
      expect(await loadBookedAmounts()).toEqual([700]);
    },
  );

  it("undoes a change while another transaction of the same call is running", async () => {
    await run({ amount: 7 }, (ctx) =>
      Promise.all([
        runWithConflict(ctx, convert(ctx.params)),
        shop.transaction(ctx, (tx) => book(tx, 700)),
      ]),
    );
    expect(await loadBookedAmounts()).toEqual([700, 700]);
  });

  it("undoes the changes of all grouped functions when one of them fails, even to a field that all of them changed", async () => {
    const count = await run({ rows: createRows(5), count: 0 }, async (ctx) => {
      const work = (row, index) => async (tx) => {
        if (index === 4) throw new Error("No such account.");
        ctx.params.count++;
        await convert(row)(tx);
      };
      await Promise.allSettled(
        ctx.params.rows.map((row, index) =>
          shop.transaction(ctx, work(row, index), { group: "a" }),
        ),
      );
      return ctx.params.count;
    });
    expect([count, await loadBookedAmounts()]).toEqual([4, [700, 700, 700, 700]]);
  });

  it("undoes a change late in a large import whose earlier transactions changed nothing", async () => {
    await run({ rows: createRows(5_000) }, async (ctx) => {
      for (let left = 6; left > 0; left--) await shop.transaction(ctx, async () => {});
      await runWithConflict(ctx, convert(ctx.params.rows[6]));
    });
    expect(await loadBookedAmounts()).toEqual([700]);
  });

  it("undoes a change to a row that an event listener took out of `ctx.params` before the transaction", async () => {
    program = (ctx) => runWithConflict(ctx, convert(ctx.params.rows.shift()));
    await broker.emit("heard", { rows: createRows(1) });
    expect(await loadBookedAmounts()).toEqual([700]);
  });

  it("undoes the replacement of a class instance with private fields", async () => {
    class Money {
      #cents;
      constructor(cents) {
        this.#cents = cents;
      }
      valueOf() {
        return this.#cents;
      }
    }
    const params = { price: new Money(7), order: { price: new Money(7) }, list: [] };
    await run(params, (ctx) =>
      runWithConflict(ctx, (tx) => {
        params.price = new Money(params.price * 100);
        params.order = { price: new Money(params.order.price * 100) };
        params.list.push(new Money(700));
        return book(tx, [params.price, params.order.price, ...params.list].map(Number));
      }),
    );
    expect(await loadBookedAmounts()).toEqual([[700, 700, 700]]);
  });

  // Uses strict mode to force the second run. After a real conflict, a first run of over 5 s would not be retried.
  it("undoes 200,000 changes at once", async () => {
    const amounts = Array(200_000).fill(7);
    const work = jest.fn(async () => {
      for (const index of amounts.keys()) amounts[index] *= 100;
    });
    const actions = {
      run(ctx) {
        return this.transaction(ctx, work);
      },
    };
    const schema = { name: "shop", mixins: [outboxMixin()], actions };
    const strict = await isolate(schema, { mongoUrl, strict: true });
    deferInTest(() => strict.stop());
    await strict.call("shop.run", { amounts });
    expect(work).toHaveBeenCalledTimes(2);
    expect(new Set(amounts)).toEqual(new Set([700]));
  });

  it("undoes changes to arrays, dates, sets, maps, deleted keys, ctx.params itself and ctx.locals", async () => {
    const params = {
      list: [1, 2],
      at: new Date(0),
      tags: new Set(["a"]),
      byId: new Map([[1, { n: 1 }]]),
      gone: 1,
    };
    const before = structuredClone(params);
    const seen = [];
    await run(params, (ctx) =>
      runWithConflict(ctx, () => {
        seen.push(structuredClone([ctx.params, ctx.locals]));
        params.list.shift();
        params.at.setTime(5);
        params.tags.clear();
        params.byId.get(1).n++;
        delete params.gone;
        ctx.params = { other: true };
        ctx.locals.runs = 1;
      }),
    );
    expect(seen).toEqual([
      [before, {}],
      [before, {}],
    ]);
  });

  it.each(["its own", "another"])(
    "undoes a change in the copy of meta that %s remote call has returned",
    async (whose) => {
      const meta = { user: { visits: 0 } };
      const changed = Promise.withResolvers();
      const work = (ctx) => {
        const call = changed.promise.then(
          () => whose === "another" && ctx.call("rates.today", {}),
        );
        return runWithConflict(ctx, () => {
          ctx.meta.user.visits++;
          changed.resolve();
          return whose === "another" ? call : ctx.call("rates.today", {});
        });
      };
      await run({}, work, meta);
      expect(meta.user.visits).toBe(1);
    },
  );

  it("undoes a change that unfinished async code from the first run makes during the retry", async () => {
    const [again, late] = [Promise.withResolvers(), Promise.withResolvers()];
    await run({ amount: 7 }, (ctx) =>
      runWithConflict(ctx, async (tx, isFirst) => {
        if (isFirst)
          return void again.promise.then(() => {
            ctx.params.amount *= 100;
            late.resolve();
          });
        again.resolve();
        await late.promise;
        await convert(ctx.params)(tx);
      }),
    );
    expect(await loadBookedAmounts()).toEqual([700]);
  });

  it("a change to the input causes one warning that names the field, unless it is the id of an inserted document", async () => {
    using warn = jest.spyOn(process, "emitWarning").mockImplementation(() => {});
    program = async (ctx) => {
      await shop.transaction(ctx, (tx) =>
        tx.collection("bookings").insertOne(ctx.params),
      );
      await shop.transaction(ctx, () => ctx.call("rates.today", { server: "b" }));
      for (const row of ctx.params.lines) await shop.transaction(ctx, convert(row));
      await shop.transaction(ctx, convert(ctx.params.byName.ilka));
    };
    const byName = { ilka: { amount: 7 } };
    await broker.call("shop.warned", { lines: createRows(3), byName });
    expect(warn.mock.calls.map(([text]) => text)).toEqual([
      expect.stringContaining("in shop.warned changes ctx.params.lines[].amount"),
    ]);
  });
});

describe("changes to the input by code outside the transaction", () => {
  it("rows that parallel workers take from the input are not restored and processed twice", async () => {
    await run({ rows: createRows(6) }, (ctx) => {
      const work = async () => {
        while (ctx.params.rows.length > 0)
          await runWithConflict(ctx, convert(ctx.params.rows.shift()));
      };
      return Promise.all([work(), work()]);
    });
    expect(await loadBookedAmounts()).toEqual(Array(6).fill(700));
  });

  it.each(Object.keys(CHANGE_TIMINGS))(
    "outside changes are kept, and cause no error in a transaction function that only reads %s",
    async (place) => {
      const { notes, made } = await run({ notes: [] }, async (ctx) => {
        let [isRunning, made] = [true, 0];
        const read = (tx) =>
          CHANGE_TIMINGS[place](() => ctx.params.notes.length, tx, ctx);
        const result = runWithConflict(ctx, read).finally(() => {
          isRunning = false;
        });
        for (; isRunning; await turn()) ctx.params.notes.push(made++);
        await result;
        return { ...ctx.params, made };
      });
      expect(notes).toHaveLength(made);
    },
  );

  it("outside code may overwrite a meta field that was set by an action called in the transaction", async () => {
    const meta = {};
    const work = (ctx) => {
      const called = Promise.withResolvers();
      const other = called.promise.then(() => ctx.call("rates.today", { server: "b" }));
      return runWithConflict(ctx, async (_, isFirst) => {
        if (isFirst) called.resolve(await ctx.call("rates.today", { server: "a" }));
        await other;
      });
    };
    await run({}, work, meta);
    expect(meta.server).toBe("b");
  });

  it("outside code may replace an id that the transaction function has set with an equal id", async () => {
    const params = { id: "a".repeat(24) };
    const parse = () => Object.assign(params, { id: new ObjectId(params.id) });
    await run(params, (ctx) =>
      Promise.all([runWithConflict(ctx, async () => parse()), parse()]),
    );
    expect(params.id).toEqual(new ObjectId("a".repeat(24)));
  });

  it.each([
    ["ctx.params.total", (params) => params.total++, { total: 2 }],
    ["ctx.params.rows", (params) => params.rows.shift(), { rows: [3] }],
    [
      "ctx.params.log",
      (params) => Object.assign(params, { log: params.log ?? [] }).log.push(1),
      { log: [1, 1] },
    ],
  ])(
    "nothing is committed if the transaction function and outside code both change %s",
    async (field, change, left) => {
      const params = { total: 0, rows: [1, 2, 3] };
      const work = (ctx) => {
        const result = runWithConflict(ctx, (tx) => book(tx, change(params)));
        change(params);
        return result;
      };
      await expect(run(params, work)).rejects.toMatchObject({
        code: "TRANSACTION_INPUT_CHANGED",
        message: expect.stringContaining(`changed ${field};`),
      });
      expect([params, await loadBookedAmounts()]).toMatchObject([left, []]);
    },
  );
});

it("an input with a circular reference, a revoked proxy and getters with side effects is still restored", async () => {
  let reads = 0;
  const params = {
    amount: 7,
    get reads() {
      return reads++;
    },
  };
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const closed = {
    amount: 7,
    draft: proxy,
    get value() {
      throw new Error("No.");
    },
  };
  params.itself = params;
  const work = (tx) => convert(params)(tx).then(() => convert(closed)(tx));
  await run(params, (ctx) => runWithConflict(ctx, work), { closed });
  expect(await loadBookedAmounts()).toEqual([700, 700]);
});

it("an object that was replaced in `ctx.meta` is no longer checked for changes, unless the input still refers to it", async () => {
  let reads = 0;
  const counting = {
    get value() {
      return reads++ < 0;
    },
  };
  await run({}, async (ctx) => {
    const row = { amount: 7 };
    for (const step of [counting, row, {}]) {
      ctx.meta.step = step;
      if (step !== counting && step !== row) ctx.params.row = row;
      await shop.transaction(ctx, async () => {});
    }
    reads = 0;
    await runWithConflict(ctx, convert(row));
  });
  expect([reads, await loadBookedAmounts()]).toEqual([0, [700]]);
});

/** Keeps another transaction of the same call open while `work` runs. */
async function withOpenTransaction(ctx, work) {
  const { promise, resolve } = Promise.withResolvers();
  const other = shop.transaction(ctx, () => promise);
  try {
    return await work();
  } finally {
    resolve();
    await other;
  }
}
const alone = (_, work) => work();

describe("ctx.meta and ctx.locals when a transaction is retried", () => {
  it("the id of a rolled-back insert is removed from `ctx.locals`, even while another transaction is open", async () => {
    const cartId = await run({}, async (ctx) => {
      await withOpenTransaction(ctx, () =>
        runWithConflict(ctx, async (tx) => {
          ctx.locals.cartId ??= (
            await tx
              .collection("bookings")
              .insertOne({ _id: crypto.randomUUID(), amount: 7 })
          ).insertedId;
        }),
      );
      return ctx.locals.cartId;
    });
    expect(await db.collection("bookings").find().toArray()).toEqual([
      { _id: cartId, amount: 7 },
    ]);
  });

  it.each([
    [
      "keep what was added while another transaction is open",
      withOpenTransaction,
      [{ clerk: "Ilka" }, { count: 0, both: 0, token: "new", desk: 1 }],
    ],
    [
      "are put back for a lone transaction",
      alone,
      [{}, { count: 0, both: 0, token: "old" }],
    ],
  ])("meta and locals %s", async (_, wrap, expected) => {
    const change = (meta) => Object.assign(meta, { token: "new", both: meta.both + 1 });
    const work = (ctx) => async () => {
      const found = structuredClone([ctx.params, ctx.locals, ctx.meta]);
      ctx.params.seen = true;
      ctx.locals.clerk ??= "Ilka";
      ctx.meta.desk ??= 1;
      ctx.meta.count++;
      ctx.meta.both++;
      await ctx.call("shop.local", { change });
      return found;
    };
    const meta = { count: 0, both: 0, token: "old" };
    const found = await run(
      {},
      (ctx) => wrap(ctx, () => runWithConflict(ctx, work(ctx))),
      meta,
    );
    expect(found).toEqual([{}, ...expected]);
  });

  it.each([
    ["ctx.call", (ctx, params) => ctx.call("shop.local", params)],
    ["this.actions", (parentCtx, params) => shop.actions.local(params, { parentCtx })],
  ])(
    "a local action may change meta when several concurrent functions call it through %s",
    async (_, call) => {
      const change = ({ trail }) => trail.push(trail.length);
      const line = (ctx, n) =>
        runWithConflict(ctx, (tx) => call(ctx, { change }).then(() => book(tx, n)));
      await run({}, (ctx) => Promise.all([1, 2, 3].map((n) => line(ctx, n))), {
        trail: [],
      });
      expect((await loadBookedAmounts()).sort()).toEqual([1, 2, 3]);
    },
  );
});

describe("large inputs", () => {
  const padding = Array(100_000).fill(0);
  /**
   * Runs `work` in a call with a large input, after three empty transactions. By then the library saves time by not
   * comparing the input at every asynchronous switch.
   */
  const runWithLargeInput = (row, wrap, work) =>
    run({ row, ballast: padding }, async (ctx) => {
      for (let left = 3; left > 0; left--) await shop.transaction(ctx, async () => {});
      return wrap(ctx, () => work(ctx));
    });
  const store = async (ctx, tx, row) => {
    ctx.locals.clerk ??= "Ilka";
    await tx.collection("bookings").insertOne(row);
  };

  it.each([
    [
      "all at once",
      10,
      (ctx, rows) =>
        Promise.all(
          rows.map((row) => shop.transaction(ctx, (tx) => store(ctx, tx, row))),
        ),
    ],
    [
      "in one transaction",
      10,
      (ctx, rows) =>
        shop.transaction(ctx, (tx) =>
          Array.fromAsync(rows, (row) =>
            store(ctx, tx, row).then(() => tx.collection("turns").findOne({})),
          ),
        ),
    ],
    [
      "in turn",
      10 + 20,
      (ctx, rows) =>
        Array.fromAsync(rows, (row) =>
          shop.transaction(ctx, (tx) => store(ctx, tx, row)),
        ),
    ],
  ])(
    "importing 20 rows %s reads the input at most %i times",
    async (_, maxReads, work) => {
      const get = jest.fn();
      const probe = Object.defineProperty({}, "value", { get, enumerable: true });
      const rows = createRows(20);
      await run({ rows, probe, ballast: padding }, (ctx) => work(ctx, rows));
      expect(await loadBookedAmounts()).toHaveLength(20);
      expect(get.mock.calls.length).toBeLessThanOrEqual(maxReads);
    },
  );

  it.each([
    ["alone", alone],
    ["beside another", withOpenTransaction],
  ])(
    "a change to the input late in a long call is applied only once if the transaction function runs %s",
    async (_, wrap) => {
      const row = { amount: 7 };
      await runWithLargeInput(row, wrap, (ctx) =>
        runWithConflict(ctx, async (tx) => {
          Object.assign(row, { id: crypto.randomUUID(), at: new Date() });
          row.notes ??= [];
          row.notes.push("converted");
          await convert(row)(tx);
          if (row.amount > 700) throw new Error("The amount is too large.");
        }),
      );
      expect([row.notes, await loadBookedAmounts()]).toEqual([["converted"], [700]]);
    },
  );

  it("changes to the input late in a long call are applied only once when one of several grouped functions fails", async () => {
    const rows = createRows(5);
    const works = [
      ...rows.map(convert),
      () => Promise.reject(new Error("No such account.")),
    ];
    await runWithLargeInput(rows, alone, (ctx) =>
      Promise.allSettled(
        works.map((work) => shop.transaction(ctx, work, { group: "a" })),
      ),
    );
    expect(await loadBookedAmounts()).toEqual(Array(5).fill(700));
  });

  it("the caller's own change is kept while several transactions are open", async () => {
    const row = { amount: 7 };
    await runWithLargeInput(row, withOpenTransaction, (ctx) => {
      const result = runWithConflict(ctx, convert(row));
      row.status = "begun";
      return result;
    });
    expect([row.status, await loadBookedAmounts()]).toEqual(["begun", [700]]);
  });

  describe("retrying a transaction while another one of the same call is open", () => {
    const customers = (tx) => tx.collection("customers");
    const insert = async (tx, document) =>
      (await customers(tx).insertOne(document)).insertedId;
    const isStored = async (_id) => (await customers(db).countDocuments({ _id })) === 1;
    const upsert = () => [
      { email: crypto.randomUUID() },
      { $set: { n: 1 } },
      { upsert: true },
    ];

    it.each([
      ["that the driver has made", (tx) => insert(tx, {})],
      [
        "of insertMany",
        async (tx) =>
          (await customers(tx).insertMany([{}], { ordered: true })).insertedIds[0],
      ],
      [
        "of an upsert",
        async (tx) => (await customers(tx).updateOne(...upsert())).upsertedId,
      ],
      ["in a document", (tx) => customers(tx).findOneAndUpdate(...upsert())],
    ])("the input does not keep the id of a rolled-back insert %s", async (_, add) => {
      const row = { amount: 7 };
      await runWithLargeInput(row, withOpenTransaction, (ctx) =>
        runWithConflict(ctx, async (tx) => {
          await customers(tx).findOne({});
          row.customer ??= await add(tx);
          const customer = await customers(tx).findOne({
            _id: row.customer._id ?? row.customer,
          });
          await book(tx, customer._id);
        }),
      );
      const ids = await loadBookedAmounts();
      expect([ids, await isStored(ids[0])]).toEqual([
        [row.customer._id ?? row.customer],
        true,
      ]);
    });

    // This test must come before the next ones, because an action warns only once.
    it("warns about the id of a rolled-back insert if it is unclear whether the function or its caller generated it", async () => {
      using warn = jest.spyOn(process, "emitWarning").mockImplementation(() => {});
      const row = {};
      await runWithLargeInput(row, withOpenTransaction, (ctx) =>
        runWithConflict(ctx, async (tx) => {
          row.customerId ??= await insert(tx, { _id: crypto.randomUUID() });
        }),
      );
      expect(warn.mock.calls.flat()).toContainEqual(
        expect.stringContaining(
          "customerId holds the id of a document that was rolled back",
        ),
      );
    });

    it.each([
      ["inserts it again", (tx, { id }) => insert(tx, { _id: id })],
      [
        "finds that somebody else has stored it",
        (tx, { id }, isFirst) => insert(isFirst ? tx : db, { _id: id }),
      ],
      [
        "needs no document in the end",
        (tx, { id }, isFirst) => isFirst && insert(tx, { _id: id }),
      ],
      [
        "needs no upsert in the end",
        (tx, { id }, isFirst) =>
          isFirst &&
          customers(tx).updateOne(
            { email: id },
            { $setOnInsert: { _id: id } },
            { upsert: true },
          ),
      ],
    ])(
      "the input keeps an id that the caller has chosen, if the function %s",
      async (_, store) => {
        const [row, id, seen] = [{}, crypto.randomUUID(), []];
        await runWithLargeInput(row, withOpenTransaction, (ctx) => {
          row.id = id;
          return runWithConflict(ctx, async (tx, isFirst) => {
            seen.push(row.id);
            await store(tx, row, isFirst);
            await book(tx, row.id);
          });
        });
        expect([row.id, await loadBookedAmounts(), seen]).toEqual([id, [id], [id, id]]);
      },
    );
  });

  it("nothing is committed if the caller and the function change the same field", async () => {
    const row = { amount: 7 };
    const result = runWithLargeInput(row, withOpenTransaction, (ctx) =>
      Promise.all([runWithConflict(ctx, convert(row)), row.amount++]),
    );
    await expect(result).rejects.toMatchObject({ code: "TRANSACTION_INPUT_CHANGED" });
    expect([row.amount, await loadBookedAmounts()]).toEqual([701, []]);
  });
});
