/**
 * First no queue is bound for an event, and then the exchange is deleted. An event that has reached no queue must not
 * count as published.
 */
import { setTimeout as delay } from "node:timers/promises";
import { EVENTS_EXCHANGE } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import type { Lab } from "../lib/lab.ts";
import { waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

const EVENT_COUNT = 20;
const PATTERN_BY_QUEUE = { "alpha.q": "probe.*", "beta.q": PROBE_EVENT };

export default scenario({
  row: 16,
  name: "unroutable",
  fault: "No queue subscribes to an event. Then the exchange is deleted under load.",
  alone: "the event log takes every event, so that none is unroutable",
  async run(lab) {
    const relay = await lab.start("relay", { services: ["relay"] });
    await lab.start("consumers", { services: ["alpha", "beta"] });
    await unbind(lab);
    await lab.events.writeMany(EVENT_COUNT);
    const outbox = lab.database("probe").collection("outbox");
    const countUnroutable = () =>
      outbox.countDocuments({ unroutable: { $exists: true }, waits: { $exists: true } });
    await waitFor(async () => (await countUnroutable()) === EVENT_COUNT, {
      deadlineMs: 20_000,
      message: "the marks",
    });
    // The relay is frozen until both bindings exist. Otherwise an event could reach only one queue, and still count as
    // published.
    relay.hang();
    await bind(lab).finally(() => relay.wake());
    const boundAt = performance.now();
    await waitUntilPublished(lab, 20_000);
    const afterBindingMs = performance.now() - boundAt;
    const load = lab.startLoad(100, () => lab.events.write());
    await delay(1_000);
    await lab.management("DELETE", `/api/exchanges/${lab.vhost}/${EVENTS_EXCHANGE}`);
    const deletedAt = performance.now();
    await delay(2_000);
    await load.stop();
    await waitUntilPublished(lab, 30_000);
    const afterDeletionMs = performance.now() - deletedAt - 2_000;
    lab.expectWithin("sent after the binding", afterBindingMs / 1_000, "s", {
      atMost: 5,
    });
    lab.expectWithin(
      "sent after the exchange was deleted",
      afterDeletionMs / 1_000,
      "s",
      {
        atMost: 10,
      },
    );
    return {
      happened: `${EVENT_COUNT} events were marked unroutable and sent once bound; a deleted exchange was declared again with its bindings`,
      healedMs: Math.max(afterBindingMs, afterDeletionMs),
    };
  },
});

async function unbind(lab: Lab): Promise<void> {
  for (const queue of Object.keys(PATTERN_BY_QUEUE)) {
    const path = `/api/bindings/${lab.vhost}/e/${EVENTS_EXCHANGE}/q/${queue}`;
    const bindings: {
      properties_key: string;
      routing_key: string;
    }[] = await lab.management("GET", path);
    for (const { properties_key, routing_key } of bindings)
      if (Object.values(PATTERN_BY_QUEUE).includes(routing_key))
        await lab.management("DELETE", `${path}/${properties_key}`);
  }
}

/** Restores the bindings manually, as an operator would. */
async function bind(lab: Lab): Promise<void> {
  await Promise.all(
    Object.entries(PATTERN_BY_QUEUE).map(([queue, routing_key]) =>
      lab.management(
        "POST",
        `/api/bindings/${lab.vhost}/e/${EVENTS_EXCHANGE}/q/${queue}`,
        {
          routing_key,
        },
      ),
    ),
  );
}
