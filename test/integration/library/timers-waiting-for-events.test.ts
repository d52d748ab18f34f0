/** Tests that a timer with `waitsFor` does not run while the event that it waits for is still on its way. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, it, jest } from "@jest/globals";
import { Collection } from "mongodb";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { createTestClock } from "#harness/clock";
import { waitFor } from "#harness/waits";
import { runDueJobs, whilePaused } from "../../support/fixtures/pauses.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const HOUR = 3_600_000;

async function startShop({ awaited = {}, kind = {}, onDeadLetter, ...options } = {}) {
  const ground = await libraryGround(defer);
  const clock = createTestClock();
  const release = { isBroken: false };
  const end = (tx, _id, status) =>
    tx
      .collection("orders")
      .updateOne({ _id }, { $setOnInsert: { status } }, { upsert: true });
  const expire = {
    kind: "expire",
    waitsFor: ({ data }) => ({
      eventType: "payment.succeeded",
      where: ({ id }) => id === data.id,
      ...awaited,
    }),
    run:
      async ({ data }) =>
      (tx) =>
        end(tx, data.id, "expired"),
    ...kind,
  };
  const orders = {
    name: "orders",
    mixins: [consumerMixin(), jobsMixin({ kinds: [expire] })],
    consumes: {
      "payment.*": {
        async handle({ payload }, tx) {
          if (release.isBroken) throw new Error("A broken release.");
          await end(tx, payload.id, "paid");
        },
        ...(onDeadLetter && { onDeadLetter }),
      },
    },
  };
  const broker = await ground.start([orders, { name: "bank", mixins: [outboxMixin()] }], {
    clock,
    ...options,
  });
  const write = (service, work) =>
    broker.getLocalService(service).transaction(null, work);
  const dueAt = Date.now() + HOUR;
  await write("orders", (tx) =>
    tx.schedule(
      ...["a", "b", "c"].map((id) => ({ kind: "expire", data: { id }, dueAt })),
    ),
  );
  return {
    ground,
    broker,
    release,
    pay: (id) => write("bank", async (tx) => tx.publish("payment.succeeded", { id })),
    async readAnHourLater() {
      clock.jump(HOUR);
      await runDueJobs(broker, "orders");
      const orderDocs = await ground.all("orders", "orders");
      return Object.fromEntries(orderDocs.map(({ _id, status }) => [_id, status]));
    },
    /**
     * Moves the sweep's position past the outbox rows, as would happen some minutes later. The sweep is the relay's
     * periodic search for unpublished rows.
     */
    async passRows() {
      const rows = await ground.all("bank", "outbox");
      await waitFor(
        async () =>
          (await ground.all("bank", "outbox_receipts", { rows: rows.at(-1)._id }))[0],
        { message: "the receipt" },
      );
      await broker.backbone
        .database("bank")
        .collection("outbox_places")
        .updateOne(
          { _id: "sweep" },
          { $set: { verified: rows.at(-1).arrived } },
          { upsert: true },
        );
    },
  };
}

/**
 * Delays each search for an awaited event until `hold` resolves. It intercepts the read of the sweep's position, with
 * which every search begins.
 */
function delaySearches(hold) {
  const { findOne } = Collection.prototype;
  const spy = jest
    .spyOn(Collection.prototype, "findOne")
    .mockImplementation(async function (...args) {
      if (this.collectionName === "outbox_places") await hold();
      return findOne.apply(this, args);
    });
  defer(() => spy.mockRestore());
}

it("a timer job waits, without failing, for a related event in a paused consumer's queue, while other timers run", async () => {
  const { ground, broker, pay, passRows, readAnHourLater } = await startShop();
  await whilePaused(broker, "orders", async () => {
    await pay("a");
    await passRows();
    expect(await readAnHourLater()).toEqual({ b: "expired", c: "expired" });
    expect(await ground.all("orders", "jobs")).toMatchObject([
      { failures: 0, lastError: null },
    ]);
  });
  await ground.settled();
  expect(await readAnHourLater()).toEqual({ a: "paid", b: "expired", c: "expired" });
  expect(await ground.all("orders", "jobs")).toEqual([]);
});

it("a timer waits for an event that is still in the outbox", async () => {
  const { pay, readAnHourLater } = await startShop({ relay: false });
  await pay("b");
  expect(await readAnHourLater()).toEqual({ a: "expired", c: "expired" });
});

it("a timer waits for a dead-lettered event until it is replayed or discarded", async () => {
  const { ground, broker, release, pay, passRows, readAnHourLater } = await startShop();
  release.isBroken = true;
  const eventIds = [await pay("a"), await pay("b")];
  await ground.settled();
  const { items } = await broker.call("orders.deadLetters.list", {});
  const [replayed, discarded] = eventIds.map((id) =>
    items.find(({ eventId }) => eventId === id),
  );
  await passRows();
  await broker.backbone
    .database("bank")
    .collection("outbox_receipts")
    .updateMany({}, { $unset: { expected: 1 } });
  expect(await readAnHourLater()).toEqual({ c: "expired" });
  release.isBroken = false;
  await broker.call("orders.deadLetters.replay", { id: replayed.id });
  await broker.call("orders.deadLetters.discard", {
    id: discarded.id,
    reason: "A test payment.",
  });
  await ground.settled();
  expect(await readAnHourLater()).toEqual({ a: "paid", b: "expired", c: "expired" });
});

it("a timer job does not wait for a dead letter that the `onDeadLetter` hook has compensated", async () => {
  const { ground, release, pay, readAnHourLater } = await startShop({
    onDeadLetter: async () => {},
  });
  release.isBroken = true;
  await pay("a");
  await ground.settled();
  expect(await readAnHourLater()).toEqual({ a: "expired", b: "expired", c: "expired" });
});

it("the job's timeout applies to its `waitsFor` function, but not to the search for pending events", async () => {
  const waitsFor = ({ data }) =>
    data.id === "c"
      ? new Promise(() => {})
      : { eventType: "payment.succeeded", where: () => false };
  const { ground, readAnHourLater } = await startShop({
    kind: { waitsFor, timeoutMs: 500, retryAfter: () => HOUR },
  });
  delaySearches(() => delay(600));
  expect(await readAnHourLater()).toEqual({ a: "expired", b: "expired" });
  expect(await ground.all("orders", "jobs")).toMatchObject([
    { lastError: { code: "JOB_TIMEOUT" } },
  ]);
});

it("a timer job does not run if it is cancelled during the search for pending events", async () => {
  const begun = [];
  const { ground, broker, readAnHourLater } = await startShop({
    kind: { run: async ({ data }) => void begun.push(data.id) },
    relay: false,
  });
  const [{ _id }] = await ground.all("orders", "jobs", { "data.id": "a" });
  const timer = { kind: "expire", key: _id.slice("expire/".length) };
  let unscheduling: unknown;
  delaySearches(() => {
    unscheduling ??= waitFor(
      async () => (await ground.all("orders", "jobs", { _id }))[0].token,
      { message: "the claim" },
    ).then(() =>
      broker.getLocalService("orders").transaction(null, (tx) => tx.unschedule(timer)),
    );
    return unscheduling;
  });
  await readAnHourLater();
  expect(begun.sort()).toEqual(["b", "c"]);
});

it("a timer job is postponed if its type is throttled during the search for pending events", async () => {
  const throttled = Promise.withResolvers();
  const waitsFor = jest.fn(async (_, { throttle }) => {
    if (waitsFor.mock.calls.length === 3) throttled.resolve(await throttle(HOUR));
    return { eventType: "payment.succeeded", where: () => false };
  });
  const { readAnHourLater } = await startShop({
    kind: { waitsFor, perSecond: 100 },
    relay: false,
  });
  delaySearches(() => throttled.promise);
  expect(await readAnHourLater()).toEqual({});
});

it.each([
  [{ eventType: "paymnet.succeeded" }, "the exact name of an event"],
  [{ eventType: "payment.*" }, "the exact name of an event"],
  [{ where: undefined }, "does not say which event"],
])(
  "a timer job fails with a helpful message if `waitsFor` returns %o",
  async (awaited, message) => {
    const { ground, readAnHourLater } = await startShop({ awaited, relay: false });
    expect(await readAnHourLater()).toEqual({});
    const [{ lastError }] = await ground.all("orders", "jobs");
    expect(lastError.message).toContain(message);
  },
);
