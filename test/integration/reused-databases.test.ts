/** Tests that the databases and the vhost that test files reuse (a "ground") are cleaned between two uses. */
import { expect, it } from "@jest/globals";
import amqp from "amqplib";
import { MongoClient } from "mongodb";
import { acquirePooledResources } from "#harness/ground";
import { callManagementApi, testServers } from "#harness/servers";

it("test databases and queues that are reused for another test are emptied, but keep their indexes and count as migrated", async () => {
  const servers = testServers();
  const client = new MongoClient(servers.mongoUrl);
  const ground = await acquirePooledResources(client, servers);
  const things = client.db(`${ground.prefix}_things`).collection("things");
  await things.insertOne({ name: "left" });
  await things.createIndex({ name: 1 });
  const migrations = things.db.collection("migrations");
  await migrations.insertOne({ version: 3, settled: 0 });
  const connection = await amqp.connect(ground.amqpUrl);
  const channel = await connection.createConfirmChannel();
  for (const queue of ["things.q", "things.retry.1s"]) {
    await channel.assertQueue(queue, { arguments: { "x-queue-type": "quorum" } });
    channel.sendToQueue(queue, Buffer.from("left"));
  }
  await channel.assertQueue("transporter", { autoDelete: true });
  await channel.waitForConfirms();
  await ground.release();

  expect((await acquirePooledResources(client, servers)).prefix).toBe(ground.prefix);
  expect(await things.countDocuments()).toBe(0);
  expect(await things.indexExists("name_1")).toBe(true);
  expect(await migrations.findOne()).toMatchObject({ version: 3, settled: 3 });
  expect(await channel.get("things.q")).toBe(false);
  expect(await channel.get("things.retry.1s")).toBe(false);
  await expect(
    callManagementApi("GET", `/api/queues/${ground.prefix}/transporter`),
  ).rejects.toThrow(": 404");
  await connection.close();
  await ground.release();
  await client.close();
});
