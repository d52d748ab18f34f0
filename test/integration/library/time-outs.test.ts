/** A time-out with `waitsFor` does not overtake its event, wherever that waits. */
import { expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { testClock } from "../../../proof/world/clock.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { runDueJobs, whilePaused } from "../../support/fixtures/pauses.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const HOUR = 3_600_000;

async function openShop({ awaited = {}, onDeadLetter, ...options } = {}) {
  const ground = await libraryGround(defer);
  const clock = testClock();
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
      const all = await ground.all("orders", "orders");
      return Object.fromEntries(all.map(({ _id, status }) => [_id, status]));
    },
    /** As minutes later, when the sweep has passed the rows. */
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

it("waits for an event in the queue of a paused consumer, without a failure, while other timers run", async () => {
  const { ground, broker, pay, passRows, readAnHourLater } = await openShop();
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

it("waits for an event that no relay has published", async () => {
  const { pay, readAnHourLater } = await openShop({ relay: false });
  await pay("b");
  expect(await readAnHourLater()).toEqual({ a: "expired", c: "expired" });
});

it("waits for a dead letter until it is replayed or discarded", async () => {
  const { ground, broker, release, pay, passRows, readAnHourLater } = await openShop();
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

it("does not wait for a dead letter that was compensated", async () => {
  const { ground, release, pay, readAnHourLater } = await openShop({
    onDeadLetter: async () => {},
  });
  release.isBroken = true;
  await pay("a");
  await ground.settled();
  expect(await readAnHourLater()).toEqual({ a: "expired", b: "expired", c: "expired" });
});

it.each([
  [{ eventType: "paymnet.succeeded" }, "the exact name of an event"],
  [{ eventType: "payment.*" }, "the exact name of an event"],
  [{ where: undefined }, "does not say which event"],
])("fails with a remedy if it gives %o", async (awaited, message) => {
  const { ground, readAnHourLater } = await openShop({ awaited, relay: false });
  expect(await readAnHourLater()).toEqual({});
  const [{ lastError }] = await ground.all("orders", "jobs");
  expect(lastError.message).toContain(message);
});
