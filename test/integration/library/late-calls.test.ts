/** Tests that a call whose time is nearly up begins no first transaction, and that all other work still commits. */
import { describe, expect, it, jest } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { idempotencyMixin, outboxMixin } from "#backbone";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const TIMEOUT_S = 60;
const REJECTED = {
  code: 503,
  type: "OVERLOADED",
  retryable: true,
  message: expect.stringContaining("has changed nothing"),
};

/** The actions run functions of the tests, which are passed by their index. */
const functions = [];
const register = (run) => ({ index: functions.push(run) - 1 });
const defineService = (name, mixins = [outboxMixin(), idempotencyMixin()]) => ({
  name,
  mixins,
  actions: {
    run: (ctx) => functions[ctx.params.index](ctx),
    late: {
      hooks: { before: (ctx) => void leave(ctx) },
      handler: (ctx) => store(ctx, ctx.params.id),
    },
    hooked: {
      hooks: { before: (ctx) => store(ctx, ctx.params.id) },
      handler: (ctx) => functions[ctx.params.index](ctx),
    },
  },
});

const { broker, ground } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const cluster = { transporter: "Fake", namespace: crypto.randomUUID() };
  const options = { relay: false };
  const broker = await ground.start([defineService("shop")], options, cluster);
  await ground.start([defineService("stock")], options, cluster);
  const plain = new ServiceBroker({ ...cluster, nodeID: "plain", logger: false });
  plain.createService(defineService("plain", []));
  await plain.start();
  defer(() => plain.stop());
  await broker.waitForServices(["stock", "plain"], 30_000, 10);
  await ground.client.db(ground.options.database("shop")).createCollection("things");
  return { broker, ground };
});

const call = (run, options = {}, service = "shop") =>
  broker.call(`${service}.run`, register(run), {
    timeout: TIMEOUT_S * 1_000,
    ...options,
  });
/** Moves the start of the call into the past, so that it has this many seconds left. The last two are too late. */
function leave(ctx, seconds = 1) {
  const [now, nanoseconds] = process.hrtime();
  ctx.startHrTime = [now - TIMEOUT_S + seconds, nanoseconds];
  return ctx;
}
const store = (ctx, _id, options = {}) =>
  ctx.service.transaction(
    ctx,
    async (tx) => void (await tx.collection("things").insertOne({ _id })),
    options,
  );
const isStored = async (_id) => (await ground.all("shop", "things", { _id })).length > 0;
const newId = () => crypto.randomUUID();

describe("the first transaction of a call", () => {
  it.each([{}, { group: "things" }, { retry: false }])(
    "is rejected if the time is nearly up, and commits otherwise: %j",
    async (options) => {
      const [late, timely] = [newId(), newId()];
      await expect(call((ctx) => store(leave(ctx), late, options))).rejects.toMatchObject(
        REJECTED,
      );
      await call((ctx) => store(leave(ctx, 20), timely, options));
      expect([await isStored(late), await isStored(timely)]).toEqual([false, true]);
    },
  );

  it("is rejected while it waits behind a transaction that hangs, and the others in the line commit", async () => {
    const [late, patient, unlimited] = [newId(), newId(), newId()];
    const [begun, release] = [Promise.withResolvers(), Promise.withResolvers()];
    const group = { group: "line" };
    const hang = () => {
      begun.resolve();
      return release.promise;
    };
    const first = call((ctx) => ctx.service.transaction(ctx, hang, group));
    await begun.promise;
    const others = [
      call((ctx) => store(ctx, patient, group)),
      call((ctx) => store(ctx, unlimited, group), { timeout: 0 }),
    ];
    await expect(
      call((ctx) => store(leave(ctx, 2.1), late, group)),
    ).rejects.toMatchObject(REJECTED);
    release.resolve();
    await Promise.all([first, ...others]);
    expect(await Promise.all([late, patient, unlimited].map(isStored))).toEqual([
      false,
      true,
      true,
    ]);
  });

  it.each([
    ["an awaited write", (things, _id) => things.insertOne({ _id }), {}],
    ["a write with later", (things, _id) => things.later.insertOne({ _id }), {}],
    ["a write in a group", (things, _id) => things.insertOne({ _id }), { group: "a" }],
  ])("stops retrying %s after write conflicts", async (_, write, options) => {
    const _id = newId();
    await using session = ground.client.startSession();
    session.startTransaction();
    const things = ground.client.db(ground.options.database("shop")).collection("things");
    await things.insertOne({ _id }, { session });
    const work = async (tx) => void (await write(tx.collection("things"), _id));
    await expect(
      call((ctx) => ctx.service.transaction(leave(ctx, 2.2), work, options)),
    ).rejects.toMatchObject(REJECTED);
  });

  it("is rejected with the same error on another node", async () => {
    await expect(
      call((ctx) => store(leave(ctx), newId()), {}, "stock"),
    ).rejects.toMatchObject(REJECTED);
  });

  it.each(["shop", "stock"])(
    "is rejected after a call to %s that has only read",
    async (service) => {
      const run = async (ctx) => {
        await ctx.call(
          `${service}.run`,
          register(() => 1),
        );
        expect(ctx.meta).toEqual({});
        await store(leave(ctx), newId());
      };
      await expect(call(run)).rejects.toMatchObject(REJECTED);
    },
  );
});

describe("a late transaction still commits", () => {
  const callAction = (ctx, service, run) => ctx.call(`${service}.run`, register(run));
  const write = (ctx) => store(ctx, newId());

  it.each([
    ["an earlier transaction", write],
    ["a local action that has committed", (ctx) => callAction(ctx, "shop", write)],
    ["an action of this.actions", (ctx) => ctx.service.actions.run(register(write))],
    ["a remote action that has committed", (ctx) => callAction(ctx, "stock", write)],
    [
      "a remote action whose own callee has committed",
      (ctx) => callAction(ctx, "stock", (inner) => callAction(inner, "shop", write)),
    ],
    [
      "a remote action that has committed and failed",
      (ctx) =>
        callAction(ctx, "stock", (inner) =>
          write(inner).then(() => Promise.reject(new Error("Failed."))),
        ).catch(() => {}),
    ],
    [
      "an action on a node without the library",
      (ctx) => callAction(ctx, "plain", () => 1),
    ],
  ])("after %s", async (_, before) => {
    const id = newId();
    await call(async (ctx) => {
      await before(ctx);
      await store(leave(ctx), id);
    });
    expect(await isStored(id)).toBe(true);
  });

  it.each(["shop", "stock"])(
    "while an action of %s that it has called is running",
    async (service) => {
      const [id, release] = [newId(), Promise.withResolvers()];
      await call(async (ctx) => {
        const running = callAction(ctx, service, () => release.promise);
        await store(leave(ctx), id).finally(release.resolve);
        await running;
      });
      expect(await isStored(id)).toBe(true);
    },
  );

  it("after a hook of its action has committed", async () => {
    const id = newId();
    const params = { id: newId(), ...register((ctx) => store(leave(ctx), id)) };
    await broker.call("shop.hooked", params, { timeout: TIMEOUT_S * 1_000 });
    expect(await isStored(id)).toBe(true);
  });

  it("in a local action whose caller has committed", async () => {
    const id = newId();
    await call(async (ctx) => {
      await write(ctx);
      await callAction(ctx, "shop", (inner) => store(leave(inner), id));
    });
    expect(await isStored(id)).toBe(true);
  });

  it("after its action has returned", async () => {
    const id = newId();
    const { ctx } = await call((ctx) => ({ ctx }));
    await store(leave(ctx), id);
    expect(await isStored(id)).toBe(true);
  });

  it("if its call has no time limit", async () => {
    const id = newId();
    await call((ctx) => store(leave(ctx), id), { timeout: 0 });
    expect(await isStored(id)).toBe(true);
  });
});

it.each([
  [0.6, {}, true],
  [1.1, {}, false],
  [1.1, { idempotencyKey: newId() }, true],
])(
  "after an action has itself used %d of its time, with the meta %j, it commits: %s",
  async (share, meta, commits) => {
    const id = newId();
    const payAndStore = (ctx) => {
      const now = performance.now() + share * TIMEOUT_S * 1_000;
      const clock = jest.spyOn(performance, "now").mockReturnValueOnce(now);
      return store(leave(ctx), id).finally(() => clock.mockRestore());
    };
    await call(payAndStore, { meta }).catch((error) =>
      expect(error).toMatchObject(REJECTED),
    );
    expect(await isStored(id)).toBe(commits);
  },
);

it("an action that has committed does not pass on a remote action's claim that nothing was changed", async () => {
  const callLate = (ctx) =>
    ctx.call(
      "stock.run",
      register((inner) => store(leave(inner), newId())),
    );
  await expect(call(callLate)).rejects.toMatchObject(REJECTED);
  await expect(
    call((ctx) => store(ctx, newId()).then(() => callLate(ctx))),
  ).rejects.toMatchObject({ name: "RequestTimeoutError" });
});

it("an action commits after its slow hook, but not after it has waited for its start", async () => {
  const [id, options] = [newId(), { timeout: TIMEOUT_S * 1_000 }];
  await expect(broker.call("shop.late", { id }, { ...options })).rejects.toMatchObject(
    REJECTED,
  );
  const hookStart = performance.now() - (TIMEOUT_S - 1) * 1_000;
  const clock = jest.spyOn(performance, "now").mockReturnValue(hookStart);
  const slowlyHooked = broker.call("shop.late", { id }, options);
  clock.mockRestore();
  await slowlyHooked;
  expect(await isStored(id)).toBe(true);
});

describe("with an idempotency key", () => {
  /** Returns a function that makes the same call each time, with another handler. */
  function createRepeater() {
    const [params, idempotencyKey] = [register(null), newId()];
    return (run) => {
      functions[params.index] = run;
      return broker.call("shop.run", params, {
        timeout: TIMEOUT_S * 1_000,
        meta: { idempotencyKey },
      });
    };
  }

  it("a rejected call runs when it is repeated, and a late repeat gets its response", async () => {
    const [repeat, id] = [createRepeater(), newId()];
    await expect(repeat((ctx) => store(leave(ctx), id))).rejects.toMatchObject(REJECTED);
    expect(await repeat((ctx) => store(ctx, id).then(() => "done"))).toBe("done");
    expect(await repeat((ctx) => store(leave(ctx), id))).toBe("done");
  });

  it("a late action without a transaction still stores its response", async () => {
    const repeat = createRepeater();
    expect(await repeat((ctx) => leave(ctx) && "sent")).toBe("sent");
    expect(await repeat(() => "sent twice")).toBe("sent");
  });

  it.each([
    ["is late", (ctx) => store(leave(ctx), newId())],
    ["fails before its transaction", () => Promise.reject(new Error("Sold out."))],
  ])(
    "a call that %s is told if its duplicate has committed on another node",
    async (_, fail) => {
      const other = await ground.start([defineService("shop")], {
        relay: false,
      });
      const [release, options] = [
        Promise.withResolvers(),
        { meta: { idempotencyKey: newId() } },
      ];
      let isWaiting = false;
      const params = register(async (ctx) => {
        if (ctx.broker === other) return store(ctx, newId());
        isWaiting = true;
        return release.promise.then(() => fail(ctx));
      });
      const first = broker.call("shop.run", params, {
        ...structuredClone(options),
        timeout: TIMEOUT_S * 1_000,
      });
      await waitFor(() => isWaiting, { message: "the first call" });
      await other.call("shop.run", params, options);
      release.resolve();
      await expect(first).rejects.toMatchObject({ type: "IDEMPOTENCY_KEY_IN_USE" });
    },
  );
});
