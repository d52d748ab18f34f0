/**
 * MongoDB answers pings and reads, but rejects all writes. In production, that can last for hours during an upgrade or
 * a migration, or when a quota is exceeded.
 */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "#harness/waits";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertRetryAfterOn503,
  assertStatuses,
  formatStatusCounts,
  measureRecovery,
  readDeadLetterCodes,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const WRITE_BLOCK_MS = 20_000;
const RECOVERY_LIMIT_S = 15;
/** The number of malformed messages that are sent while MongoDB can't store their dead letters. */
const MALFORMED_COUNT = 5;
/**
 * A delivery limit for the dead-letter queues. It imitates RabbitMQ 4's default limit with a lower value, so a message
 * that is redelivered too often gets dropped.
 */
const DELIVERY_LIMIT = 3;

export default scenario({
  row: 31,
  name: "writes-refused",
  fault:
    "MongoDB rejects every write for 20 s, but answers pings. There is load, and dead letters are waiting to be archived.",
  deadlineMs: 180_000,
  async run(lab) {
    const node = await lab.start("all", { services: TEST_NODE_SERVICES });
    await limitDeliveries(lab);
    const load = lab.startLoad(50, () => lab.rest.write(node.url));
    await waitFor(() => lab.rest.responses.some(({ status }) => status === 201), {
      deadlineMs: 20_000,
      message: "a first write",
    });
    const startedAt = performance.now();
    await setWriteBlock(lab, true);
    try {
      await publishMalformed(lab);
      await delay(WRITE_BLOCK_MS);
    } finally {
      await setWriteBlock(lab, false);
    }
    const endedAt = performance.now();
    const healedMs = await measureRecovery(lab, endedAt);
    await load.stop();
    const blockedResponses = lab.rest.responses.filter(
      ({ at: sentAt }) => sentAt >= startedAt && sentAt < endedAt,
    );
    assertStatuses(blockedResponses, [201, 503]);
    assertRetryAfterOn503(blockedResponses);
    await waitFor(
      async () => (await readDeadLetterCodes(lab)).length >= MALFORMED_COUNT,
      {
        deadlineMs: 30_000,
        message: "the broken bodies' dead letters",
      },
    );
    const codes = await readDeadLetterCodes(lab);
    if (codes.some((code) => code !== "NOT_JSON"))
      throw new Error(`Dead letters because of it: ${codes}`);
    lab.expectWithin("dead letters kept of those that came meanwhile", codes.length, "", {
      atLeast: MALFORMED_COUNT,
      atMost: MALFORMED_COUNT,
    });
    lab.expectWithin("healed", healedMs / 1_000, "s", { atMost: RECOVERY_LIMIT_S });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return { happened: formatStatusCounts(blockedResponses), healedMs };
  },
});

/** Blocks or allows writes to all non-system databases, with the command that MongoDB's own tools use. */
const setWriteBlock = (lab: Lab, isBlocked: boolean): Promise<unknown> =>
  lab.client.db("admin").command({ setUserWriteBlockMode: 1, global: isBlocked });

async function limitDeliveries(lab: Lab): Promise<void> {
  await lab.management("PUT", `/api/policies/${lab.vhost}/impatient`, {
    pattern: "\\.dlq$",
    definition: { "delivery-limit": DELIVERY_LIMIT },
    "apply-to": "queues",
  });
}

async function publishMalformed(lab: Lab): Promise<void> {
  const { openChannel: channel, close } = await lab.openChannel();
  for (let n = 0; n < MALFORMED_COUNT; n++)
    channel.publish("", "alpha.q", Buffer.from(`{ broken ${n}`), { deliveryMode: 2 });
  await channel.waitForConfirms();
  await close();
}
