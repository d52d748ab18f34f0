/**
 * MongoDB has two shards, and each holds databases of both publishers and consumers. The primary of one shard is killed
 * under load.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { MongoSet } from "#harness/mongo-set";
import { createUniquePrefix } from "#harness/servers";
import { type ShardedMongo, startShardedMongo } from "#harness/sharded-mongo";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertStatuses,
  findLongestGap,
  formatStatusCounts,
  readEffectTimes,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const OBSERVE_MS = 25_000;
/** The services whose databases are placed on each shard. MongoDB chooses the shard for all other databases. */
const SERVICES_BY_SHARD = [
  ["probe", "beta", "tickets", "billing"],
  ["relay", "alpha", "notifications", "booking"],
];
let cluster: ShardedMongo;

export default scenario({
  row: 37,
  name: "shard-killed",
  fault: "MongoDB has two shards, and the primary of one is killed under load.",
  deadlineMs: 180_000,
  async startServers(dataDir) {
    cluster = await startShardedMongo(join(dataDir, "shards"), [3, 1]);
    const DB_PREFIX = createUniquePrefix();
    for (const [shard, services] of SERVICES_BY_SHARD.entries())
      for (const service of services)
        await cluster.place(`${DB_PREFIX}_${service}`, shard);
    return { mongoUrl: cluster.url, env: { DB_PREFIX }, stop: cluster.stop };
  },
  async run(lab) {
    const shard = cluster.shards[0] as MongoSet;
    const node = await lab.start("all", { services: TEST_NODE_SERVICES });
    const load = lab.startLoad(10, () => lab.rest.write(node.url));
    await delay(5_000);
    const primary = await shard.primary();
    const killedAt = Date.now();
    await primary.kill();
    await delay(OBSERVE_MS);
    const gapMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      killedAt,
      Date.now(),
    );
    await load.stop();
    primary.start();
    assertStatuses(lab.rest.responses, [201, 503]);
    lab.expectWithin("gap after the SIGKILL", gapMs / 1_000, "s", { atMost: 20 });
    await shard.healthy();
    await assertNoDeadLetters(lab);
    return { happened: formatStatusCounts(lab.rest.responses), healedMs: gapMs };
  },
});
