/** Three brokers, whose hosts AMQP_URL lists; the one that leads the queues, and holds our connections, is killed. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { ALL } from "../lib/lab.ts";
import { effectTimes, longestGap, onlyStatuses } from "../lib/measure.ts";
import { RabbitCluster } from "../lib/rabbit-cluster.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

const WATCH_MS = 20_000;
let cluster: RabbitCluster;

export default scenario({
  row: 6,
  name: "leader-killed",
  fault:
    "Of three RabbitMQ servers, the one that leads every queue is killed under load.",
  alone: "three brokers leave it no processor time; the scenario clusters covers it",
  deadlineMs: 180_000,
  async own(dataDir) {
    cluster = await RabbitCluster.start({
      dataDir: join(dataDir, "leader-killed"),
      binDir: BIN_DIR,
    });
    return { ...cluster.addresses, stop: () => cluster.stop() };
  },
  async run(lab) {
    const node = await lab.start("all", {
      services: ALL,
    });
    const load = lab.load(50, () => lab.rest.write(node.url));
    await delay(3_000);
    const leader = await cluster.leaderOf(lab.vhost, "alpha.q");
    const killedAt = Date.now();
    await leader.kill();
    // Wait long enough for a transporter that fails to reconnect to exit its process.
    await delay(WATCH_MS);
    await load.stop();
    onlyStatuses(lab.rest.answers, [201]);
    const gaps = await Promise.all(
      ["alpha", "beta"].map(async (name) =>
        longestGap(await effectTimes(lab, name), killedAt, killedAt + WATCH_MS),
      ),
    );
    const healedMs = Math.max(...gaps);
    lab.promise("longest time without an effect", healedMs / 1_000, "s", { atMost: 5 });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    await leader.start();
    await cluster.healthy();
    return {
      happened: `the leader of all queues died at 50 writes/s; every write was answered 201`,
      healedMs,
    };
  },
});
