/**
 * A consumer is killed inside a handler, and again between its commit and the ack. Another process must take over
 * within a second.
 */
import { type Lab, RELAY_WITHOUT_SWEEPS } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";

export default scenario({
  row: 3,
  name: "consumer-killed",
  fault:
    "A consumer is killed inside a handler, and again between its commit and the acknowledgement.",
  short: "alone",
  async run(lab) {
    await lab.start("relay", RELAY_WITHOUT_SWEEPS);
    await lab.start("steady", { services: ["alpha", "beta"] });
    const midHandlerMs = await killAt(lab, "consumer.mid-handler");
    const beforeAckMs = await killAt(lab, "consumer.before-ack");
    const healedMs = Math.max(midHandlerMs, beforeAckMs);
    lab.expectWithin("redelivered", healedMs / 1_000, "s", { atMost: 1 });
    return {
      happened: `killed twice with messages in hand; another process finished their work`,
      healedMs,
    };
  },
});

/**
 * Starts a consumer that crashes at `point`, and sends it events.
 * @returns the milliseconds from the crash until all those events were handled
 */
async function killAt(lab: Lab, point: string): Promise<number> {
  const victim = await lab.start(point, { services: ["alpha", "beta"], crashAt: point });
  for (let transactions = 0; transactions < 10; transactions++)
    await lab.events.writeMany(5);
  const { signal, at: exitedAt } = await victim.exited;
  if (signal !== "SIGKILL") throw new Error(`${point}: ${signal} instead of SIGKILL`);
  const diedAt = Date.now() - (performance.now() - exitedAt);
  await lab.requireQuiet(20_000);
  const [lastEffect] = await lab
    .database("alpha")
    .collection<EffectDoc>(EFFECTS)
    .find()
    .sort({ at: -1 })
    .limit(1)
    .toArray();
  return Math.max(0, (lastEffect?.at.getTime() ?? 0) - diedAt);
}
