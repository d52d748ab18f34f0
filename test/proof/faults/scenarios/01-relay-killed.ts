/**
 * The relay is killed between each two steps of publishing. The next relay must continue from the saved resume token
 * and the record of sent rows.
 */
import type { CrashPoint } from "../../../../mixins/base/util/process/crash-point.ts";
import type { Lab } from "../lib/lab.ts";
import { waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const PUBLISH_WINDOW = 50;
/**
 * Each crash point, with how many times the relay reaches it until it crashes. The first two crash in the middle of a
 * window of 50 rows. Rows are marked as sent in batches, so the other two crash the first time.
 */
const CRASHES: readonly [CrashPoint, number][] = [
  ["relay.before-publish", 20],
  ["relay.after-confirm", 30],
  ["relay.before-mark", 1],
  ["relay.after-mark", 1],
];

export default scenario({
  row: 1,
  name: "relay-killed",
  fault:
    "The relay is killed four times: before it publishes, after RabbitMQ's confirm, and before and after it stores the receipt.",
  short: "alone",
  async run(lab) {
    const tap = await lab.tapWire();
    await lab.start("work", { services: ["alpha", "beta"] });
    for (const [point, pass] of CRASHES) await crashRelay(lab, point, pass);
    const startedAt = performance.now();
    await lab.start("relay", { services: ["relay"] });
    await waitUntilPublished(lab, 30_000);
    const healedMs = performance.now() - startedAt;
    const duplicates = await tap.countDuplicates();
    // Each crash may duplicate one window of unconfirmed rows, and one window of confirmed rows that are not yet marked
    // as sent.
    lab.expectWithin("wire duplicates of four deaths", duplicates, "messages", {
      atMost: CRASHES.length * 2 * PUBLISH_WINDOW,
    });
    return {
      happened: `killed four times with ${PUBLISH_WINDOW} unconfirmed and ${PUBLISH_WINDOW} unmarked at most; ${duplicates} sent twice`,
      healedMs,
    };
  },
});

async function crashRelay(lab: Lab, point: CrashPoint, pass: number): Promise<void> {
  const env = { RELAY_WINDOW: String(PUBLISH_WINDOW) };
  const relay = await lab.start(point, {
    services: ["relay"],
    crashAt: `${point}:${pass}`,
    env,
  });
  for (let transactions = 0; transactions < 10; transactions++)
    await lab.events.writeMany(10);
  const { signal } = await relay.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  await lab.checkResumeToken();
}
