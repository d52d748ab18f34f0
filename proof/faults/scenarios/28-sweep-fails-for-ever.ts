/** The sweep can't read the outbox; the change stream goes on alone, and nothing piles up behind the sweep. */
import { setTimeout as delay } from "node:timers/promises";
import { OUTBOX } from "#backbone/operations";
import { withFailCommand } from "../../world/fail-point.ts";
import { effectTimes, heldMemory, longestGap, noDeadLetters } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const FAILS_MS = 20_000;
const UNKNOWN = 8;

export default scenario({
  row: 28,
  name: "sweep-fails-for-ever",
  fault: "For 20 s under load, the relay's sweep can't read the outbox.",
  async run(lab) {
    const relay = await lab.start("relay", { services: ["relay"] });
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.load(50, () => lab.events.write());
    await delay(3_000);
    const before = await heldMemory(relay);
    const from = Date.now();
    const data = {
      failCommands: ["find", "distinct"],
      errorCode: UNKNOWN,
      // Without a namespace, the fail point also breaks some of the relay's writes, such as the renewal of its lease.
      namespace: lab.database("probe").collection(OUTBOX).namespace,
      appName: `${lab.prefix}-relay`,
    };
    await withFailCommand(lab.client, "alwaysOn", data, () => delay(FAILS_MS));
    const gapMs = longestGap(await effectTimes(lab, "beta"), from, Date.now());
    const grown = (await heldMemory(relay)) - before;
    await load.stop();
    if (!relay.log.includes("sweep not finished"))
      throw new Error("The sweep did not fail.");
    lab.promise("longest time without an effect", gapMs / 1_000, "s", { atMost: 5 });
    await noDeadLetters(lab);
    return {
      happened: `the change stream published alone; the relay holds ${grown.toFixed(0)} MB more`,
      healedMs: 0,
    };
  },
});
