/**
 * MongoDB's only secondary is cut off. The primary still sees the arbiter and stays primary, but no write reaches a
 * majority. Waiting commits soon use all connections of a node, and the health report must still name the cause.
 */
import { setTimeout as delay } from "node:timers/promises";
import { TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  formatStatusCounts,
  measureRecovery,
} from "../lib/measure.ts";
import {
  expectNoExits,
  partitionScenario,
  readHealth,
  startNodeOn,
  waitForHealth,
  waitUntilHealthy,
} from "../partitions/site.ts";

const HEALTH_CHECK_COUNT = 15;

export default partitionScenario({
  row: 50,
  name: "no-majority",
  fault:
    "MongoDB has a primary, a secondary and an arbiter. The secondary is cut off for 40 s under load.",
  layout: { brokers: 1, settings: "default", mongo: "two and an arbiter" },
  async run(lab, { network, machines: [firstMachine, secondMachine] }) {
    const node = await startNodeOn(lab, firstMachine, TEST_NODE_SERVICES);
    await waitUntilHealthy(node);
    const load = lab.startLoad(5, () => lab.rest.write(node.url));
    await delay(3_000);

    const cutAt = performance.now();
    network.cut(secondMachine);
    await waitForHealth(node, "the missing majority", ({ problems }) =>
      problems.some(({ code }) => code === "writes_unconfirmed"),
    );
    lab.expectWithin(
      "health named the cause after",
      (performance.now() - cutAt) / 1_000,
      "s",
      {
        atMost: 15,
      },
    );
    let wrongReportCount = 0;
    for (let i = 0; i < HEALTH_CHECK_COUNT; i++) {
      await delay(2_000);
      const { status, http: httpStatus } = await readHealth(node);
      if (status !== "unavailable" || httpStatus !== 200) wrongReportCount++;
    }
    lab.expectWithin(
      "health checks that hide it, or drop the node",
      wrongReportCount,
      "",
      {
        atMost: 0,
      },
    );

    network.heal();
    const healedMs = await measureRecovery(lab, performance.now());
    await waitUntilHealthy(node);
    await load.stop();
    await assertNoDeadLetters(lab);
    expectNoExits(lab);
    return { happened: formatStatusCounts(lab.rest.responses), healedMs };
  },
});
