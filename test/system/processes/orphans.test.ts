/** Tests that the transaction of a killed process is aborted without waiting for MongoDB's own limit of 60 s. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { createUniquePrefix, testServers } from "#harness/servers";
import { createMongoClient } from "../../../mixins/base/mongo/client.ts";
import { withTransaction } from "../../../mixins/base/mongo/with-transaction.ts";

const CLIENT = fileURLToPath(
  new URL("../../../mixins/base/mongo/client.ts", import.meta.url),
);
const DYING = `
  const { createMongoClient } = await import(process.argv[1]);
  const client = createMongoClient(process.argv[2], "dying");
  const session = client.startSession();
  session.startTransaction();
  await client.db(process.argv[3]).collection("things").insertOne({ _id: "held" }, { session });
  process.kill(process.pid, "SIGKILL");`;

describe("a transaction whose process was killed", () => {
  const { mongoUrl } = testServers();
  const database = createUniquePrefix();
  // Uses the product's own client, because the search for orphaned sessions must work with its read and write concerns.
  const client = createMongoClient(mongoUrl, "orphans-test");
  const things = client.db(database).collection<{ _id: string }>("things");
  beforeAll(() => client.db(database).createCollection("things"));
  afterAll(async () => {
    await client.db(database).dropDatabase();
    await client.close();
  });

  it("the next transaction that conflicts with the dead process's transaction aborts it, and then commits", async () => {
    const child = spawn(process.execPath, [
      "--input-type=module",
      "-e",
      DYING,
      CLIENT,
      mongoUrl,
      database,
    ]);
    expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
    await withTransaction(client, (session) =>
      things.insertOne({ _id: "held" }, { session }),
    );
    expect(await things.countDocuments({ _id: "held" })).toBe(1);
  });
});
