/**
 * The primary of three MongoDB servers is frozen. Its clients get no error at first, but must soon continue with a new
 * primary.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { MongoSet } from "#harness/mongo-set";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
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

const HANG_MS = 25_000;
/**
 * The relay's default lease. The 1 s lease of the other scenarios is too short here, because majority acknowledgements
 * follow MongoDB's 2 s heartbeat while a member is frozen.
 */
const LEASE_MS = 5_000;
let replicaSet: MongoSet;

export default scenario({
  row: 7,
  name: "primary-hung",
  fault: "Of three MongoDB servers, the primary is frozen for 25 s under load.",
  deadlineMs: 180_000,
  async startServers(dataDir) {
    replicaSet = await MongoSet.start({
      dataDir: join(dataDir, "primary-hung"),
      binDir: BIN_DIR,
    });
    return { mongoUrl: replicaSet.url, stop: () => replicaSet.stop() };
  },
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
      env: { RELAY_LEASE_MS: String(LEASE_MS) },
    });
    const load = lab.startLoad(20, () => lab.rest.write(node.url));
    await delay(3_000);
    const primary = await replicaSet.primary();
    const hungAtWallClock = Date.now();
    const hungAt = performance.now();
    primary.hang();
    await delay(HANG_MS).finally(() => primary.wake());
    await load.stop();
    assertStatuses(lab.rest.responses, [201, 503]);
    assertRetryAfterOn503(lab.rest.responses);
    const acceptTimes = lab.rest.responses
      .filter(({ status }) => status === 201)
      .map(({ at: sentAt, ms }) => sentAt + ms);
    const writeGapMs = findLongestGap(acceptTimes, hungAt, hungAt + HANG_MS);
    const effectGapMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      hungAtWallClock,
      hungAtWallClock + HANG_MS,
    );
    lab.expectWithin("longest time without an accepted write", writeGapMs / 1_000, "s", {
      atMost: 15,
    });
    lab.expectWithin("longest time without an effect", effectGapMs / 1_000, "s", {
      atMost: 15,
    });
    await replicaSet.healthy();
    await assertNoDeadLetters(lab);
    return {
      happened: formatStatusCounts(lab.rest.responses),
      healedMs: Math.max(writeGapMs, effectGapMs),
    };
  },
});
