/** The steps of mixins/docs/clusters.md, under load: a single broker becomes a cluster, and a member is replaced. */
import { join } from "node:path";
import type { Health } from "#backbone/operations";
import { runToEnd } from "../../../cli/system/processes.ts";
import { ROOT } from "../../world/root.ts";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import { effectTimes, longestGap } from "../lib/measure.ts";
import { readAdvisedSettings } from "../partitions/broker.ts";
import {
  partitionScenario,
  startOn,
  waitForHealth,
  waitUntilWell,
} from "../partitions/site.ts";

const advises = (words: string) => (health: Health) =>
  health.problems.some(
    ({ code, remedy }) => code === "too_few_replicas" && remedy.includes(words),
  );

export default partitionScenario({
  row: 49,
  name: "members-change",
  fault:
    "The queues are created on a single RabbitMQ server. Two more servers join, and then the first is lost with its data and replaced.",
  layout: { brokers: 1, settings: "default", mongo: "one" },
  async run(lab, { machines, brokers: [first, second, third] }) {
    const node = await startOn(lab, machines[1], ALL, {
      RABBITMQ_MANAGEMENT_URL: second.urls.managementUrl,
    });
    const load = lab.load(5, () => lab.rest.write(node.url));
    const settings = readAdvisedSettings();

    // The first broker leads the queues, and without the settings it adds no members.
    for (const one of [second, third]) await one.start(settings, first);
    await waitForHealth(node, "the advice to grow", advises("rabbitmq-queues grow"));
    const findings = (await runDoctor(lab, node.url)).match(/fewer than 3 members/g);
    lab.promise("findings of doctor that count the members", findings?.length ?? 0, "", {
      atLeast: 1,
    });
    for (const { name } of [second, third])
      await second.run("rabbitmq-queues", "grow", name, "all");
    await waitUntilWell(node);

    const lostAt = Date.now();
    await first.kill();
    await waitForHealth(node, "the missing broker", advises("start the broker"));
    lab.promise("health named the loss after", (Date.now() - lostAt) / 1_000, "s", {
      atMost: 120,
    });
    const healedMs = longestGap(await effectTimes(lab, "beta"), lostAt, Date.now());
    lab.promise("longest time without an effect", healedMs / 1_000, "s", { atMost: 30 });

    await second.run("rabbitmqctl", "forget_cluster_node", first.name);
    await first.start(settings, second);
    const path = `/api/queues/${lab.vhost}?columns=name,online`;
    const hasThree = async (): Promise<boolean> =>
      (await second.get<{ name: string; online?: string[] }[]>(path)).every(
        ({ name, online }) => name.startsWith("MOL") || online?.length === 3,
      );
    await waitFor(hasThree, {
      deadlineMs: 180_000,
      message: "three members of every queue",
    });
    await waitUntilWell(node);
    await load.stop();
    return {
      happened:
        "health named the missing members, and the new broker joined every queue by itself",
      healedMs,
    };
  },
});

/** @returns what it has printed */
async function runDoctor(lab: Lab, url: string): Promise<string> {
  const { hostname: HOST, port: PORT } = new URL(url);
  const settings = { ...lab.world.env, HOST, PORT, DATA_DIR: join(ROOT, ".data/absent") };
  const env = Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, String(value)]],
    ),
  );
  const program = join(ROOT, "cli/commands/doctor.ts");
  const { output } = await runToEnd(process.execPath, [program], {
    env,
    timeout: 120_000,
  });
  return output;
}
