/**
 * Tests the relay's change stream and its sweep for unpublished rows: unrelated documents, failures, restored backups
 * and resume tokens.
 */

import { describe, expect, it } from "@jest/globals";
import { Timestamp } from "mongodb";
import { newId } from "#backbone/basics";
import { CHANGE_STREAM_COMMANDS, withFailCommand } from "#harness/fail-point";
import { listUnpublishedIds } from "#harness/outbox";
import { waitFor } from "#harness/waits";
import { RECEIPTS, type Receipt } from "../../../mixins/outbox/receipts.ts";
import { type OutboxRow, SET_BY_SERVER } from "../../../mixins/outbox/row.ts";
import { databaseOf, many, setUpRelay } from "../../support/fixtures/relay.ts";

const { lab, isHolder, published } = await setUpRelay();

describe("the relay's change stream and periodic outbox scan", () => {
  const publishedCount = async (): Promise<number> =>
    (await lab.relay.status()).tenure?.published ?? Number.NaN;

  /** Inserts another application's document of almost 16 MB, so that its change event exceeds MongoDB's size limit. */
  const insertOversized = (fields: object) =>
    lab.world.client
      .db(`${lab.world.env.DB_PREFIX}_foreign`)
      .collection<{ _id: object; text: string }>("articles")
      .insertOne({
        _id: { k: newId() + "i".repeat(9_000) },
        ...fields,
        text: "y".repeat(16 * 1024 * 1024 - 10_300),
      });
  const countLostPositions = async (): Promise<number> =>
    (await lab.relay.status()).tenure?.lostPlaces ?? Number.NaN;

  const isStreaming = async (): Promise<boolean> =>
    (await lab.relay.status()).tenure?.streamStalledSeconds === 0;

  it("ignores an oversized unrelated document that shares only some fields with an outbox row", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const before = await countLostPositions();
    await insertOversized({ meta: {}, publishedAt: null });
    const ids = await many(5, lab.create);
    await waitFor(async () => (await lab.effects(ids)) === 5, { message: "the effects" });
    expect(await countLostPositions()).toBe(before);
  });

  it("skips past an oversized document that breaks the change stream every time it is read", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const before = await countLostPositions();
    const ids = await many(5, lab.create);
    await insertOversized({ meta: {}, eventId: "", body: "" });
    ids.push(...(await many(5, lab.create)));
    await waitFor(async () => (await lab.effects(ids)) === 10, {
      message: "the effects of all",
    });
    await waitFor(async () => (await countLostPositions()) > before, {
      message: "the place that was given up",
    });
    // The change stream works again, so new rows don't have to wait for the sweep.
    await waitFor(isStreaming, { message: "the stream" });
    // A restarted relay must not get stuck at the oversized document either.
    await lab.relay.stop();
    lab.relay.start();
    const later = await many(5, lab.create);
    await waitFor(async () => (await lab.effects(later)) === 5, {
      message: "the effects after a restart",
    });
  });

  it("the periodic scan publishes events while the change stream keeps failing", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const failing = {
      ...CHANGE_STREAM_COMMANDS,
      errorCode: 8,
      appName: lab.broker.nodeID,
    };
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      // 150 rows are more than a cursor's first batch holds by default.
      const ids = await many(150, lab.create);
      await waitFor(async () => (await lab.effects(ids)) === 150, {
        message: "the effects",
      });
      await waitFor(async () => (await lab.relay.status()).tenure?.unmarked === 0, {
        message: "the receipts",
      });
    });
    const ids = await many(5, lab.create);
    await waitFor(async () => (await lab.effects(ids)) === 5, {
      message: "the effects afterwards",
    });
  });

  it("the change stream publishes events while the periodic scan keeps failing", async () => {
    await waitFor(isHolder, { message: "the lease" });
    await waitFor(isStreaming, { message: "the stream" });
    const namespace = `${lab.world.env.DB_PREFIX}_tickets.outbox`;
    const failing = {
      failCommands: ["find"],
      errorCode: 8,
      namespace,
      appName: lab.broker.nodeID,
    };
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      lab.relay.sweepNow();
      const ids = await many(20, lab.create);
      await waitFor(async () => (await lab.effects(ids)) === 20, {
        message: "the effects",
      });
    });
  });

  it("the relay keeps serving other databases while it can't record published events in one, and catches up later", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const first = await lab.create(0);
    const templateRow = (await lab.outbox().findOne({ _id: first })) as OutboxRow;
    const search = databaseOf(lab.world, "search");
    const searchOutbox = search.collection<OutboxRow>("outbox");
    const rows = Array.from({ length: 2_200 }, (): OutboxRow => {
      const id = newId();
      const meta = { ...templateRow.meta, aggregateId: id };
      return {
        ...templateRow,
        _id: id,
        eventId: id,
        meta,
        body: templateRow.body.replace(first, id),
        arrived: SET_BY_SERVER,
      };
    });
    const failing = {
      failCommands: ["update"],
      errorCode: 8,
      namespace: search.collection(RECEIPTS).namespace,
      appName: lab.broker.nodeID,
    };
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      await searchOutbox.insertMany(rows);
      await waitFor(
        async () => ((await lab.relay.status()).tenure?.unmarked ?? 0) >= 1_000,
        {
          message: "a full window",
        },
      );
      const ids = await many(20, lab.create);
      await waitFor(() => published(ids), { message: "the neighbours' marks" });
    });
    await waitFor(async () => (await listUnpublishedIds(search)).length === 0, {
      deadlineMs: 60_000,
      message: "the marks of the one",
    });
    await waitFor(
      async () => (await lab.effects(rows.map(({ _id }) => _id))) === rows.length,
      {
        deadlineMs: 60_000,
        message: "the effects of the one",
      },
    );
  });

  it("ignores documents that look like outbox rows but are in another collection or an unrelated database", async () => {
    const row = (await lab.outbox().findOne({ failed: { $exists: false } })) as OutboxRow;
    const lookalikeRow = { ...row, _id: newId(), arrived: SET_BY_SERVER };
    const { client, env } = lab.world;
    const places = [
      client.db(`${env.DB_PREFIX}_tickets`).collection<OutboxRow>("archive"),
      client.db(`${env.DB_PREFIX}_neighbour`).collection<OutboxRow>("outbox"),
    ];
    const before = await publishedCount();
    for (const place of places) await place.insertOne(lookalikeRow);
    const next = await lab.create(1);
    await waitFor(() => published([next]), { message: "what came after it" });
    expect((await publishedCount()) - before).toBe(1);
  });

  it("publishes only the unpublished rows when a backup is restored while the relay runs", async () => {
    const ids = await many(2, lab.create);
    await waitFor(async () => (await published(ids)) && (await lab.effects(ids)) === 2, {
      message: "both",
    });
    const [row, other] = await lab
      .outbox()
      .find({ _id: { $in: ids } })
      .toArray();
    const db = databaseOf(lab.world);
    await lab.outbox().deleteMany({ _id: { $in: ids } });
    // Resets the relay's records to the time of the backup, when only the first row had been published.
    await db.collection("outbox_places").deleteMany({});
    await db
      .collection<Receipt>(RECEIPTS)
      .updateMany({}, { $pull: { rows: (other as OutboxRow)._id } });
    const before = await publishedCount();
    const hourAgo = new Timestamp({ t: Math.floor(Date.now() / 1_000) - 3_600, i: 1 });
    const restored = [row, other].map((doc) => ({ ...doc, arrived: hourAgo }));
    await lab.outbox().insertMany(restored as OutboxRow[]);
    await waitFor(() => published(ids), { message: "the mark" });
    // Once a later event is published, the change stream has also passed the restored rows.
    const next = await lab.create(3);
    await waitFor(() => published([next]), { message: "the next one" });
    expect((await publishedCount()) - before).toBe(2);
    expect(await lab.effects(ids)).toBe(2);
  });

  it("an idle relay that stops saves its latest resume token, not the older token of the last event", async () => {
    const tokens = new Set<string>();
    const recordToken = async (): Promise<string> => {
      const { token } = (await leases().findOne({})) ?? {};
      tokens.add(token?._data ?? "");
      return token?._data ?? "";
    };
    const id = await lab.create(0);
    await waitFor(() => published([id]), { message: "the receipt" });
    // The first saved tokens may still belong to that event, so the test waits for several different tokens.
    await waitFor(async () => (await recordToken()) !== "" && tokens.size > 4, {
      message: "places without an event",
    });
    const before = await recordToken();
    await lab.relay.stop();
    // Hexadecimal resume tokens sort in oplog order, so they can be compared as strings.
    expect((await recordToken()) >= before).toBe(true);
  });

  it.each([
    ["fell out of the oplog", (work: () => Promise<void>) => withHistoryLost(work)],
    [
      "was damaged",
      async (work: () => Promise<void>) => {
        await leases().updateOne({}, { $set: { token: { _data: "zz" } } });
        await work();
      },
    ],
  ])(
    "publishes the rows written while the relay was stopped, if its resume token %s",
    async (_, withBrokenToken) => {
      await lab.relay.stop();
      const ids = await many(20, lab.create);
      await withBrokenToken(async () => {
        lab.relay.start();
        await waitFor(async () => (await lab.effects(ids)) === 20, {
          message: "the effects",
        });
      });
      const next = await lab.create(21);
      await waitFor(async () => (await lab.effects([next])) === 1, {
        message: "the change stream, again",
      });
    },
  );

  const leases = () =>
    lab.world.client
      .db(`${lab.world.env.DB_PREFIX}_relay`)
      .collection<{ _id: string; token?: { _data: string } }>("leases");
  /** Runs `work` while this node's next attempt to open a change stream fails with ChangeStreamHistoryLost. */
  const withHistoryLost = (work: () => Promise<void>): Promise<void> => {
    const failing = {
      ...CHANGE_STREAM_COMMANDS,
      failCommands: ["aggregate"],
      errorCode: 286,
      appName: lab.broker.nodeID,
    };
    return withFailCommand(lab.world.client, { times: 1 }, failing, work);
  };
});
