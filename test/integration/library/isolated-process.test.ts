/** Tests `isolate` with a list of services: their events, their clock, and what a test can read and deliver. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { consumerMixin, jobsMixin } from "#backbone";
import { defineContract, event, olderVersion, versionedEvent } from "#backbone/contracts";
import { isolate, NotSettledError, settled } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { setUp } from "../../support/fixtures/set-up.ts";

const START = Date.parse("2040-03-01T00:00:00Z");
const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const name = Type.String();
const contracts = [
  defineContract({
    service: "shop",
    events: {
      "order.placed": versionedEvent(
        [olderVersion({ name }, (v1) => ({ ...v1, count: 1 }))],
        { name, count: Type.Integer() },
      ),
      "ball.served": event({ name, left: Type.Integer(), inMs: Type.Integer() }),
    },
    consumes: ["shipment.failed", "ball.served"],
  }),
  defineContract({
    service: "shipping",
    events: { "shipment.failed": event({ name }) },
    consumes: ["order.placed"],
  }),
  defineContract({ service: "ledger", events: {}, consumes: ["order.*"] }),
];

/** For each consumer and order, the error that its handler throws, and until when. */
const faults = new Map();
/** For each consumer and order, the times of the failed runs. */
const failedAt = new Map();
/** What the broker's middleware and `errorHandler` have seen of the events that have a tenant. */
const heard = new Set();
const log = (tx, what, more = {}) =>
  tx.collection("log").insertOne({ what, at: tx.now.getTime(), ...more });
async function handleOrder({ payload, meta, version }, tx) {
  const key = `${this.name} ${payload.name}`;
  const { error = new Error("No stock."), until = Infinity } = faults.get(key) ?? {
    until: 0,
  };
  if (tx.now < until) {
    failedAt.set(key, [...(failedAt.get(key) ?? []), tx.now.getTime()]);
    throw error;
  }
  await log(tx, payload.name, { payload, meta, version });
}
const shop = {
  name: "shop",
  mixins: [
    consumerMixin(),
    jobsMixin({
      kinds: [
        {
          kind: "remind",
          run:
            async ({ data }) =>
            async (tx) => {
              await log(tx, "reminder");
              if (data.again)
                await tx.schedule({
                  kind: "remind",
                  key: "second",
                  data: {},
                  dueAt: +tx.now + HOUR,
                });
            },
        },
        {
          kind: "flaky",
          run:
            async ({ failures = 0 }) =>
            (tx) =>
              failures < 2 ? Promise.reject(new Error("Not yet.")) : log(tx, "flaky"),
          retryAfter: () => 10 * MINUTE,
        },
        {
          kind: "nightly",
          repeat: { cron: "0 3 * * *" },
          run: async () => (tx) => log(tx, "nightly"),
        },
      ],
    }),
  ],
  consumes: {
    "shipment.failed": ({ payload }, tx) => log(tx, `refund ${payload.name}`),
    async "ball.served"({ payload }, tx) {
      await log(tx, payload.name);
      if (payload.left > 0)
        tx.publish(
          "ball.served",
          { ...payload, left: payload.left - 1 },
          { dueAt: +tx.now + payload.inMs },
        );
    },
  },
};
const shipping = {
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: {
    "order.placed": {
      handle: handleOrder,
      onDeadLetter: async ({ payload }, tx) =>
        tx.publish("shipment.failed", { name: payload.name }),
    },
  },
};
const ledger = {
  name: "ledger",
  mixins: [consumerMixin()],
  consumes: { "order.placed": handleOrder },
};

const app = await setUp(async (defer) => {
  const app = await isolate([shop, shipping, ledger], {
    mongoUrl: testServers().mongoUrl,
    contracts,
    ordered: ["ledger"],
    clock: () => new Date(START),
    maxChainLength: 5,
    metaKeys: ["tenantId"],
    broker: {
      middlewares: [
        {
          localConsumer:
            (next, { service, method }) =>
            (ctx) => {
              if (ctx.meta.tenantId)
                heard.add(`${service.name} ${method} ${ctx.meta.tenantId}`);
              return next(ctx);
            },
        },
      ],
      errorHandler(error, { ctx }) {
        if (ctx?.meta.tenantId) heard.add(`${error.message} ${ctx.meta.tenantId}`);
        throw error;
      },
    },
  });
  defer(app.stop);
  return app;
});
const now = () => app.broker.backbone.clock().getTime();
const inShop = (work) =>
  app.broker.getLocalService("shop").transaction(null, async (tx) => work(tx));
const place = (name, options) =>
  inShop((tx) => tx.publish("order.placed", { name, count: 2 }, options));
const read = (service, what) =>
  app.service(service).db.collection("log").find({ what }).toArray();
const readTimes = async (service, what, since) =>
  (await read(service, what)).map(({ at }) => at - since);
const findDeadLetters = async (name) =>
  (await app.deadLetters()).filter(({ payload }) => payload.name === name);

describe("events", () => {
  it("reach each consumer once, but only while the test waits, and take no time", async () => {
    const start = now();
    await place("lamp", { aggregateId: "17", headers: { region: "north" } });
    expect(await read("shipping", "lamp")).toEqual([]);
    await app.settled();
    const meta = { aggregateId: "17", headers: { region: "north" }, producer: "shop" };
    for (const service of ["shipping", "ledger"])
      expect(await read(service, "lamp")).toMatchObject([{ at: start, meta }]);
    expect(now()).toBe(start);
  });

  it("all arrive in their order if there are more of them than a consumer prefetches", async () => {
    const counts = Array.from({ length: 140 }, (_, count) => count);
    await inShop((tx) => {
      for (const count of counts)
        tx.publish("order.placed", { name: "many", count }, { aggregateId: count % 20 });
    });
    await app.settled();
    const handled = (await read("ledger", "many")).map(({ payload }) => payload.count);
    expect(handled.toSorted((a, b) => (a % 20) - (b % 20))).toEqual(
      counts.toSorted((a, b) => (a % 20) - (b % 20)),
    );
    expect(await read("shipping", "many")).toHaveLength(140);
  });

  it.each(["shipping", "ledger"])(
    "get six attempts after 0, 1, 2, 4 and 8 seconds, and then become a dead letter: %s",
    async (consumer) => {
      const [start, name] = [now(), `broken for ${consumer}`];
      const readAttempts = () =>
        failedAt.get(`${consumer} ${name}`).map((at) => at - start);
      faults.set(`${consumer} ${name}`, {});
      await place(name);
      await app.advance(2_999);
      expect(readAttempts()).toEqual([0, 0, 1_000]);
      expect(await findDeadLetters(name)).toEqual([]);
      await app.settled();
      expect(readAttempts()).toEqual([0, 0, 1_000, 3_000, 7_000, 15_000]);
      expect(await findDeadLetters(name)).toMatchObject([
        { consumer, eventType: "order.placed", message: "No stock.", attempts: 6 },
      ]);
    },
  );

  it("are compensated as dead letters, and an operator's replay reaches only their consumer", async () => {
    faults.set("shipping vase", {});
    await place("vase");
    await app.settled();
    expect(await read("shop", "refund vase")).toHaveLength(1);
    const [{ id, compensatedAt }] = await findDeadLetters("vase");
    expect(Date.parse(compensatedAt)).toBe(now());
    expect(await app.service("shop").deadLetters()).toEqual([]);

    faults.delete("shipping vase");
    await app.call("shipping.deadLetters.replay", { id, force: true });
    await app.settled();
    expect(await read("shipping", "vase")).toHaveLength(1);
    expect(await findDeadLetters("vase")).toEqual([]);
    const listTypes = async (source) =>
      (await source.published()).flatMap(({ eventType, payload }) =>
        payload.name === "vase" ? eventType : [],
      );
    expect(await listTypes(app)).toEqual(["order.placed", "shipment.failed"]);
    expect(await listTypes(app.service("shipping"))).toEqual(["shipment.failed"]);
  });

  it("wait behind a failed event of their aggregate only in an ordered service", async () => {
    const start = now();
    for (const consumer of ["shipping", "ledger"])
      faults.set(`${consumer} first`, { until: start + 2_000 });
    await place("first", { aggregateId: "a" });
    await place("second", { aggregateId: "a" });
    await place("other", { aggregateId: "b" });
    await app.settled();
    const readAll = (service) =>
      Promise.all(
        ["first", "second", "other"].map((what) => readTimes(service, what, start)),
      );
    expect(await readAll("ledger")).toEqual([[3_000], [3_000], [0]]);
    expect(await readAll("shipping")).toEqual([[3_000], [0], [0]]);
  });

  it("wait for an unavailable service without a dead letter, so `settled` fails at its deadline", async () => {
    const error = await app.call("missing.action").catch((error) => error);
    faults.set("shipping patient", { error, until: now() + MINUTE });
    await place("patient");
    const failure = await app.settled().catch((error) => error);
    expect(failure).toBeInstanceOf(NotSettledError);
    expect(failure.message).toContain("shipping waits for retries: 1");
    await app.advance(MINUTE);
    expect(await read("shipping", "patient")).toHaveLength(1);
  });

  it("fail the test if they keep causing each other, but not if time passes between them", async () => {
    const start = now();
    const serve = (name, left, inMs) => app.deliver("ball.served", { name, left, inMs });
    await serve("five", 4, 0);
    await expect(serve("endless", 1e9, 0)).rejects.toThrow(
      "has not ended after 5 events: … → ball.served → ball.served",
    );
    await serve("slow", 6, MINUTE);
    await app.advance(10 * MINUTE);
    expect(await read("shop", "five")).toHaveLength(5);
    expect(await read("shop", "endless")).toHaveLength(5);
    expect(await readTimes("shop", "slow", start)).toEqual(
      [0, 1, 2, 3, 4, 5, 6].map((n) => n * MINUTE),
    );
  });
});

describe("advance", () => {
  it("runs each job, retry of a job and schedule at its own time, also a job that a job schedules", async () => {
    const start = now();
    await inShop(async (tx) => {
      await tx.schedule({
        kind: "remind",
        key: "first",
        data: { again: true },
        dueAt: start + HOUR,
      });
      await tx.schedule({ kind: "flaky", key: "first", data: {} });
    });
    await app.advance(HOUR - 1);
    expect(await read("shop", "reminder")).toEqual([]);
    await app.advance(48 * HOUR + 1);
    expect(now()).toBe(start + 49 * HOUR);
    expect(await readTimes("shop", "reminder", start)).toEqual([HOUR, 2 * HOUR]);
    expect(await readTimes("shop", "flaky", start)).toEqual([20 * MINUTE]);
    expect(await readTimes("shop", "nightly", START)).toEqual([3 * HOUR, 27 * HOUR]);
  });

  it.each([-1, "15m", undefined, Infinity])("rejects %s as a time", (ms) =>
    expect(app.advance(ms)).rejects.toThrow("a number of milliseconds"),
  );

  it.each([-1, "5s", NaN])("rejects %s as a deadline", (deadlineMs) =>
    expect(app.settled({ deadlineMs })).rejects.toThrow("a number of milliseconds"),
  );
});

describe("an event from outside", () => {
  const aggregate = { aggregateId: "order-17", aggregateVersion: 3 };

  it.each([
    ["options", { ...aggregate, meta: { actorId: "ann" } }],
    ["meta", { meta: { ...aggregate, actorId: "ann" } }],
  ])("has its metadata, in a queue and without one: %s", async (name, options) => {
    await app.deliver("order.placed", { name, count: 1 }, options);
    await app.service("shipping").deliver("order.placed", { name, count: 1 }, options);
    const meta = { ...aggregate, actorId: "ann" };
    expect((await read("shipping", name)).map(({ meta }) => meta)).toEqual([meta, meta]);
  });

  it("gives its tenant to the context of each later handler, which middlewares and `errorHandler` see", async () => {
    faults.set("shipping rented", {});
    const meta = { context: { tenantId: "elm" } };
    await app.deliver("order.placed", { name: "rented", count: 1 }, { meta });
    await app.settled();
    expect([...heard].sort()).toEqual([
      "No stock. elm",
      "ledger handle elm",
      "shipping handle elm",
      "shipping onDeadLetter elm",
      "shop handle elm",
    ]);
  });

  it("is converted from an older version, and takes effect once if it is delivered twice", async () => {
    const options = { eventId: crypto.randomUUID(), version: "v1" };
    await app.deliver("order.placed", { name: "old" }, options);
    await app.deliver("order.placed", { name: "old" }, options);
    for (const service of ["shipping", "ledger"])
      expect(await read(service, "old")).toMatchObject([
        { version: "v1", payload: { count: 1 } },
      ]);
  });

  it("becomes a dead letter if it violates its contract", async () => {
    await app.deliver("order.placed", { name: "invalid", count: "two" });
    expect(await findDeadLetters("invalid")).toMatchObject(
      ["shipping", "ledger"].map((consumer) => ({ consumer, code: "CONTRACT_VIOLATED" })),
    );
  });
});

it.each([
  [
    "has aggregateID, which is no option",
    () => app.deliver("order.placed", {}, { aggregateID: 1 }),
  ],
  [
    "has tenantId, which is no option",
    () => app.service("ledger").deliver("order.placed", {}, { meta: { tenantId: 1 } }),
  ],
  [
    "aggregateVersion of order.placed must be a number",
    () => app.deliver("order.placed", {}, { meta: { aggregateVersion: "x" } }),
  ],
  ["do not consume orders.placed", () => app.deliver("orders.placed", {})],
  ["has deadline, which is no option", () => app.settled({ deadline: 1 })],
  ["name one of shop, shipping, ledger", async () => app.service("shiping")],
  ["call the method settled()", () => settled(app.broker)],
  [
    "ordred",
    () => isolate([shop], { mongoUrl: testServers().mongoUrl, ordred: ["shop"] }),
  ],
])("a test's mistake gets the error: %s", (message, act) =>
  expect(act()).rejects.toThrow(message),
);
