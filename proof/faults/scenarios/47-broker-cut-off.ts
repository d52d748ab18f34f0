/** A broker that has lost its peers keeps its clients and answers their heartbeats, but delivers nothing. */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "../../world/waits.ts";
import { effectTimes, longestGap, noDeadLetters } from "../lib/measure.ts";
import { BETWEEN_BROKERS } from "../partitions/broker.ts";
import {
  partitionScenario,
  promiseNoExits,
  startOn,
  waitForHealth,
  waitUntilWell,
} from "../partitions/site.ts";

const CONSUMERS = ["alpha", "beta"];

export default partitionScenario({
  row: 47,
  name: "broker-cut-off",
  fault:
    "On three machines with RabbitMQ's default settings, the RabbitMQ server that has all clients loses contact with the other two.",
  short: "alone",
  layout: { brokers: 3, settings: "default", mongo: "one" },
  async run(lab, { network, machines: [first, second, third] }) {
    const front = await startOn(lab, second, ["gateway", "probe", "relay", "alpha"]);
    // It publishes nothing, so nothing but its consumer can notice.
    await startOn(lab, third, ["beta"]);
    const load = lab.load(10, () => lab.rest.write(front.url));
    await delay(5_000);

    const cutAt = Date.now();
    network.cut(first, { ports: BETWEEN_BROKERS });
    await waitForHealth(front, "a problem", ({ problems }) => problems.length > 0);
    lab.promise("health named a problem after", (Date.now() - cutAt) / 1_000, "s", {
      atMost: 45,
    });
    const readTimes = () => Promise.all(CONSUMERS.map((name) => effectTimes(lab, name)));
    const noticedAt = Date.now();
    await waitFor(
      async () =>
        (await readTimes()).every((times) => times.some((at) => at > noticedAt)),
      { deadlineMs: 180_000, everyMs: 1_000, message: "effects of both consumers" },
    );
    const gaps = (await readTimes()).map((times) => longestGap(times, cutAt, Date.now()));
    const healedMs = Math.max(...gaps);
    lab.promise("longest time without an effect", healedMs / 1_000, "s", { atMost: 90 });

    network.heal();
    await waitUntilWell(front);
    await load.stop();
    await noDeadLetters(lab);
    promiseNoExits(lab);
    return { happened: "both consumers moved to the majority by themselves", healedMs };
  },
});
