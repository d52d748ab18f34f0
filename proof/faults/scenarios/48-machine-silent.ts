/** The machine of a broker falls silent, as after a power cut. Every request crosses the transporter, whose queues were there. */
import { setTimeout as delay } from "node:timers/promises";
import type { Lab } from "../lib/lab.ts";
import { effectTimes, longestGap, statusText } from "../lib/measure.ts";
import { BETWEEN_BROKERS } from "../partitions/broker.ts";
import {
  partitionScenario,
  promiseNoExits,
  startOn,
  waitUntilWell,
} from "../partitions/site.ts";

const CUT_MS = 60_000;
const RETURN_MS = 30_000;

export default partitionScenario({
  row: 48,
  name: "machine-silent",
  fault:
    "On three machines with the recommended settings, the machine with all RabbitMQ clients stops responding. Later its RabbitMQ is cut off, together with the gateway on that machine.",
  layout: { brokers: 3, settings: "advised", mongo: "one" },
  async run(lab, { network, machines: [first, second, third] }) {
    const front = await startOn(lab, second, ["gateway"]);
    await startOn(lab, third, ["probe", "relay", "alpha", "beta"]);
    await waitUntilWell(front);
    const load = lab.load(10, () => lab.rest.write(front.url));
    await delay(5_000);

    const cutAt = Date.now();
    network.cut(first);
    const healedMs = await watchCalls(lab);
    const eventsMs = longestGap(await effectTimes(lab, "beta"), cutAt, cutAt + CUT_MS);
    lab.promise("silent: longest time without a call", healedMs / 1_000, "s", {
      atMost: 20,
    });
    lab.promise("silent: longest time without an effect", eventsMs / 1_000, "s", {
      atMost: 45,
    });
    network.heal();
    const returnMs = await watchCalls(lab, RETURN_MS);
    lab.promise("returned: longest time without a call", returnMs / 1_000, "s", {
      atMost: 15,
    });
    await waitUntilWell(front);

    // A new process takes the first broker again, while the other node stays where it is.
    await front.stop();
    await front.start();
    await waitUntilWell(front);
    network.cut(first, { ports: BETWEEN_BROKERS });
    const splitMs = await watchCalls(lab);
    lab.promise("cut off: longest time without a call", splitMs / 1_000, "s", {
      // A shorter time would mean that the nodes were on the same side.
      atLeast: 5,
      atMost: 50,
    });
    network.heal();
    await waitUntilWell(front);
    await load.stop();
    promiseNoExits(lab);
    return { happened: statusText(lab.rest.answers), healedMs };
  },
});

/** @returns the longest time without a successful request, in milliseconds */
async function watchCalls(lab: Lab, forMs = CUT_MS): Promise<number> {
  const since = performance.now();
  await delay(forMs);
  const times = lab.rest.answers.flatMap(({ status, at, ms }) =>
    status === 201 ? at + ms : [],
  );
  return longestGap(times, since, since + forMs);
}
