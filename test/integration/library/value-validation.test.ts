/**
 * Tests that published values arrive unchanged or are rejected at the call, that a bad outbox row blocks no other, and
 * the diagnostics at startup.
 */
import { describe, expect, it } from "@jest/globals";
import { Decimal128, Long, ObjectId } from "mongodb";
import Type from "typebox";
import { backbone, consumerMixin, outboxMixin } from "#backbone";
import { defineContract, olderVersion, versionedEvent } from "#backbone/contracts";
import { callManagementApi, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { createRegistry } from "../../../mixins/base/contracts/registry.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const arrived = new Map();
const calls = [];
const remember = (event) => void arrived.set(event.eventId, event);
const { ground, broker } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const inner = {
    consumes: { "user.deleted": remember, "probe.sent": () => null.field },
  };
  const consumes = {
    "probe.sent": remember,
    "line.added": {
      lingerMs: 200,
      handleAll(arrivals) {
        calls.push([this.name, ...arrivals.map(({ event }) => event.payload.n)]);
      },
    },
  };
  const probe = {
    name: "probe",
    mixins: [consumerMixin(), { mixins: [inner] }],
    consumes,
  };
  return {
    ground,
    broker: await ground.start([{ name: "orders", mixins: [outboxMixin()] }, probe]),
  };
});
const transact = (work) =>
  broker.getLocalService("orders").transaction(null, async (tx) => work(tx));
async function send(options, type = "probe.sent") {
  const eventId = await transact((tx) => tx.publish(type, {}, options));
  return waitFor(() => arrived.get(eventId), { message: "the event" });
}

it.each([
  ["a Map as v", { v: new Map([["lamp", 2]]) }],
  ["a Set as 0", { v: [new Set(["lamp"])] }],
  ["an Error as v", { v: new Error("Lost.") }],
  ["a bigint as v", { v: 1n }],
  ["a Long as v", { v: Long.fromString("9007199254740993") }],
  ["NaN as v", { v: Number.NaN }],
  ["Infinity as 0", { v: [Number.POSITIVE_INFINITY] }],
  ["Invalid Date as v", { v: new Date("soon") }],
  ["has aggregateID, which is no option", {}, { aggregateID: "7" }],
  ["an iterator as v", { v: new Map().keys() }],
  ["must be an object", new ObjectId()],
  ["more than 36864 bytes", {}, { aggregateId: "7".repeat(70_000) }],
  ["must be a number", {}, { aggregateVersion: "three" }],
  ["must be a number", {}, { aggregateVersion: 2n ** 60n }],
  ["valid Date", {}, { timestamp: new Date(8e15) }],
])(
  "publish rejects a value that can't be transported: %s",
  (message, payload, options = {}) =>
    expect(transact((tx) => tx.publish("probe.sent", payload, options))).rejects.toThrow(
      message,
    ),
);

it("publish accepts values that have a usable JSON form, and normalises their metadata", async () => {
  class Page {
    next = "b";
    *[Symbol.iterator]() {}
  }
  const payload = {
    price: Decimal128.fromString("1.10"),
    empty: [new Set(), new Map(), new Headers()],
    error: Object.assign(new Error("Declined."), { code: "DECLINED" }),
    page: new Page(),
  };
  const id = "7".repeat(30_000);
  const options = { aggregateId: `${id}😀`.slice(0, -1), aggregateVersion: "" };
  const eventId = await transact((tx) => tx.publish("probe.sent", payload, options));
  const event = await waitFor(() => arrived.get(eventId), { message: "the event" });
  expect(event.payload).toEqual({
    price: { $numberDecimal: "1.10" },
    empty: [{}, {}, {}],
    error: { code: "DECLINED" },
    page: { next: "b" },
  });
  expect(event.meta.aggregateId).toBe(`${id}\ufffd`);
  expect(event.meta.aggregateVersion).toBeUndefined();
});

it.each([
  ["an invalid Date as v", new Date("soon")],
  ["a Set as v", new Set([1])],
  ["a Map whose keys are no texts as v", new Map([[1, 2]])],
  ["an object without fields of its own as v", new URL("https://example.com")],
])("schedule rejects job data that can't be stored: %s", (message, v) =>
  expect(transact((tx) => tx.schedule({ kind: "x", data: { v } }))).rejects.toThrow(
    message,
  ),
);

it.each([
  ["3", 3],
  [new Date(5_000), 5_000],
  [Long.fromNumber(4), 4],
  [0, 0],
  [2 ** 60, 2 ** 60],
])("the aggregateVersion %p arrives as a number", async (aggregateVersion, number) => {
  expect((await send({ aggregateVersion })).meta.aggregateVersion).toBe(number);
});

it("an aggregateId keeps its upper-case letters", async () => {
  const aggregateId = "0A1B2C3D-4E5F-4A6B-8C7D-9E0F1A2B3C4D";
  expect((await send({ aggregateId })).meta.aggregateId).toBe(aggregateId);
});

it("an outbox row with an oversized header is marked as failed, and later rows are still published", async () => {
  const { eventId } = await send({});
  const [row] = await ground.all("orders", "outbox", { _id: eventId });
  const meta = { aggregateId: "7".repeat(70_000) };
  await ground.client
    .db(ground.options.database("orders"))
    .collection("outbox")
    .insertOne({ ...row, _id: "long", meta });
  await send({});
  const failed = await waitFor(
    async () => (await broker.call("orders.failedRows.list")).items[0],
    { message: "the row" },
  );
  expect(failed).toMatchObject({
    id: "long",
    failure: expect.stringContaining("Its headers are too large"),
  });
});

it("a mixin's handlers receive their events, unless the service overrides them", async () => {
  expect((await send({}, "user.deleted")).eventType).toBe("user.deleted");
});

it("two mixins with a handler for one event type are an error, unless the service has its own", () => {
  const mixins = [consumerMixin(), ...[1, 2].map(() => ({ consumes: { "a.b"() {} } }))];
  const create = (own) => () =>
    ground.create().createService({ name: "twice", mixins, ...own });
  for (const own of [{}, { consumes: {} }])
    expect(create(own)).toThrow("Two mixins of twice consume a.b");
  expect(create({ consumes: { "a.b"() {} } })).not.toThrow();
});

it("a `handleAll` handler gets the events of one aggregate in one call", async () => {
  await transact((tx) =>
    [1, 2, 3].map((n) => tx.publish("line.added", { n }, { aggregateId: "a" })),
  );
  await waitFor(() => calls.length, { message: "the call" });
  expect(calls).toEqual([["probe", 1, 2, 3]]);
});

it("an event whose version conversion throws is rejected as CONTRACT_VIOLATED", () => {
  const events = {
    "a.made": versionedEvent([olderVersion({}, (v1) => v1.no.such)], {
      n: Type.Integer(),
    }),
  };
  const registry = createRegistry([
    defineContract({ service: "a", events, consumes: [] }),
  ]);
  expect(registry.event("a.made").read("v1", {})).toMatchObject({
    code: "CONTRACT_VIOLATED",
    message: expect.stringMatching(
      /can't be converted: TypeError at test.*value-validation/,
    ),
  });
});

describe("startup diagnostics", () => {
  const shipping = (more = {}) => ({
    name: "shipping",
    mixins: [consumerMixin()],
    consumes: { "a.b"() {} },
    ...more,
  });
  function create(ground, options) {
    const logs = [];
    const broker = ground.create(
      {},
      {
        logger: { type: "Console", options: { level: "fatal" } },
        middlewares: [
          { newLogEntry: (_, words) => logs.push(words.join(" ")) },
          backbone({ ...ground.options, ...options }),
        ],
      },
    );
    return { broker, logs };
  }

  it("the start fails with a remedy if the vhost's queue limit is reached", async () => {
    const ground = await libraryGround(defer);
    const vhost = new URL(ground.options.amqpUrl).pathname.slice(1);
    await callManagementApi(
      "PUT",
      `/api/vhost-limits/${vhost}/max-queues`,
      { value: 3 },
      testServers(),
    );
    await expect(ground.start([shipping()])).rejects.toThrow(
      /limit.*Remedy: raise the limit/,
    );
  });

  it.each(["v2.shipping", "shiping", "Shipping"])(
    "the start fails if `ordered` has %s for the consumer shipping",
    async (name) => {
      const { broker } = create(ground, { ordered: [name], relay: false });
      broker.createService(shipping({ version: 2 }));
      await expect(broker.start()).rejects.toThrow(
        `ordered names ${name}, but this node's consumer is called shipping`,
      );
    },
  );

  it("another unknown name in `ordered` is only logged, because it may be a service of another node", async () => {
    const { broker, logs } = create(ground, { ordered: ["ledger"], relay: false });
    broker.createService(shipping());
    await broker.start();
    expect(logs.join()).toContain("ordered names ledger");
  });

  it("logs that the vhost does not exist", async () => {
    const { broker, logs } = create(ground, {
      amqpUrl: ground.options.amqpUrl.replace(/[^/]*$/, "evnets"),
    });
    const starting = broker.start().catch(() => {});
    await waitFor(() => logs.join().includes('the vhost "evnets"'), {
      message: "the warning",
    });
    await broker.stop();
    await starting;
  });
});
