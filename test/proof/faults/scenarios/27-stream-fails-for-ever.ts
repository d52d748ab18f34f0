/**
 * First the relay's change stream fails wherever it is opened, and then one oversized document breaks it on every read.
 * The sweep, the relay's periodic search for unpublished rows, must keep publishing.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { CHANGE_STREAM_COMMANDS, withFailCommand } from "#harness/fail-point";
import { waitFor } from "#harness/waits";
import type { Lab } from "../lib/lab.ts";
import { assertNoDeadLetters, findLongestGap, readEffectTimes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const FAILURE_DURATION_MS = 20_000;
/** MongoDB's code for UnknownError. It is used because the relay has no special handling for it. */
const UNKNOWN_ERROR_CODE = 8;

export default scenario({
  row: 27,
  name: "stream-fails-for-ever",
  fault:
    "For 20 s, the change stream fails at whatever position it is opened. Another application also writes a document whose change event is too large.",
  async run(lab) {
    const relay = await lab.start("relay", { services: ["relay"] });
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.startLoad(20, () => lab.events.write());
    const startedAt = Date.now();
    const data = {
      ...CHANGE_STREAM_COMMANDS,
      errorCode: UNKNOWN_ERROR_CODE,
      appName: `${lab.prefix}-relay`,
    };
    await withFailCommand(lab.client, "alwaysOn", data, () => delay(FAILURE_DURATION_MS));
    if (!relay.log.includes("2 failures without progress"))
      throw new Error("the change stream did not fail again when it was reopened");
    const insertStartedAt = performance.now();
    await insertOversized(lab);
    const insertedAt = Date.now();
    await waitFor(
      async () =>
        (await readEffectTimes(lab, "beta")).some((time) => time > insertedAt + 2_000),
      { deadlineMs: 60_000, message: "effects behind the document" },
    );
    const healedMs = performance.now() - insertStartedAt;
    await load.stop();
    const gapMs = findLongestGap(
      await readEffectTimes(lab, "beta"),
      startedAt,
      Date.now(),
    );
    lab.expectWithin("longest time without an effect", gapMs / 1_000, "s", {
      atMost: 15,
    });
    await assertNoDeadLetters(lab);
    return {
      happened: `the sweep published alone for ${FAILURE_DURATION_MS / 1_000} s; the place of the document was given up`,
      healedMs,
    };
  },
});

/** Inserts a document that resembles an outbox row, and whose change event exceeds MongoDB's limit of 16 MiB + 16 KiB. */
async function insertOversized(lab: Lab): Promise<void> {
  const outboxFields = { meta: {}, eventId: "", body: "" };
  await lab.client
    .db(`${lab.prefix}_foreign`)
    .collection<{ _id: object; text: string }>("articles")
    .insertOne({
      _id: { k: randomBytes(4_500).toString("hex") },
      ...outboxFields,
      text: "y".repeat(16 * 1024 * 1024 - 10_300),
    });
}
