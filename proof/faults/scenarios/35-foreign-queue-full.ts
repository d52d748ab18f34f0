/** Another team's queue is full and rejects publishes, and the relay dies meanwhile. Only that team may have to wait. */
import { setTimeout as delay } from "node:timers/promises";
import { EVENTS_EXCHANGE } from "#backbone/operations";
import { waitFor } from "../../world/waits.ts";
import { allPublished, effectTimes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { HAPPENED } from "../probe/contracts.ts";

const QUEUE = "partner.q";
const EVENTS = 200;
/** The window is smaller than the number of refused rows, so they must not stay in it. */
const RELAY = { services: ["relay"], env: { RELAY_WINDOW: "50" } };
const WATCH_MS = 8_000;

export default scenario({
  row: 35,
  name: "foreign-queue-full",
  fault:
    "Another team's queue is full and rejects messages. The relay is killed during that time.",
  async run(lab) {
    const wire = await lab.tapWire();
    const relay = await lab.start("relay", RELAY);
    await lab.start("work", { services: ["alpha", "beta"] });
    const { channel, close } = await lab.channel();
    try {
      const full = { "x-max-length": 50, "x-overflow": "reject-publish" };
      await channel.assertQueue(QUEUE, { durable: true, arguments: full });
      await channel.bindQueue(QUEUE, EVENTS_EXCHANGE, HAPPENED);
      const ids = await lab.events.writeMany(EVENTS);
      // Beta also gets alpha's echoes, which do not match the full queue.
      await waitFor(async () => (await effectTimes(lab, "beta")).length === 2 * EVENTS, {
        deadlineMs: 60_000,
        message: "all effects while the queue is full",
      });
      await lab.checkToken();
      await relay.kill();
      await lab.start("next-relay", RELAY);
      await delay(WATCH_MS);
      const counts = await wire.counts();
      const extra = ids.reduce((sum, id) => sum + (counts.get(id) ?? 0) - 1, 0);
      // A killed relay may send its window again; the rest are probes.
      lab.promise("duplicates in a healthy queue", extra, "", { atMost: 60 });

      const since = performance.now();
      const missing = new Set(ids);
      await channel.consume(
        QUEUE,
        (message) => missing.delete(message?.properties.messageId),
        { noAck: true },
      );
      await waitFor(() => missing.size === 0, {
        deadlineMs: 70_000,
        message: "every event at the other team",
      });
      await allPublished(lab, 20_000);
      return {
        happened: `${EVENTS} events for a queue of 50 took effect at once, with ${extra} duplicates in a healthy queue; the other team got all when it read again`,
        healedMs: performance.now() - since,
      };
    } finally {
      await channel.deleteQueue(QUEUE);
      await close();
    }
  },
});
