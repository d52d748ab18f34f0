/** Tests the metadata that travels with an event, delayed events, and invalid publish options. */
import { AsyncLocalStorage } from "node:async_hooks";
import { expect, it } from "@jest/globals";
import * as otel from "@opentelemetry/api";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import { TracerProvider } from "@opentelemetry/sdk-trace";
import { ObjectId } from "mongodb";
import Type from "typebox";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { defineContract, event } from "#backbone/contracts";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const defer = deferPerTest();

const orders = () => ({
  name: "orders",
  mixins: [outboxMixin()],
  actions: {
    async place(ctx) {
      const { fails, name, ...options } = ctx.params;
      const eventId = await this.transaction(ctx, async (tx) => {
        const id = tx.publish("order.placed", { name }, options);
        if (fails) throw new Error("Undone.");
        return id;
      });
      return { eventId, spanId: ctx.span?.id };
    },
  },
});
const shipping = (handler) => ({
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: { "order.placed": handler },
});

it("an event's request id, trace, meta and headers survive retries and a replay, and pass to follow-up events and jobs", async () => {
  const ground = await libraryGround(defer);
  const [calls, seen] = [[], []];
  let isBroken = true;
  const broker = await ground.start(
    [
      orders(),
      { name: "stock", actions: { look: (ctx) => void calls.push(ctx) } },
      shipping(async ({ meta }, tx, { call }) => {
        seen.push(meta.headers);
        if (isBroken) throw new Error("Closed.");
        await call("stock.look", {}, { meta: { shelf: 4 }, timeout: 9_000 });
        tx.publish("order.shipped", {});
      }),
      {
        name: "mail",
        mixins: [
          consumerMixin(),
          jobsMixin({
            kinds: [{ kind: "tell", run: (_, { call }) => call("stock.look") }],
          }),
        ],
        consumes: {
          "order.shipped": ({ eventId }, tx) =>
            tx.schedule({ kind: "tell", key: eventId, data: {} }),
        },
      },
    ],
    { metaKeys: ["tenant", "locale"] },
    {
      tracing: {
        enabled: true,
        exporter: { type: "Event", options: { interval: 3_600 } },
      },
    },
  );
  const headers = { "x-region": "Süd", weight: 1.5, express: false };
  const tenant = { id: "elm" };
  const { spanId } = await broker.call(
    "orders.place",
    { headers },
    { requestID: "r-1", meta: { tenant, token: "secret" } },
  );
  const { id } = await waitForDeadLetter(broker, "shipping");
  isBroken = false;
  await broker.call("shipping.deadLetters.replay", { id }, { meta: { tenant: "other" } });
  await ground.settled();
  expect(calls.length).toBeGreaterThanOrEqual(2);
  expect(seen.length).toBeGreaterThanOrEqual(5);
  expect(seen).toEqual(seen.map(() => headers));
  // The parent of each call is the span of its handler or job, whose parent is the span of the request.
  const parents = new Map(
    broker.tracer.exporter[0].queue.map(({ id, parentID }) => [id, parentID]),
  );
  expect(
    [calls[0], calls.at(-1)].map((ctx) => [
      ctx.requestID,
      parents.get(ctx.parentID),
      ctx.meta,
    ]),
  ).toEqual([
    ["r-1", spanId, { correlationId: "r-1", tenant, shelf: 4 }],
    ["r-1", spanId, { correlationId: "r-1", tenant }],
  ]);
  expect(calls[0].options.timeout).toBe(9_000);
});

it("each event of a batch is handled in its own OpenTelemetry trace, with only the meta fields listed in `metaKeys`", async () => {
  const storage = new AsyncLocalStorage();
  otel.context.setGlobalContextManager({
    active: () => storage.getStore() ?? otel.ROOT_CONTEXT,
    with: (context, work, self, ...args) =>
      storage.run(context, () => work.apply(self, args)),
    disable() {},
  });
  otel.propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  defer(() => [otel.context.disable(), otel.propagation.disable()]);
  const tracer = new TracerProvider().getTracer("shop");
  const ground = await libraryGround(defer);
  const [sent, seen] = [{}, {}];
  const look = ({ params, meta }) => {
    seen[params.name] = [tracer.startSpan("look").spanContext().traceId, meta.user];
  };
  const handle = ({ payload }, _, { call }) => call("stock.look", payload);
  const broker = await ground.start([orders()], {
    openTelemetry: otel,
    metaKeys: ["user"],
    relay: false,
  });
  await ground.start(
    [{ name: "stock", actions: { look } }, shipping({ lingerMs: 200, handle })],
    { openTelemetry: otel },
  );
  await Promise.all(
    ["a", "b", "c"].map((name) =>
      tracer.startActiveSpan(name, (span) => {
        sent[name] = [span.spanContext().traceId, undefined];
        return broker.call("orders.place", { name }, { meta: { user: "ida" } });
      }),
    ),
  );
  await ground.settled();
  expect(seen).toEqual(sent);
});

it("a delayed event stays out of the outbox until it is due, survives a restart, and is published once", async () => {
  const ground = await libraryGround(defer);
  let aheadMs = 0;
  const clock = () => new Date(Date.now() + aheadMs);
  const arrived = new Map();
  const first = await ground.start([orders()], { clock, relay: false });
  await ground.start([shipping((event) => arrived.set(event.payload.name, event))]);
  const place = (name, dueAt, more) =>
    first.call("orders.place", { name, dueAt, ...more });
  const dueAt = new Date(Date.now() + 40 * 86_400_000);
  const { eventId } = await place("late", dueAt.toISOString(), { headers: { a: 1 } });
  await expect(place("undone", dueAt, { fails: true })).rejects.toThrow("Undone.");
  await place("past", new Date(0));
  await place("soon", Date.now() + 300);
  await waitFor(() => arrived.size === 2, { message: "the due events" });
  expect(await ground.all("orders", "outbox", { eventId })).toEqual([]);

  await first.stop();
  aheadMs = 41 * 86_400_000;
  await Promise.all([1, 2].map(() => ground.start([orders()], { clock, relay: false })));
  expect(
    await waitFor(() => arrived.get("late"), { message: "the delayed event" }),
  ).toMatchObject({ eventId, timestamp: dueAt, meta: { headers: { a: 1 } } });
  expect(await ground.all("orders", "outbox")).toHaveLength(3);
  expect(await ground.all("orders", "outbox_delayed")).toEqual([]);
});

it("erasing a person also removes their data from delayed events", async () => {
  const userId = Type.String();
  const personal = { of: "userId", blank: { email: "" } };
  const events = {
    "user.reminded": event({ userId, email: Type.String() }, { personal }),
    "user.left": event({ userId }, { erases: "userId" }),
  };
  const contracts = [
    defineContract({ service: "users", events, consumes: ["user.left"] }),
  ];
  const ground = await libraryGround(defer);
  const broker = await ground.start(
    [{ name: "users", mixins: [consumerMixin()], consumes: { "user.left": () => {} } }],
    { contracts },
  );
  await broker.getLocalService("users").transaction(null, async (tx) => {
    tx.publish(
      "user.reminded",
      { userId: "ida", email: "ida@example.com" },
      { dueAt: new Date("2999-01-01") },
    );
    tx.publish("user.left", { userId: "ida" });
  });
  await ground.settled();
  const [{ row }] = await ground.all("users", "outbox_delayed");
  expect(JSON.parse(row.body).payload).toEqual({ userId: "ida", email: "" });
});

it("publish rejects invalid options, and accepts a number or an ObjectId as aggregateId", async () => {
  const ground = await libraryGround(defer);
  const broker = await ground.start([orders()], { amqpUrl: false, metaKeys: ["user"] });
  for (const [options, message, meta] of [
    [{ aggregateId: { id: 1 } }, /aggregateId of order.placed must be/],
    [{ aggregateId: Promise.resolve("a") }, /aggregateId/],
    [{ aggregateId: Number.NaN }, /aggregateId/],
    [{ aggregateVersion: Number.NaN }, /aggregateVersion .* is NaN/],
    [{ version: Number.NaN }, /version .* must be v1/],
    [{ dueAt: 60_000 }, /dueAt .* valid Date/],
    [{ dueAt: new Date("soon") }, /dueAt/],
    [{ timestamp: "2026-01-01" }, /timestamp/],
    [{ headers: { "x-attempt": 9 } }, /x-attempt .* reserved/],
    [{ headers: { CC: "a" } }, /reserved/],
    [{ headers: { a: {} } }, /must be a text/],
    [{ headers: new Map() }, /plain object/],
    [{ headers: { a: "x".repeat(9_000) } }, /limit/],
    [{}, /metaKeys/, { user: { id: "ida", photo: "x".repeat(9_000) } }],
  ])
    await expect(broker.call("orders.place", options, { meta })).rejects.toThrow(message);
  const ids = [0, new ObjectId()];
  for (const aggregateId of ids) await broker.call("orders.place", { aggregateId });
  expect(
    (await ground.all("orders", "outbox")).map(({ meta }) => meta.aggregateId),
  ).toEqual(ids.map(String));
});
