/**
 * Two poison messages cause failures that no `catch` can handle: an infinite loop, and running out of memory. Both must
 * become dead letters.
 */
import type { Lab } from "../lib/lab.ts";
import { measureMaxLatency, waitForDeadLetter } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";

/**
 * The number of redeliveries after which RabbitMQ dead-letters a message. The product's limit is 20, which the scenario
 * `poison` tests. It is lower here, because each crash takes seconds.
 */
const DELIVERY_LIMIT = 7;
const LOOP_GUARD_MS = 2_000;

export default scenario({
  row: 14,
  name: "poison-hangs",
  fault:
    "One event makes its handler loop for ever. Another one makes it use up all memory.",
  deadlineMs: 180_000,
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    await lab.start("beta", { services: ["beta"] });
    await lowerDeliveryLimit(lab);
    const env = {
      NODE_OPTIONS: "--max-old-space-size=64",
      LOOP_GUARD_MS: String(LOOP_GUARD_MS),
    };
    const start = (name: string) =>
      lab.start(name, { services: ["alpha"], restart: true, env });
    const nodes = await Promise.all(["one", "two"].map(start));
    const load = lab.startLoad(10, () => lab.events.write());
    const modes = ["loop", "memory"] as const;
    const ids = await Promise.all(
      modes.map((mode) => lab.events.write({ mode, only: "alpha" })),
    );
    for (const id of ids) {
      const { code } = await waitForDeadLetter(lab, id ?? "", 150_000);
      if (code !== "delivery_limit") throw new Error(`Dead letter with ${code}`);
    }
    await load.stop();
    const exitSignals = nodes.flatMap((node) => node.exits.map(({ signal }) => signal));
    const [loopKillCount, outOfMemoryCount] = ["SIGKILL", "SIGABRT"].map(
      (name) => exitSignals.filter((signal) => signal === name).length,
    );
    const maxLatencySeconds = await measureMaxLatency(lab);
    const happened = `${loopKillCount} processes ended by the loop guard, ${outOfMemoryCount} out of memory; both events are dead letters; slowest of the others ${maxLatencySeconds.toFixed(1)} s`;
    return { happened, healedMs: null };
  },
});

/**
 * Lowers the queue's delivery limit with a RabbitMQ policy. RabbitMQ uses the smaller of the queue's and the policy's
 * limits.
 */
const lowerDeliveryLimit = (lab: Lab) =>
  lab.management("PUT", `/api/policies/${lab.vhost}/faults`, {
    pattern: "^alpha\\.q$",
    "apply-to": "queues",
    definition: { "delivery-limit": DELIVERY_LIMIT },
  });
