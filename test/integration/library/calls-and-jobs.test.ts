/** Tests idempotent calls across two nodes, how user ids are recognised, and jobs that define only `run`. */
import { describe, expect, it } from "@jest/globals";
import { Errors } from "moleculer";
import { ObjectId } from "mongodb";
import { idempotencyKeys, idempotencyMixin, jobsMixin } from "#backbone";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const programs = new Map();
const runs = [];
const kinds = [
  { kind: "silent", run: async () => void runs.push("silent") },
  { kind: "talkative", run: async () => ({ accepted: runs.push("talkative") }) },
];
const orders = {
  name: "orders",
  mixins: [jobsMixin({ kinds }), idempotencyMixin()],
  actions: {
    add(ctx) {
      return this.transaction(ctx, (tx) =>
        tx.collection("orders").insertOne({ ...ctx.params }),
      );
    },
    place(ctx) {
      const { sku } = ctx.params;
      const write = (extraWork = () => {}) =>
        this.transaction(ctx, async (tx) => {
          tx.collection("orders").later.insertOne({ sku });
          return extraWork(tx);
        });
      return programs.get(sku)?.(write, ctx) ?? write((tx) => tx.cause.actorId);
    },
  },
};
const basket = {
  name: "basket",
  actions: {
    add: (ctx) => ctx.call("orders.add", ctx.params),
    async fill(ctx) {
      await ctx.call("orders.place", ctx.params, { meta: { idempotencyKey: "fill" } });
      await ctx.call("orders.place", ctx.params);
    },
  },
};
const {
  one: firstNode,
  two: secondNode,
  gateway,
  all,
  start,
} = await setUp(async (defer) => {
  const { start, all } = await libraryGround(defer);
  const remote = { transporter: "Fake", namespace: crypto.randomUUID() };
  return {
    all,
    start,
    one: await start(
      [orders, basket],
      { amqpUrl: false },
      {
        retryPolicy: {
          enabled: true,
          delay: 1,
          check: ({ message }) => message === "Again.",
        },
      },
    ),
    two: await start([orders], { amqpUrl: false }, remote),
    gateway: await start([basket], {}, { ...remote, middlewares: [idempotencyKeys()] }),
  };
});
const place = (node, sku, meta = {}) =>
  node
    .call("orders.place", { sku }, { meta: { idempotencyKey: sku, ...meta } })
    .catch((error) => error.type ?? error.message);
const count = async (sku) => (await all("orders", "orders", { sku })).length;
const answers = firstNode.backbone.database("orders").collection("idempotency");
const findLastResponse = async () => {
  await waitFor(async () => !(await answers.findOne({ state: "running" })), {
    message: "the end of all calls",
  });
  return answers.findOne({}, { sort: { $natural: -1 }, projection: { _id: 1 } });
};

describe("repeated calls with an idempotency key", () => {
  it("a repeat that arrives after the first call's commit but before its response gets IDEMPOTENCY_KEY_IN_USE on any node", async () => {
    const end = Promise.withResolvers();
    programs.set("early", (write) => write().then(() => end.promise));
    const first = place(firstNode, "early");
    await waitFor(() => count("early"), { message: "the commit" });
    for (const node of [firstNode, secondNode])
      expect(await place(node, "early")).toBe("IDEMPOTENCY_KEY_IN_USE");
    end.resolve("$5");
    expect([await first, await place(secondNode, "early"), await count("early")]).toEqual(
      ["$5", "$5", 1],
    );
  });

  it.each([
    ["one after the other", (write) => write().then(() => write())],
    ["at once", (write) => Promise.all([write(), write()])],
  ])(
    "an action with two transactions fails, and its repeat is reported as incomplete: %s",
    async (sku, program) => {
      programs.set(sku, program);
      expect(await place(firstNode, sku)).toContain("in one transaction");
      expect([await place(secondNode, sku), await count(sku)]).toEqual([
        "IDEMPOTENCY_ACTION_INCOMPLETE",
        1,
      ]);
    },
  );

  it.each([
    ["would succeed", () => "second"],
    ["fails because of it", () => Promise.reject(new Error("Sold out."))],
  ])(
    "a call commits nothing if its duplicate has committed first, even if the call %s",
    async (sku, end) => {
      const overtaken = async () => {
        programs.delete(sku);
        await place(secondNode, sku);
        return end();
      };
      programs.set(sku, (write) => write(overtaken));
      expect([
        await place(firstNode, sku),
        await place(firstNode, sku),
        await count(sku),
      ]).toEqual(["IDEMPOTENCY_KEY_IN_USE", "system", 1]);
    },
  );

  it.each([
    [
      "a transaction without ctx",
      (ctx, sku) =>
        ctx.service.transaction(null, (tx) => tx.collection("orders").insertOne({ sku })),
    ],
    ["a local action", (ctx, sku) => ctx.call("orders.add", { sku })],
    ["a remote action", (ctx, sku) => ctx.call("basket.add", { sku })],
  ])(
    "a repeat does not duplicate what %s committed before the call failed",
    async (sku, commit) => {
      await Promise.all([
        secondNode.waitForServices("basket"),
        gateway.waitForServices("orders"),
      ]);
      programs.set(sku, (_, ctx) =>
        commit(ctx, sku).then(() => Promise.reject(new Error("Late."))),
      );
      expect([
        await place(secondNode, sku),
        await place(secondNode, sku),
        await count(sku),
      ]).toEqual(["Late.", "IDEMPOTENCY_ACTION_INCOMPLETE", 1]);
    },
  );

  it("a repeat skips the completed steps that have their own idempotency keys", async () => {
    let tries = 0;
    programs.set("steps", async (_, ctx) => {
      await ctx.call("orders.add", ctx.params, { meta: { idempotencyKey: "steps/1" } });
      if (++tries === 1) throw new Error("Late.");
      return "done";
    });
    expect([
      await place(firstNode, "steps"),
      await place(firstNode, "steps"),
      await count("steps"),
    ]).toEqual(["Late.", "done", 1]);
  });

  it("a repeat is recognised even if a retried action has mutated its parameters", async () => {
    programs.set("changed", (write, { params }) => {
      params.tries = (params.tries ?? 0) + 1;
      if (params.tries === 1) throw new Errors.MoleculerRetryableError("Again.");
      return write(() => write(() => "nested"));
    });
    expect([
      await place(firstNode, "changed"),
      await place(firstNode, "changed"),
      await count("changed"),
    ]).toEqual(["nested", "nested", 2]);
  });

  it("a repeat gets the transaction's result if the process died after the commit", async () => {
    await place(firstNode, "died");
    await answers.updateOne(await findLastResponse(), { $set: { state: "running" } });
    expect([await place(secondNode, "died"), await count("died")]).toEqual(["system", 1]);
  });

  it("a node that stops right after responding still marks the call as finished", async () => {
    const node = await start(
      [orders],
      { amqpUrl: false },
      { registry: { stopDelay: 0 } },
    );
    await place(node, "stopped", { user: { id: "stella" } });
    await node.stop();
    expect(await answers.findOne({ actorId: "stella" })).toMatchObject({
      state: "finished",
    });
  });

  it('a repeated call is recognised even if release 1.0.0 stored its response under the actor "system"', async () => {
    await place(firstNode, "old");
    await answers.updateOne(await findLastResponse(), { $unset: { state: 1 } });
    expect([
      await place(firstNode, "old", { user: { _id: 7 } }),
      await place(firstNode, "old"),
      await count("old"),
    ]).toEqual(["IDEMPOTENCY_KEY_REUSED", "system", 1]);
  });
});

it("an idempotency key passed to ctx.call does not apply to the next call", async () => {
  await firstNode.call("basket.fill", { sku: "lines" });
  expect(await count("lines")).toBe(2);
  await gateway.waitForServices("orders");
  await gateway.call("basket.fill", { sku: "lines" });
  expect(await count("lines")).toBe(3);
});

describe("user and aggregate ids", () => {
  const [a, b] = [new ObjectId(), new ObjectId()];

  it("user ids are read from the usual meta fields, and each user gets their own stored response", async () => {
    const metas = [
      {},
      { user: { _id: a } },
      { user: b },
      { user: { id: 0 } },
      { user: { sub: "s" } },
      { userID: 7 },
    ];
    expect(
      await Promise.all(metas.map((meta) => place(firstNode, "same", meta))),
    ).toEqual(["system", `${a}`, `${b}`, "0", "s", "7"]);
  });

  it("a user whose id is in an unrecognised meta field never gets another user's stored response or actor id", async () => {
    const [ann, bob] = ["ann", "bob"].map((login) => ({ user: { login } }));
    const annsResponse = await place(firstNode, "login", ann);
    expect([
      await place(firstNode, "login", ann),
      await place(firstNode, "login", bob),
    ]).toEqual([annsResponse, "IDEMPOTENCY_KEY_REUSED"]);
    expect(await place(firstNode, "other", bob)).not.toBe(annsResponse);
    expect([await count("login"), await count("other")]).toEqual([1, 1]);
  });

  it("an aggregate id may be an ObjectId or a number", async () => {
    await firstNode.getLocalService("orders").transaction(null, async (tx) => {
      for (const aggregateId of [a, 0]) tx.publish("order.placed", {}, { aggregateId });
    });
    const rows = await all("orders", "outbox", { eventType: "order.placed" });
    expect(rows.map(({ meta }) => meta.aggregateId)).toEqual([`${a}`, "0"]);
  });
});

it("a job whose `run` returns no follow-up function is finished after one run", async () => {
  const jobs = kinds.map(({ kind }) => ({ kind, key: "1", data: {} }));
  await firstNode
    .getLocalService("orders")
    .transaction(null, (tx) => tx.schedule(...jobs));
  await waitFor(async () => (await all("orders", "jobs")).length === 0, {
    message: "the end of the jobs",
  });
  expect(runs.sort()).toEqual(["silent", "talkative"]);
});
