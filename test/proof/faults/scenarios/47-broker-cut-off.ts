/**
 * A RabbitMQ server is cut off from the rest of its cluster. It keeps its clients and answers their heartbeats, but
 * delivers nothing, so the consumers must move to another server.
 */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "#harness/waits";
import { assertNoDeadLetters, findLongestGap, readEffectTimes } from "../lib/measure.ts";
import { CLUSTER_PORTS } from "../partitions/broker.ts";
import {
  expectNoExits,
  partitionScenario,
  startNodeOn,
  waitForHealth,
  waitUntilHealthy,
} from "../partitions/site.ts";

const CONSUMERS = ["alpha", "beta"];

export default partitionScenario({
  row: 47,
  name: "broker-cut-off",
  fault:
    "On three machines with RabbitMQ's default settings, the RabbitMQ server that has all clients loses contact with the other two.",
  short: "alone",
  layout: { brokers: 3, settings: "default", mongo: "one" },
  async run(lab, { network, machines: [firstMachine, secondMachine, thirdMachine] }) {
    const gateway = await startNodeOn(lab, secondMachine, [
      "gateway",
      "probe",
      "relay",
      "alpha",
    ]);
    // This node publishes nothing, so only its consumer can notice that its RabbitMQ server is cut off.
    await startNodeOn(lab, thirdMachine, ["beta"]);
    const load = lab.startLoad(10, () => lab.rest.write(gateway.url));
    await delay(5_000);

    const cutAt = Date.now();
    network.cut(firstMachine, { ports: CLUSTER_PORTS });
    await waitForHealth(gateway, "a problem", ({ problems }) => problems.length > 0);
    lab.expectWithin("health named a problem after", (Date.now() - cutAt) / 1_000, "s", {
      atMost: 45,
    });
    const readTimes = () =>
      Promise.all(CONSUMERS.map((name) => readEffectTimes(lab, name)));
    const noticedAt = Date.now();
    await waitFor(
      async () =>
        (await readTimes()).every((times) => times.some((time) => time > noticedAt)),
      { deadlineMs: 180_000, everyMs: 1_000, message: "effects of both consumers" },
    );
    const gaps = (await readTimes()).map((times) =>
      findLongestGap(times, cutAt, Date.now()),
    );
    const healedMs = Math.max(...gaps);
    lab.expectWithin("longest time without an effect", healedMs / 1_000, "s", {
      atMost: 90,
    });

    network.heal();
    await waitUntilHealthy(gateway);
    await load.stop();
    await assertNoDeadLetters(lab);
    expectNoExits(lab);
    return { happened: "both consumers moved to the majority by themselves", healedMs };
  },
});
