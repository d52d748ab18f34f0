/** Tests that a failing or hanging handler delays only the events that must wait for it. */

import { describe, expect, it } from "@jest/globals";
import { Errors } from "moleculer";
import { MongoClient } from "mongodb";
import { consumerMixin, outboxMixin } from "#backbone";
import { withFailCommand } from "#harness/fail-point";
import { waitFor } from "#harness/waits";
import { findFreePort } from "../../../cli/system/ports.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

/** What the handler does before it writes its effect, by the `name` in the event's payload. */
const hooksByName = new Map();

async function handle({ payload: { name } }, tx, tools) {
  await hooksByName.get(name)?.(tools, tx);
  await tx.collection("effects").insertOne({ name });
}

const consumer = (name, consumes) => ({ name, mixins: [consumerMixin()], consumes });

const { ground, shop } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const broken = () => Promise.reject(new Errors.MoleculerServerError("No price."));
  const services = [
    { name: "orders", mixins: [outboxMixin()], actions: { broken } },
    consumer("shipping", {
      "order.placed": handle,
      "order.rushed": { handle, timeoutMs: 50, pure: true },
      "order.paid": {
        handle,
        retryDelaysSeconds: [0.02],
        isFinal: ({ message }) => message !== "Not yet.",
      },
    }),
    consumer("stock", { "stock.moved": handle }),
  ];
  return { ground, shop: await ground.start(services, { ordered: ["stock"] }) };
});

/**
 * Publishes one event per name. The name's first word is the aggregate id, so "a 1" and "a 2" belong to the aggregate
 * "a".
 */
const publish = (type, ...names) =>
  shop
    .getLocalService("orders")
    .transaction(null, async (tx) =>
      names.map((name) =>
        tx.publish(type, { name }, { aggregateId: name.split(" ")[0] }),
      ),
    );
const effects = async (service, names) =>
  (await ground.all(service, "effects", { name: { $in: names } })).map(
    ({ name }) => name,
  );
const waitForEffects = (service, ...names) =>
  waitFor(async () => (await effects(service, names)).length === names.length, {
    message: `the effects of ${names}`,
  });
const attempts = (service, ids) =>
  ground.all(service, "attempts", { eventId: { $in: ids } });
const deadLetter = (service, eventId) =>
  waitFor(async () => (await ground.all(service, "dead_letters", { eventId }))[0], {
    message: "the dead letter",
  });
const counts = (service) => shop.getLocalService(service).consumer.counts;
const fail = (message) => () => Promise.reject(new Error(message));
const failWith = (fields) => () =>
  Promise.reject(Object.assign(new Error("Theirs."), fields));
const askOtherMongo = async () =>
  MongoClient.connect(
    `mongodb://127.0.0.1:${await findFreePort(29_900)}/?serverSelectionTimeoutMS=100`,
  );
const callMissing = ({ call }) => call("missing.get", {});

describe("hanging handlers", () => {
  it("a hanging handler blocks neither its batch nor later events", async () => {
    const answer = Promise.withResolvers();
    const handlerStarted = Promise.withResolvers();
    hooksByName.set("hangs", () => {
      handlerStarted.resolve();
      return answer.promise;
    });
    const ids = await publish("order.placed", "left", "hangs", "right");
    await handlerStarted.promise;
    await publish("order.placed", "later");
    await waitForEffects("shipping", "left", "right", "later");
    answer.resolve();
    await waitForEffects("shipping", "hangs");
    expect(await attempts("shipping", ids)).toEqual([]);
  });

  it("a handler is aborted at its timeout, writes nothing, and its event becomes a dead letter", async () => {
    const aborted = [];
    hooksByName.set("slow", ({ signal }, tx) => {
      tx.collection("effects").later.insertOne({ name: "slow" });
      return new Promise((resolve) =>
        signal.addEventListener("abort", () => resolve(aborted.push(signal.reason.code))),
      );
    });
    const [eventId] = await publish("order.rushed", "slow");
    expect(await deadLetter("shipping", eventId)).toMatchObject({
      code: "HANDLER_TIMEOUT",
      attempts: 4,
    });
    expect(aborted).toEqual(Array(4).fill("HANDLER_TIMEOUT"));
    expect(await effects("shipping", ["slow"])).toEqual([]);
  });
});

describe("error messages of dead letters", () => {
  const refusedByMongo = (_, tx) =>
    tx.collection("effects").findOne({ $expr: { $size: { $literal: "no list" } } });

  it.each([
    [
      "an error 500",
      "order.placed",
      ({ call }) => call("orders.broken", {}),
      "No price.",
      4,
    ],
    ["an unlisted code of MongoDB", "order.placed", refusedByMongo, "$size", 4],
    ["the handler's own delays", "order.paid", fail("Not yet."), "Not yet.", 3],
    ["a partner's reset", "order.paid", failWith({ code: "ECONNRESET" }), "Theirs.", 1],
    [
      "a partner's UNAVAILABLE",
      "order.paid",
      failWith({ code: "UNAVAILABLE" }),
      "Theirs.",
      1,
    ],
    [
      "its own 503",
      "order.paid",
      () => Promise.reject(new Errors.MoleculerRetryableError("Busy.", 503)),
      "Busy.",
      1,
    ],
    ["another MongoDB's outage", "order.paid", askOtherMongo, "ECONNREFUSED", 1],
    [
      "an object without a text",
      "order.paid",
      () => Promise.reject(Object.create(null)),
      "",
      1,
    ],
    ["a final error", "order.paid", fail("Never."), "Never.", 1],
  ])(
    "records the real error and the number of attempts after %s",
    async (name, type, failure, message, attempts) => {
      hooksByName.set(name, failure);
      const [eventId] = await publish(type, name);
      expect(await deadLetter("shipping", eventId)).toMatchObject({
        message: expect.stringContaining(message),
        attempts,
      });
      expect(counts("shipping").pauses).toBe(0);
    },
  );
});

it("an event waits for an unavailable service without using attempts or blocking other events", async () => {
  const { postponed } = counts("shipping");
  hooksByName.set("service", callMissing);
  const ids = await publish("order.paid", "service", "beside-service");
  await waitForEffects("shipping", "beside-service");
  await waitFor(() => counts("shipping").postponed >= postponed + 22, {
    message: "22 waits",
  });
  hooksByName.delete("service");
  await ground.settled();
  expect(await effects("shipping", ["service"])).toEqual(["service"]);
  expect((await attempts("shipping", ids)).flatMap(({ failures }) => failures)).toEqual(
    [],
  );
  expect(counts("shipping").pauses).toBe(0);
});

describe("failures in a service that handles events in order", () => {
  it("later events of the aggregate wait until the failed event succeeds", async () => {
    hooksByName.set("a 2", async () => {
      if (counts("stock").retried < 2) throw new Error("Not yet.");
    });
    const names = ["a 1", "a 2", "a 3"];
    await publish("stock.moved", ...names);
    await ground.settled();
    expect(await effects("stock", names)).toEqual(names);
  });

  it("later events of the aggregate wait until the failed event is dead-lettered", async () => {
    const seen = [];
    hooksByName.set("b 1", fail("Never."));
    hooksByName.set("b 2", () => seen.push(counts("stock").deadLettered));
    const [eventId] = await publish("stock.moved", "b 1", "b 2");
    await waitForEffects("stock", "b 2");
    expect(seen).toEqual([1]);
    expect(await deadLetter("stock", eventId)).toMatchObject({ attempts: 4 });
  });

  it("later events of the aggregate wait for an unavailable service, while other aggregates continue", async () => {
    hooksByName.set("c 1", callMissing);
    const names = ["c 1", "c 2", "d 1"];
    await publish("stock.moved", ...names);
    await waitForEffects("stock", "d 1");
    hooksByName.delete("c 1");
    await ground.settled();
    expect(await effects("stock", names)).toEqual(["d 1", "c 1", "c 2"]);
  });
});

it("a node that can't write to MongoDB lets another node handle the events, and resumes later", async () => {
  const start = () =>
    ground.start([consumer("ledger", { "sum.booked": handle })], {
      ordered: ["ledger"],
      relay: false,
    });
  const failingNode = await start();
  await ground.settled();
  const healthyNode = await start();
  const names = ["e 1", "e 2", "e 3"];
  const refusing = {
    failCommands: ["insert", "bulkWrite"],
    errorCode: 371,
    appName: failingNode.nodeID,
  };
  await withFailCommand(ground.client, "alwaysOn", refusing, async () => {
    await publish("sum.booked", ...names);
    await waitForEffects("ledger", ...names);
    expect(failingNode.getLocalService("ledger").consumer.state).toBe("paused");
  });
  expect(await effects("ledger", names)).toEqual(names);
  await healthyNode.stop();
  await publish("sum.booked", "e 4");
  await waitForEffects("ledger", "e 4");
  expect(await ground.all("ledger", "inbox")).toHaveLength(4);
});

it.each([
  [{ timeoutMs: 0 }, "from 1 to 60000"],
  [{ timeoutMs: 600_000 }, "move longer work to a job"],
  [{ retryDelaysSeconds: 5 }, "list seconds"],
  [{ retryDelaysSeconds: [3_600] }, "in an ordered service"],
  [{ isFinal: ["NO_STOCK"] }, "make it a function"],
])("rejects the invalid handler options %j", (options, remedy) => {
  const schema = consumer("wrong", { "order.placed": { handle, ...options } });
  expect(() => ground.create({ ordered: ["wrong"] }).createService(schema)).toThrow(
    remedy,
  );
});
