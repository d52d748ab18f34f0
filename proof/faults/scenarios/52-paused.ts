/** An operator pauses a consumer under load. The pause outlasts a killed node and a killed broker, and costs no event. */
import { actAs } from "../../../mixins/contracts/schema/checked-action.ts";
import { waitFor } from "../../world/waits.ts";
import { type Lab, RELAY_WITHOUT_CHECK } from "../lib/lab.ts";
import { noDeadLetters } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS } from "../probe/documents.ts";

const PER_SECOND = 25;

export default scenario({
  row: 52,
  name: "paused",
  fault:
    "An operator pauses a consumer under load. One of its nodes and RabbitMQ are killed and started again, and then the consumer is resumed.",
  deadlineMs: 240_000,
  async run(lab) {
    const front = await lab.start("front", { services: ["gateway", "probe"] });
    await lab.start("relay", RELAY_WITHOUT_CHECK);
    await lab.start("steady", { services: ["alpha", "beta"] });
    const victim = await lab.start("victim", { services: ["alpha", "beta"] });
    const countEffects = (service: string): Promise<number> =>
      lab.database(service).collection(EFFECTS).countDocuments();
    /** beta gets the same events, and is not paused. */
    const letEventsPass = async (): Promise<void> => {
      const wanted = (await countEffects("beta")) + 4 * PER_SECOND;
      await waitFor(async () => (await countEffects("beta")) > wanted, {
        deadlineMs: 60_000,
        message: "more effects of beta",
      });
    };
    const load = lab.load(PER_SECOND, () => lab.rest.write(front.url));
    await letEventsPass();

    const { warning } = await operate(lab, "pause");
    if (warning) throw new Error(warning);
    await letEventsPass();
    const before = await countEffects("alpha");
    await victim.kill();
    await victim.start("");
    await letEventsPass();
    await lab.servers.rabbit.kill();
    await lab.servers.rabbit.start();
    await letEventsPass();
    const slipped = (await countEffects("alpha")) - before;
    lab.promise("handled during the pause", slipped, "events", { atMost: 0 });

    const waiting = lab.rest.answers.length - before;
    await operate(lab, "resume");
    const resumedAt = performance.now();
    await letEventsPass();
    await load.stop();
    await lab.mustBeQuiet(90_000);
    const healedMs = performance.now() - resumedAt;
    await noDeadLetters(lab);
    return {
      happened: `${waiting} events waited in the pause; none became a dead letter`,
      healedMs,
    };
  },
});

/** From a shell of its own, which has ended before the broker is killed. */
async function operate(lab: Lab, step: string): Promise<{ warning?: string | null }> {
  const shell = await lab.operator();
  await shell.waitForServices("relay", 30_000);
  const params = { service: "alpha", reason: "A fault run" };
  return shell
    .call<object, object>(`relay.${step}`, params, { meta: actAs("operator:faults") })
    .finally(() => shell.stop());
}
