/** The primary of three MongoDB servers steps down, and then the new primary is killed. Both happen under load. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { MongoSet } from "#harness/mongo-set";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertRetryAfterOn503,
  assertStatuses,
  findLongestGap,
  formatStatusCounts,
  readEffectTimes,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

const OBSERVE_MS = 15_000;
let replicaSet: MongoSet;

export default scenario({
  row: 10,
  name: "mongo-set",
  fault:
    "Of three MongoDB servers, the primary steps down under load. Then the new primary is killed.",
  deadlineMs: 180_000,
  async startServers(dataDir) {
    replicaSet = await MongoSet.start({
      dataDir: join(dataDir, "mongo-set"),
      binDir: BIN_DIR,
    });
    return { mongoUrl: replicaSet.url, stop: () => replicaSet.stop() };
  },
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
    });
    const load = lab.startLoad(20, () => lab.rest.write(node.url));
    await delay(2_000);
    const stepDownGapMs = await measureGapAfter(lab, () => replicaSet.stepDown());
    const primary = await replicaSet.primary();
    const killGapMs = await measureGapAfter(lab, () => primary.kill());
    await load.stop();
    primary.start();
    assertStatuses(lab.rest.responses, [201, 503]);
    assertRetryAfterOn503(lab.rest.responses);
    lab.expectWithin("gap after the step-down", stepDownGapMs / 1_000, "s", {
      atMost: 15,
    });
    lab.expectWithin("gap after the SIGKILL", killGapMs / 1_000, "s", { atMost: 15 });
    await replicaSet.healthy();
    await assertNoDeadLetters(lab);
    return {
      happened: formatStatusCounts(lab.rest.responses),
      healedMs: Math.max(stepDownGapMs, killGapMs),
    };
  },
});

/** Injects a fault, and returns the longest time in milliseconds in which the test consumer then handled no event. */
async function measureGapAfter(
  lab: Lab,
  injectFault: () => Promise<void>,
): Promise<number> {
  const startedAt = Date.now();
  await injectFault();
  await delay(OBSERVE_MS);
  return findLongestGap(await readEffectTimes(lab, "beta"), startedAt, Date.now());
}
