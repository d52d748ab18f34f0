/**
 * An operator pauses a consumer under load. The pause must survive a killed node and a killed RabbitMQ, and no event
 * may be lost.
 */

import { waitFor } from "#harness/waits";
import { buildOperatorMeta } from "../../../../mixins/base/contracts/schema/checked-action.ts";
import { type Lab, RELAY_WITHOUT_SWEEPS } from "../lib/lab.ts";
import { assertNoDeadLetters } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS } from "../probe/documents.ts";

const WRITES_PER_SECOND = 25;

export default scenario({
  row: 52,
  name: "paused",
  fault:
    "An operator pauses a consumer under load. One of its nodes and RabbitMQ are killed and started again, and then the consumer is resumed.",
  deadlineMs: 240_000,
  async run(lab) {
    const gateway = await lab.start("front", { services: ["gateway", "probe"] });
    await lab.start("relay", RELAY_WITHOUT_SWEEPS);
    await lab.start("steady", { services: ["alpha", "beta"] });
    const victim = await lab.start("victim", { services: ["alpha", "beta"] });
    const countEffects = (service: string): Promise<number> =>
      lab.database(service).collection(EFFECTS).countDocuments();
    /**
     * Waits until the consumer `beta` has handled 100 more events. It gets the same events as `alpha`, but is never
     * paused.
     */
    const waitForMoreEvents = async (): Promise<void> => {
      const targetCount = (await countEffects("beta")) + 4 * WRITES_PER_SECOND;
      await waitFor(async () => (await countEffects("beta")) > targetCount, {
        deadlineMs: 60_000,
        message: "more effects of beta",
      });
    };
    const load = lab.startLoad(WRITES_PER_SECOND, () => lab.rest.write(gateway.url));
    await waitForMoreEvents();

    const { warning } = await callRelayAction(lab, "pause");
    if (warning) throw new Error(warning);
    await waitForMoreEvents();
    const countAtPause = await countEffects("alpha");
    await victim.kill();
    await victim.start("");
    await waitForMoreEvents();
    await lab.servers.rabbit.kill();
    await lab.servers.rabbit.start();
    await waitForMoreEvents();
    const handledWhilePaused = (await countEffects("alpha")) - countAtPause;
    lab.expectWithin("handled during the pause", handledWhilePaused, "events", {
      atMost: 0,
    });

    const waitingCount = lab.rest.responses.length - countAtPause;
    await callRelayAction(lab, "resume");
    const resumedAt = performance.now();
    await waitForMoreEvents();
    await load.stop();
    await lab.requireQuiet(90_000);
    const healedMs = performance.now() - resumedAt;
    await assertNoDeadLetters(lab);
    return {
      happened: `${waitingCount} events waited in the pause; none became a dead letter`,
      healedMs,
    };
  },
});

/**
 * Pauses or resumes the consumer `alpha`. Each call uses a new connection and closes it, so none is open when RabbitMQ
 * is killed.
 */
async function callRelayAction(
  lab: Lab,
  action: string,
): Promise<{ warning?: string | null }> {
  const shell = await lab.connectOperator();
  await shell.waitForServices("relay", 30_000);
  const params = { service: "alpha", reason: "A fault run" };
  return shell
    .call<object, object>(`relay.${action}`, params, {
      meta: buildOperatorMeta("operator:faults"),
    })
    .finally(() => shell.stop());
}
