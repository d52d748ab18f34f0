/** A memory alarm, then a disk alarm: the broker blocks publishers for a minute. */
import { setTimeout as delay } from "node:timers/promises";
import { unpublished as unpublishedIn } from "../../world/outbox.ts";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import {
  allPublished,
  heldMemory,
  noDeadLetters,
  onlyStatuses,
  settledMemory,
  unpublished,
} from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";

const ALARM_MS = 30_000;
const BACKLOG = 600;
/** The most rows that the relay buffers: unconfirmed ones, its read-ahead, and one change stream batch. */
const FULL = 3_000;
/** More than the free space of any disk: the alarm comes at once. */
const ALL_SPACE = "100000GB";

export default scenario({
  row: 8,
  name: "alarms",
  fault:
    "Under load, RabbitMQ has a memory alarm for 30 s, and then a disk alarm for 30 s.",
  deadlineMs: 240_000,
  async run(lab) {
    const node = await lab.start("all", {
      services: ALL,
    });
    const load = lab.load(50, () => lab.rest.write(node.url));
    const before = await settledMemory(node);
    const older = await backlog(lab);
    const { rabbit } = lab.servers;
    let kept = 0;
    let full = 0;
    try {
      await rabbit.control("set_vm_memory_high_watermark", "0");
      const memoryAlarm = delay(ALARM_MS);
      await lab.events.writeMany(FULL);
      // Consumers must keep running in a process that also publishes, because consuming is what clears a real alarm.
      await waitFor(() => areConsumed(lab, older), {
        deadlineMs: ALARM_MS,
        message: "the backlog to be consumed during the alarm",
      });
      await memoryAlarm;
      full = await heldMemory(node);
      await rabbit.control("set_disk_free_limit", ALL_SPACE);
      await rabbit.control("set_vm_memory_high_watermark", "0.4");
      await delay(ALARM_MS);
      kept = await unpublished(lab);
    } finally {
      await rabbit.control("set_vm_memory_high_watermark", "0.4");
      await rabbit.control("set_disk_free_limit", "200MB");
    }
    const late = await heldMemory(node);
    const endedAt = performance.now();
    await load.stop();
    await allPublished(lab, 30_000);
    const healedMs = performance.now() - endedAt;
    onlyStatuses(lab.rest.answers, [201]);
    await noDeadLetters(lab);
    lab.promise(
      "growth of what the process holds until the relay is full",
      full - before,
      "MB",
      { atMost: 15 },
    );
    lab.promise("growth from then on", late - full, "MB", { atMost: 10 });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `every write was answered 201; ${BACKLOG} older messages were consumed meanwhile; ${kept} events waited`,
      healedMs,
    };
  },
});

/** Publishes slow events, most of which are still queued when the alarm starts. @returns their ids */
async function backlog(lab: Lab): Promise<string[]> {
  const ids: string[] = [];
  while (ids.length < BACKLOG)
    ids.push(...(await lab.events.writeMany(100, { mode: "wait", waitMs: 20 })));
  const left = () => unpublishedIn(lab.database("probe"), { _id: { $in: ids } });
  await waitFor(async () => (await left()).length === 0, {
    deadlineMs: 20_000,
    message: "the backlog in the queues",
  });
  return ids;
}

/** Whether both alpha and beta have handled these events. */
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
