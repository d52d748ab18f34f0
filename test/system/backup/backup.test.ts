/** Tests that a backup is complete and consistent, and that old backups are deleted. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { type Db, GridFSBucket, MongoClient } from "mongodb";
import { dropDatabases } from "#harness/databases";
import { runOperatorCommand } from "#harness/operate";
import { createUniquePrefix, testServers } from "#harness/servers";
import { acquireServerLock } from "#harness/turns";
import {
  canResumeAfter,
  formatPosition,
  loadLastPosition,
} from "../../../services/stream/repository.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { everyType } from "../../support/rows/every-type.ts";

const WINDOW = "minSnapshotHistoryWindowInSeconds";

const client = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl);
  defer(() => client.close());
  // Backup tests run one at a time, because a backup changes how much snapshot history the whole server keeps.
  defer(await acquireServerLock(client, "backups"));
  return client;
});

const afterTest = deferPerTest();

/** Returns two unused database prefixes and an empty folder, which are removed after the test. */
function createTargets() {
  const [prefix, copy] = [createUniquePrefix(), createUniquePrefix()];
  const to = mkdtempSync(join(tmpdir(), "residents-backup-"));
  afterTest(async () => {
    for (const name of [prefix, copy]) await dropDatabases(client, name);
    rmSync(to, { recursive: true, force: true });
  });
  return { prefix, copy, to };
}

describe("backup and restore", () => {
  const db = (of: string, service: string): Db => client.db(`${of}_${service}`);
  const settings = (of: string) => ({ MONGO_URL: testServers().mongoUrl, DB_PREFIX: of });

  /** Returns the bytes of a collection's documents as sorted hex strings. */
  const readRawDocuments = async (from: Db, name: string): Promise<string[]> => {
    const found = await from.collection(name).find({}, { raw: true }).toArray();
    return found
      .map((raw) => Buffer.from(raw as unknown as Uint8Array).toString("hex"))
      .sort();
  };

  it("a restore into another database prefix reproduces every document, index and collection option", async () => {
    const { prefix, copy, to } = createTargets();
    const tickets = db(prefix, "tickets");
    await tickets.createCollection("things", {
      validator: { text: { $type: "string" } },
      collation: { locale: "en", strength: 2 },
    });
    await tickets
      .collection("things")
      .insertMany([everyType("a") as never, everyType("b") as never]);
    await tickets.collection("things").createIndexes([
      // The field is no date, so this TTL index deletes nothing during the test.
      { key: { integer: 1 }, expireAfterSeconds: 1_000_000_000 },
      {
        key: { text: 1 },
        unique: false,
        partialFilterExpression: { moment: { $gt: new Date(0) } },
      },
    ]);
    await tickets.createCollection("empty");
    const file = new GridFSBucket(tickets, {
      bucketName: "attachments",
    }).openUploadStream("x");
    file.end(Buffer.alloc(600_000, 7));
    await new Promise((resolve) => file.once("finish", resolve));

    await runOperatorCommand(settings(prefix), "backup", "--to", to);
    await runOperatorCommand(settings(copy), "restore", "--from", to);

    const names = async (of: Db) =>
      (await of.listCollections().toArray()).map(({ name }) => name).sort();
    const restored = db(copy, "tickets");
    expect(await names(restored)).toEqual(await names(tickets));
    for (const name of await names(tickets)) {
      expect(await readRawDocuments(restored, name)).toEqual(
        await readRawDocuments(tickets, name),
      );
      expect(await restored.collection(name).indexes()).toEqual(
        await tickets.collection(name).indexes(),
      );
    }
    expect(await restored.collection("things").options()).toEqual(
      await tickets.collection("things").options(),
    );
  });

  it("a backup is a consistent snapshot despite concurrent writes, and resets MongoDB's snapshot history window afterwards", async () => {
    const { prefix, copy, to } = createTargets();
    const admin = client.db("admin");
    const window = async () =>
      (await admin.command({ getParameter: 1, [WINDOW]: 1 }))[WINDOW];
    const before = await window();
    const write = (n: number) =>
      client.withSession((session) =>
        session.withTransaction(async () => {
          // Writes to two databases that the backup reads far apart in time, because the filler lies between them.
          for (const service of ["ai", "tickets"])
            await db(prefix, service)
              .collection<{ _id: number }>("numbers")
              .insertOne({ _id: n }, { session });
        }),
      );
    const filler = Array.from({ length: 3_000 }, () => ({ text: "x".repeat(5_000) }));
    await db(prefix, "booking").collection("filler").insertMany(filler);
    await write(0);
    let isOver = false;
    const writing = (async () => {
      for (let n = 1; !isOver; n++) await write(n);
      return;
    })();
    await runOperatorCommand(settings(prefix), "backup", "--to", to).finally(() => {
      isOver = true;
    });
    await writing;
    await runOperatorCommand(settings(copy), "restore", "--from", to);
    const [first, last] = await Promise.all(
      ["ai", "tickets"].map((service) => readRawDocuments(db(copy, service), "numbers")),
    );
    expect(first).toEqual(last);
    expect(first?.length).toBeGreaterThan(0);
    const totalCount = await db(prefix, "ai").collection("numbers").countDocuments();
    expect(first?.length).toBeLessThan(totalCount);
    expect(await window()).toBe(before);
  });

  it("after a restore, clients can't resume the event stream from a position issued before it", async () => {
    const { prefix, copy, to } = createTargets();
    const counter = { _id: "entries" as never, last: 7 };
    await db(prefix, "stream").collection("counters").insertOne(counter);
    await runOperatorCommand(settings(prefix), "backup", "--to", to);
    await runOperatorCommand(settings(copy), "restore", "--from", to);
    const restored = db(copy, "stream");
    const last = await loadLastPosition(restored);
    for (const seen of [7, 9])
      expect(await canResumeAfter(restored, formatPosition(seen), last, new Date())).toBe(
        false,
      );
    expect(await canResumeAfter(restored, last, last, new Date())).toBe(true);
  });

  it("the option `--keep` deletes the oldest backups, and leaves other folders alone", async () => {
    const { prefix, to } = createTargets();
    await db(prefix, "ai").collection("things").insertOne({});
    for (const earlier of ["2020-01-01T00-00-00Z", "2021-01-01T00-00-00Z", "notes"])
      mkdirSync(join(to, earlier));
    await runOperatorCommand(settings(prefix), "backup", "--to", to, "--keep", "2");
    expect(readdirSync(to).sort()).toEqual([
      "2021-01-01T00-00-00Z",
      expect.stringMatching(/^20\d\d-/),
      "notes",
    ]);
  });
});
