/** Tests the path of an event from its transaction through the outbox and the relay to a consumer. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import type { Tx } from "#backbone";
import { createWorld } from "#harness/cluster";
import { arePublished, listUnpublishedIds } from "#harness/outbox";
import {
  buildHandlers,
  createConsumerService,
  createProducerService,
  defineConsumerContract,
  producerContract,
} from "#harness/probe-domain";
import { waitFor } from "#harness/waits";
import { RECEIPTS, type Receipt } from "../../../mixins/outbox/receipts.ts";
import type { Relay } from "../../../mixins/relay/relay.ts";
import { relay as relayContract } from "../../../services/relay/contract.ts";
import relayService from "../../../services/relay/relay.service.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const contracts = [producerContract, relayContract, defineConsumerContract("search")];

const { world, broker } = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  const writeEffect = buildHandlers(
    async (event, tx) =>
      void (await tx
        .collection<{ _id: string; n: number }>("effects")
        .insertOne({ _id: event.eventId, n: event.payload.n })),
  );
  const broker = await world.startBroker({
    contracts,
    services: [
      createProducerService(),
      relayService,
      createConsumerService("search", [writeEffect]),
    ],
  });
  return { world, broker };
});

describe("outbox and relay", () => {
  const effects = () =>
    world.client
      .db(`${world.env.DB_PREFIX}_search`)
      .collection<{ _id: string; n: number }>("effects");
  const outbox = () =>
    broker.backbone.database("tickets").collection<{ _id: string }>("outbox");
  const isPublished = (id: string): Promise<boolean> =>
    arePublished(broker.backbone.database("tickets"), [id]);
  const things = () =>
    broker.backbone.database("tickets").collection<{ _id: string }>("things");

  it("a committed event is delivered to its consumer, and recorded as published", async () => {
    const { id } = (await broker.call("tickets.create", { n: 1 })) as { id: string };
    const effect = await world.whenSettled(
      () => effects().findOne({ _id: id }),
      "the effect",
    );
    expect(effect.n).toBe(1);
    await world.whenSettled(() => isPublished(id), "the receipt");
  });

  it("stores neither the document nor the event if the transaction fails after both writes", async () => {
    await expect(
      broker.call("tickets.create", { n: 2, failAfterWrite: true }),
    ).rejects.toThrow("after the write");
    expect(await outbox().countDocuments({ "meta.aggregateId": "2" })).toBe(0);
    const rows = await outbox()
      .find({}, { projection: { _id: 1 } })
      .toArray();
    expect(await things().countDocuments({})).toBe(rows.length);
  });

  it("rejects a payload over 256 KiB with 413, and writes nothing", async () => {
    const before = await outbox().countDocuments({});
    const failing = broker.call("tickets.create", { n: 3, blob: "x".repeat(257 * 1024) });
    await expect(failing).rejects.toMatchObject({
      code: "PAYLOAD_TOO_LARGE",
      status: 413,
    });
    expect(await outbox().countDocuments({})).toBe(before);
    expect(await things().countDocuments({})).toBe(before);
  });

  it("delivers 500 concurrent events exactly once each", async () => {
    const ids = await Promise.all(
      Array.from(
        { length: 500 },
        async (_, n) =>
          ((await broker.call("tickets.create", { n })) as { id: string }).id,
      ),
    );
    await waitFor(
      async () => (await effects().countDocuments({ _id: { $in: ids } })) === 500,
      {
        message: "500 effects",
        deadlineMs: 30_000,
      },
    );
    await world.settled();
    expect(await listUnpublishedIds(broker.backbone.database("tickets"))).toHaveLength(0);
  });

  it("the relay's periodic scan publishes an outbox row that the change stream has missed", async () => {
    const { id } = (await broker.call("tickets.create", { n: 7 })) as { id: string };
    await world.whenSettled(() => effects().findOne({ _id: id }), "the first effect");
    await world.whenSettled(() => isPublished(id), "the receipt");
    // Removes all records that the row was published, as if an earlier relay had skipped it. The change stream has
    // passed the row, so only the sweep (a periodic search for rows without a receipt) can find it.
    const { relay } = broker.getLocalService("relay") as unknown as { relay: Relay };
    await relay.stop();
    await broker.backbone
      .database("tickets")
      .collection<Receipt>(RECEIPTS)
      .updateMany({}, { $pull: { rows: id } });
    const places = broker.backbone.database("tickets").collection("outbox_places");
    await places.deleteMany({});
    expect(await isPublished(id)).toBe(false);
    relay.start();
    await waitFor(() => isPublished(id), { message: "the sweep's receipt" });
    expect(await effects().countDocuments({ _id: id })).toBe(1);
  });

  describe("functions that are grouped into one transaction", () => {
    interface Counter {
      _id: string;
      value: number;
    }
    const incrementCounter = async (tx: Tx, key: string): Promise<number> => {
      const counter = await tx
        .collection<Counter>("counters")
        .findOneAndUpdate({ _id: key }, { $inc: { value: 1 } }, { upsert: true });
      return (counter as Counter).value;
    };
    const store = () =>
      broker.backbone.store("tickets" as never, { correlationId: "c", actorId: "a" });

    it("grouped functions share transactions, run in order of arrival, and each get their own result", async () => {
      const sessions = new Set<unknown>();
      const runTransaction = (n: number) =>
        store().inTransaction(
          async (tx) => {
            sessions.add(tx.session);
            return [n, await incrementCounter(tx, "together")];
          },
          { group: "together" },
        );
      const results = await Promise.all(
        Array.from({ length: 50 }, (_, n) => runTransaction(n)),
      );
      expect(results).toEqual(Array.from({ length: 50 }, (_, n) => [n, n + 1]));
      // Three transactions are expected (the first function, 25 more, and the rest). A slow machine needs a few more.
      expect(sessions.size).toBeLessThanOrEqual(10);
    });

    it("slow functions succeed even if their total time exceeds the limit of one transaction", async () => {
      const runTransaction = (n: number) =>
        store().inTransaction(
          async (tx) => {
            const value = await incrementCounter(tx, "slow");
            await delay(500);
            return [n, value];
          },
          { group: "slow" },
        );
      // Together, these functions would exceed the time limit of one transaction.
      const results = await Promise.all(
        Array.from({ length: 12 }, (_, n) => runTransaction(n)),
      );
      expect(results).toEqual(Array.from({ length: 12 }, (_, n) => [n, n + 1]));
    });

    it("each function commits once, even if an afterCommit hook throws", async () => {
      const runTransaction = (n: number) =>
        store().inTransaction(
          async (tx) => {
            tx.afterCommit(() => {
              throw new Error("a hook");
            });
            return [n, await incrementCounter(tx, "hooked")];
          },
          { group: "hooked" },
        );
      const results = await Promise.all(
        Array.from({ length: 10 }, (_, n) => runTransaction(n)),
      );
      expect(results).toEqual(Array.from({ length: 10 }, (_, n) => [n, n + 1]));
    });

    it("a function that throws is rolled back alone, and leaves no gap in a shared counter", async () => {
      const runTransaction = (n: number) =>
        store().inTransaction(
          async (tx) => {
            const value = await incrementCounter(tx, "apart");
            if (n % 3 === 0) throw new Error(`work ${n}`);
            return value;
          },
          { group: "apart" },
        );
      const results = await Promise.allSettled(
        Array.from({ length: 10 }, (_, n) => runTransaction(n)),
      );
      const refused = results.flatMap((result) =>
        result.status === "rejected" ? [result.reason.message] : [],
      );
      expect(refused).toEqual(["work 0", "work 3", "work 6", "work 9"]);
      const values = results.flatMap((result) =>
        result.status === "fulfilled" ? [result.value] : [],
      );
      expect(values).toEqual([1, 2, 3, 4, 5, 6]);
    });
  });
});
