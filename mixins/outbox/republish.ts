/**
 * Publishes events again, after RabbitMQ has lost its data or a service was restored from a backup. The rows are
 * removed from their receipts (the records of their publication), so the relay's periodic sweep sends them again.
 * Consumers use their inbox to ignore the events that they have already handled.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { type AppError, InvalidInputError } from "../base/util/errors/errors.ts";
import { DAY_MS } from "../base/util/time/clock.ts";
import { MAX_COUNT, type Republished, type RepublishRequest } from "./action-schemas.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/**
 * One call marks about this many rows at most, so that it stays short. Callers repeat the call for the remaining rows.
 */
const MAX_ROWS_PER_CALL = 10_000;
/**
 * The end of the period may be this far in the future, because the caller's clock may be ahead. Events that are
 * republished within that time may be sent twice, which is harmless.
 */
const CLOCK_SKEW_MS = 10_000;

/**
 * Validates the period whose events are to be published again. Consumers remember the ids of handled events for only
 * `inboxRetentionDays`, so they would handle older events a second time.
 * @throws InvalidInputError if the period is empty, ends in the future, or begins more than that many days ago
 */
export function checkInterval(
  { from, to }: RepublishRequest,
  now: Date,
  inboxRetentionDays: number,
): void {
  const [begin, end] = [new Date(from), new Date(to)];
  if (begin >= end) throw createInputError("/from", "from must be before to.");
  if (end.getTime() > now.getTime() + CLOCK_SKEW_MS)
    throw createInputError(
      "/to",
      "to must not be in the future, because events sent again would be found again.",
    );
  if (now.getTime() - begin.getTime() > inboxRetentionDays * DAY_MS) {
    const retentionNote = `the inboxes cover ${inboxRetentionDays} days (INBOX_RETENTION_DAYS)`;
    throw createInputError(
      "/from",
      `from is too long ago: ${retentionNote}, and older events would take effect a second time.`,
    );
  }
}

const createInputError = (path: string, message: string): AppError =>
  new InvalidInputError(message, { errors: [{ path, message }] });

/**
 * Marks the outbox rows that were published in the period to be sent again, oldest first. This includes replays of dead
 * letters.
 * @param operatorId the operator's id, which is recorded in each row
 */
export async function republish(
  db: Db,
  { from, to, eventType, dryRun = false }: RepublishRequest,
  operatorId: string,
  now: Date,
): Promise<Omit<Republished, "service">> {
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
  const receipts = libraryCollection<Receipt>(db, RECEIPTS);
  const periodFilter = { at: { $gte: new Date(from), $lt: new Date(to) } };
  let foundCount = 0;
  let republishedCount = 0;
  for await (const { _id, rows } of receipts.find(periodFilter).sort({ at: 1 })) {
    const ids =
      eventType === undefined
        ? rows
        : await outbox.distinct("_id", { _id: { $in: rows }, eventType });
    foundCount += ids.length;
    if (foundCount >= MAX_COUNT) break;
    if (dryRun || republishedCount >= MAX_ROWS_PER_CALL || ids.length === 0) continue;
    const update = { $set: { waits: now, republish: { at: now, by: operatorId } } };
    const { modifiedCount } = await outbox.updateMany({ _id: { $in: ids } }, update);
    // The rows are first marked as waiting to be sent (`waits`), and only then removed from the receipt, the record of
    // their publication. In the other order, a crash could leave rows with neither a mark nor a receipt, which the
    // relay might never send.
    await receipts.updateOne({ _id }, { $pull: { rows: { $in: ids } } });
    republishedCount += modifiedCount;
  }
  return { found: Math.min(foundCount, MAX_COUNT), republished: republishedCount };
}
