import { DEAD_LETTERS, type DeadLetter } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";
import type { Lab } from "./lab.ts";

/** Waits until the test consumer `alpha` has a dead letter for this event, and returns the dead letter. */
export const waitForDeadLetter = (
  lab: Lab,
  eventId: string,
  deadlineMs: number,
): Promise<DeadLetter> =>
  waitFor(
    () => lab.database("alpha").collection<DeadLetter>(DEAD_LETTERS).findOne({ eventId }),
    { deadlineMs, message: `the dead letter of ${eventId}` },
  );

/**
 * Returns the longest time in seconds from writing an event until the test consumer `alpha` handled it. This shows how
 * much a poison message has delayed the other events.
 */
export async function measureMaxLatency(lab: Lab): Promise<number> {
  const effects = await lab
    .database("alpha")
    .collection<EffectDoc>(EFFECTS)
    .find({ consumer: "alpha" })
    .toArray();
  const rows = await lab
    .database("probe")
    .collection<{ _id: string; timestamp: Date }>("outbox")
    .find()
    .toArray();
  const writeTimes = new Map(
    rows.map(({ _id, timestamp }) => [_id, timestamp.getTime()]),
  );
  const latencies = effects.map(
    ({ eventId, at: handledAt }) =>
      handledAt.getTime() - (writeTimes.get(eventId) ?? handledAt.getTime()),
  );
  return Math.max(0, ...latencies) / 1_000;
}
