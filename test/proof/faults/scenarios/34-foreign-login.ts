/**
 * Another RabbitMQ user sends messages whose handler fails, with properties that can't be copied to a retry queue. Each
 * message must still get all its retries, and then become a dead letter.
 */
import amqp, { type Options } from "amqplib";
import { newId } from "#backbone/basics";
import { MAX_ATTEMPTS } from "../../../../mixins/consumer/retry-policy.ts";
import type { Lab } from "../lib/lab.ts";
import { waitForDeadLetter } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";
import { PROBE_EVENT } from "../probe/contracts.ts";

/** The sum of the retry delays of 1, 2, 4 and 8 seconds. */
const TOTAL_BACKOFF_S = 15;

export default scenario({
  row: 34,
  name: "foreign-login",
  fault:
    "Failing messages have properties that are hard to copy to a retry queue: another RabbitMQ user's `user_id`, an expiry time, or headers that can't be encoded again.",
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    const node = await lab.start("work", { services: ["alpha", "beta"] });
    const username = `partner-${lab.prefix}`;
    const unusualProperties: Options.Publish[] = [
      { userId: username },
      { expiration: 3_000 },
      { headers: { odd: { "!": "object", value: { "!": "nothing" } } } },
    ];
    const startedAt = performance.now();
    const foreignIds = await sendAs(lab, username, unusualProperties);
    const ordinaryId = (await lab.events.write({
      mode: "throw",
      only: "alpha",
    })) as string;
    const load = lab.startLoad(10, () => lab.events.write());
    const deadLetters = await Promise.all(
      [...foreignIds, ordinaryId].map((id) => waitForDeadLetter(lab, id, 60_000)),
    );
    const healedMs = performance.now() - startedAt;
    await load.stop();
    for (const { code, attempts } of deadLetters)
      if (code !== "POISON" || attempts !== MAX_ATTEMPTS)
        throw new Error(`A dead letter ${code} after ${attempts} attempts.`);
    const retryDurations = deadLetters.map(
      ({ firstFailedAt, deadAt }) => (deadAt.getTime() - firstFailedAt.getTime()) / 1_000,
    );
    lab.expectWithin("shortest time in the retries", Math.min(...retryDurations), "s", {
      atLeast: TOTAL_BACKOFF_S,
    });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `${unusualProperties.length} such messages and an ordinary one behind them: each a dead letter with the handler's error after ${MAX_ATTEMPTS} attempts`,
      healedMs,
    };
  },
});

/**
 * Sends one failing event for each set of properties to the consumer `alpha`, as a new RabbitMQ user. Returns the event
 * ids.
 */
async function sendAs(
  lab: Lab,
  username: string,
  unusualProperties: readonly Options.Publish[],
): Promise<string[]> {
  const password = newId();
  await lab.management("PUT", `/api/users/${username}`, { password, tags: "" });
  const rights = { configure: "", write: ".*", read: "" };
  await lab.management("PUT", `/api/permissions/${lab.vhost}/${username}`, rights);
  const url = Object.assign(new URL(lab.world.env.AMQP_URL), {
    username,
    password,
  });
  const connection = await amqp.connect(url.href);
  try {
    const channel = await connection.createConfirmChannel();
    const ids = unusualProperties.map((options) => {
      const event = {
        eventId: newId(),
        version: "v1",
        eventType: PROBE_EVENT,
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
    await lab.management("DELETE", `/api/users/${username}`);
  }
}
