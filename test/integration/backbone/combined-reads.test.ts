/** Tests that reads of several collections share one command, and that the relay does not poll idle outboxes. */
import { beforeEach, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { OUTBOX } from "#backbone/operations";
import { matching, readTogether, SessionCollection } from "#backbone/support";
import { createUniquePrefix, testServers } from "#harness/servers";
import { createIdLoader } from "#shared/mongo/by-id";
import { withTransaction } from "../../../mixins/base/mongo/with-transaction.ts";
import { SET_BY_SERVER } from "../../../mixins/outbox/row.ts";
import { BacklogAge } from "../../../mixins/relay/backlog-age.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

interface Thing {
  _id: string;
  n?: number;
}

const commands: string[] = [];
const { client, db } = await setUp(async (defer) => {
  const client = new MongoClient(testServers().mongoUrl, { monitorCommands: true });
  const db = client.db(`${createUniquePrefix()}_things`);
  defer(() => db.dropDatabase().then(() => client.close()));
  client.on("commandStarted", ({ commandName }) => commands.push(commandName));
  const numbered = Array.from({ length: 150 }, (_, n) => ({ _id: `${n}`, n }));
  await db.collection<Thing>("cups").insertMany(numbered);
  await db.collection<Thing>("pots").insertOne({ _id: "1", n: -1 });
  return { client, db };
});
const [cups, pots] = [db.collection<Thing>("cups"), db.collection<Thing>("pots")];
beforeEach(() => void commands.splice(0));

describe("readTogether", () => {
  it("runs queries on several collections with one command", async () => {
    const found = await readTogether(
      { db },
      {
        cups: matching<Thing>("cups", { n: { $lt: 2 } }, { _id: 1 }),
        pots: matching<Thing>("pots", { _id: "1" }),
        lids: matching<Thing>("lids", {}),
      },
    );
    expect(found).toEqual({
      cups: [{ _id: "0" }, { _id: "1" }],
      pots: [{ _id: "1", n: -1 }],
      lids: [],
    });
    expect(commands).toEqual(["aggregate"]);
  });

  it("sees the transaction's queued writes, and does not flush those of other collections", async () => {
    await withTransaction(client, async (session) => {
      const read = (name: string) =>
        readTogether({ db, session }, { found: matching<Thing>(name, { _id: "new" }) });
      new SessionCollection(pots, session).later.insertOne({ _id: "new" });
      expect(await read("cups")).toEqual({ found: [] });
      expect(commands).toEqual(["aggregate"]);
      expect(await read("pots")).toEqual({ found: [{ _id: "new" }] });
    });
  });
});

describe("reads by id", () => {
  it("reads from different collections share one command, and each gets its own collection's document", async () => {
    const reads = [
      createIdLoader(cups)("1"),
      createIdLoader(pots)("1"),
      createIdLoader(pots)("2"),
    ];
    expect(await Promise.all(reads)).toEqual([
      { _id: "1", n: 1 },
      { _id: "1", n: -1 },
      null,
    ]);
    expect(commands).toEqual(["aggregate"]);
  });

  it("reading more than 100 ids takes only one command", async () => {
    const ids = Array.from({ length: 150 }, (_, n) => `${n}`);
    const found = await Promise.all(ids.map(createIdLoader(cups)));
    expect(found.map((doc) => doc?._id)).toEqual(ids);
    expect(
      await new SessionCollection(cups, client.startSession()).idsAmong(ids),
    ).toEqual(new Set(ids));
    expect(commands).toEqual(["find", "find"]);
  });
});

it("the relay queries an idle outbox only when a row was added, or when it may have missed a change", async () => {
  const sentAt = new Date();
  const databases = [db.databaseName];
  const monitor = new BacklogAge({
    client,
    databases,
    clock: () => new Date(sentAt.getTime() + 20_000),
  });
  const outbox = db.collection(OUTBOX);
  const send = () => outbox.insertOne({ timestamp: sentAt, arrived: SET_BY_SERVER });
  const measureBacklogSeconds = async (hasNoticedAll: boolean): Promise<number> => {
    await monitor.refresh(hasNoticedAll);
    return monitor.oldestSeconds;
  };
  expect(await measureBacklogSeconds(true)).toBe(0);
  commands.length = 0;
  await measureBacklogSeconds(true);
  expect(commands).toEqual([]);

  await send();
  monitor.markActive(db.databaseName);
  expect([await measureBacklogSeconds(true), await measureBacklogSeconds(true)]).toEqual([
    20, 20,
  ]);
  await outbox.deleteMany({});
  expect(await measureBacklogSeconds(true)).toBe(0);

  await send();
  expect(await measureBacklogSeconds(false)).toBe(20);

  // The age counts from when the row was written, even if the event's own timestamp is much older.
  await outbox.updateMany({}, { $set: { timestamp: new Date(0) } });
  expect(await measureBacklogSeconds(false)).toBeLessThanOrEqual(21);
});
