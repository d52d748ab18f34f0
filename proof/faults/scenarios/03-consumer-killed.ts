/** A consumer is killed mid-handler, and between commit and ack. Another one takes over within a second. */
import { type Lab, RELAY_WITHOUT_CHECK } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";

export default scenario({
  row: 3,
  name: "consumer-killed",
  fault:
    "A consumer is killed inside a handler, and again between its commit and the acknowledgement.",
  short: "alone",
  async run(lab) {
    await lab.start("relay", RELAY_WITHOUT_CHECK);
    await lab.start("steady", { services: ["alpha", "beta"] });
    const midHandler = await killAt(lab, "consumer.mid-handler");
    const beforeAck = await killAt(lab, "consumer.before-ack");
    const healedMs = Math.max(midHandler, beforeAck);
    lab.promise("redelivered", healedMs / 1_000, "s", { atMost: 1 });
    return {
      happened: `killed twice with messages in hand; another process finished their work`,
      healedMs,
    };
  },
});

/** @returns milliseconds from the crash until all earlier events were handled */
async function killAt(lab: Lab, point: string): Promise<number> {
  const victim = await lab.start(point, { services: ["alpha", "beta"], crashAt: point });
  for (let transactions = 0; transactions < 10; transactions++)
    await lab.events.writeMany(5);
  const { signal, at } = await victim.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  const diedAt = Date.now() - (performance.now() - at);
  await lab.mustBeQuiet(20_000);
  const [last] = await lab
    .database("alpha")
    .collection<EffectDoc>(EFFECTS)
    .find()
    .sort({ at: -1 })
    .limit(1)
    .toArray();
  return Math.max(0, (last?.at.getTime() ?? 0) - diedAt);
}
