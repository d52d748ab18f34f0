/** Failing messages of another login, with properties that a copy can't keep. Each must go through the retries and end. */
import amqp, { type Options } from "amqplib";
import { newId } from "#backbone/basics";
import { MAX_ATTEMPTS } from "../../../mixins/consumer/retry-policy.ts";
import type { Lab } from "../lib/lab.ts";
import { deadLetterOf } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";
import { HAPPENED } from "../probe/contracts.ts";

/** 1 + 2 + 4 + 8. */
const BACK_OFF_S = 15;

export default scenario({
  row: 34,
  name: "foreign-login",
  fault:
    "Failing messages have properties that are hard to copy to a retry queue: another RabbitMQ user's `user_id`, an expiry time, or headers that can't be encoded again.",
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    const node = await lab.start("work", { services: ["alpha", "beta"] });
    const login = `partner-${lab.prefix}`;
    const odd: Options.Publish[] = [
      { userId: login },
      { expiration: 3_000 },
      { headers: { odd: { "!": "object", value: { "!": "nothing" } } } },
    ];
    const since = performance.now();
    const foreign = await sendAs(lab, login, odd);
    const own = (await lab.events.write({ mode: "throw", only: "alpha" })) as string;
    const load = lab.load(10, () => lab.events.write());
    const letters = await Promise.all(
      [...foreign, own].map((id) => deadLetterOf(lab, id, 60_000)),
    );
    const healedMs = performance.now() - since;
    await load.stop();
    for (const { code, attempts } of letters)
      if (code !== "POISON" || attempts !== MAX_ATTEMPTS)
        throw new Error(`A dead letter ${code} after ${attempts} attempts.`);
    const waited = letters.map(
      ({ firstFailedAt, deadAt }) => (deadAt.getTime() - firstFailedAt.getTime()) / 1_000,
    );
    lab.promise("shortest time in the retries", Math.min(...waited), "s", {
      atLeast: BACK_OFF_S,
    });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `${odd.length} such messages and an ordinary one behind them: each a dead letter with the handler's error after ${MAX_ATTEMPTS} attempts`,
      healedMs,
    };
  },
});

/** Sends alpha one failing event for each set of properties. @returns their ids */
async function sendAs(
  lab: Lab,
  login: string,
  odd: readonly Options.Publish[],
): Promise<string[]> {
  const password = newId();
  await lab.management("PUT", `/api/users/${login}`, { password, tags: "" });
  const rights = { configure: "", write: ".*", read: "" };
  await lab.management("PUT", `/api/permissions/${lab.vhost}/${login}`, rights);
  const url = Object.assign(new URL(lab.world.env.AMQP_URL), {
    username: login,
    password,
  });
  const connection = await amqp.connect(url.href);
  try {
    const channel = await connection.createConfirmChannel();
    const ids = odd.map((options) => {
      const event = {
        eventId: newId(),
        version: "v1",
        eventType: HAPPENED,
        timestamp: new Date().toISOString(),
        payload: { n: 0, mode: "throw" },
      };
      channel.sendToQueue("alpha.q", Buffer.from(JSON.stringify(event)), {
        ...options,
        persistent: true,
      });
      return event.eventId;
    });
    await channel.waitForConfirms();
    return ids;
  } finally {
    await connection.close();
    await lab.management("DELETE", `/api/users/${login}`);
  }
}
