/** Tests that an operator can pause and resume a consumer or a job type on all nodes. */
import { once } from "node:events";
import { describe, expect, it, jest } from "@jest/globals";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { UnavailableError } from "#backbone/basics";
import { checkHealth } from "#backbone/operations";
import { settled } from "#backbone/testing";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const [BASIC_CANCEL, BASIC_CANCEL_OK] = [0x3c_001e, 0x3c_001f];
const meta = { user: { id: "kim" } };
const range = (from, to) => Array.from({ length: to - from }, (_, index) => from + index);

async function startShop(options = {}) {
  const ground = await libraryGround(defer);
  const shop = await ground.start([{ name: "orders", mixins: [outboxMixin()] }], options);
  const callRelay = (name, params) => shop.call(`relay.${name}`, params, { meta });
  const place = (numbers) =>
    shop.getLocalService("orders").transaction(null, async (tx) => {
      for (const n of numbers)
        tx.publish(
          "order.placed",
          { n },
          { aggregateId: "one", aggregateVersion: n + 1 },
        );
    });
  const startNode = (schema) => ground.start([schema], { ...options, relay: false });
  return { ground, shop, step: callRelay, place, startNode };
}

it("an in-order consumer whose subscription RabbitMQ cancels requeues its messages, and does not resubscribe while paused", async () => {
  const {
    ground,
    step: callRelay,
    place,
    startNode,
  } = await startShop({ ordered: ["shipping"] });
  const handledNumbers = [];
  let isUnavailable = true;
  const handle = async ({ payload: { n } }) => {
    if (isUnavailable) throw new UnavailableError("The stock is away.");
    handledNumbers.push(n);
  };
  const node = await startNode({
    name: "shipping",
    mixins: [consumerMixin()],
    consumes: { "order.placed": { handle, batch: false } },
  });
  const { consuming, connection, pauses } = node.backbone;
  const { consumer } = node.getLocalService("shipping");
  const probe = await connection.createChannel();
  const dispatches = jest.spyOn(Object.getPrototypeOf(probe), "dispatchMessage");
  defer(() => dispatches.mockRestore());
  /**
   * Simulates the consumer timeout of RabbitMQ 4.3: the oldest message is requeued, the consumer is cancelled, and the
   * channel stays open.
   */
  const timeOut = async () => {
    await waitFor(() => consumer.report().held === 3, { message: "three messages" });
    const index = dispatches.mock.calls.findLastIndex(
      ([, message]) => message && JSON.parse(message.content).payload?.n === 0,
    );
    const [channel, [fields, oldest]] = [
      dispatches.mock.contexts[index],
      dispatches.mock.calls[index],
    ];
    const closed = once(channel, "close");
    // Sends the cancel as a raw RPC. amqplib's `cancel()` would remove the consumer from the channel, but the simulated
    // cancel event must still find it there.
    const cancel = { consumerTag: fields.consumerTag, nowait: false };
    await channel.rpc(BASIC_CANCEL, cancel, BASIC_CANCEL_OK);
    channel.nack(oldest);
    channel.emit("cancel", fields);
    await closed;
  };
  await place(range(0, 3));
  await timeOut();
  await waitFor(() => consumer.report().held === 3, { message: "their return" });
  await callRelay("pause", { service: "shipping", reason: "A broken release." });
  await pauses.refresh();
  await timeOut();
  await waitFor(
    async () => {
      const { messageCount, consumerCount } = await probe.checkQueue("shipping.q");
      return messageCount === 3 && consumerCount === 0;
    },
    { message: "a queue without a consumer" },
  );
  expect(consuming.connected).toBe(true);
  isUnavailable = false;
  await callRelay("resume", { service: "shipping" });
  await pauses.refresh();
  await ground.settled();
  expect(handledNumbers).toEqual([0, 1, 2]);
});

describe.each([
  ["a consumer", []],
  ["an ordered consumer", ["shipping"]],
])("%s", (_, ordered) => {
  it("a pause lets the current event finish, and keeps later events waiting in order without using their attempts", async () => {
    const {
      ground,
      step: callRelay,
      place,
      startNode,
    } = await startShop({ ordered, prefetch: 4 });
    const [handledNumbers, running, release] = [
      [],
      Promise.withResolvers(),
      Promise.withResolvers(),
    ];
    const handle = async ({ payload: { n } }) => {
      if (n === 0) running.resolve();
      await release.promise;
      handledNumbers.push(n);
    };
    const node = await startNode({
      name: "shipping",
      mixins: [consumerMixin()],
      consumes: { "order.placed": { handle, batch: false } },
    });
    defer(() => release.resolve());
    await place(range(0, 6));
    await running.promise;
    const { consumer } = node.getLocalService("shipping");
    await waitFor(() => consumer.report().held === 4, { message: "the prefetch" });
    const pause = await callRelay("pause", {
      service: "shipping",
      reason: "A broken release.",
    });
    expect(pause.warning).toBeNull();
    await node.backbone.pauses.refresh();
    release.resolve();
    await place(range(6, 9));

    await waitFor(
      () =>
        settled([node], { deadlineMs: 0 }).catch(({ message }) =>
          /paused by kim .*A broken release.; messages wait in shipping.q: 8/.test(
            message,
          ),
        ),
      { message: "the waiting events" },
    );
    expect(handledNumbers).toEqual([0]);
    // The consumer reports a redelivered message as infinitely old, so the ages reveal any redelivery.
    const ages = [];
    const watching = setInterval(() => ages.push(consumer.report().holdsForMs), 1);
    await callRelay("resume", { service: "shipping" });
    await ground.settled().finally(() => clearInterval(watching));
    expect([handledNumbers, await ground.all("shipping", "attempts")]).toEqual([
      range(0, 9),
      [],
    ]);
    expect(ages).not.toContain(Number.MAX_SAFE_INTEGER);
  });
});

it("pausing warns if the queue still has a consumer afterwards", async () => {
  const { step: callRelay, startNode } = await startShop();
  const consumes = { "order.placed": () => {} };
  const node = await startNode({ name: "shipping", mixins: [consumerMixin()], consumes });
  const channel = await node.backbone.connection.createChannel();
  await channel.consume("shipping.q", () => {});
  const { warning } = await callRelay("pause", {
    service: "shipping",
    reason: "It fails.",
  });
  expect(warning).toContain("shipping.q still has a consumer");
});

it("a pause applies to all nodes, survives a restart, and also holds an event returning from a retry queue", async () => {
  const {
    ground,
    shop,
    step: callRelay,
    place,
    startNode,
  } = await startShop({
    relayOptions: { leaseMs: 500 },
    retryDelaysSeconds: [3],
  });
  const failing = Promise.withResolvers();
  let [isBroken, runs] = [true, 0];
  const handle = async () => {
    if (++runs === 2) await failing.promise;
    if (isBroken) throw new Error("Broken.");
  };
  const shipping = () => ({
    name: "shipping",
    mixins: [consumerMixin()],
    consumes: { "order.placed": handle },
  });
  const nodes = [await startNode(shipping()), await startNode(shipping())];
  defer(() => failing.resolve());
  await place([0]);
  await waitFor(() => runs === 2, { message: "the second attempt" });
  const pause = await callRelay("pause", { service: "shipping", reason: "It fails." });
  expect(pause).toMatchObject({
    kind: null,
    pausedBy: "kim",
    resumedAt: null,
  });
  await waitFor(() => nodes.every(({ backbone }) => backbone.pauses.find(pause)), {
    message: "both nodes",
  });
  failing.resolve();
  await place([1]);
  await nodes[0].stop();
  await startNode(shipping());
  const waiting = async () =>
    (await shop.call("relay.queues")).items.find(({ name }) => name === "shipping.q");
  await waitFor(async () => (await waiting()).messages >= 2, {
    message: "both events in the queue",
  });
  expect([runs, (await waiting()).consumers]).toEqual([2, 0]);

  // Once the relay reports the stopped service as stalled, it would also have reported `shipping` if it ignored the
  // pause.
  await (await startNode({ ...shipping(), name: "stopped" })).stop();
  await place([2]);
  const { problems } = await waitFor(
    async () => {
      const health = await checkHealth(nodes[1]);
      return health.problems.some(({ subject }) => subject === "stopped.q") && health;
    },
    { message: "the stall of the other service" },
  );
  const stored = await ground.all("relay", "leases");
  expect(JSON.stringify(stored)).not.toContain("shipping.q");
  expect(problems.filter(({ subject }) => subject === "shipping.q")).toMatchObject([
    {
      code: "paused",
      message: expect.stringMatching(/paused by kim since .*: It fails\.$/),
    },
  ]);

  isBroken = false;
  await callRelay("resume", { service: "shipping", reason: "Mended." });
  await waitFor(async () => (await ground.all("shipping", "inbox")).length === 3, {
    message: "all events",
  });
  expect(
    (await ground.all("shipping", "inbox")).map(({ attempt }) => attempt).sort(),
  ).toEqual([1, 1, 3]);
  expect(await callRelay("pauses")).toMatchObject({
    items: [],
    history: [
      { id: pause.id, reason: "It fails.", resumedBy: "kim", resumeReason: "Mended." },
    ],
  });
});

it("the pause history is sorted by start time, whether or not a pause has ended", async () => {
  const { step: callRelay, startNode } = await startShop();
  const names = ["a", "b", "c", "d"];
  const kinds = names.map((kind) => ({ kind, run: () => {} }));
  await startNode({ name: "office", mixins: [jobsMixin({ kinds })] });
  for (const kind of names)
    await callRelay("pause", { service: "office", kind, reason: "A drill." });
  for (const kind of ["d", "b"]) await callRelay("resume", { service: "office", kind });
  const list = async (limit) =>
    (await callRelay("pauses", { limit })).history.map(({ kind }) => kind).join("");
  expect([await list(1), await list(3), await list(9)]).toEqual(["d", "dcb", "dcba"]);
});

it("pausing one job type leaves the other types running, and the health status stays `ready`", async () => {
  const { ground, shop, step: callRelay, startNode } = await startShop();
  const done = [];
  const kinds = ["mail", "print"].map((kind) => ({
    kind,
    run: () => void done.push(kind),
  }));
  const office = () => ({ name: "office", mixins: [jobsMixin({ kinds })] });
  const first = await startNode(office());
  const target = { service: "office", kind: "mail" };
  const { id } = await callRelay("pause", { ...target, reason: "The provider bounces." });
  expect((await callRelay("pause", { ...target, reason: "Again." })).id).toBe(id);
  await first.stop();
  const node = await startNode(office());
  await node
    .getLocalService("office")
    .transaction(null, (tx) => tx.schedule({ kind: "mail" }, { kind: "print" }));
  await waitFor(async () => (await ground.all("office", "jobs")).length === 1, {
    message: "the other kind",
  });
  // Checks several times, because one check finds the runner idle and wakes it, and the next finds it searching for
  // jobs.
  for (const _look of range(0, 10))
    await expect(settled(node, { deadlineMs: 0 })).rejects.toThrow(
      "The kind of job mail of office is paused by kim",
    );
  expect(await checkHealth(shop)).toMatchObject({
    status: "ready",
    problems: [{ code: "paused", subject: "office/mail" }],
  });
  expect(await ground.all("office", "jobs")).toMatchObject([
    { kind: "mail", attempts: 0 },
  ]);
  await expect(callRelay("resume", { service: "office" })).rejects.toThrow(
    "Paused: office mail.",
  );
  await callRelay("resume", target);
  await ground.settled();
  expect([done, (await checkHealth(shop)).problems]).toEqual([["print", "mail"], []]);

  await expect(
    callRelay("pause", { ...target, kind: "mial", reason: "x" }),
  ).rejects.toThrow("there are: mail, print.");
  await expect(callRelay("pause", { service: "office", reason: "x" })).rejects.toThrow(
    "office is no consumer",
  );
  await expect(callRelay("pause", target)).rejects.toThrow("reason");
  await expect(callRelay("resume", target)).rejects.toThrow("is not paused");
});
