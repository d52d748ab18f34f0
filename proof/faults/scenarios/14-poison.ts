/** Poison messages: one always throws, and one always exits the process. Other events keep flowing. */

import { ATTEMPTS } from "#backbone/operations";
import { MAX_ATTEMPTS } from "../../../mixins/consumer/retry-policy.ts";
import type { AttemptsEntry } from "../../../mixins/dead-letters/dead-letter.ts";
import type { Lab } from "../lib/lab.ts";
import { deadLetterOf, slowestNeighbour } from "../lib/poison.ts";
import { scenario } from "../lib/scenario.ts";

/** Seconds between attempts: one immediate retry, then the delays of the retry queues. */
const PAUSES = [0, 1, 2, 4, 8];
/** Two processes take turns to start some twenty times. On busy cores, a start takes 10 s. */
const DEATHS_MS = 240_000;

export default scenario({
  row: 14,
  name: "poison",
  fault:
    "One event makes its handler throw every time. Another one crashes the process every time.",
  deadlineMs: 110_000 + DEATHS_MS,
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    await lab.start("beta", { services: ["beta"] });
    const names = ["one", "two"];
    const nodes = await Promise.all(
      names.map((name) => lab.start(name, { services: ["alpha"], restart: true })),
    );
    const load = lab.load(10, () => lab.events.write());
    // Sent one at a time, because retry delays can only be measured while a process is alive to retry.
    const throwing = (await lab.events.write({ mode: "throw", only: "alpha" })) ?? "";
    const thrown = await deadLetterOf(lab, throwing, 90_000);
    const leaving = (await lab.events.write({ mode: "exit", only: "alpha" })) ?? "";
    const letters = [thrown, await deadLetterOf(lab, leaving, DEATHS_MS)];
    await load.stop();
    const pauses = await pausesOf(lab, throwing);
    PAUSES.forEach((seconds, index) => {
      const [least, most] = seconds === 0 ? [0, 0.5] : [seconds * 0.8, seconds * 1.2];
      const value = pauses[index] ?? Number.NaN;
      lab.promise(`pause before attempt ${index + 2}`, value, "s", {
        atLeast: least,
        atMost: most,
      });
    });
    lab.promise("attempts", pauses.length + 1, "", {
      atLeast: MAX_ATTEMPTS,
      atMost: MAX_ATTEMPTS,
    });
    const codes = letters.map(({ code }) => code);
    if (String(codes) !== "POISON,delivery_limit")
      throw new Error(`Dead letters: ${codes}`);
    const deaths = nodes.reduce((sum, { exits }) => sum + exits.length, 0);
    const slowest = await slowestNeighbour(lab);
    const happened = `6 attempts, and ${deaths} processes ended before the delivery limit; slowest of the others ${slowest.toFixed(1)} s`;
    return { happened, healedMs: null };
  },
});

/** Between one failed attempt and the next, seconds. */
async function pausesOf(lab: Lab, eventId: string): Promise<number[]> {
  const entry = await lab
    .database("alpha")
    .collection<AttemptsEntry>(ATTEMPTS)
    .findOne({ eventId });
  const at = (entry?.failures ?? []).map((failure) => failure.at.getTime());
  return at.slice(1).map((time, index) => (time - (at[index] as number)) / 1_000);
}
