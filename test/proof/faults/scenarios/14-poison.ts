/**
 * One poison message always makes its handler throw, and another always exits the process. Both must become dead
 * letters while other events are still handled.
 */

import { ATTEMPTS } from "#backbone/operations";
import { MAX_ATTEMPTS } from "../../../../mixins/consumer/retry-policy.ts";
import type { AttemptsEntry } from "../../../../mixins/dead-letters/dead-letter.ts";
import type { Lab } from "../lib/lab.ts";
import { measureMaxLatency, waitForDeadLetter } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";

/** The expected seconds between attempts. The first retry is immediate, and the others wait in the retry queues. */
const RETRY_DELAYS_S = [0, 1, 2, 4, 8];
/**
 * How long to wait for the dead letter of the event that exits the process. Two nodes restart about twenty times in
 * total until then, and a start takes 10 s on a busy machine.
 */
const CRASH_LOOP_TIMEOUT_MS = 240_000;

export default scenario({
  row: 14,
  name: "poison",
  fault:
    "One event makes its handler throw every time. Another one crashes the process every time.",
  deadlineMs: 110_000 + CRASH_LOOP_TIMEOUT_MS,
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    await lab.start("beta", { services: ["beta"] });
    const names = ["one", "two"];
    const nodes = await Promise.all(
      names.map((name) => lab.start(name, { services: ["alpha"], restart: true })),
    );
    const load = lab.startLoad(10, () => lab.events.write());
    // The two poison messages are sent one after the other, because the crashes would distort the measured retry
    // delays.
    const throwingEventId =
      (await lab.events.write({ mode: "throw", only: "alpha" })) ?? "";
    const firstDeadLetter = await waitForDeadLetter(lab, throwingEventId, 90_000);
    const exitingEventId =
      (await lab.events.write({ mode: "exit", only: "alpha" })) ?? "";
    const deadLetters = [
      firstDeadLetter,
      await waitForDeadLetter(lab, exitingEventId, CRASH_LOOP_TIMEOUT_MS),
    ];
    await load.stop();
    const delays = await readRetryDelays(lab, throwingEventId);
    RETRY_DELAYS_S.forEach((seconds, index) => {
      const [minSeconds, maxSeconds] =
        seconds === 0 ? [0, 0.5] : [seconds * 0.8, seconds * 1.2];
      const value = delays[index] ?? Number.NaN;
      lab.expectWithin(`pause before attempt ${index + 2}`, value, "s", {
        atLeast: minSeconds,
        atMost: maxSeconds,
      });
    });
    lab.expectWithin("attempts", delays.length + 1, "", {
      atLeast: MAX_ATTEMPTS,
      atMost: MAX_ATTEMPTS,
    });
    const codes = deadLetters.map(({ code }) => code);
    if (String(codes) !== "POISON,delivery_limit")
      throw new Error(`Dead letters: ${codes}`);
    const exitCount = nodes.reduce((sum, { exits }) => sum + exits.length, 0);
    const maxLatencySeconds = await measureMaxLatency(lab);
    const happened = `6 attempts, and ${exitCount} processes ended before the delivery limit; slowest of the others ${maxLatencySeconds.toFixed(1)} s`;
    return { happened, healedMs: null };
  },
});

/** Returns the seconds between each failed attempt at an event and the next failed attempt. */
async function readRetryDelays(lab: Lab, eventId: string): Promise<number[]> {
  const entry = await lab
    .database("alpha")
    .collection<AttemptsEntry>(ATTEMPTS)
    .findOne({ eventId });
  const failureTimes = (entry?.failures ?? []).map((failure) => failure.at.getTime());
  return failureTimes
    .slice(1)
    .map((time, index) => (time - (failureTimes[index] as number)) / 1_000);
}
