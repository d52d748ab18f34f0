/** Tests that every read of a service's database gets a time limit, even if the calling code sets none. */
import { afterAll, describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { TcpProxy } from "#harness/proxy";
import { createUniquePrefix, testServers } from "#harness/servers";
import { MAX_TIME_MS } from "../../../mixins/base/mongo/client.ts";
import { withTimedReads } from "../../../mixins/base/mongo/timed-reads.ts";
import { isServerUnreachable } from "../../../mixins/base/util/errors/failure.ts";
import { Lease } from "../../../mixins/relay/lease.ts";

describe("default time limit of database reads", () => {
  const client = new MongoClient(testServers().mongoUrl, { monitorCommands: true });
  const things = withTimedReads(client.db(createUniquePrefix())).collection<{
    _id: string;
  }>("things");
  afterAll(() => client.close());

  it.each([
    ["find", () => things.find({}).toArray()],
    ["find", () => things.find({}, { sort: { _id: 1 } }).toArray()],
    ["find", () => things.findOne()],
    ["aggregate", () => things.aggregate([]).toArray()],
    ["aggregate", () => things.countDocuments({}, { limit: 5 })],
    ["distinct", () => things.distinct("_id")],
  ])("sends the %s command with maxTimeMS: %s", async (command, read) => {
    const sent: unknown[] = [];
    const recordCommand = (event: { commandName: string; command: object }) =>
      sent.push([event.commandName, Reflect.get(event.command, "maxTimeMS")]);
    client.on("commandStarted", recordCommand);
    await read();
    client.off("commandStarted", recordCommand);
    expect(sent).toEqual([[command, MAX_TIME_MS]]);
  });

  it("a read with a session gets no time limit of its own", () =>
    client.withSession((session) => {
      const read = things.find({}, { session });
      expect(Reflect.get(read, "findOptions")).not.toHaveProperty("maxTimeMS");
      return read.close();
    }));

  it("a read keeps an explicit maxTimeMS", () => {
    expect(Reflect.get(things.find({}, { maxTimeMS: 5 }), "findOptions")).toMatchObject({
      maxTimeMS: 5,
    });
  });
});

it("a lease renewal times out on the client if MongoDB does not respond", async () => {
  const proxy = await TcpProxy.to(testServers().mongoUrl);
  const client = await MongoClient.connect(proxy.through(testServers().mongoUrl), {
    directConnection: true,
  });
  const lease = new Lease({
    client,
    database: createUniquePrefix(),
    holder: "a",
    leaseMs: 50,
  });
  proxy.swallow();
  const error = await lease.renew(undefined).catch((error) => error);
  proxy.restore();
  await client.close();
  await proxy.close();
  expect(error.message).toBe("MongoDB has not answered within 50 ms");
  expect(isServerUnreachable(error)).toBe(true);
});
