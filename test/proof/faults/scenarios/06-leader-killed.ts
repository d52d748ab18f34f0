/**
 * AMQP_URL lists three RabbitMQ servers. The server that leads the queues and has the node's connections is killed
 * under load.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import { assertStatuses, findLongestGap, readEffectTimes } from "../lib/measure.ts";
import { RabbitCluster } from "../lib/rabbit-cluster.ts";
import { scenario } from "../lib/scenario.ts";
import { BIN_DIR } from "../lib/servers.ts";

const OBSERVE_MS = 20_000;
let cluster: RabbitCluster;

export default scenario({
  row: 6,
  name: "leader-killed",
  fault:
    "Of three RabbitMQ servers, the one that leads every queue is killed under load.",
  alone: "three brokers leave it no processor time; the scenario clusters covers it",
  deadlineMs: 180_000,
  async startServers(dataDir) {
    cluster = await RabbitCluster.start({
      dataDir: join(dataDir, "leader-killed"),
      binDir: BIN_DIR,
    });
    return { ...cluster.addresses, stop: () => cluster.stop() };
  },
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
    });
    const load = lab.startLoad(50, () => lab.rest.write(node.url));
    await delay(3_000);
    const leader = await cluster.findLeader(lab.vhost, "alpha.q");
    const killedAt = Date.now();
    await leader.kill();
    // Waits so long that the node would have exited if Moleculer's transporter had failed to reconnect.
    await delay(OBSERVE_MS);
    await load.stop();
    assertStatuses(lab.rest.responses, [201]);
    const gaps = await Promise.all(
      ["alpha", "beta"].map(async (name) =>
        findLongestGap(await readEffectTimes(lab, name), killedAt, killedAt + OBSERVE_MS),
      ),
    );
    const healedMs = Math.max(...gaps);
    lab.expectWithin("longest time without an effect", healedMs / 1_000, "s", {
      atMost: 5,
    });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    await leader.start();
    await cluster.waitUntilHealthy();
    return {
      happened: `the leader of all queues died at 50 writes/s; every write was answered 201`,
      healedMs,
    };
  },
});
