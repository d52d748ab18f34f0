/** Tests what a developer with Moleculer's habits gets from handlers and jobs: their context, and the actions that they call. */
import { describe, expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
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
