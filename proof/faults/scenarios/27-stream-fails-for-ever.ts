/** The change stream fails at every position; then one document breaks it on every read. The sweep keeps publishing. */
import { randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { CHANGE_STREAM, withFailCommand } from "../../world/fail-point.ts";
import { waitFor } from "../../world/waits.ts";
import type { Lab } from "../lib/lab.ts";
import { effectTimes, longestGap, noDeadLetters } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const FAILS_MS = 20_000;
/** UnknownError, a code that gets no special handling. */
const UNKNOWN = 8;

export default scenario({
  row: 27,
  name: "stream-fails-for-ever",
  fault:
    "For 20 s, the change stream fails at whatever position it is opened. Another application also writes a document whose change event is too large.",
  async run(lab) {
    const relay = await lab.start("relay", { services: ["relay"] });
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.load(20, () => lab.events.write());
    const from = Date.now();
    const data = {
      ...CHANGE_STREAM,
      errorCode: UNKNOWN,
      appName: `${lab.prefix}-relay`,
    };
    await withFailCommand(lab.client, "alwaysOn", data, () => delay(FAILS_MS));
    if (!relay.log.includes("2 failures without progress"))
      throw new Error("the change stream did not fail again when it was reopened");
    const since = performance.now();
    await insertOversized(lab);
    const foreignAt = Date.now();
    await waitFor(
      async () => (await effectTimes(lab, "beta")).some((at) => at > foreignAt + 2_000),
      { deadlineMs: 60_000, message: "effects behind the document" },
    );
    const healedMs = performance.now() - since;
    await load.stop();
    const gapMs = longestGap(await effectTimes(lab, "beta"), from, Date.now());
    lab.promise("longest time without an effect", gapMs / 1_000, "s", { atMost: 15 });
    await noDeadLetters(lab);
    return {
      happened: `the sweep published alone for ${FAILS_MS / 1_000} s; the place of the document was given up`,
      healedMs,
    };
  },
});

/** Inserts a document that resembles an outbox row, and whose change event exceeds MongoDB's 16 MiB + 16 KiB. */
async function insertOversized(lab: Lab): Promise<void> {
  const looks = { meta: {}, eventId: "", body: "" };
  await lab.client
    .db(`${lab.prefix}_foreign`)
    .collection<{ _id: object; text: string }>("articles")
    .insertOne({
      _id: { k: randomBytes(4_500).toString("hex") },
      ...looks,
      text: "y".repeat(16 * 1024 * 1024 - 10_300),
    });
}
