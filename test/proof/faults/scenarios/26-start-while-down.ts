/** A node is started while MongoDB and RabbitMQ are down. It must wait for both, and then become ready. */
import { setTimeout as delay } from "node:timers/promises";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 26,
  name: "start-while-down",
  fault:
    "The product starts while both servers are down. MongoDB comes back first, and RabbitMQ 5 s later.",
  async run(lab) {
    const { mongo, rabbit } = lab.servers;
    await Promise.all([mongo.kill(), rabbit.kill()]);
    const nodePromise = lab.start("late", {
      services: TEST_NODE_SERVICES,
    });
    nodePromise.catch(() => {});
    await delay(8_000).finally(() => mongo.start());
    await delay(5_000).finally(() => rabbit.start());
    const serversUpAt = performance.now();
    const node = await nodePromise;
    const healedMs = performance.now() - serversUpAt;
    const { status } = await lab.rest.write(node.url);
    if (status !== 201) throw new Error(`Its first write was answered ${status}.`);
    lab.expectWithin("started after the second server", healedMs / 1_000, "s", {
      atMost: 15,
    });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return { happened: "it waited for both, and took a write", healedMs };
  },
});
