/**
 * The relay's sweep, its periodic search for unpublished rows, can't read the outbox. Events from the change stream
 * must still be published without waiting for the sweep.
 */
import { setTimeout as delay } from "node:timers/promises";
import { OUTBOX } from "#backbone/operations";
import { withFailCommand } from "#harness/fail-point";
import {
  assertNoDeadLetters,
  findLongestGap,
  readEffectTimes,
  sampleMemory,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const FAILURE_DURATION_MS = 20_000;
const UNKNOWN_ERROR_CODE = 8;

export default scenario({
  row: 28,
  name: "sweep-fails-for-ever",
  fault: "For 20 s under load, the relay's sweep can't read the outbox.",
  async run(lab) {
    const relay = await lab.start("relay", { services: ["relay"] });
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.startLoad(50, () => lab.events.write());
    await delay(3_000);
    const baselineMb = await sampleMemory(relay);
    const startedAt = Date.now();
    const data = {
      failCommands: ["find", "distinct"],
      errorCode: UNKNOWN_ERROR_CODE,
      // The failure is limited to the outbox, because it would otherwise also break relay writes such as the renewal of
      // its lease.
      namespace: lab.database("probe").collection(OUTBOX).namespace,
      appName: `${lab.prefix}-relay`,
    };
    await withFailCommand(lab.client, "alwaysOn", data, () => delay(FAILURE_DURATION_MS));
    const gapMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      startedAt,
      Date.now(),
    );
    const growthMb = (await sampleMemory(relay)) - baselineMb;
    await load.stop();
    if (!relay.log.includes("sweep not finished"))
      throw new Error("The sweep did not fail.");
    lab.expectWithin("longest time without an effect", gapMs / 1_000, "s", { atMost: 5 });
    await assertNoDeadLetters(lab);
    return {
      happened: `the change stream published alone; the relay holds ${growthMb.toFixed(0)} MB more`,
      healedMs: 0,
    };
  },
});
