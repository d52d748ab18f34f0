/** Tests what a developer with Moleculer's habits gets from handlers and jobs: their context, their errors, and the actions that they call. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { Errors } from "moleculer";
import DbService from "moleculer-db";
import {
  backbone,
  consumerMixin,
  idempotencyMixin,
  jobsMixin,
  outboxMixin,
} from "#backbone";
import { OutboxAdapter } from "#backbone/db";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const defer = deferPerTest();

const orders = () => ({
  name: "orders",
  mixins: [outboxMixin()],
  actions: {
    place(ctx) {
      return this.transaction(ctx, async (tx) => {
        for (const sku of ctx.params.skus ?? ["A-1"]) tx.publish("order.placed", { sku });
      });
    },
  },
});

/** Starts the services on one broker, with middlewares next to the library's. */
async function start(
  services,
  options = {},
  { middlewares = [], ...brokerOptions } = {},
) {
  const ground = await libraryGround(defer);
  const broker = ground.create(options, brokerOptions);
  for (const middleware of middlewares) broker.middlewares.add(middleware);
  for (const service of services) broker.createService(service);
  await broker.start();
  return { ...ground, broker };
}

describe("the context of handlers and jobs", () => {
  it("continues the request in every kind of call, from a handler to its job and to onDeadLetter", async () => {
    const seen = {};
    const describeCall = ({ requestID, meta, headers }) => [
      requestID,
      meta.tenant,
      meta.token,
      headers,
    ];
    const look = (ctx) => {
      seen[ctx.params.from] = describeCall(ctx);
      ctx.meta.shelf = 4;
    };
    const ownMeta = {};
    async function lookAround(place, { ctx, call }) {
      seen[place] = describeCall(ctx);
      await ctx.call("stock.look", { from: `${place} ctx.call` });
      await call("stock.look", { from: `${place} call` });
      await this.broker.call("stock.look", { from: `${place} broker` });
    }
    const label = {
      kind: "label",
      async run(_, tools) {
        await lookAround.call(this, `job of ${this.name}`, tools);
        await this.transaction(null, async (tx) =>
          tx.publish("label.printed", tools.ctx.params),
        );
      },
    };
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin(), jobsMixin({ kinds: [label] })],
      consumes: {
        async "order.placed"(_, tx, tools) {
          await this.broker.call("stock.look", { from: "own meta" }, { meta: ownMeta });
          await lookAround.call(this, "handler", tools);
          await tx.schedule({ kind: "label", data: tools.ctx.params });
        },
        "label.printed": {
          handle: () => Promise.reject(new Error("No paper.")),
          isFinal: () => true,
          onDeadLetter(_, __, tools) {
            return lookAround.call(this, `dead ${tools.ctx.params.sku}`, tools);
          },
        },
      },
    };
    const { broker, settled } = await start(
      [orders(), shipping, { name: "stock", actions: { look } }],
      { metaKeys: ["tenant"], headerKeys: ["x-region"] },
    );
    const meta = { tenant: "elm", token: "secret" };
    const headers = { "x-region": "north", cookie: "secret" };
    await broker.call("orders.place", {}, { requestID: "r-1", meta, headers });
    await settled();
    const places = ["handler", "job of shipping", "dead A-1"].flatMap((place) =>
      ["", " ctx.call", " call", " broker"].map((way) => place + way),
    );
    const request = ["r-1", "elm", undefined, { "x-region": "north" }];
    expect(seen).toEqual(
      Object.fromEntries([...places, "own meta"].map((place) => [place, request])),
    );
    expect(ownMeta).toEqual({ shelf: 4 });
    await expect(
      broker.call("orders.place", {}, { headers: { "x-region": {} } }),
    ).rejects.toThrow(/ctx.headers.x-region/);
  });

  it("a job's events name the event that led to the job, and an action that joins the work for several tenants names none of them", async () => {
    const label = {
      kind: "label",
      run(_, { ctx }) {
        return this.transaction(ctx, async (tx) => tx.publish("label.printed", {}));
      },
    };
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin(), jobsMixin({ kinds: [label] })],
      actions: {
        ship(ctx) {
          return this.transaction(ctx, async (tx) => tx.publish("order.shipped", {}));
        },
      },
      consumes: {
        "order.placed": {
          lingerMs: 10_000,
          async handleAll(arrivals) {
            for (const { tx } of arrivals) {
              await this.actions.ship();
              await tx.schedule({ kind: "label", data: {} });
            }
          },
        },
      },
    };
    const { mongoUrl } = testServers();
    const app = await isolate([orders(), shipping], { mongoUrl, metaKeys: ["tenant"] });
    defer(() => app.stop());
    for (const tenant of ["elm", "oak"])
      await app.call("orders.place", {}, { meta: { tenant } });
    await app.settled();
    // This is how jobs with `endTogether` store their results.
    const ship = () => app.broker.getLocalService("shipping").actions.ship();
    await Promise.all(
      ["elm", "oak"].map((tenant) =>
        app.broker.backbone
          .store("shipping", { context: { tenant } })
          .inSharedTransaction(tenant, ship, { group: "end", lingerMs: 10 }),
      ),
    );
    const [elm, oak] = await app.service("orders").published();
    const rows = await app.service("shipping").db.collection("outbox").find().toArray();
    expect(
      rows
        .map(({ eventType, meta }) => [eventType, meta.context?.tenant, meta.causationId])
        .sort(),
    ).toEqual([
      ["label.printed", "elm", elm.eventId],
      ["label.printed", "oak", oak.eventId],
      ...Array(3).fill(["order.shipped", undefined, undefined]),
    ]);
  });

  it("ends with its run, so a timer that the run has started works for no tenant", async () => {
    const timer = Promise.withResolvers();
    const seen = [];
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin()],
      actions: { look: (ctx) => ctx.meta.tenant },
      consumes: {
        "order.placed"() {
          const look = () =>
            Promise.all([
              this.broker.call("shipping.look"),
              this.transaction(null, async (tx) => tx.cause.context?.tenant),
            ]);
          seen.push(timer.promise.then(look));
        },
      },
    };
    const { mongoUrl } = testServers();
    const options = { mongoUrl, metaKeys: ["tenant"], strict: false };
    const app = await isolate([orders(), shipping], options);
    defer(() => app.stop());
    await app.call("orders.place", {}, { meta: { tenant: "elm" } });
    await app.settled();
    timer.resolve();
    expect(await Promise.all(seen)).toEqual([[undefined, undefined]]);
  });

  it("lasts for an action of this.actions that the handler does not await", async () => {
    const seen = [];
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin()],
      actions: {
        look: (ctx) => void seen.push(ctx.meta.tenant),
        async ship() {
          await nextTurn();
          await this.actions.look();
        },
      },
      consumes: {
        "order.placed"() {
          void this.actions.ship();
        },
      },
    };
    const { mongoUrl } = testServers();
    const options = { mongoUrl, metaKeys: ["tenant"], strict: false };
    const app = await isolate([orders(), shipping], options);
    defer(() => app.stop());
    await app.call("orders.place", {}, { meta: { tenant: "elm" } });
    await app.settled();
    expect(seen).toEqual(["elm"]);
  });

  it("the events of a joined action have the user and the tenant of its own call, or else its caller's", async () => {
    const products = {
      name: "products",
      mixins: [DbService, outboxMixin()],
      adapter: new OutboxAdapter(),
      collection: "products",
      settings: { fields: ["name"] },
      actions: {
        announce(ctx) {
          return this.transaction(ctx, async (tx) => tx.publish("sale.began", {}));
        },
        prepare(ctx) {
          return this.transaction(ctx, async () => {
            for (const meta of [{ tenant: "oak", userId: "ben" }, {}]) {
              await this.actions.announce({}, { meta });
              await this.actions.create({ name: "Pen" }, { meta });
            }
          });
        },
      },
    };
    const { mongoUrl } = testServers();
    const app = await isolate(products, { mongoUrl, metaKeys: ["tenant"] });
    defer(() => app.stop());
    const meta = { tenant: "elm", userId: "ana" };
    await app.broker.call("products.prepare", {}, { requestID: "r-1", meta });
    const rows = await app.db.collection("outbox").find().sort({ _id: 1 }).toArray();
    expect(
      rows.map(
        ({ meta }) => `${meta.context.tenant} ${meta.actorId} ${meta.correlationId}`,
      ),
    ).toEqual(["oak ben r-1", "oak ben r-1", "elm ana r-1", "elm ana r-1"]);
  });

  it("shows each run to middlewares and each counted failure to errorHandler, neither of which can hide a failure", async () => {
    const [wrapped, caught, reported] = [[], [], []];
    const swallow = (next, { service, name, method }) => {
      wrapped.push(`${service.name} ${method} ${name}`);
      return (ctx) => next(ctx).catch((error) => caught.push(error.message));
    };
    const failed = new Set();
    const failOnce = (message) => {
      if (!failed.has(message) && failed.add(message)) throw new Error(message);
    };
    const label = {
      kind: "label",
      run: async () => failOnce("job"),
      retryAfter: () => 0,
    };
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin(), jobsMixin({ kinds: [label] })],
      actions: { look() {} },
      consumes: {
        "order.placed": {
          lingerMs: 200,
          async handle({ payload }, tx, { ctx }) {
            // The call ends the batch, which is no failure.
            await ctx.call("shipping.look");
            await tx.collection("shipments").insertOne(payload);
            if (payload.sku === "B-2") return tx.schedule({ kind: "label", data: {} });
            failOnce("handler");
          },
        },
      },
    };
    const { broker, settled, all } = await start(
      [orders(), shipping],
      {},
      {
        middlewares: [{ localConsumer: swallow, localJob: swallow }],
        errorHandler(error, { ctx, service, event }) {
          reported.push([error.message, service.name, event.name, ctx.requestID]);
        },
      },
    );
    await broker.call("orders.place", { skus: ["A-1", "B-2"] }, { requestID: "r-1" });
    await settled();
    await waitFor(async () => (await all("shipping", "jobs")).length === 0, {
      message: "the job's retry",
    });
    expect((await all("shipping", "shipments")).map(({ sku }) => sku).sort()).toEqual([
      "A-1",
      "B-2",
    ]);
    expect(wrapped).toEqual(["shipping handle order.placed", "shipping run label"]);
    expect(caught.sort()).toEqual(["handler", "job"]);
    expect(reported.sort()).toEqual([
      ["handler", "shipping", "order.placed", "r-1"],
      ["job", "shipping", "label", "r-1"],
    ]);
  });

  it.each([
    ["reads ctx.params", [], /event\.payload/],
    [
      "is skipped by a middleware",
      [{ localConsumer: () => async () => {} }],
      /has not called next/,
    ],
  ])(
    "a handler that %s stores nothing, and its dead letter says why",
    async (_, middlewares, message) => {
      const handle = (ctx, tx) => tx.collection("shipments").insertOne({ ...ctx.params });
      const shipping = {
        name: "shipping",
        mixins: [consumerMixin()],
        consumes: { "order.placed": handle },
      };
      const { broker, all } = await start([orders(), shipping], {}, { middlewares });
      await broker.call("orders.place");
      expect(JSON.stringify(await waitForDeadLetter(broker, "shipping"))).toMatch(
        message,
      );
      expect(await all("shipping", "shipments")).toEqual([]);
    },
  );
});

it.each(["before", "after"])(
  "an action's events have its own tenant behind a middleware with a queue that is listed %s the library's",
  async (place) => {
    const waitingCalls = [];
    const queue = {
      localAction: (next, { name }) =>
        name === "products.create"
          ? (ctx) =>
              new Promise((resolve) => {
                waitingCalls.push(() => resolve(next(ctx)));
                if (waitingCalls.length === 2) for (const begin of waitingCalls) begin();
              })
          : next,
    };
    const products = {
      name: "products",
      mixins: [DbService, outboxMixin()],
      adapter: new OutboxAdapter(),
      collection: "products",
      settings: { fields: ["name"] },
    };
    const ground = await libraryGround(defer);
    const library = backbone({ ...ground.options, metaKeys: ["tenant"] });
    const middlewares = place === "before" ? [queue, library] : [library, queue];
    const broker = await ground.start([products], {}, { middlewares });
    await Promise.all(
      ["elm", "oak"].map((tenant) =>
        broker.call("products.create", { name: "Pen" }, { meta: { tenant } }),
      ),
    );
    const rows = await ground.all("products", "outbox", {
      eventType: "products.created",
    });
    expect(rows.map(({ meta }) => meta.context.tenant).sort()).toEqual(["elm", "oak"]);
  },
);

it("a Moleculer error's type is the code of its dead letter and of its failed job", async () => {
  const refuse = (type) =>
    Promise.reject(new Errors.MoleculerClientError("Refused.", 422, type));
  const charge = {
    kind: "charge",
    run: () => refuse("CARD_BLOCKED"),
    retryAfter: () => null,
  };
  const deposits = {
    name: "deposits",
    mixins: [consumerMixin(), jobsMixin({ kinds: [charge] })],
    consumes: {
      "order.placed": {
        handle: ({ payload }) => refuse(payload.sku),
        isFinal: () => true,
      },
    },
  };
  const { broker, settled } = await start([orders(), deposits]);
  await broker.call("orders.place", { skus: ["CARD_EXPIRED", "FRAUD_SUSPECTED", ""] });
  await broker
    .getLocalService("deposits")
    .transaction(null, (tx) => tx.schedule({ kind: "charge", data: {} }));
  await settled();
  const { items: groups } = await broker.call("deposits.deadLetters.groups");
  expect(groups.map(({ code }) => code).sort()).toEqual([
    "CARD_EXPIRED",
    "FRAUD_SUSPECTED",
    "MoleculerClientError",
  ]);
  const { items: jobs } = await broker.call("deposits.failedJobs.list", {
    status: "open",
  });
  expect(jobs.map(({ error }) => error.code)).toEqual(["CARD_BLOCKED"]);
});

/** The actions of these services run the function that `scripts` has under the call's id, also on another node. */
const scripts = new Map();
const add = (_id) => (tx) =>
  tx.collection("counts").updateOne({ _id }, { $inc: { n: 1 } }, { upsert: true });
const readAndAdd = (_id) => async (tx) => {
  const counts = tx.collection("counts");
  const n = ((await counts.findOne({ _id }))?.n ?? 0) + 1;
  await counts.updateOne({ _id }, { $set: { n } }, { upsert: true });
};
function runScript(ctx) {
  const { id } = ctx.params;
  return (
    scripts.get(id)?.call(this, ctx) ?? this.transaction(ctx, add(id)).then(() => {})
  );
}
const createCounter = (name) => ({
  name,
  mixins: [outboxMixin(), idempotencyMixin()],
  actions: {
    add: runScript,
    hidden: { visibility: "private", handler: runScript },
    touch: { repeatable: true, handler: runScript },
    forward: (ctx) => ctx.call(`${name}.add`, ctx.params),
    narrow: {
      bulkhead: { enabled: true, concurrency: 1, maxQueueSize: 5 },
      handler: runScript,
    },
    hooked: {
      bulkhead: { enabled: true, concurrency: 1, maxQueueSize: 5 },
      hooks: { before: runScript },
      handler() {},
    },
    hookedAfter: { hooks: { after: runScript }, handler() {} },
    count: {
      cache: true,
      async handler(ctx) {
        const read = (tx) => tx.collection("counts").findOne({ _id: ctx.params.id });
        return (await this.transaction(ctx, read))?.n ?? 0;
      },
    },
  },
});
const createdNames = [];
const shared = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const cluster = { transporter: "Fake", namespace: ground.options.database("habits") };
  const products = {
    name: "products",
    mixins: [DbService, consumerMixin()],
    adapter: new OutboxAdapter(),
    collection: "products",
    settings: { fields: ["name"] },
    entityCreated: ({ name }) => void createdNames.push(name),
    consumes: {
      async "script.wanted"({ payload }, tx, tools) {
        await scripts.get(payload.id).call(this, tx, tools);
      },
    },
  };
  const listener = {
    name: "listener",
    mixins: [outboxMixin()],
    events: {
      "count.wanted": runScript,
      "count.forwarded": (ctx) => ctx.emit("count.wanted", ctx.params),
    },
  };
  await ground.start([createCounter("far")], {}, cluster);
  const broker = await ground.start(
    [createCounter("near"), products, listener, { name: "legacy", mixins: [DbService] }],
    {},
    { ...cluster, cacher: "Memory", retryPolicy: { enabled: true, delay: 1 } },
  );
  await broker.waitForServices("far", 0, 10);
  return { ...ground, broker };
});

describe("an action that is called from a transaction or a handler", () => {
  const { broker, all, settled } = shared;
  const near = broker.getLocalService("near");
  const count = async (service, _id) =>
    (await all(service, "counts", { _id }))[0]?.n ?? 0;
  const fail = () => Promise.reject(new Error("A hiccup."));
  const handle = async (id, script) => {
    scripts.set(id, script);
    await near.transaction(null, async (tx) => tx.publish("script.wanted", { id }));
    await settled();
  };

  it("this.actions stores one entity after a retry, and entityCreated hears only of that one", async () => {
    let runs = 0;
    await handle("create", async function () {
      await this.actions.create({ name: `run ${++runs}` });
      if (runs === 1) await fail();
    });
    expect((await all("products", "products")).map(({ name }) => name)).toEqual([
      `run ${runs}`,
    ]);
    await waitFor(() => createdNames.length > 0, { message: "entityCreated" });
    expect(createdNames).toEqual([`run ${runs}`]);
  });

  it("simultaneous calls of this.actions don't overwrite each other's changes, also inside another such call", async () => {
    const _id = "read first";
    scripts.set(_id, (ctx) => near.transaction(ctx, readAndAdd(_id)));
    const callThrice = (id) => Promise.all([1, 2, 3].map(() => near.actions.add({ id })));
    scripts.set("thrice", (ctx) => near.transaction(ctx, () => callThrice(_id)));
    await near.transaction(null, () => Promise.all([_id, "thrice"].map(callThrice)));
    expect(await count("near", _id)).toBe(12);
  });

  it.each([
    ["at once", (begin) => begin()],
    ["later", (begin) => nextTurn().then(begin)],
  ])(
    "unawaited calls inside this.actions don't overwrite each other's changes if they begin %s",
    async (id, schedule) => {
      scripts.set(id, (ctx) => schedule(() => near.transaction(ctx, readAndAdd(id))));
      scripts.set("forgetful", (ctx) =>
        near.transaction(ctx, async () => void near.actions.add({ id })),
      );
      await near.transaction(null, async () => {
        for (const _ of [1, 2, 3]) await near.actions.add({ id: "forgetful" });
      });
      expect(await count("near", id)).toBe(3);
    },
  );

  it("simultaneous calls of this.actions may lock the same key, and then begin a second transaction", async () => {
    const id = "locked first";
    scripts.set(id, async (ctx) => {
      await near.transaction(ctx, async (tx) => {
        await tx.lock(id);
        await readAndAdd(id)(tx);
      });
      await near.transaction(ctx, add(id));
    });
    await near.transaction(null, () =>
      Promise.all([1, 2, 3].map(() => near.actions.add({ id }))),
    );
    expect(await count("near", id)).toBe(6);
  });

  it("this.actions is not repeated because another event of the batch fails, nor called after an insert that fails", async () => {
    const sent = [];
    const shipping = {
      name: "shipping",
      mixins: [consumerMixin()],
      actions: { notify: (ctx) => void sent.push(ctx.params.sku) },
      consumes: {
        "order.placed": {
          lingerMs: 200,
          isFinal: () => true,
          async handle({ payload }, tx) {
            await tx.collection("shipments").insertOne({ _id: payload.sku });
            await this.actions.notify(payload);
          },
        },
      },
    };
    const { mongoUrl } = testServers();
    const app = await isolate([orders(), shipping], { mongoUrl, strict: false });
    defer(() => app.stop());
    await app.service("shipping").db.collection("shipments").insertOne({ _id: "B-2" });
    await app.call("orders.place", { skus: ["A-1", "B-2"] });
    await app.settled();
    expect(sent).toEqual(["A-1"]);
  });

  it("this.actions bypasses the cache, which is cleared after the commit", async () => {
    const id = "cached";
    expect(await broker.call("near.count", { id })).toBe(0);
    const addAndCount = () =>
      near.actions.add({ id }).then(() => near.actions.count({ id }));
    await expect(near.transaction(null, () => addAndCount().then(fail))).rejects.toThrow(
      "A hiccup.",
    );
    expect(await broker.call("near.count", { id })).toBe(0);
    expect(await near.transaction(null, addAndCount)).toBe(1);
    expect(await broker.call("near.count", { id })).toBe(1);
  });

  it("this.actions is committed even without await or after a time-out, and is never retried by Moleculer", async () => {
    await near.transaction(null, async () => void near.actions.add({ id: "unawaited" }));
    const timedOut = Promise.withResolvers();
    scripts.set("slow", (ctx) =>
      timedOut.promise.then(() => near.transaction(ctx, add("slow"))),
    );
    await near.transaction(null, () =>
      near.actions.add({ id: "slow" }, { timeout: 1 }).catch(timedOut.resolve),
    );
    expect([await count("near", "unawaited"), await count("near", "slow")]).toEqual([
      1, 1,
    ]);
  });

  it.each(["near.add", "far.add", "near.forward", "far.forward", "legacy.create"])(
    "%s may not write, and the error names the action and the remedies",
    async (action) => {
      const meta = {};
      const call = near.transaction(null, () =>
        broker.call(action, { id: action }, { meta }),
      );
      await expect(call).rejects.toMatchObject({
        code: "ACTION_NOT_REPEATABLE",
        message: expect.stringMatching(
          `^${action.replace("forward", "add")} .*job.*key.*repeatable`,
        ),
      });
      expect([
        await count("near", action),
        await count("far", action),
        await broker.call("legacy.count"),
      ]).toEqual([0, 0, 0]);
      // The same `meta` must not carry the rule to a later call.
      await broker.call("far.add", { id: `after ${action}` }, { meta });
    },
  );

  /** Runs `work` in a transaction of an action, and passes it that action's context. */
  function callInTransaction(id, work) {
    scripts.set(`outer ${id}`, (ctx) => {
      // With the option `ctx`, Moleculer passes on that context's parameters.
      ctx.params = { id };
      return near.transaction(ctx, () => work(ctx));
    });
    return broker.call("near.add", { id: `outer ${id}` });
  }

  it.each(["near", "far"])(
    "%s may only read if it is called with the option ctx, and the caller may still write",
    async (service) => {
      const id = `reused by ${service}`;
      await expect(
        callInTransaction(id, (ctx) => broker.call(`${service}.add`, {}, { ctx })),
      ).rejects.toMatchObject({ code: "ACTION_NOT_REPEATABLE" });
      await callInTransaction(id, async (ctx) => {
        expect(await broker.call(`${service}.count`, {}, { ctx })).toBe(0);
        await near.transaction(ctx, add(id));
      });
      expect([await count("near", id), await count("far", id)]).toEqual([1, 0]);
    },
  );

  it("this.actions joins the transaction with the option ctx too", async () => {
    const id = "reused by this.actions";
    const join = (ctx) => near.actions.add({}, { ctx });
    await expect(callInTransaction(id, (ctx) => join(ctx).then(fail))).rejects.toThrow(
      "A hiccup.",
    );
    await callInTransaction(id, join);
    expect(await count("near", id)).toBe(1);
  });

  it.each([
    ["broker.call", (...args) => broker.call("far.add", ...args)],
    ["this.actions", (...args) => near.actions.hidden(...args)],
  ])("Moleculer retries %s with a key as often as the call allows", async (id, call) => {
    let tries = 0;
    scripts.set(id, () => {
      tries++;
      throw new Errors.MoleculerRetryableError("Busy.");
    });
    const options = { retries: 2, meta: { idempotencyKey: id } };
    await expect(near.transaction(null, () => call({ id }, options))).rejects.toThrow(
      "Busy.",
    );
    expect(tries).toBe(3);
  });

  it("a handler whose call would write becomes a dead letter at its first attempt", async () => {
    await handle("rejected", (_, { ctx }) =>
      ctx.call("far.add", { id: "from a handler" }),
    );
    expect(await waitForDeadLetter(broker, "products")).toMatchObject({
      code: "ACTION_NOT_REPEATABLE",
      attempts: 1,
    });
  });

  it.each(["near", "far"])(
    "%s may read, and may write if it is repeatable or gets a key",
    async (service) => {
      const meta = () => ({ idempotencyKey: "once" });
      await near.transaction(null, async () => {
        expect(await broker.call(`${service}.count`, { id: "nothing" })).toBe(0);
        await broker.call(`${service}.touch`, { id: "repeatable" });
        for (const _ of [1, 2])
          await broker.call(`${service}.add`, { id: "keyed" }, { meta: meta() });
      });
      expect([await count(service, "repeatable"), await count(service, "keyed")]).toEqual(
        [1, 1],
      );
    },
  );

  it("this.actions with a key of its own commits separately, and once", async () => {
    const call = () =>
      near.actions.add({ id: "own key" }, { meta: { idempotencyKey: "own" } });
    for (const _ of [1, 2])
      await near.transaction(null, () => call().then(fail)).catch(() => {});
    expect(await count("near", "own key")).toBe(1);
  });

  it("this.actions joins if its meta has only the caller's key", async () => {
    scripts.set("passes meta", function (ctx) {
      return this.transaction(ctx, () =>
        this.actions.narrow({ id: "inherited key" }, { meta: ctx.meta }),
      );
    });
    const meta = { idempotencyKey: "inherited" };
    await broker.call("near.add", { id: "passes meta" }, { meta });
    expect(await count("near", "inherited key")).toBe(1);
  });

  it("an action may still write after its transaction's call to another node has timed out", async () => {
    const [id, released] = ["after a time-out", Promise.withResolvers()];
    scripts.set("hanging", (ctx) => {
      // The other node must not respond with a time-out of its own.
      ctx.options.timeout = 0;
      return released.promise;
    });
    scripts.set(id, async (ctx) => {
      const options = { timeout: 1, retries: 0, fallbackResponse: "unknown" };
      await near.transaction(ctx, () => ctx.call("far.add", { id: "hanging" }, options));
      await near.transaction(ctx, add(id));
    });
    const meta = {};
    await broker.call("near.add", { id }, { meta }).finally(released.resolve);
    expect([await count("near", id), meta]).toEqual([1, {}]);
  });

  it("a listener can write if a handler or another listener has emitted its event", async () => {
    await broker.emit("count.forwarded", { id: "from a listener" });
    await handle("emit", (tx, { ctx }) =>
      tx.afterCommit(() => ctx.emit("count.wanted", { id: "emitted" })),
    );
    await waitFor(() => count("listener", "emitted"), { message: "the listener" });
    expect(await count("listener", "from a listener")).toBe(1);
  });

  it("calls under retry: false and from afterCommit may write", async () => {
    const call = () => broker.call("near.add", { id: "free" });
    await near.transaction(null, call, { retry: false });
    await new Promise((resolve) =>
      near.transaction(null, async (tx) => tx.afterCommit(() => resolve(call()))),
    );
    expect(await count("near", "free")).toBe(2);
  });

  it.each(["near.narrow", "near.hooked"])(
    "a call of %s that waits in a bulkhead behind a transaction's call commits by itself",
    async (action) => {
      const [entered, released] = [Promise.withResolvers(), Promise.withResolvers()];
      const id = `waiting for ${action}`;
      scripts.set("blocking", () => entered.resolve() ?? released.promise);
      const first = near.transaction(null, async () => {
        await broker.call(action, { id: "blocking" });
        await second.then(fail);
      });
      await entered.promise;
      const second = broker.call(action, { id });
      await nextTurn();
      released.resolve();
      await expect(first).rejects.toThrow("A hiccup.");
      expect(await count("near", id)).toBe(1);
    },
  );

  it.each(["hooked", "hookedAfter"])(
    "the hook of %s may write only where its action may",
    async (id) => {
      scripts.set(id, function () {
        return this.transaction(null, add(id));
      });
      for (const service of ["near", "far"])
        await expect(
          near.transaction(null, () => broker.call(`${service}.${id}`, { id })),
        ).rejects.toMatchObject({ code: "ACTION_NOT_REPEATABLE" });
      const join = () => near.actions[id]({ id });
      await expect(near.transaction(null, () => join().then(fail))).rejects.toThrow(
        "A hiccup.",
      );
      await near.transaction(null, join);
      await broker.call(`far.${id}`, { id });
      expect([await count("near", id), await count("far", id)]).toEqual([1, 1]);
    },
  );

  it("@moleculer/database and moleculer-db's own adapters can't write inside a transaction, but outside", async () => {
    // This is how @moleculer/database reaches its adapter.
    const adapter = { insert: async (entity) => entity };
    const posts = broker.createService({
      name: "posts",
      methods: {
        getAdapter: async () => adapter,
        async createEntity(_, entity) {
          return (await this.getAdapter()).insert(entity);
        },
      },
    });
    for (const write of [
      () => posts.createEntity(null, { n: 1 }),
      () => broker.getLocalService("legacy").actions.create({ n: 1 }),
    ]) {
      await expect(near.transaction(null, write)).rejects.toThrow(
        /survive a rollback.*tx\.collection/,
      );
      expect(await write()).toMatchObject({ n: 1 });
    }
  });
});

it.each(["near", "far"])(
  "a repeated call of %s gets the HTTP status and headers that the action has set, but no cookie",
  async (service) => {
    scripts.set("http", async function (ctx) {
      ctx.meta.$statusCode = 201;
      await this.transaction(ctx, add("http"));
      ctx.meta.$location = "/orders/17";
      Object.assign(ctx.meta.$responseHeaders, {
        etag: "1",
        "Set-Cookie": "session=secret",
      });
    });
    const post = async (request) => {
      const meta = { idempotencyKey: "http", $responseHeaders: { request } };
      await shared.broker.call(`${service}.add`, { id: "http" }, { meta });
      return meta;
    };
    await post("first");
    expect(await post("second")).toEqual({
      idempotencyKey: "http",
      idempotencyReplayed: true,
      $statusCode: 201,
      $location: "/orders/17",
      $responseHeaders: { request: "second", etag: "1" },
    });
    expect(JSON.stringify(await shared.all(service, "idempotency"))).not.toContain(
      "secret",
    );
  },
);
