/**
 * Events whose handlers take 10 s are at the front of a backlog of 100,000. The consumer's memory must stay small, and
 * the API must stay fast.
 */
import { setTimeout as delay } from "node:timers/promises";
import { readMemorySettings } from "#harness/deployed";
import { percentile } from "#harness/figures";
import { waitFor } from "#harness/waits";
import { BULK_DOMAIN, countHandledByGamma, createBacklog } from "../lib/bulk.ts";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import { assertStatuses, watchMemory } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { SLOW_EVENT } from "../probe/contracts.ts";

const BACKLOG_SIZE = 100_000;
const SLOW_EVENT_COUNT = 64;
const HANDLER_MS = 10_000;

export default scenario({
  row: 22,
  name: "slow-handler",
  fault:
    "64 events whose handlers take 10 s are at the front of a backlog of 100,000 messages.",
  domain: BULK_DOMAIN,
  alone: "the event log would keep its 100,000 events as well",
  deadlineMs: 600_000,
  async run(lab) {
    const api = await lab.start("api", {
      services: TEST_NODE_SERVICES,
    });
    await lab.events.writeMany(SLOW_EVENT_COUNT, { waitMs: HANDLER_MS }, SLOW_EVENT);
    await createBacklog(lab, BACKLOG_SIZE);
    const load = lab.startLoad(50, () => lab.rest.write(api.url));
    await delay(5_000);
    const p99BeforeMs = percentile(toDurations(lab.rest.responses), 0.99);
    const firstResponseIndex = lab.rest.responses.length;
    const startedAt = performance.now();
    const gamma = await lab.start("gamma", {
      services: ["gamma"],
      env: readMemorySettings("reactions"),
    });
    const memory = watchMemory(() => gamma.pid);
    await waitFor(
      async () => (await countHandledByGamma(lab)) >= BACKLOG_SIZE + SLOW_EVENT_COUNT,
      {
        deadlineMs: 300_000,
        message: "an empty queue",
        everyMs: 250,
      },
    );
    const healedMs = performance.now() - startedAt;
    await load.stop();
    assertStatuses(lab.rest.responses, [201]);
    const p99DuringMs = percentile(
      toDurations(lab.rest.responses.slice(firstResponseIndex)),
      0.99,
    );
    lab.expectWithin("the consumer's memory", memory.end(), "MB", { atMost: 300 });
    lab.expectWithin("p99 of the API meanwhile", p99DuringMs, "ms", {
      atMost: 2 * p99BeforeMs + 50,
    });
    return {
      happened: `p99 of the API was ${Math.round(p99BeforeMs)} ms before`,
      healedMs,
    };
  },
});

const toDurations = (responses: readonly { ms: number }[]): number[] =>
  responses.map(({ ms }) => ms);
