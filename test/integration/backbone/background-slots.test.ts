/** Tests the slots that limit how many small background transactions the services of a node run at once. */
import { availableParallelism } from "node:os";
import { beforeEach, describe, expect, it, jest } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { MAX_SLOT_WAIT_MS } from "../../../mixins/base/util/process/background-slots.ts";
import { relay as relayContract } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const handledAt = new Map<number, number>();
const handledInteractively = new Set<number>();
const { promise: hanging, resolve: release } = Promise.withResolvers<void>();

const broker = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const note = buildHandlers(
    async ({ payload }) => void handledAt.set(payload.n, performance.now()),
  );
  const hang = buildHandlers(async ({ payload }) =>
    payload.mode === "hang" ? hanging : undefined,
  );
  const show = buildHandlers(
    async ({ payload }) => void handledInteractively.add(payload.n),
    {
      interactive: true,
    },
  );
  const broker = await world.startBroker({
    contracts: [
      producerContract,
      relayContract,
      defineConsumerContract("search"),
      defineConsumerContract("analytics"),
      defineConsumerContract("ai"),
    ],
    services: [
      createProducerService(),
      relayService,
      createConsumerService("search", [note]),
      createConsumerService("analytics", [hang]),
      createConsumerService("ai", [show]),
    ],
  });
  return broker;
});

describe("the limit on concurrent transactions of a node's consumers", () => {
  const create = (n: number, mode = "note") => broker.call("tickets.create", { n, mode });
  const waitUntilHandled = (n: number) =>
    waitFor(() => handledAt.has(n), { message: `event ${n} to be handled` });

  beforeEach(() => {
    handledAt.clear();
  });

  it("a small transaction waits while the limit is reached, but runs anyway after the maximum wait", async () => {
    const { slots } = broker.backbone;
    const releaseSlots: (() => void)[] = [];
    while (!slots.taken) releaseSlots.push(slots.begin());
    const startedAt = performance.now();
    await create(1);
    await waitUntilHandled(1);
    expect((handledAt.get(1) as number) - startedAt).toBeGreaterThan(
      MAX_SLOT_WAIT_MS - 10,
    );
    for (const end of releaseSlots) end();
  });

  it("a handler marked as interactive runs even while the limit is reached", async () => {
    const { slots } = broker.backbone;
    const releaseSlots = Array.from({ length: availableParallelism() }, () =>
      slots.begin(),
    );
    const wait = jest.spyOn(slots, "wait").mockImplementation(() => {});
    await create(2);
    await waitFor(() => handledInteractively.has(2), {
      message: "the interactive handler",
    });
    expect(handledAt.has(2)).toBe(false);
    wait.mockRestore();
    for (const end of releaseSlots) end();
  });

  it("a hanging handler in one service does not block another service", async () => {
    await create(10, "hang");
    for (let n = 11; n < 16; n++) {
      await create(n);
      await waitUntilHandled(n);
    }
    release();
  });
});
