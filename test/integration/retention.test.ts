/** Tests which documents the retention settings delete, and the preview of those deletions. */
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { DEAD_LETTERS } from "#backbone/operations";
import { createUniquePrefix, testServers } from "#harness/servers";
import { readRetention } from "#shared/domain/retention";
import { getRetentionSettings } from "#shared/node/backbone";
import type { RetentionQuery } from "#shared/operations/retention";
import { deleteOrphanedChunks } from "../../mixins/dead-letters/body.ts";
import { DEAD_LETTER_CHUNKS } from "../../mixins/dead-letters/dead-letter.ts";
import { RECEIPTS } from "../../mixins/outbox/receipts.ts";
import { deleteExpiredRows } from "../../mixins/outbox/retention.ts";
import { ensureBackboneIndexes } from "../../mixins/service/indexes.ts";
import { readEnv } from "../../services/settings.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const DAY_MS = 24 * 3_600_000;
const now = new Date();
const daysAgo = (days: number): Date => new Date(now.getTime() - days * DAY_MS);

interface Doc {
  _id: string;
  [field: string]: unknown;
}

const { db, of } = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl);
  defer(() => client.close());
  const db = client.db(`${createUniquePrefix()}_things`);
  defer(() => db.dropDatabase());
  const of = (name: string) => db.collection<Doc>(name);
  await ensureBackboneIndexes(db, getRetentionSettings(readEnv({})));
  const published = [daysAgo(0), daysAgo(2), daysAgo(4), daysAgo(6.5)];
  const receipts = published.map((at, n) => ({ _id: `r${n}`, at, rows: [`${n}`] }));
  await of(RECEIPTS).insertMany(receipts);
  await of("outbox").insertMany(["0", "1", "2", "3", "new"].map((_id) => ({ _id })));
  const letters = ["open", "replaying", "resolved", "discarded"];
  await of(DEAD_LETTERS).insertMany(
    letters.map((status) => ({ _id: status, status, updatedAt: daysAgo(20) })),
  );
  return { db, of };
});

describe("data retention", () => {
  const previewRetention = async (query: RetentionQuery) =>
    (await readRetention(owner(), query, now)).map(({ collection, keptDays, goes }) => [
      collection,
      keptDays,
      goes,
    ]);
  const owner = () => ({ db, service: "things", expires: {}, outboxDays: 7 });

  it("counts the documents that expire within the next day under the current setting", async () => {
    expect(await previewRetention({ setting: "OUTBOX_RETENTION_DAYS" })).toEqual([
      ["outbox", 7, 1],
    ]);
    expect(await previewRetention({})).toContainEqual(["idempotency", 1, 0]);
  });

  it("a dry run counts what a shorter retention would delete, excluding unpublished rows and open dead letters", async () => {
    expect(await previewRetention({ setting: "OUTBOX_RETENTION_DAYS", days: 3 })).toEqual(
      [["outbox", 7, 2]],
    );
    expect(await previewRetention({ days: 10 })).toContainEqual([DEAD_LETTERS, 0, 2]);
    expect(await of("outbox").countDocuments()).toBe(5);
  });

  it("deletes expired published events and their publication records, but no event that still waits to be sent", async () => {
    await of("outbox").updateOne({ _id: "2" }, { $set: { waits: now } });
    await deleteExpiredRows(db, daysAgo(3), () => true);
    expect((await of("outbox").distinct("_id")).sort()).toEqual(["0", "1", "2", "new"]);
    expect((await of(RECEIPTS).distinct("_id")).sort()).toEqual(["r0", "r1"]);
  });

  it("deletes the chunks of a large dead letter after the dead letter is gone", async () => {
    const chunks = of(DEAD_LETTER_CHUNKS);
    await chunks.insertMany(
      ["open", "gone"].map((id) => ({ _id: `${id}#0`, deadLetterId: id, index: 0 })),
    );
    await deleteOrphanedChunks(db);
    expect(await chunks.distinct("deadLetterId")).toEqual(["open"]);
  });
});
