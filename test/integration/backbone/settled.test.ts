/** Tests that `settled()` resolves only when all work is done, and otherwise reports what is still pending. */
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { settled } from "#backbone/testing";
import { createTestClock } from "#harness/clock";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { JobRunner } from "../../../mixins/jobs/runner.ts";
import { relay } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";
import { envelope } from "../../support/fixtures/consumer.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { toolsFor } from "../../support/tools.ts";

const MINUTE = 60_000;
const clock = createTestClock();
/** Gates by name. A handler or job stops at its gate until the test opens it. */
const gates = new Map();
const failuresLeft = new Map();

function createGate(name) {
  const newGate = { reached: Promise.withResolvers(), opened: Promise.withResolvers() };
  gates.set(name, newGate);
  return { reached: newGate.reached.promise, open: newGate.opened.resolve };
}

async function waitAtGate(name) {
  gates.get(name)?.reached.resolve();
  await gates.get(name)?.opened.promise;
}

/**
 * Starts three nodes: a publisher, a relay, and a consumer that schedules a job for each event. The job writes the
 * effect.
 */
const { world, channel, brokers, relaying, create, effects } = await setUp(
  async (defer) => {
    const world = await createWorld();
    defer(() => world.dispose());
    const contracts = [producerContract, defineConsumerContract("search"), relay];
    const start = (service) =>
      world.startBroker({ contracts, services: [service], clock });
    const schedules = buildHandlers(
      async ({ payload: { n, mode } }, tx) => {
        await waitAtGate(`handler ${n}`);
        const left = failuresLeft.get(n) ?? 0;
        failuresLeft.set(n, left - 1);
        if (left > 0) throw new Error("not yet");
        const dueAt = new Date(tx.now.getTime() + (mode === "later" ? MINUTE : 0));
        await tx.schedule({ kind: "effect", key: String(n), data: { n }, dueAt });
      },
      { batch: false, lingerMs: 60 * MINUTE },
    );
    const publishing = await start(createProducerService());
    const consuming = await start(createConsumerService("search", [schedules]));
    const relaying = await start(relayService);
    const { backbone } = consuming;
    const tools = toolsFor(consuming, consuming.logger);
    const runner = new JobRunner({ service: "search", backbone, tools }).add({
      kind: "effect",
      run: async ({ data: { n } }) => {
        await waitAtGate(`job ${n}`);
        return (tx) => tx.collection("effects").insertOne({ _id: String(n), n });
      },
      retryAfter: () => null,
      giveUp: () => async () => {},
    });
    await runner.start();
    defer(() => runner.stop());
    const connection = await amqp.connect(world.env.AMQP_URL);
    defer(() => connection.close());
    return {
      world,
      channel: await connection.createConfirmChannel(),
      brokers: [publishing, consuming, relaying],
      relaying: relaying.getLocalService("relay").relay,
      create: (n, mode) =>
        publishing.call("tickets.create", { n, ...(mode && { mode }) }),
      effects: (n) =>
        backbone.database("search").collection("effects").countDocuments({ n }),
    };
  },
);

async function sendToQueue(body, headers = {}) {
  channel.sendToQueue("search.q", Buffer.from(JSON.stringify(body)), { headers });
  await channel.waitForConfirms();
}

/** Returns the pending work that `settled` reports if it is given no time to wait. */
const listPendingWork = () =>
  settled(brokers, { deadlineMs: 0 }).then(
    () => [],
    (error) => error.busy,
  );

describe("settled(), which waits until all background work is done", () => {
  it("times out and names an outbox with an unpublished row, even if the row predates the first call", async () => {
    await relaying.stop();
    await create(1);
    await expect(settled(brokers, { deadlineMs: 500 })).rejects.toThrow(
      /^Not settled after 500 ms: the outbox of tickets has not published ticket.created/,
    );
    relaying.start();
    await settled(brokers);
    expect(await effects(1)).toBe(1);
  });

  it("waits until each event has been published, consumed and handled, and the job that it scheduled has run", async () => {
    for (let n = 100; n < 130; n++) {
      await create(n);
      await settled(brokers);
      expect([n, await effects(n)]).toEqual([n, 1]);
    }
  });

  it.each([
    ["handler 2", 2, "search handles ticket.created"],
    ["job 3", 3, "search runs jobs: effect/3"],
  ])("waits while the %s runs, and reports it as pending", async (name, n, sentence) => {
    const { reached, open } = createGate(name);
    await create(n);
    const effectsWhenSettled = settled(brokers).then(() => effects(n));
    await reached;
    expect(await listPendingWork()).toContain(sentence);
    open();
    expect(await effectsWhenSettled).toBe(1);
  });

  it("waits for a message in a retry queue", async () => {
    failuresLeft.set(4, 2);
    await create(4);
    await settled(brokers);
    expect([await effects(4), failuresLeft.get(4)]).toEqual([1, -1]);
  });

  it("still waits for this process's retry after handling a retry left over from an earlier process", async () => {
    await sendToQueue(envelope(9), { "x-attempt": 1 });
    await settled(brokers);
    failuresLeft.set(10, 1);
    await create(10);
    await settled(brokers);
    expect([await effects(9), await effects(10)]).toEqual([1, 1]);
  });

  it("does not wait for a future timer, which runs when the test clock is advanced", async () => {
    await create(5, "later");
    await clock.advance(MINUTE / 2);
    expect(await effects(5)).toBe(0);
    await clock.advance(MINUTE);
    expect(await effects(5)).toBe(1);
  });

  it("waits until a dead letter is archived", async () => {
    const { backbone } = brokers[1];
    const deadLetters = backbone.database("search").collection("dead_letters");

    for (let count = 1; count <= 10; count++) {
      await sendToQueue(`no envelope ${count}`);
      await settled(brokers);
      expect(await deadLetters.countDocuments()).toBe(count);
    }
  });

  it("waits for a delayed event only once it is due", async () => {
    const dueAt = new Date(clock().getTime() + MINUTE);
    await brokers[0].backbone
      .store("tickets", {})
      .inTransaction(async (tx) => tx.publish("ticket.created", { n: 6 }, { dueAt }));
    await clock.advance(MINUTE / 2);
    expect(await effects(6)).toBe(0);
    await clock.advance(MINUTE);
    expect(await effects(6)).toBe(1);
  });
});

it("`world.settled()` also waits for registered external systems, and for the work that they cause", async () => {
  let isSending = true;
  world.outsiders.set("a provider", () => isSending);
  const effectsWhenSettled = world.settled().then(() => effects(7));
  await settled(brokers);
  await create(7);
  isSending = false;
  expect(await effectsWhenSettled).toBe(1);
  await expect(world.whenSettled(() => effects(8), "effect 8")).rejects.toThrow(
    "Settled without: effect 8",
  );
});
