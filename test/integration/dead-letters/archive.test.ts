/** Tests which messages are archived as dead letters, with which error code, and that each is archived only once. */

import { describe, expect, it } from "@jest/globals";
import { DELIVERY_LIMIT } from "../../../mixins/base/amqp/names.ts";
import { setUpArchive } from "../../support/fixtures/archive.ts";
import { type DeadLetterDetails, envelope } from "./lab.ts";

const { lab, refused } = await setUpArchive();

describe("invalid messages", () => {
  const unknownVersion = envelope({ size: 1 }, { version: "v7" });
  it.each([
    ["NOT_JSON", Buffer.from("not json"), null],
    ["NO_ENVELOPE", { hello: "world" }, null],
    ["UNKNOWN_TYPE", envelope({}, { eventType: "thing.unheard" }), "thing.unheard"],
    ["UNKNOWN_VERSION", unknownVersion, "thing.made"],
    ["CONTRACT_VIOLATED", envelope({ size: "big", buildingId: "b1" }), "thing.made"],
    ["TOO_LARGE", Buffer.alloc(1_000_000, "x"), null],
    ["NOT_JSON", Buffer.alloc(0), null],
    ["NOT_JSON", Buffer.from([0xc3, 0x28, 0x00, 0xff]), null],
  ])(
    "archives an invalid message immediately and unchanged, with the code %s",
    async (code, body, eventType) => {
      const deadLetter = await refused("lab.q", body)();
      const bytes = Buffer.isBuffer(body) ? body : Buffer.from(JSON.stringify(body));
      expect(deadLetter).toMatchObject({
        code,
        status: "open",
        consumer: "lab",
        episode: 1,
        version: 1,
        bytes: bytes.length,
      });
      if (eventType) expect(deadLetter.eventType).toBe(eventType);
      expect(
        Buffer.from(deadLetter.body, deadLetter.bodyEncoding as "utf8").equals(bytes),
      ).toBe(true);
      const details = await lab.ask<DeadLetterDetails>("ops.showDeadLetter", {
        id: deadLetter._id,
      });
      expect(details.contract).toMatchObject({ ok: false, code });
      expect(
        (await lab.audit(deadLetter._id)).map(({ step, actorId }) => [step, actorId]),
      ).toEqual([["archived", "system:lab"]]);
    },
  );

  it("handles a valid event that follows an invalid message", async () => {
    const good = envelope({ size: 2 });
    await lab.put("lab.q", Buffer.from("rubbish before a good one"));
    await lab.put("lab.q", good);
    await lab.world.whenSettled(
      () => lab.effects(good.eventId),
      "the effect of the good event",
    );
  });
});

describe("events that fail permanently", () => {
  it("archives the event with its error code, its attempts and its error history", async () => {
    lab.fail.code = "LAB_ON_FIRE";
    const body = envelope({ size: 3, buildingId: "b7" });
    // The header makes this the sixth and last attempt, so that the test need not wait for the retries.
    await lab.put("lab.q", body, { headers: { "x-attempt": 5 } });
    const deadLetter = await lab.letter(`lab:${body.eventId}`);
    lab.fail.code = null;
    expect(deadLetter).toMatchObject({
      code: "LAB_ON_FIRE",
      attempts: 6,
      buildingId: "b7",
      fingerprint: "lab|LAB_ON_FIRE|thing.made",
    });
    const details = await lab.ask<DeadLetterDetails>("ops.showDeadLetter", {
      id: deadLetter._id,
    });
    expect(details.errors).toMatchObject([
      {
        attempt: 6,
        episode: 1,
        code: "LAB_ON_FIRE",
        message: "told to fail with LAB_ON_FIRE",
      },
    ]);
    expect(details.payload).toEqual({ size: 3, buildingId: "b7" });
    expect(details.legal).toEqual(["edit", "replay", "discard"]);
  });

  it("an event gets the reason `delivery_limit` only if it exceeded the delivery limit of the consumer's own queue", async () => {
    const body = envelope({ size: 4 });
    // This queue has a delivery limit of 1, so RabbitMQ quickly writes the same `x-death` header that `lab.q` would
    // produce after 20 deliveries.
    const queue = "impatient.q";
    const channel = await lab.broker.backbone.connection.createChannel();
    const limits = {
      "x-queue-type": "quorum",
      "x-delivery-limit": 1,
      "x-dead-letter-exchange": "",
      "x-dead-letter-routing-key": "lab.dlq",
    };
    await channel.assertQueue(queue, { durable: true, arguments: limits });
    await lab.put(queue, body);
    await channel.consume(queue, (message) => message && channel.reject(message, true));
    const foreign = await lab.letter(`lab:${body.eventId}`);
    // The header names a queue other than the consumer's, so the archiver records no cause.
    expect(foreign.code).toBe("unknown");
    const [death] = (
      foreign.properties.headers as {
        "x-death": { reason: string; queue: string }[];
      }
    )["x-death"];
    expect(death).toMatchObject({ reason: "delivery_limit", queue });

    const ownEvent = envelope({ size: 5 });
    await lab.put("lab.dlq", ownEvent, {
      headers: { "x-death": [{ ...death, queue: "lab.q" }] },
    });
    expect(await lab.letter(`lab:${ownEvent.eventId}`)).toMatchObject({
      code: "delivery_limit",
      attempts: 20,
    });
    await channel.close();
  });

  it("an event that crashes its consumer on every delivery is archived with the reason `delivery_limit`", async () => {
    const body = envelope({ size: 6 });
    const { connection } = lab.broker.backbone;
    let losses = 0;
    // Simulates a crashing consumer. Its high priority makes it get the message first. It subscribes its successor
    // before it closes its own channel.
    const takeAndDie = async (): Promise<void> => {
      const channel = await connection.createChannel();
      const die = async (): Promise<void> => {
        if (++losses <= DELIVERY_LIMIT) await takeAndDie();
        await channel.close();
      };
      await channel.consume("lab.q", () => void die(), { priority: 10 });
    };
    await takeAndDie();
    await lab.put("lab.q", body);
    expect(await lab.letter(`lab:${body.eventId}`)).toMatchObject({
      code: "delivery_limit",
      attempts: DELIVERY_LIMIT,
    });
  });
});

describe("duplicate dead letters", () => {
  it("a dead letter that is redelivered after it was stored, as after a crash, changes nothing", async () => {
    const { id } = await lab.dead();
    const before = await lab.letter(id);
    const duplicateCount = lab.archiver.counts.known as number;
    await lab.put("lab.dlq", Buffer.from(before.body), {
      headers: before.properties.headers,
    });
    await lab.world.settled();
    expect(lab.archiver.counts.known).toBe(duplicateCount + 1);
    expect(await lab.letter(id)).toEqual(before);
    expect(await lab.audit(id)).toHaveLength(1);
  });

  it("60 concurrent copies are archived as one dead letter", async () => {
    const body = envelope({ size: 6 });
    const duplicateCount = lab.archiver.counts.known as number;
    await Promise.all(Array.from({ length: 60 }, () => lab.put("lab.dlq", body)));
    await lab.world.settled();
    expect(lab.archiver.counts.known).toBe(duplicateCount + 59);
    expect(await lab.audit(`lab:${body.eventId}`)).toHaveLength(1);
  });

  it("a dead letter is dropped and counted if its event has already been handled", async () => {
    const body = envelope({ size: 7 });
    await lab.put("lab.q", body);
    await lab.world.whenSettled(() => lab.effects(body.eventId), "the effect");
    const dropped = lab.archiver.counts.dropped as number;
    await lab.put("lab.dlq", body);
    await lab.world.settled();
    expect(lab.archiver.counts.dropped).toBe(dropped + 1);
    expect((await lab.letters()).some(({ eventId }) => eventId === body.eventId)).toBe(
      false,
    );
  });
});
