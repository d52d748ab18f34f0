/**
 * A consumer copies a failed message to a retry or dead-letter queue, and is killed before it acks the original. The
 * message then exists twice, but must result in only one dead letter.
 */
import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const POISON_COUNT = 4;

export default scenario({
  row: 4,
  name: "consumer-killed-moving-on",
  fault:
    "A consumer is killed after it has copied a message to a retry or dead-letter queue, but before it acknowledges the original. The archiver of dead letters is also killed before it acknowledges.",
  async run(lab) {
    await lab.start("relay", { services: ["relay"] });
    await lab.start("beta", { services: ["beta"] });
    const crashPoints = [
      "consumer.after-retry-confirm",
      "consumer.after-dead-letter-confirm",
      "archiver.before-ack",
    ];
    const victims = await Promise.all(
      crashPoints.map((crashAt) =>
        lab.start(crashAt, { services: ["alpha"], crashAt, restart: true }),
      ),
    );
    const startedAt = performance.now();
    const ids = await lab.events.writeMany(POISON_COUNT, {
      mode: "throw",
      only: "alpha",
    });
    await waitFor(async () => (await readDeadLetters(lab)).length >= POISON_COUNT, {
      deadlineMs: 60_000,
      message: "as many dead letters as poisonous events",
    });
    const healedMs = performance.now() - startedAt;
    await lab.waitForQuiet(30_000);
    const deadLetters = await readDeadLetters(lab);
    if (deadLetters.length !== ids.length)
      throw new Error(`${deadLetters.length} dead letters of ${ids.length} events`);
    const killedNodes = victims.filter(({ exits }) =>
      exits.some(({ signal }) => signal === "SIGKILL"),
    );
    if (killedNodes.length < 2) throw new Error("Fewer than two of the victims died.");
    const killedNames = killedNodes.map(({ name }) => name).join(", ");
    return {
      happened: `killed at ${killedNames}; ${deadLetters.length} dead letters for ${ids.length} events`,
      healedMs,
    };
  },
});

const readDeadLetters = (lab: Lab): Promise<DeadLetter[]> =>
  lab.database("alpha").collection<DeadLetter>(DEAD_LETTERS).find().toArray();
