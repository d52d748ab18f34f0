/** How a consumer deals with duplicates, failing handlers, broken messages and outages. */

import { describe, expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { Subscription } from "#backbone/operations";
import { withFailCommand } from "#harness/fail-point";
import { measureWithRetries, waitFor } from "#harness/waits";
import { closeConsumerChannels } from "../../support/close-consumer-channels.ts";
import { envelope, setUpConsumer } from "../../support/fixtures/consumer.ts";

const {
  world,
  runs,
  iam,
  unanswered,
  broker,
  connection,
  channel,
  db,
  effects,
  deadLetters,
  consumer,
  publish,
} = await setUpConsumer();

const describeWithState = (awaited: string) => () =>
  `${awaited}; ${consumer().busy() ?? "idle"}, ${JSON.stringify(consumer().counts)}`;

describe("event consumer", () => {
  it("applies an event once when it is delivered 100 times at once", async () => {
    const event = envelope(1);
    for (let i = 0; i < 100; i++) publish(event);
    await waitFor(() => consumer().counts.duplicates === 99, {
      message: "99 duplicates",
    });
    await waitFor(() => effects("ai").findOne({ n: 1 }), {
      message: "the other consumer's effect",
    });
    expect(await effects().countDocuments({ n: 1 })).toBe(1);
    expect(await effects("ai").countDocuments({ n: 1 })).toBe(1);
  });

  it("skips the duplicates in a batch, and handles the new events together", async () => {
    const { duplicates, fallbacks, handled } = consumer().counts;
    const done = Array.from({ length: 100 }, () => envelope(11));
    for (const event of done) publish(event);
    await waitFor(() => consumer().counts.handled === handled + 100, {
      message: "the first time",
    });
    const fresh = Array.from({ length: 50 }, () => envelope(12));
    // Old and new events are interleaved, and each is sent twice.
    for (const [index, event] of fresh.entries())
      for (const delivery of [event, done[index * 2], done[index * 2 + 1]] as object[])
        for (let i = 0; i < 2; i++) publish(delivery);
    await waitFor(() => consumer().counts.duplicates === duplicates + 250, {
      message: "250 duplicates",
    });
    await waitFor(() => consumer().counts.handled === handled + 150, {
      message: "the new ones",
    });
    expect(await effects().countDocuments({ n: 11 })).toBe(100);
    expect(await effects().countDocuments({ n: 12 })).toBe(50);
    expect(consumer().counts.fallbacks).toBe(fallbacks);
    expect((await channel.checkQueue("search.q")).messageCount).toBe(0);
  });

  it("pauses instead of dead-lettering events when MongoDB rejects writes with an unknown error code", async () => {
    const { pauses, deadLettered } = consumer().counts;
    const events = Array.from({ length: 20 }, () => envelope(13));
    const failing = {
      failCommands: ["insert", "bulkWrite"],
      errorCode: 9_999,
      appName: broker.nodeID,
    };
    await withFailCommand(world.client, "alwaysOn", failing, async () => {
      for (const event of events) publish(event);
      await waitFor(() => consumer().counts.pauses > pauses, { message: "the pause" });
    });
    await waitFor(async () => (await effects().countDocuments({ n: 13 })) === 20, {
      message: "the effects",
    });
    expect(consumer().counts.deadLettered).toBe(deadLettered);
  });

  it("backs off between attempts to subscribe to a queue that is locked by another connection", async () => {
    const owner = await connection.createChannel();
    const { queue } = await owner.assertQueue("", { exclusive: true });
    let channels = 0;
    const subscription = new Subscription({
      connection: {
        createChannel: () => {
          channels += 1;
          return broker.backbone.consuming.createChannel();
        },
      },
      repair: async () => {},
      queue,
      logger: { warn() {} },
      onDelivery() {},
    });
    subscription.resume(1);
    await waitFor(() => channels >= 3, { message: "three tries" });
    const since = performance.now();
    await waitFor(() => performance.now() - since > 1_500, { message: "a while" });
    expect(channels).toBeLessThan(8);
    await subscription.close();
    await owner.close();
  });

  it("a failing event is retried after 0, 1, 2, 4 and 8 s and then dead-lettered, without affecting other consumers", async () => {
    /**
     * Lets one event fail until it becomes a dead letter, and measures how late its retries were.
     * @returns the most milliseconds by which a retry exceeded 1.5 times its planned delay
     */
    const measureLateness = async (index: number): Promise<number> => {
      const n = 200 + index;
      const event = envelope(n, {}, { mode: "fail" });
      publish(event);
      const deadLetter = await waitFor(
        () => deadLetters().findOne({ eventId: event.eventId }),
        {
          message: "the dead letter",
        },
      );
      const times = runs.filter((run) => run.n === n).map((run) => run.at);
      expect(times).toHaveLength(6);
      const latenessesMs = [0, 1_000, 2_000, 4_000, 8_000].map((wantedMs, retryIndex) => {
        const gapMs = (times[retryIndex + 1] as number) - (times[retryIndex] as number);
        expect(gapMs).toBeGreaterThanOrEqual(wantedMs);
        return gapMs - 1.5 * wantedMs;
      });
      expect(deadLetter).toMatchObject({
        code: "TypeError",
        attempts: 6,
        consumer: "search",
      });
      expect(await effects("ai").countDocuments({ _id: event.eventId })).toBe(1);
      const { failures } = (await db("search")
        .collection<{ _id: string; failures: unknown[] }>("attempts")
        .findOne({ _id: `search/${event.eventId}` })) ?? { failures: [] };
      expect(failures).toHaveLength(6);
      return Math.max(...latenessesMs);
    };
    expect(await measureWithRetries(1_000, measureLateness)).toBeLessThanOrEqual(1_000);
  });

  it("retries immediately after the first failure, without using a retry queue", async () => {
    const { retried } = consumer().counts;
    const event = envelope(4, {}, { mode: "once" });
    publish(event);
    await waitFor(() => effects().findOne({ _id: event.eventId }), {
      message: "the effect",
    });
    expect(consumer().counts.retried).toBe(retried);
  });

  it("handles the other events of a batch when one event fails", async () => {
    publish(envelope(30, {}, { mode: "fail" }));
    const good = Array.from({ length: 50 }, () => envelope(31));
    for (const event of good) publish(event);
    await waitFor(async () => (await effects().countDocuments({ n: 31 })) === 50, {
      message: "50 neighbours",
    });
  });

  it.each([
    ["NOT_JSON", () => Buffer.from("{nonsense")],
    ["NO_ENVELOPE", () => Buffer.from('{"hello":1}')],
    [
      "UNKNOWN_TYPE",
      () => Buffer.from(JSON.stringify(envelope(5, { eventType: "ticket.exploded" }))),
    ],
    [
      "UNKNOWN_VERSION",
      () => Buffer.from(JSON.stringify(envelope(5, { version: "v9" }))),
    ],
    [
      "CONTRACT_VIOLATED",
      () => Buffer.from(JSON.stringify(envelope(5, { payload: { n: "five" } }))),
    ],
    [
      "TOO_LARGE",
      () =>
        Buffer.from(JSON.stringify(envelope(5, {}, { blob: "x".repeat(1024 * 1024) }))),
    ],
  ])("dead-letters a malformed message immediately: %s", async (code, body) => {
    publish(body());
    await waitFor(() => deadLetters().findOne({ code }), {
      message: `a dead letter ${code}`,
    });
    const after = envelope(6);
    publish(after);
    await waitFor(() => effects().findOne({ _id: after.eventId }), {
      message: "the neighbour behind it",
    });
  });

  it("while a service that the handler calls is down, events are postponed without using up their attempts", async () => {
    iam.away = true;
    const events = Array.from({ length: 20 }, () => envelope(7));
    for (const event of events) publish(event);
    const { postponed } = consumer().counts;
    await waitFor(() => consumer().counts.postponed >= postponed + 20, {
      message: "all to wait",
    });
    iam.away = false;
    await waitFor(async () => (await effects().countDocuments({ n: 7 })) === 20, {
      message: "all of them, later",
    });
    expect(consumer().state).toBe("running");
    const ids = events.map((event) => `search/${event.eventId}`);
    expect(
      await db("search")
        .collection<{ _id: string }>("attempts")
        .countDocuments({ _id: { $in: ids }, failures: { $ne: [] } }),
    ).toBe(0);
    const entries = await db("search")
      .collection<{ _id: string; attempt: number }>("inbox")
      .find({ _id: { $in: ids } })
      .toArray();
    expect(entries.map((entry) => entry.attempt)).toEqual(Array(20).fill(1));
  });

  it("dead-letters an event whose dependency has been unavailable for a day, without blocking other events", async () => {
    const { pauses } = consumer().counts;
    // The header makes the event look as if it had already waited for a day.
    const body = envelope(14, {}, { mode: "never answered" });
    const waited = { headers: { "x-waited-ms": DAY_MS } };
    channel.publish("app.events", "ticket.created", Buffer.from(JSON.stringify(body)), {
      persistent: true,
      ...waited,
    });
    const neighbours = Array.from({ length: 20 }, () => envelope(15));
    for (const event of neighbours) publish(event);
    await waitFor(async () => (await effects().countDocuments({ n: 15 })) === 20, {
      message: "the neighbours",
    });
    const deadLetter = await waitFor(
      () => deadLetters().findOne({ eventId: body.eventId }),
      {
        message: "its dead letter",
      },
    );
    expect(deadLetter).toMatchObject({ code: "UNAVAILABLE", attempts: 6 });
    expect(consumer().counts.pauses).toBe(pauses);
  });

  it("in a batch, only the event whose dependency is unavailable is postponed", async () => {
    const { deadLettered } = consumer().counts;
    unanswered.add(17);
    const body = envelope(17);
    const neighbours = Array.from({ length: 10 }, () => envelope(16));
    for (const event of [...neighbours.slice(5), body, ...neighbours.slice(0, 5)])
      publish(event);
    await waitFor(async () => (await effects().countDocuments({ n: 16 })) === 10, {
      message: describeWithState("the neighbours"),
    });
    unanswered.delete(17);
    await waitFor(
      async () => (await effects().countDocuments({ n: { $in: [16, 17] } })) === 11,
      { message: "all" },
    );
    expect(consumer().counts.deadLettered).toBe(deadLettered);
  });

  it("resumes consuming after its queue was deleted, and after RabbitMQ has closed its channel", async () => {
    await channel.deleteQueue("search.q");
    const event = envelope(8);
    await waitFor(
      async () => {
        publish(event);
        return effects().findOne({ _id: event.eventId });
      },
      { message: describeWithState("an effect after the queue came back") },
    );
    const [earlier, later] = [envelope(8), envelope(8)];
    await closeConsumerChannels(2, earlier.eventId, () => publish(earlier));
    publish(later);
    await waitFor(() => effects().findOne({ _id: later.eventId }), {
      message: describeWithState("an effect after the channel was closed"),
    });
  });
});
