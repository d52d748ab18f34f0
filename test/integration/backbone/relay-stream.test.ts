/** The relay's change stream and sweep: foreign documents, failures of either, restored backups, resume tokens. */

import { describe, expect, it } from "@jest/globals";
import { Timestamp } from "mongodb";
import { newId } from "#backbone/basics";
import { RECEIPTS, type Receipt } from "../../../mixins/outbox/receipts.ts";
import { type OutboxRow, SET_BY_SERVER } from "../../../mixins/outbox/row.ts";
import { CHANGE_STREAM, withFailCommand } from "../../../proof/world/fail-point.ts";
import { unpublished } from "../../../proof/world/outbox.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { databaseOf, many, setUpRelay } from "../../support/fixtures/relay.ts";

const { lab, isHolder, published } = await setUpRelay();

describe("the relay", () => {
  const publishedCount = async (): Promise<number> =>
    (await lab.relay.status()).tenure?.published ?? Number.NaN;

  /** A document of somebody else's, as large as MongoDB takes one, whose change event is too large for it. */
  const insertOversized = (fields: object) =>
    lab.world.client
      .db(`${lab.world.env.DB_PREFIX}_foreign`)
      .collection<{ _id: object; text: string }>("articles")
      .insertOne({
        _id: { k: newId() + "i".repeat(9_000) },
        ...fields,
        text: "y".repeat(16 * 1024 * 1024 - 10_300),
      });
  const lostPlaces = async (): Promise<number> =>
    (await lab.relay.status()).tenure?.lostPlaces ?? Number.NaN;

  const streams = async (): Promise<boolean> =>
    (await lab.relay.status()).tenure?.streamStalledSeconds === 0;

  it("does not see a foreign document, however large, that only shares a field with a row", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const before = await lostPlaces();
    await insertOversized({ meta: {}, publishedAt: null });
    const ids = await many(5, lab.create);
    await waitFor(async () => (await lab.effects(ids)) === 5, { message: "the effects" });
    expect(await lostPlaces()).toBe(before);
  });

  it("goes on behind a document that ends the change stream each time it is read", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const before = await lostPlaces();
    const ids = await many(5, lab.create);
    await insertOversized({ meta: {}, eventId: "", body: "" });
    ids.push(...(await many(5, lab.create)));
    await waitFor(async () => (await lab.effects(ids)) === 10, {
      message: "the effects of all",
    });
    await waitFor(async () => (await lostPlaces()) > before, {
      message: "the place that was given up",
    });
    // The stream is alive again: nothing waits for the sweep.
    await waitFor(streams, { message: "the stream" });
    // And a restart does not stumble over it.
    await lab.relay.stop();
    lab.relay.start();
    const later = await many(5, lab.create);
    await waitFor(async () => (await lab.effects(later)) === 5, {
      message: "the effects after a restart",
    });
  });

  it("publishes by the sweep what a change stream does not bring that fails for ever", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const failing = {
      ...CHANGE_STREAM,
      errorCode: 8,
      appName: lab.broker.nodeID,
    };
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      // More than the first batch of a cursor holds by default.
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

  it("publishes by the change stream while the sweep fails for ever", async () => {
    await waitFor(isHolder, { message: "the lease" });
    await waitFor(streams, { message: "the stream" });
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

  it("goes on with all others when one database takes no marks, and marks its rows when it does again", async () => {
    await waitFor(isHolder, { message: "the lease" });
    const first = await lab.create(0);
    const model = (await lab.outbox().findOne({ _id: first })) as OutboxRow;
    const search = databaseOf(lab.world, "search");
    const held = search.collection<OutboxRow>("outbox");
    const rows = Array.from({ length: 2_200 }, (): OutboxRow => {
      const id = newId();
      const meta = { ...model.meta, aggregateId: id };
      return {
        ...model,
        _id: id,
        eventId: id,
        meta,
        body: model.body.replace(first, id),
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
      await held.insertMany(rows);
      await waitFor(
        async () => ((await lab.relay.status()).tenure?.unmarked ?? 0) >= 1_000,
        {
          message: "a full window",
        },
      );
      const ids = await many(20, lab.create);
      await waitFor(() => published(ids), { message: "the neighbours' marks" });
    });
    await waitFor(async () => (await unpublished(search)).length === 0, {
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

  it("leaves alone what only looks like its rows: in another collection, in a database that is not ours", async () => {
    const row = (await lab.outbox().findOne({ failed: { $exists: false } })) as OutboxRow;
    const stranger = { ...row, _id: newId(), arrived: SET_BY_SERVER };
    const { client, env } = lab.world;
    const places = [
      client.db(`${env.DB_PREFIX}_tickets`).collection<OutboxRow>("archive"),
      client.db(`${env.DB_PREFIX}_neighbour`).collection<OutboxRow>("outbox"),
    ];
    const before = await publishedCount();
    for (const place of places) await place.insertOne(stranger);
    const next = await lab.create(1);
    await waitFor(() => published([next]), { message: "what came after it" });
    expect((await publishedCount()) - before).toBe(1);
  });

  it("a backup that is restored while it works: what was published stays so, what was not is sent", async () => {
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
    // As of the backup's time.
    await db.collection("outbox_places").deleteMany({});
    await db
      .collection<Receipt>(RECEIPTS)
      .updateMany({}, { $pull: { rows: (other as OutboxRow)._id } });
    const before = await publishedCount();
    const hourAgo = new Timestamp({ t: Math.floor(Date.now() / 1_000) - 3_600, i: 1 });
    const restored = [row, other].map((one) => ({ ...one, arrived: hourAgo }));
    await lab.outbox().insertMany(restored as OutboxRow[]);
    await waitFor(() => published(ids), { message: "the mark" });
    // What comes after it in the stream has passed it as well.
    const next = await lab.create(3);
    await waitFor(() => published([next]), { message: "the next one" });
    expect((await publishedCount()) - before).toBe(2);
    expect(await lab.effects(ids)).toBe(2);
  });

  it("a stop keeps the place that an idle relay has saved, and does not go back to the last event", async () => {
    const tokens = new Set<string>();
    const look = async (): Promise<string> => {
      const { token } = (await leases().findOne({})) ?? {};
      tokens.add(token?._data ?? "");
      return token?._data ?? "";
    };
    const id = await lab.create(0);
    await waitFor(() => published([id]), { message: "the receipt" });
    // The first ones may still be that event's.
    await waitFor(async () => (await look()) !== "" && tokens.size > 4, {
      message: "places without an event",
    });
    const before = await look();
    await lab.relay.stop();
    // In hexadecimal form, tokens have the order of the oplog.
    expect((await look()) >= before).toBe(true);
  });

  it.each([
    ["fell out of the oplog", (work: () => Promise<void>) => fail286(work)],
    [
      "was damaged",
      async (work: () => Promise<void>) => {
        await leases().updateOne({}, { $set: { token: { _data: "zz" } } });
        await work();
      },
    ],
  ])(
    "a resume token that %s: the sweep finds what was written meanwhile",
    async (_, harm) => {
      await lab.relay.stop();
      const ids = await many(20, lab.create);
      await harm(async () => {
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
  /** ChangeStreamHistoryLost for the next stream of this node only. */
  const fail286 = (work: () => Promise<void>): Promise<void> => {
    const failing = {
      ...CHANGE_STREAM,
      failCommands: ["aggregate"],
      errorCode: 286,
      appName: lab.broker.nodeID,
    };
    return withFailCommand(lab.world.client, { times: 1 }, failing, work);
  };
});
