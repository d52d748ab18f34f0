/** A full disk: first at the broker, which blocks publishers, then at MongoDB, which rejects all writes. */
import { setTimeout as delay } from "node:timers/promises";
import { withFailCommand } from "../../world/fail-point.ts";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import {
  healedAfter,
  noDeadLetters,
  onlyStatuses,
  retryAfterOn503,
  statusText,
} from "../lib/measure.ts";
import type { RestAnswer } from "../lib/rest-writes.ts";
import { scenario } from "../lib/scenario.ts";

const FULL_MS = 15_000;
const LIMIT_S = 15;
/** More than the free space of any disk: the alarm comes at once. */
const ALL_SPACE = "100000GB";
const OUT_OF_DISK_SPACE = 14_031;
const WRITES = ["insert", "update", "delete", "findAndModify", "bulkWrite"];

export default scenario({
  row: 23,
  name: "disk-full",
  fault: "Under load, RabbitMQ's disk is full for 15 s, and then MongoDB's for 15 s.",
  deadlineMs: 180_000,
  nearest:
    "Filling a real file system would need the right to mount one. So the test raises RabbitMQ's limit for free space until its alarm goes off, and uses `failCommand` to make each write to MongoDB fail with `OutOfDiskSpace`. The scenario outage-mongo covers a MongoDB that a full disk has stopped.",
  async run(lab) {
    const node = await lab.start("all", {
      services: ALL,
    });
    const load = lab.load(50, () => lab.rest.write(node.url));
    await waitFor(() => lab.rest.answers.some(({ status }) => status === 201), {
      deadlineMs: 20_000,
      message: "a first write",
    });
    const broker = await answersWhile(lab, () => brokerFull(lab));
    const mongo = await answersWhile(lab, () => mongoFull(lab));
    await load.stop();
    onlyStatuses(broker.answers, [201]);
    // Writes that began before the disk was full may still succeed.
    onlyStatuses(mongo.answers, [201, 503]);
    const refused = mongo.answers.filter(({ status }) => status === 503).length;
    lab.promise("refused by MongoDB", refused / mongo.answers.length, "of the writes", {
      atLeast: 0.9,
    });
    retryAfterOn503(mongo.answers);
    await noDeadLetters(lab);
    lab.promise("healed after the broker's", broker.healedMs / 1_000, "s", {
      atMost: LIMIT_S,
    });
    lab.promise("healed after MongoDB's", mongo.healedMs / 1_000, "s", {
      atMost: LIMIT_S,
    });
    lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
    return {
      happened: `broker full: ${statusText(broker.answers)}; MongoDB full: ${statusText(mongo.answers)}`,
      healedMs: Math.max(broker.healedMs, mongo.healedMs),
    };
  },
});

/**
 * @returns the responses to requests sent during the fault, and the time from its end until writes are accepted and
 * published
 */
async function answersWhile(
  lab: Lab,
  fault: () => Promise<void>,
): Promise<{ answers: RestAnswer[]; healedMs: number }> {
  const from = performance.now();
  await fault();
  const to = performance.now();
  const healedMs = await healedAfter(lab, to);
  return {
    answers: lab.rest.answers.filter(({ at }) => at >= from && at < to),
    healedMs,
  };
}

async function brokerFull(lab: Lab): Promise<void> {
  const { rabbit } = lab.servers;
  try {
    await rabbit.control("set_disk_free_limit", ALL_SPACE);
    await delay(FULL_MS);
  } finally {
    await rabbit.control("set_disk_free_limit", "200MB");
  }
}

/** Fails all write commands of the process, whose appName is its nodeID. */
const mongoFull = (lab: Lab): Promise<void> =>
  withFailCommand(
    lab.client,
    "alwaysOn",
    { failCommands: WRITES, errorCode: OUT_OF_DISK_SPACE, appName: `${lab.prefix}-all` },
    () => delay(FULL_MS),
  );
