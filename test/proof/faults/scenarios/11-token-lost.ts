/**
 * The relay's change stream fails with errors that it can't resume from, and then its saved resume token is corrupted.
 * All events must still be published.
 */
import { CHANGE_STREAM_COMMANDS, withFailCommand } from "#harness/fail-point";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import { waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

/**
 * MongoDB's codes for ChangeStreamHistoryLost (the token has left the oplog) and ChangeStreamFatalError (sent after an
 * invalidate event).
 */
const STREAM_ERROR_CODES = [286, 280] as const;

export default scenario({
  row: 11,
  name: "token-lost",
  fault:
    "The relay's resume token is lost. Its change stream also ends with MongoDB's errors 286 (history lost) and 280 (fatal error).",
  short: "alone",
  approximation:
    "MongoDB never invalidates a change stream over all databases, so the test can't cause that. It uses MongoDB's test command `failCommand` to produce the errors 280 and 286.",
  async run(lab) {
    // The test counts the stream's failures in the log. It uses the debug level, at which no such line is suppressed.
    const relay = await lab.start("relay", {
      services: ["relay"],
      env: { LOG_LEVEL: "debug" },
    });
    await lab.start("consumers", { services: ["alpha", "beta"] });
    const recoveryTimes: number[] = [];
    for (const code of STREAM_ERROR_CODES)
      recoveryTimes.push(await breakChangeStream(lab, code));
    recoveryTimes.push(await corruptResumeToken(lab, relay));
    const healedMs = Math.max(...recoveryTimes);
    const streamEndCount = relay.log.split("change stream ended").length - 1;
    lab.expectWithin("swept", healedMs / 1_000, "s", { atMost: 5 });
    // Each fault may end the stream twice, because the MongoDB driver may first try to resume it automatically.
    lab.expectWithin("times that a stream ended", streamEndCount, "", {
      atMost: 2 * recoveryTimes.length,
    });
    return {
      happened: `${recoveryTimes.length} streams lost their place; the sweep found what was written meanwhile`,
      healedMs,
    };
  },
});

/**
 * Makes the relay's change stream fail with `errorCode` while events are written.
 * @returns the milliseconds until all events were published
 */
async function breakChangeStream(lab: Lab, errorCode: number): Promise<number> {
  const appName = `${lab.prefix}-relay`;
  const data = { ...CHANGE_STREAM_COMMANDS, errorCode, appName };
  const startedAt = performance.now();
  await withFailCommand(lab.client, { times: 2 }, data, async () => {
    for (let n = 0; n < 50; n++) await lab.events.write();
  });
  await waitUntilPublished(lab, 20_000);
  return performance.now() - startedAt;
}

async function corruptResumeToken(lab: Lab, relay: FaultNode): Promise<number> {
  await relay.kill();
  await lab.events.writeMany(100);
  await lab
    .database("relay")
    .collection<{ _id: string }>("leases")
    .updateOne({ _id: "relay" }, { $set: { token: { _data: "8265AAAA" } } });
  await relay.start("");
  const startedAt = performance.now();
  await waitUntilPublished(lab, 20_000);
  return performance.now() - startedAt;
}
