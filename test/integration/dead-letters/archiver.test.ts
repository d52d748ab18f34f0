/** Tests that the archiver loses no dead letter during restarts, outages, delivery limits and erasures. */

import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { ERASED, type ErasedDoc, erasePerson, isErased } from "#backbone/support";
import { withFailCommand } from "#harness/fail-point";
import { callManagementApi } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { MOVE_AFTER_DELIVERIES } from "../../../mixins/dead-letters/archiver.ts";
import { checkErasedInTransaction } from "../../../mixins/outbox/erased-people.ts";
import { closeConsumerChannels } from "../../support/close-consumer-channels.ts";
import { setUpArchive } from "../../support/fixtures/archive.ts";
import { type DeadLetterDetails, envelope } from "./lab.ts";

const { lab, refused } = await setUpArchive();

describe("dead-letter archiver", () => {
  it("stores a 20 MB body in chunks, and does not allow its replay", async () => {
    const huge = Buffer.alloc(20 * 1024 * 1024, 0xfe);
    const deadLetter = await refused("lab.dlq", huge)();
    expect(deadLetter).toMatchObject({
      code: "TOO_LARGE",
      bodyEncoding: "chunks",
      bytes: huge.length,
    });
    const details = await lab.ask<DeadLetterDetails>("ops.showDeadLetter", {
      id: deadLetter._id,
    });
    expect(details).toMatchObject({ bodyTruncated: true, bytes: huge.length });
    const run = await lab.ask<{ allowed: boolean }>("ops.replayDeadLetter", {
      id: deadLetter._id,
      dryRun: true,
    });
    expect(run.allowed).toBe(false);
  });

  it("loses no message across repeated and concurrent stops and starts", async () => {
    for (let i = 0; i < 3; i++) {
      await Promise.all([lab.archiver.stop(), lab.archiver.stop()]);
      const body = envelope({ size: 8 });
      await lab.put("lab.dlq", body);
      await Promise.all([lab.archiver.start(), lab.archiver.start()]);
      await lab.letter(`lab:${body.eventId}`);
    }
  });

  it("waits during a MongoDB outage without a requeue loop, and archives the message afterwards", async () => {
    const body = envelope({ size: 9 });
    const outages = (lab.archiver.counts.outages ?? 0) as number;
    const failCommands = ["find", "insert", "ping", "commitTransaction"];
    const failing = { failCommands, appName: lab.broker.nodeID, errorCode: 10107 };
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      await lab.put("lab.dlq", body);
      await waitFor(() => ((lab.archiver.counts.outages ?? 0) as number) > outages, {
        message: "the outage to be noticed",
      });
      // Lets the outage last for several of the archiver's checks of MongoDB.
      await delay(1_500);
    });
    const { properties } = await lab.letter(`lab:${body.eventId}`);
    // RabbitMQ counts each requeue as a delivery. An outage may cause at most one.
    expect(
      (properties.headers as Record<string, number>)["x-delivery-count"] ?? 0,
    ).toBeLessThanOrEqual(1);
    expect(lab.archiver.counts.outages ?? 0).toBe(outages + 1);
  });

  it("subscribes again after its queue was deleted, and after RabbitMQ has closed its channel", async () => {
    const channel = await lab.broker.backbone.connection.createChannel();
    await channel.deleteQueue("lab.dlq");
    await waitFor(async () => (await countConsumers("lab.dlq")) === 1, {
      message: "the queue and its consumer to be back",
    });
    const body = envelope({ size: 10 });
    await lab.put("lab.dlq", body);
    await lab.letter(`lab:${body.eventId}`);
    await channel.close();
    const [earlier, later] = [envelope({ size: 10 }), envelope({ size: 10 })];
    await closeConsumerChannels(1, earlier.eventId, () => lab.put("lab.dlq", earlier));
    await lab.put("lab.dlq", later);
    await lab.letter(`lab:${later.eventId}`);
  });
});

async function countConsumers(name: string): Promise<number | null | undefined> {
  const { items } = await lab.ask<{
    items: { name: string; consumers: number | null }[];
  }>("ops.queues");
  return items.find((queue) => queue.name === name)?.consumers;
}

describe("RabbitMQ's delivery limit on the dead-letter queue", () => {
  /** Sets a delivery limit, as RabbitMQ 4 does by default (20). */
  const limitDeliveries = async (limit: number | null): Promise<void> => {
    const vhost = new URL(lab.world.env.AMQP_URL).pathname.slice(1);
    const path = `/api/policies/${vhost}/impatient`;
    if (limit === null) return void (await callManagementApi("DELETE", path));
    await callManagementApi("PUT", path, {
      pattern: "^lab\\.dlq$",
      definition: { "delivery-limit": limit },
      "apply-to": "queues",
    });
  };

  it("no dead letter is lost while MongoDB rejects writes but responds to pings", async () => {
    await limitDeliveries(3);
    const bodies = Array.from({ length: 5 }, (_, size) =>
      envelope({ size: "big", n: size }),
    );
    const failing = {
      failCommands: ["insert", "update"],
      errorCode: 371,
      appName: lab.broker.nodeID,
    };
    const { tries = 0 } = lab.archiver.counts;
    await withFailCommand(lab.world.client, "alwaysOn", failing, async () => {
      for (const body of bodies) await lab.put("lab.dlq", body);
      await waitFor(() => (lab.archiver.counts.tries ?? 0) >= tries + 5, {
        message: "five tries",
      });
    });
    for (const body of bodies) await lab.letter(`lab:${body.eventId}`);
    await limitDeliveries(null);
  });

  it("an often redelivered dead letter is republished to reset its delivery count before the limit", async () => {
    await lab.archiver.stop();
    const body = envelope({ size: 11 });
    await lab.put("lab.dlq", body);
    const channel = await lab.broker.backbone.consuming.createChannel();
    let returned = 0;
    await channel.consume("lab.dlq", (message) => {
      if (message && returned++ < MOVE_AFTER_DELIVERIES) channel.nack(message);
    });
    await waitFor(() => returned > MOVE_AFTER_DELIVERIES, {
      message: "its deliveries in vain",
    });
    // Closing the channel returns the unacknowledged message too.
    await channel.close();
    const { renewed = 0 } = lab.archiver.counts;
    await lab.archiver.start();
    const { properties } = await lab.letter(`lab:${body.eventId}`);
    expect(lab.archiver.counts.renewed).toBe(renewed + 1);
    expect(
      (properties.headers as Record<string, number>)["x-delivery-count"],
    ).toBeUndefined();
  });
});

describe("archiving during the erasure of a person", () => {
  it("the erasure's transaction conflicts with a concurrent archiving and is retried", async () => {
    const { backbone } = lab.broker;
    const personId = newId();
    const loadConflictMarker = () =>
      lab.db.collection<ErasedDoc>(ERASED).findOne({ _id: `meeting:${personId}` });
    const archive = lab.world.client.startSession();
    archive.startTransaction({ readConcern: { level: "snapshot" } });
    expect(await checkErasedInTransaction(lab.db, archive, personId, new Date())).toBe(
      false,
    );
    let tries = 0;
    const erased = backbone.store("lab" as never, {}).inTransaction(async (tx) => {
      tries++;
      await erasePerson(tx as never, backbone.registry, personId);
    });
    await waitFor(() => tries > 1, { message: "the erasure to begin anew" });
    await archive.commitTransaction();
    await archive.endSession();
    await erased;
    expect((await loadConflictMarker())?.met).toBe(2);
    expect(await isErased(lab.db, personId)).toBe(true);
  });
});

describe("dead letters that MongoDB rejects", () => {
  it("the dead letter is stored without its AMQP properties, and its error message says so", async () => {
    const body = envelope({ size: 12 });
    // Code 2 (BadValue) blames the data, so it is not treated as an outage.
    const failing = {
      failCommands: ["insert"],
      errorCode: 2,
      appName: lab.broker.nodeID,
    };
    await withFailCommand(lab.world.client, { times: 1 }, failing, async () => {
      await lab.put("lab.dlq", body, { type: "thing.made" });
      const { properties, message } = await lab.letter(`lab:${body.eventId}`);
      expect(properties).toEqual({});
      expect(message).toMatch(/Kept without its properties/);
    });
  });
});
