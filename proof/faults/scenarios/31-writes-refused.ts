/**
 * MongoDB answers pings and reads but rejects all writes, as it may for hours during an upgrade or migration, or over
 * quota.
 */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import {
  deadLetterCodes,
  healedAfter,
  onlyStatuses,
  retryAfterOn503,
  statusText,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const REFUSED_MS = 20_000;
const LIMIT_S = 15;
/** The number of malformed messages, which are dead-lettered while archiving is impossible. */
const BROKEN = 5;
/** Mimics RabbitMQ 4's default limit with a lower value: a message delivered more often is dropped. */
const DELIVERY_LIMIT = 3;

export default scenario({
  row: 31,
  name: "writes-refused",
  fault:
    "MongoDB rejects every write for 20 s, but answers pings. There is load, and dead letters are waiting to be archived.",
  deadlineMs: 180_000,
  async run(lab) {
    const node = await lab.start("all", { services: ALL });
    await limitDeliveries(lab);
    const load = lab.load(50, () => lab.rest.write(node.url));
    await waitFor(() => lab.rest.answers.some(({ status }) => status === 201), {
      deadlineMs: 20_000,
      message: "a first write",
    });
    const from = performance.now();
    await refuseWrites(lab, true);
    try {
      await putBroken(lab);
      await delay(REFUSED_MS);
    } finally {
      await refuseWrites(lab, false);
    }
    const to = performance.now();
    const healedMs = await healedAfter(lab, to);
    await load.stop();
    const during = lab.rest.answers.filter(({ at }) => at >= from && at < to);
    onlyStatuses(during, [201, 503]);
    retryAfterOn503(during);
    await waitFor(async () => (await deadLetterCodes(lab)).length >= BROKEN, {
      deadlineMs: 30_000,
      message: "the broken bodies' dead letters",
    });
    const codes = await deadLetterCodes(lab);
    if (codes.some((code) => code !== "NOT_JSON"))
      throw new Error(`Dead letters because of it: ${codes}`);
    lab.promise("dead letters kept of those that came meanwhile", codes.length, "", {
      atLeast: BROKEN,
      atMost: BROKEN,
    });
    lab.promise("healed", healedMs / 1_000, "s", { atMost: LIMIT_S });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    return { happened: statusText(during), healedMs };
  },
});

/** Blocks writes to all non-system databases, with the command that MongoDB's own tools use. */
const refuseWrites = (lab: Lab, global: boolean): Promise<unknown> =>
  lab.client.db("admin").command({ setUserWriteBlockMode: 1, global });

async function limitDeliveries(lab: Lab): Promise<void> {
  await lab.management("PUT", `/api/policies/${lab.vhost}/impatient`, {
    pattern: "\\.dlq$",
    definition: { "delivery-limit": DELIVERY_LIMIT },
    "apply-to": "queues",
  });
}

async function putBroken(lab: Lab): Promise<void> {
  const { channel, close } = await lab.channel();
  for (let n = 0; n < BROKEN; n++)
    channel.publish("", "alpha.q", Buffer.from(`{ broken ${n}`), { deliveryMode: 2 });
  await channel.waitForConfirms();
  await close();
}
