/**
 * Tests the steps of mixins/docs/clusters.md under load. A single RabbitMQ server grows into a cluster of three, and
 * then one member is replaced.
 */
import { join } from "node:path";
import type { Health } from "#backbone/operations";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { runProgram } from "../../../../cli/system/processes.ts";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import { findLongestGap, readEffectTimes } from "../lib/measure.ts";
import { readRecommendedSettings } from "../partitions/broker.ts";
import {
  partitionScenario,
  startNodeOn,
  waitForHealth,
  waitUntilHealthy,
} from "../partitions/site.ts";

const recommends = (text: string) => (health: Health) =>
  health.problems.some(
    ({ code, remedy }) => code === "too_few_replicas" && remedy.includes(text),
  );

export default partitionScenario({
  row: 49,
  name: "members-change",
  fault:
    "The queues are created on a single RabbitMQ server. Two more servers join, and then the first is lost with its data and replaced.",
  layout: { brokers: 1, settings: "default", mongo: "one" },
  async run(lab, { machines, brokers: [firstBroker, secondBroker, thirdBroker] }) {
    const node = await startNodeOn(lab, machines[1], TEST_NODE_SERVICES, {
      RABBITMQ_MANAGEMENT_URL: secondBroker.urls.managementUrl,
    });
    const load = lab.startLoad(5, () => lab.rest.write(node.url));
    const settings = readRecommendedSettings();

    // The queues don't grow to the new servers automatically, because their leader, the first server, lacks the
    // recommended settings. So the health report must tell the operator to grow them.
    for (const broker of [secondBroker, thirdBroker])
      await broker.start(settings, firstBroker);
    await waitForHealth(node, "the advice to grow", recommends("rabbitmq-queues grow"));
    const findings = (await runDoctor(lab, node.url)).match(/fewer than 3 members/g);
    lab.expectWithin(
      "findings of doctor that count the members",
      findings?.length ?? 0,
      "",
      {
        atLeast: 1,
      },
    );
    for (const { name } of [secondBroker, thirdBroker])
      await secondBroker.run("rabbitmq-queues", "grow", name, "all");
    await waitUntilHealthy(node);

    const lostAt = Date.now();
    await firstBroker.kill();
    await waitForHealth(node, "the missing broker", recommends("start the broker"));
    lab.expectWithin("health named the loss after", (Date.now() - lostAt) / 1_000, "s", {
      atMost: 120,
    });
    const healedMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      lostAt,
      Date.now(),
    );
    lab.expectWithin("longest time without an effect", healedMs / 1_000, "s", {
      atMost: 30,
    });

    await secondBroker.run("rabbitmqctl", "forget_cluster_node", firstBroker.name);
    await firstBroker.start(settings, secondBroker);
    const path = `/api/queues/${lab.vhost}?columns=name,online`;
    const allHaveThreeMembers = async (): Promise<boolean> =>
      (await secondBroker.get<{ name: string; online?: string[] }[]>(path)).every(
        ({ name, online }) => name.startsWith("MOL") || online?.length === 3,
      );
    await waitFor(allHaveThreeMembers, {
      deadlineMs: 180_000,
      message: "three members of every queue",
    });
    await waitUntilHealthy(node);
    await load.stop();
    return {
      happened:
        "health named the missing members, and the new broker joined every queue by itself",
      healedMs,
    };
  },
});

/** Runs the operators' command `doctor` against the node at `url`, and returns its output. */
async function runDoctor(lab: Lab, url: string): Promise<string> {
  const { hostname: HOST, port: PORT } = new URL(url);
  const settings = { ...lab.world.env, HOST, PORT, DATA_DIR: join(ROOT, ".data/absent") };
  const env = Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    ),
  );
  const program = join(ROOT, "cli/commands/doctor.ts");
  const { output } = await runProgram(process.execPath, [program], {
    env,
    timeout: 120_000,
  });
  return output;
}
