/**
 * RabbitMQ has a memory alarm and then a disk alarm, so it blocks publishers for a minute. Writes must still succeed,
 * and the node's memory must stay bounded.
 */
import { setTimeout as delay } from "node:timers/promises";
import { listUnpublishedIds as unpublishedIn } from "#harness/outbox";
import { waitFor } from "#harness/waits";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertStatuses,
  countUnpublishedRows,
  sampleMemory,
  waitForStableMemory,
  waitUntilPublished,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";

const ALARM_MS = 30_000;
const BACKLOG_SIZE = 600;
/**
 * Enough outbox rows to fill the relay's buffers, which hold unconfirmed rows, rows read ahead, and one change stream
 * batch.
 */
const RELAY_BUFFER_ROWS = 3_000;
/** A limit for RabbitMQ's free disk space that no disk meets, so that the disk alarm starts immediately. */
const HUGE_DISK_LIMIT = "100000GB";

export default scenario({
  row: 8,
  name: "alarms",
  fault:
    "Under load, RabbitMQ has a memory alarm for 30 s, and then a disk alarm for 30 s.",
  deadlineMs: 240_000,
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
    });
    const load = lab.startLoad(50, () => lab.rest.write(node.url));
    const baselineMb = await waitForStableMemory(node);
    const backlogIds = await publishSlowEvents(lab);
    const { rabbit } = lab.servers;
    let unpublishedCount = 0;
    let fullBuffersMb = 0;
    try {
      await rabbit.control("set_vm_memory_high_watermark", "0");
      const memoryAlarm = delay(ALARM_MS);
      await lab.events.writeMany(RELAY_BUFFER_ROWS);
      // The node's consumers must keep running while its publisher is blocked, because only consuming clears a real
      // alarm.
      await waitFor(() => areConsumed(lab, backlogIds), {
        deadlineMs: ALARM_MS,
        message: "the backlog to be consumed during the alarm",
      });
      await memoryAlarm;
      fullBuffersMb = await sampleMemory(node);
      await rabbit.control("set_disk_free_limit", HUGE_DISK_LIMIT);
      await rabbit.control("set_vm_memory_high_watermark", "0.4");
      await delay(ALARM_MS);
      unpublishedCount = await countUnpublishedRows(lab);
    } finally {
      await rabbit.control("set_vm_memory_high_watermark", "0.4");
      await rabbit.control("set_disk_free_limit", "200MB");
    }
    const finalMb = await sampleMemory(node);
    const endedAt = performance.now();
    await load.stop();
    await waitUntilPublished(lab, 30_000);
    const healedMs = performance.now() - endedAt;
    assertStatuses(lab.rest.responses, [201]);
    await assertNoDeadLetters(lab);
    lab.expectWithin(
      "growth of what the process holds until the relay is full",
      fullBuffersMb - baselineMb,
      "MB",
      { atMost: 15 },
    );
    lab.expectWithin("growth from then on", finalMb - fullBuffersMb, "MB", {
      atMost: 10,
    });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `every write was answered 201; ${BACKLOG_SIZE} older messages were consumed meanwhile; ${unpublishedCount} events waited`,
      healedMs,
    };
  },
});

/** Publishes events that are slow to handle, so that most are still queued when the alarm starts. Returns their ids. */
async function publishSlowEvents(lab: Lab): Promise<string[]> {
  const ids: string[] = [];
  while (ids.length < BACKLOG_SIZE)
    ids.push(...(await lab.events.writeMany(100, { mode: "wait", waitMs: 20 })));
  const findUnpublished = () =>
    unpublishedIn(lab.database("probe"), { _id: { $in: ids } });
  await waitFor(async () => (await findUnpublished()).length === 0, {
    deadlineMs: 20_000,
    message: "the backlog in the queues",
  });
  return ids;
}

/** Returns whether the test consumers `alpha` and `beta` have both handled these events. */
async function areConsumed(lab: Lab, ids: readonly string[]): Promise<boolean> {
  const counts = await Promise.all(
    ["alpha", "beta"].map((name) =>
      lab
        .database(name)
        .collection<EffectDoc>(EFFECTS)
        .countDocuments({ eventId: { $in: ids } }),
    ),
  );
  return counts.every((count) => count >= ids.length);
}
