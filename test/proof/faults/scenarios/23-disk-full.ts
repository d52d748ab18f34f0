/** First RabbitMQ's disk is full, so it blocks publishers. Then MongoDB's disk is full, so it rejects all writes. */
import { setTimeout as delay } from "node:timers/promises";
import { withFailCommand } from "#harness/fail-point";
import { waitFor } from "#harness/waits";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import {
  assertNoDeadLetters,
  assertRetryAfterOn503,
  assertStatuses,
  formatStatusCounts,
  measureRecovery,
} from "../lib/measure.ts";
import type { WriteResponse } from "../lib/rest-writes.ts";
import { scenario } from "../lib/scenario.ts";

const DISK_FULL_MS = 15_000;
const RECOVERY_LIMIT_S = 15;
/** A limit for RabbitMQ's free disk space that no disk meets, so that the disk alarm starts immediately. */
const HUGE_DISK_LIMIT = "100000GB";
const OUT_OF_DISK_SPACE = 14_031;
const WRITE_COMMANDS = ["insert", "update", "delete", "findAndModify", "bulkWrite"];

export default scenario({
  row: 23,
  name: "disk-full",
  fault: "Under load, RabbitMQ's disk is full for 15 s, and then MongoDB's for 15 s.",
  deadlineMs: 180_000,
  approximation:
    "Filling a real file system would need the right to mount one. So the test raises RabbitMQ's limit for free space until its alarm goes off, and uses `failCommand` to make each write to MongoDB fail with `OutOfDiskSpace`. The scenario outage-mongo covers a MongoDB that a full disk has stopped.",
  async run(lab) {
    const node = await lab.start("all", {
      services: TEST_NODE_SERVICES,
    });
    const load = lab.startLoad(50, () => lab.rest.write(node.url));
    await waitFor(() => lab.rest.responses.some(({ status }) => status === 201), {
      deadlineMs: 20_000,
      message: "a first write",
    });
    const brokerPhase = await observeFault(lab, () => simulateFullRabbitDisk(lab));
    const mongoPhase = await observeFault(lab, () => simulateFullMongoDisk(lab));
    await load.stop();
    assertStatuses(brokerPhase.responses, [201]);
    // 201 is allowed too, because writes that began before the disk was full may still succeed.
    assertStatuses(mongoPhase.responses, [201, 503]);
    const rejectedCount = mongoPhase.responses.filter(
      ({ status }) => status === 503,
    ).length;
    lab.expectWithin(
      "refused by MongoDB",
      rejectedCount / mongoPhase.responses.length,
      "of the writes",
      {
        atLeast: 0.9,
      },
    );
    assertRetryAfterOn503(mongoPhase.responses);
    await assertNoDeadLetters(lab);
    lab.expectWithin("healed after the broker's", brokerPhase.healedMs / 1_000, "s", {
      atMost: RECOVERY_LIMIT_S,
    });
    lab.expectWithin("healed after MongoDB's", mongoPhase.healedMs / 1_000, "s", {
      atMost: RECOVERY_LIMIT_S,
    });
    lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `broker full: ${formatStatusCounts(brokerPhase.responses)}; MongoDB full: ${formatStatusCounts(mongoPhase.responses)}`,
      healedMs: Math.max(brokerPhase.healedMs, mongoPhase.healedMs),
    };
  },
});

/**
 * Injects a fault, and waits for the recovery.
 * @returns the responses to the requests that were sent during the fault, and the time from its end until writes are
 * accepted and published again
 */
async function observeFault(
  lab: Lab,
  injectFault: () => Promise<void>,
): Promise<{ responses: WriteResponse[]; healedMs: number }> {
  const startedAt = performance.now();
  await injectFault();
  const endedAt = performance.now();
  const healedMs = await measureRecovery(lab, endedAt);
  return {
    responses: lab.rest.responses.filter(
      ({ at: sentAt }) => sentAt >= startedAt && sentAt < endedAt,
    ),
    healedMs,
  };
}

async function simulateFullRabbitDisk(lab: Lab): Promise<void> {
  const { rabbit } = lab.servers;
  try {
    await rabbit.control("set_disk_free_limit", HUGE_DISK_LIMIT);
    await delay(DISK_FULL_MS);
  } finally {
    await rabbit.control("set_disk_free_limit", "200MB");
  }
}

/**
 * Makes MongoDB fail all write commands of the node "all" for a while. The node is selected by its `appName`, which is
 * its node id.
 */
const simulateFullMongoDisk = (lab: Lab): Promise<void> =>
  withFailCommand(
    lab.client,
    "alwaysOn",
    {
      failCommands: WRITE_COMMANDS,
      errorCode: OUT_OF_DISK_SPACE,
      appName: `${lab.prefix}-all`,
    },
    () => delay(DISK_FULL_MS),
  );
