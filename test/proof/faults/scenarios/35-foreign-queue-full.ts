/**
 * Another team's queue is full and rejects messages, and the relay is killed during that time. Only that team's events
 * may be delayed.
 */
import { setTimeout as delay } from "node:timers/promises";
import { EVENTS_EXCHANGE } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { readEffectTimes, waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

const QUEUE = "partner.q";
const EVENT_COUNT = 200;
/**
 * The relay may have 50 unconfirmed rows, which is fewer than the full queue rejects. So it would stall if rejected
 * rows counted towards that limit.
 */
const RELAY_OPTIONS = { services: ["relay"], env: { RELAY_WINDOW: "50" } };
const OBSERVE_MS = 8_000;

export default scenario({
  row: 35,
  name: "foreign-queue-full",
  fault:
    "Another team's queue is full and rejects messages. The relay is killed during that time.",
  async run(lab) {
    const tap = await lab.tapWire();
    const relay = await lab.start("relay", RELAY_OPTIONS);
    await lab.start("work", { services: ["alpha", "beta"] });
    const { openChannel: channel, close } = await lab.openChannel();
    try {
      const queueLimits = { "x-max-length": 50, "x-overflow": "reject-publish" };
      await channel.assertQueue(QUEUE, { durable: true, arguments: queueLimits });
      await channel.bindQueue(QUEUE, EVENTS_EXCHANGE, PROBE_EVENT);
      const ids = await lab.events.writeMany(EVENT_COUNT);
      // The consumer `beta` handles each event, and also the echo event that `alpha` publishes for it. The full queue
      // gets no echo events.
      await waitFor(
        async () => (await readEffectTimes(lab, "beta")).length === 2 * EVENT_COUNT,
        {
          deadlineMs: 60_000,
          message: "all effects while the queue is full",
        },
      );
      await lab.checkResumeToken();
      await relay.kill();
      await lab.start("next-relay", RELAY_OPTIONS);
      await delay(OBSERVE_MS);
      const counts = await tap.readCounts();
      const duplicateCount = ids.reduce((sum, id) => sum + (counts.get(id) ?? 0) - 1, 0);
      // The restarted relay may resend up to 50 unconfirmed rows. It also resends single rows to test whether the queue
      // is still full.
      lab.expectWithin("duplicates in a healthy queue", duplicateCount, "", {
        atMost: 60,
      });

      const startedAt = performance.now();
      const missingIds = new Set(ids);
      await channel.consume(
        QUEUE,
        (message) => missingIds.delete(message?.properties.messageId),
        { noAck: true },
      );
      await waitFor(() => missingIds.size === 0, {
        deadlineMs: 70_000,
        message: "every event at the other team",
      });
      await waitUntilPublished(lab, 20_000);
      return {
        happened: `${EVENT_COUNT} events for a queue of 50 took effect at once, with ${duplicateCount} duplicates in a healthy queue; the other team got all when it read again`,
        healedMs: performance.now() - startedAt,
      };
    } finally {
      await channel.deleteQueue(QUEUE);
      await close();
    }
  },
});
