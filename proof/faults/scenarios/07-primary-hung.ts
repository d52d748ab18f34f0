/** Three mongods, and the primary hangs: nobody gets an error at first, everybody waits. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { MongoSet } from "../../world/mongo-set.ts";
import { ALL } from "../lib/lab.ts";
import {
  effectTimes,
  longestGap,
  noDeadLetters,
  onlyStatuses,
  retryAfterOn503,
  statusText,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

const WATCH_MS = 25_000;
/**
 * The default lease instead of the lab's short one: while a member hangs, majority acknowledgements follow the 2 s
 * heartbeat.
 */
const LEASE_MS = 5_000;
let set: MongoSet;

export default scenario({
  row: 7,
  name: "primary-hung",
  fault: "Of three MongoDB servers, the primary is frozen for 25 s under load.",
  deadlineMs: 180_000,
  async own(dataDir) {
    set = await MongoSet.start({
      dataDir: join(dataDir, "primary-hung"),
      binDir: BIN_DIR,
    });
    return { mongoUrl: set.url, stop: () => set.stop() };
  },
  async run(lab) {
    const node = await lab.start("all", {
      services: ALL,
      env: { RELAY_LEASE_MS: String(LEASE_MS) },
    });
    const load = lab.load(20, () => lab.rest.write(node.url));
    await delay(3_000);
    const primary = await set.primary();
    const hungAt = Date.now();
    const hungSince = performance.now();
    primary.hang();
    await delay(WATCH_MS).finally(() => primary.wake());
    await load.stop();
    onlyStatuses(lab.rest.answers, [201, 503]);
    retryAfterOn503(lab.rest.answers);
    const accepted = lab.rest.answers
      .filter(({ status }) => status === 201)
      .map(({ at, ms }) => at + ms);
    const writes = longestGap(accepted, hungSince, hungSince + WATCH_MS);
    const effects = longestGap(await effectTimes(lab, "beta"), hungAt, hungAt + WATCH_MS);
    lab.promise("longest time without an accepted write", writes / 1_000, "s", {
      atMost: 15,
    });
    lab.promise("longest time without an effect", effects / 1_000, "s", { atMost: 15 });
    await set.healthy();
    await noDeadLetters(lab);
    return {
      happened: statusText(lab.rest.answers),
      healedMs: Math.max(writes, effects),
    };
  },
});
