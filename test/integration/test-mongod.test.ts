/** Tests the settings of the mongod that all test files share, so that no file can block the transactions of another. */
import { afterAll, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { createUniquePrefix, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";

const name = createUniquePrefix();
const client = new MongoClient(testServers().mongoUrl, { appName: name });
const admin = client.db("admin");
const things = client.db(name).collection("things");
await things.insertMany([{ kind: "a" }, { kind: "a" }, { kind: "b" }]);
afterAll(async () => {
  await client.db(name).dropDatabase();
  await client.close();
});

it("the test mongod commits a transaction while 50 slow writes are running", async () => {
  const sleeping = () =>
    admin
      .aggregate([{ $currentOp: {} }, { $match: { appName: name, "command.sleep": 1 } }])
      .toArray();
  const writes = Promise.allSettled(
    Array.from({ length: 50 }, () => admin.command({ sleep: 1, secs: 30, lock: "iw" })),
  );
  try {
    await waitFor(async () => (await sleeping()).length === 50, {
      message: "50 writes",
    });
    await client.withSession((session) =>
      session.withTransaction(() => things.insertOne({ kind: "c" }, { session })),
    );
    expect(await sleeping()).toHaveLength(50);
  } finally {
    for (const { opid } of await sleeping()) await admin.command({ killOp: 1, op: opid });
    await writes;
  }
});

it("the test mongod runs a small grouping aggregation without spilling to disk", async () => {
  const plan = await things
    .aggregate([{ $group: { _id: "$kind", count: { $sum: 1 } } }])
    .explain("executionStats");
  expect(JSON.stringify(plan).match(/"usedDisk":\w+/g)).toEqual(['"usedDisk":false']);
});
