/** A primary that still sees an arbiter stays the primary, but can confirm no write. Waiting commits soon take all connections of a node. */
import { setTimeout as delay } from "node:timers/promises";
import { ALL } from "../lib/lab.ts";
import { healedAfter, noDeadLetters, statusText } from "../lib/measure.ts";
import {
  partitionScenario,
  promiseNoExits,
  readHealth,
  startOn,
  waitForHealth,
  waitUntilWell,
} from "../partitions/site.ts";

const LOOKS = 15;

export default partitionScenario({
  row: 50,
  name: "no-majority",
  fault:
    "MongoDB has a primary, a secondary and an arbiter. The secondary is cut off for 40 s under load.",
  layout: { brokers: 1, settings: "default", mongo: "two and an arbiter" },
  async run(lab, { network, machines: [first, second] }) {
    const node = await startOn(lab, first, ALL);
    await waitUntilWell(node);
    const load = lab.load(5, () => lab.rest.write(node.url));
    await delay(3_000);

    const since = performance.now();
    network.cut(second);
    await waitForHealth(node, "the missing majority", ({ problems }) =>
      problems.some(({ code }) => code === "writes_unconfirmed"),
    );
    lab.promise(
      "health named the cause after",
      (performance.now() - since) / 1_000,
      "s",
      {
        atMost: 15,
      },
    );
    let wrong = 0;
    for (let look = 0; look < LOOKS; look++) {
      await delay(2_000);
      const { status, http } = await readHealth(node);
      if (status !== "unavailable" || http !== 200) wrong++;
    }
    lab.promise("health checks that hide it, or drop the node", wrong, "", { atMost: 0 });

    network.heal();
    const healedMs = await healedAfter(lab, performance.now());
    await waitUntilWell(node);
    await load.stop();
    await noDeadLetters(lab);
    promiseNoExits(lab);
    return { happened: statusText(lab.rest.answers), healedMs };
  },
});
