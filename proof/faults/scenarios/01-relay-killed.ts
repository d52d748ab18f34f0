/** The relay is killed between each pair of steps; its successor resumes from the checkpoint and the marks. */
import type { CrashPoint } from "../../../mixins/util/process/crash-point.ts";
import type { Lab } from "../lib/lab.ts";
import { allPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const WINDOW = 50;
/** Each crash point with the pass on which to crash: mid-window, or the first pass for marks, which are batched. */
const DEATHS: readonly [CrashPoint, number][] = [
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
    const wire = await lab.tapWire();
    await lab.start("work", { services: ["alpha", "beta"] });
    for (const [point, passage] of DEATHS) await die(lab, point, passage);
    const since = performance.now();
    await lab.start("relay", { services: ["relay"] });
    await allPublished(lab, 30_000);
    const healedMs = performance.now() - since;
    const duplicates = await wire.duplicates();
    // Each crash may duplicate a window of unconfirmed rows and a window of confirmed but unmarked ones.
    lab.promise("wire duplicates of four deaths", duplicates, "messages", {
      atMost: DEATHS.length * 2 * WINDOW,
    });
    return {
      happened: `killed four times with ${WINDOW} unconfirmed and ${WINDOW} unmarked at most; ${duplicates} sent twice`,
      healedMs,
    };
  },
});

async function die(lab: Lab, point: CrashPoint, passage: number): Promise<void> {
  const env = { RELAY_WINDOW: String(WINDOW) };
  const relay = await lab.start(point, {
    services: ["relay"],
    crashAt: `${point}:${passage}`,
    env,
  });
  for (let transactions = 0; transactions < 10; transactions++)
    await lab.events.writeMany(10);
  const { signal } = await relay.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  await lab.checkToken();
}
