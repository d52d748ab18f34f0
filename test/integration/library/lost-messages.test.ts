/** Tests that the relay resends events that RabbitMQ has confirmed but that a service never received. */
import { expect, it, jest } from "@jest/globals";
import amqp from "amqplib";
import { consumerMixin, outboxMixin } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const ground = await setUp(libraryGround);
const defer = deferPerTest();
const note = ({ payload }, tx) => tx.collection("effects").insertOne(payload);
const consumer = (name, handler: unknown = note) => ({
  name,
  mixins: [consumerMixin()],
  consumes: { "order.*": handler },
});
const refusing = { handle: () => Promise.reject(new Error("no")), isFinal: () => true };

it("each service is sent exactly the events that it missed because its binding or queue was deleted", async () => {
  const shop = await ground.start(
    [
      { name: "orders", mixins: [outboxMixin()] },
      consumer("intact"),
      consumer("unbound"),
      consumer("failing", refusing),
    ],
    { relayOptions: { leaseMs: 1_000, sweepMs: 500 } },
  );
  const warn = jest.spyOn(shop.getLocalService("relay").logger, "warn");
  const startLater = () => ground.start([consumer("stopped")], { relay: false });
  await (await startLater()).stop();
  await shop.backbone.record.refresh();
  const receipts = ground.client
    .db(ground.options.database("orders"))
    .collection("outbox_receipts");
  const place = async (n): Promise<string> => {
    const eventId = await shop
      .getLocalService("orders")
      .transaction(null, async (tx) => tx.publish("order.placed", { n }));
    await waitFor(() => receipts.findOne({ rows: eventId }), { message: "the receipt" });
    return eventId;
  };
  const effects = async (service) =>
    (await ground.all(service, "effects")).map(({ n }) => n).sort();
  const connection = await amqp.connect(ground.options.amqpUrl);
  defer(() => connection.close());
  const channel = await connection.createChannel();

  // Makes this event older than the inbox retention period. The relay can't tell whether it was handled, so it must not
  // resend it.
  await receipts.updateMany(
    { rows: await place(0) },
    { $set: { at: new Date(Date.now() - 31 * DAY_MS) } },
  );
  await place(1);
  await channel.deleteQueue("stopped.q");
  await channel.unbindQueue("unbound.q", "app.events", "order.*");
  await place(2);
  await waitForDeadLetter(shop, "failing");
  // The relay's first check may cover only one of the stopped service's events, and the next check waits until that
  // service's queue is empty.
  await waitFor(() => warn.mock.calls.join().includes("sent stopped"), {
    message: "an event for the stopped service",
    deadlineMs: 90_000,
  });
  await startLater();
  await waitFor(
    async () => !(await receipts.findOne({ "expected.service": { $exists: true } })),
    { message: "the check of all receipts", deadlineMs: 90_000 },
  );

  expect(warn.mock.calls.join()).toMatch(/sent unbound 1 events again/);
  expect(warn.mock.calls.join()).not.toMatch(/sent (intact|failing)/);
  await ground.settled();
  expect(await Promise.all(["intact", "unbound", "stopped"].map(effects))).toEqual([
    [0, 1, 2],
    [0, 1, 2],
    [1, 2],
  ]);
  expect(await ground.all("failing", "dead_letters")).toHaveLength(3);
});

it("does not resend an event that is being handled, is queued, or is waiting for a retry", async () => {
  const ground = await libraryGround(defer);
  const answer = Promise.withResolvers();
  defer(() => answer.resolve());
  const runs = [];
  const failing = {
    handle: () => runs.push("failing") && null.field,
    retryDelaysSeconds: [600],
  };
  const shop = await ground.start(
    [
      { name: "orders", mixins: [outboxMixin()] },
      consumer("slow", {
        handle: () => runs.push("slow") && answer.promise,
        batch: false,
      }),
      consumer("retrying", failing),
      consumer("quick"),
    ],
    { relayOptions: { leaseMs: 500, sweepMs: 500 } },
  );
  const warn = jest.spyOn(shop.getLocalService("relay").logger, "warn");
  const isChecked = async (service) =>
    (await ground.all("orders", "outbox_receipts", { "expected.service": service }))
      .length === 0;
  const place = async (type) => {
    const eventId = await shop
      .getLocalService("orders")
      .transaction(null, async (tx) => tx.publish(type, {}, { aggregateId: "one" }));
    await waitFor(
      async () =>
        (await ground.all("orders", "outbox_receipts", { rows: eventId })).length,
      { message: "the receipt" },
    );
  };
  // Each round ends when the relay has checked that the service `quick` has handled the event.
  for (const type of ["order.placed", "order.paid"]) {
    await place(type);
    await waitFor(() => isChecked("quick"), { message: "a check", deadlineMs: 60_000 });
  }
  expect([await isChecked("slow"), await isChecked("retrying")]).toEqual([false, false]);
  // On a busy machine the relay can lose its short lease and publish an event twice. So this count is only a minimum,
  // and the log below shows whether the check has resent anything.
  expect(runs.filter((run) => run === "failing").length).toBeGreaterThanOrEqual(4);
  expect(runs.filter((run) => run === "slow")).toHaveLength(1);
  answer.resolve();
  await waitFor(() => isChecked("slow"), {
    message: "the last check",
    deadlineMs: 60_000,
  });
  expect(warn.mock.calls.join()).not.toMatch(/sent \w+ \d+ events again/);
});

it("a lost event that can't be resent is logged, blocks no other event, and is resent once fixed", async () => {
  const ground = await libraryGround(defer);
  const shop = await ground.start(
    [
      { name: "orders", mixins: [outboxMixin()] },
      consumer("intact"),
      consumer("unbound"),
    ],
    { relayOptions: { leaseMs: 1_000, sweepMs: 500 } },
  );
  const warn = jest.spyOn(shop.getLocalService("relay").logger, "warn");
  const outbox = shop.backbone.database("orders").collection("outbox");
  const setHeader = (note) =>
    outbox.updateOne(
      { eventType: "order.placed" },
      { $set: { "meta.headers": { note } } },
    );
  // The relay repairs the bindings just before it reads the rows to resend, so the test adds an oversized header at
  // that moment.
  const { connection } = shop.backbone;
  const repair = connection.repair.bind(connection);
  jest
    .spyOn(connection, "repair")
    .mockImplementationOnce(() => setHeader("x".repeat(70_000)).then(() => repair()));
  const ownConnection = await amqp.connect(ground.options.amqpUrl);
  defer(() => ownConnection.close());
  await (await ownConnection.createChannel()).unbindQueue(
    "unbound.q",
    "app.events",
    "order.*",
  );
  await shop.getLocalService("orders").transaction(null, async (tx) => {
    tx.publish("order.placed", { n: 1 });
    tx.publish("order.paid", { n: 2 });
  });
  const waitForEffect = (n) =>
    waitFor(async () => (await ground.all("unbound", "effects", { n }))[0], {
      message: `the effect ${n}`,
      deadlineMs: 90_000,
    });

  await waitForEffect(2);
  await waitFor(() => warn.mock.calls.join().includes("sent unbound"), {
    message: "the log",
  });
  expect(warn.mock.calls.join()).toMatch(
    /unbound.q can't get the event .*sent unbound 1 events/,
  );
  await setHeader("short");
  await waitForEffect(1);
});
