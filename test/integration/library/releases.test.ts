/** Tests rolling upgrades in which two releases of a service have different event handlers. */
import { describe, expect, it, jest } from "@jest/globals";
import { consumerMixin, outboxMixin } from "#backbone";
import { HOUR_MS, newId } from "#backbone/basics";
import { event } from "#backbone/contracts";
import type { InboxEntry } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { findProcessedIds } from "../../../mixins/idempotency/inbox.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const ground = await setUp(libraryGround);
const db = (name) => ground.client.db(ground.options.database(name));
const inbox = db("shipping").collection<InboxEntry>("inbox");
const recordEffect = ({ eventId }, tx) => tx.collection("effects").insertOne({ eventId });
const startRelease = (version, consumes) =>
  ground.start([{ name: "shipping", version, mixins: [consumerMixin()], consumes }], {
    relay: false,
    relayOptions: {},
  });
const startSecond = () =>
  startRelease(2, {
    "order.placed": recordEffect,
    "refund.*": { handle: recordEffect, when: ({ isTest }) => !isTest },
  });

const shop = await ground.start([{ name: "orders", mixins: [outboxMixin()] }], {
  relayOptions: { sweepMs: 500 },
});
const first = await startRelease(1, { "order.placed": recordEffect });
let second = await startSecond();

const refund = (payload = {}): Promise<string> =>
  shop
    .getLocalService("orders")
    .transaction(null, async (tx) => tx.publish("refund.issued", payload));
const waitForInboxEntry = (eventId, fields) =>
  waitFor(() => inbox.findOne({ eventId, ...fields }), {
    message: JSON.stringify(fields),
  });
const countEffects = async (eventId) =>
  (await ground.all("shipping", "effects", { eventId })).length;

async function stopSecondRelease(): Promise<void> {
  await second.stop();
  await db("relay")
    .collection("service_releases")
    .updateMany(
      { handles: "refund.*" },
      { $set: { runsUntil: new Date(Date.now() - HOUR_MS) } },
    );
}

describe("event types that only one of two running releases handles", () => {
  it("each event takes effect once, at its first attempt, while both releases run", async () => {
    const eventIds = await Promise.all(Array.from({ length: 12 }, () => refund()));
    for (const eventId of eventIds) await waitForInboxEntry(eventId, {});
    expect(await inbox.countDocuments({ result: "handled", attempt: 1 })).toBe(12);
    expect(await ground.all("shipping", "effects")).toHaveLength(12);
  });

  it("events that were skipped while the release with the handler was down are handled when it returns", async () => {
    await stopSecondRelease();
    const [plain, skippedByOldNode, unselected] = [
      await refund(),
      await refund(),
      await refund({ isTest: true }),
    ];
    for (const eventId of [plain, unselected])
      await waitForInboxEntry(eventId, { reason: "no handler" });
    const skipped = await waitForInboxEntry(skippedByOldNode, { reason: "no handler" });
    await inbox.updateOne({ eventId: skippedByOldNode }, { $unset: { reason: 1 } });
    const foreign = newId();
    await inbox.insertOne({ ...skipped, _id: `shipping/${foreign}`, eventId: foreign });

    second = await startSecond();
    await shop.backbone.record.refresh();
    for (const eventId of [plain, skippedByOldNode])
      await waitForInboxEntry(eventId, { result: "handled" });
    await waitForInboxEntry(unselected, { reason: "condition" });
    await waitForInboxEntry(foreign, { reason: "in no outbox" });
    expect(
      await Promise.all([plain, skippedByOldNode, unselected].map(countEffects)),
    ).toEqual([1, 1, 0]);
  });

  it("an event that was skipped before its handler existed takes effect when it is republished", async () => {
    await stopSecondRelease();
    await shop.backbone.record.refresh();
    const eventId = await refund();
    await waitForInboxEntry(eventId, { reason: "no handler" });
    const from = new Date(Date.now() - HOUR_MS);
    await inbox.updateOne({ eventId }, { $set: { at: from } });
    await first.stop();
    second = await startSecond();
    await shop.call("orders.republishOutbox", {
      from: from.toISOString(),
      to: new Date().toISOString(),
    });
    await waitForInboxEntry(eventId, { result: "handled" });
    expect(await ground.all("shipping", "effects")).toHaveLength(15);
  });
});

describe("a new handler that is more specific than an older release's wildcard", () => {
  const buildHandler = (key) => (_, tx) => tx.collection("effects").insertOne({ key });
  const start = (name, keys, options) =>
    ground.start(
      [
        {
          name,
          mixins: [consumerMixin()],
          consumes: Object.fromEntries(keys.map((key) => [key, buildHandler(key)])),
        },
      ],
      { relay: false, relayOptions: {}, ...options },
    );
  const publish = (node, name) =>
    node
      .getLocalService(name)
      .transaction(null, async (tx) =>
        Array.from({ length: 8 }, () => tx.publish(`${name}.paid`, {})),
      );
  const usedKeys = async (name) => {
    const effects = db(name).collection("effects");
    await waitFor(async () => (await effects.countDocuments()) === 8, {
      message: "all effects",
    });
    return effects.distinct("key");
  };
  const contracts = [
    { service: "fees", events: { "fees.paid": event({}) }, consumes: ["fees.*"] },
  ];

  it.each([
    ["rents", {}],
    ["fees", { contracts }],
  ])("the specific handler gets all matching events: %s", async (name, options) => {
    await start(name, [`${name}.*`], options);
    await publish(await start(name, [`${name}.*`, `${name}.paid`], options), name);
    expect(await usedKeys(name)).toEqual([`${name}.paid`]);
  });

  it("in a service that handles events in order, the events wait until the rollout ends, and the log says what to do", async () => {
    const options = { ordered: ["dues"] };
    const older = await start("dues", ["dues.*"], options);
    const warn = jest.spyOn(older.getLocalService("dues").logger, "warn");
    await publish(await start("dues", ["dues.paid"], options), "dues");
    await waitFor(() => warn.mock.calls.join().includes("Remedy: finish the rollout"), {
      message: "the remedy",
    });
    await older.stop();
    expect(await usedKeys("dues")).toEqual(["dues.paid"]);
  });
});

describe("events that the inbox records as skipped", () => {
  it("a skipped event counts as processed only for a node that has no handler for it", async () => {
    const { eventId } = await waitForInboxEntry(
      { $exists: true },
      { reason: "in no outbox" },
    );
    const findProcessed = (handleableIds) =>
      findProcessedIds(db("shipping"), "shipping", [eventId], handleableIds);
    expect([
      (await findProcessed([])).size,
      (await findProcessed([eventId])).size,
    ]).toEqual([1, 0]);
  });
});

describe("event types that only the newer release declares", () => {
  it("the older node leaves the event to the newer release instead of dead-lettering it", async () => {
    const start = (...types: string[]) => {
      const forAllTypes = (value) =>
        Object.fromEntries(types.map((type) => [type, value]));
      return ground.start(
        [
          {
            name: "posts",
            mixins: [consumerMixin()],
            consumes: forAllTypes(recordEffect),
          },
        ],
        {
          relay: false,
          relayOptions: {},
          contracts: [
            { service: "posts", events: forAllTypes(event({})), consumes: types },
          ],
        },
      );
    };
    await start("post.written");
    const newer = await start("post.written", "post.liked");
    await newer
      .getLocalService("posts")
      .transaction(null, async (tx) =>
        Array.from({ length: 8 }, () => tx.publish("post.liked", {})),
      );
    await waitFor(async () => (await ground.all("posts", "effects")).length === 8, {
      message: "all effects",
    });
    expect(await ground.all("posts", "dead_letters")).toEqual([]);
  });
});
