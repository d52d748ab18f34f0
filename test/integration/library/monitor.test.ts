/** Tests the REPL command `monitor` on two nodes of one service. */
import { expect, it } from "@jest/globals";
import { consumerMixin, outboxMixin } from "#backbone";
import { replCommands } from "#backbone/repl";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const shipping = {
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: {
    "order.placed": (_, tx) => tx.collection("shipments").insertOne({}),
    "order.paid": () => Promise.reject(new Error("Closed.")),
    "order.lost": () => {},
    "order.viewed": { when: () => false, handle: () => {} },
  },
};

const { ground, nodes, shell, publish } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const transporter = "Fake";
  const orders = { name: "orders", mixins: [outboxMixin()] };
  const nodes = [
    await ground.start([orders, shipping], {}, { transporter }),
    await ground.start([shipping], { relay: false }, { transporter }),
  ];
  const shell = await ground.start([], {}, { transporter, middlewares: [] });
  await shell.waitForServices("relay", 0, 20);
  const publish = (type, count) =>
    nodes[0].getLocalService("orders").transaction(null, async (tx) => {
      for (let n = 0; n < count; n++) tx.publish(type, { n });
    });
  await publish("order.placed", 20);
  await publish("order.viewed", 4);
  await publish("order.paid", 1);
  await waitForDeadLetter(nodes[0], "shipping");
  await ground.settled();
  await nodes[1].backbone.reports.announce();
  return { ground, nodes, shell, publish };
});

async function monitor(service?, options = {}) {
  let printed = "";
  await replCommands({ print: (text) => (printed += text) })
    .find(({ completable }) => completable.name === "monitor")
    .action(shell, { service, options });
  return printed;
}

it("has a row for each service, with the figures of all nodes together", async () => {
  expect(
    nodes.map((node) => node.getLocalService("shipping").consumer.counts.handled),
  ).not.toContain(0);
  const text = await monitor();
  expect(text).toMatch(
    /^shipping +0 +0 +1 +\d+ s +24 +[\d.]+ m?s +[\d.]+ m?s +4 failures\/min$/m,
  );
  expect(text).not.toMatch(/order\.|Missing/);
});

it("with a service's name, it has a row for each event type, and times only the events that reached a handler", async () => {
  const { queues } = JSON.parse(await monitor("shipping", { json: true }));
  const [time, none] = [expect.any(Number), { medianMs: null, p95Ms: null }];
  expect(queues[0].eventTypes).toMatchObject([
    { eventType: "order.lost", perMinute: 0, deadLetters: 0, ...none },
    { eventType: "order.paid", failuresPerMinute: 4, deadLetters: 1, ...none },
    { eventType: "order.placed", perMinute: 20, medianMs: time, p95Ms: time },
    { eventType: "order.viewed", perMinute: 4, oldestDeadLetterAt: null, ...none },
  ]);
  expect((await monitor("shipping")).match(/(?<=^order\.)\w+/gm)).toEqual([
    "paid",
    "placed",
    "viewed",
    "lost",
  ]);
});

it("idle event types fill a long table only up to 20 rows", async () => {
  const types = Array.from({ length: 25 }, (_, n) => [`cart.step${n}`, () => {}]);
  await ground.start(
    [{ ...shipping, name: "audit", consumes: Object.fromEntries(types) }],
    { relay: false },
  );
  await nodes[0].backbone.record.refresh();
  const text = await monitor("audit");
  expect(text.match(/^cart\./gm)).toHaveLength(20);
  expect(text).toContain("More types without events: 5.");
});

it("names the consuming services if it gets another name", async () => {
  expect(await monitor("orders")).toMatch(
    /orders consumes no events\. These services do: .*shipping\./,
  );
});

it("shows the events that wait for a paused service, and no discarded dead letter", async () => {
  const { id } = await waitForDeadLetter(nodes[0], "shipping");
  await nodes[0].call("shipping.deadLetters.discard", { id, reason: "A test." });
  await nodes[0].call("relay.pause", { service: "shipping", reason: "Stocktaking." });
  await Promise.all(nodes.map((node) => node.backbone.pauses.refresh()));
  await publish("order.placed", 3);
  await waitFor(async () => /^shipping +3 +0 +0 +- .* paused$/m.test(await monitor()), {
    message: "three waiting events",
  });
  await nodes[0].call("relay.resume", { service: "shipping" });
  await ground.settled();
});
