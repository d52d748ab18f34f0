/**
 * Publishes events again, after the broker has lost its data or a service was restored from a backup. Their receipts are
 * taken back, and the relay's sweep sends them. Consumers recognise what they have handled by their inbox.
 */
import type { Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { type AppError, InvalidInputError } from "../util/errors/errors.ts";
import { DAY_MS } from "../util/time/clock.ts";
import { MAX_COUNT, type Republish, type Republished } from "./action-schemas.ts";
import { RECEIPTS, type Receipt } from "./receipts.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/** About the maximum number of rows of one service per call, to keep it short. Callers repeat it. */
const AT_ONCE = 10_000;
/**
 * Tolerates a caller's clock that is ahead. Events republished within that time may be sent twice, which is harmless.
 */
const CLOCKS_DIFFER_MS = 10_000;

/** @throws InvalidInputError */
export function checkInterval(
  { from, to }: Republish,
  now: Date,
  inboxRetentionDays: number,
): void {
  const [begin, end] = [new Date(from), new Date(to)];
  if (begin >= end) throw refused("/from", "from must be before to.");
  if (end.getTime() > now.getTime() + CLOCKS_DIFFER_MS)
    throw refused(
      "/to",
      "to must not be in the future, because events sent again would be found again.",
    );
  if (now.getTime() - begin.getTime() > inboxRetentionDays * DAY_MS) {
    const reach = `the inboxes cover ${inboxRetentionDays} days (INBOX_RETENTION_DAYS)`;
    throw refused(
      "/from",
      `from is too long ago: ${reach}, and older events would take effect a second time.`,
    );
  }
}

const refused = (path: string, message: string): AppError =>
  new InvalidInputError(message, { errors: [{ path, message }] });

/** Oldest first, events and replays alike. @param by the operator, recorded in the row */
export async function republish(
  db: Db,
  { from, to, eventType, dryRun = false }: Republish,
  by: string,
  now: Date,
): Promise<Omit<Republished, "service">> {
  const outbox = ownCollection<OutboxRow>(db, OUTBOX);
  const receipts = ownCollection<Receipt>(db, RECEIPTS);
  const period = { at: { $gte: new Date(from), $lt: new Date(to) } };
  let found = 0;
  let republished = 0;
  for await (const { _id, rows } of receipts.find(period).sort({ at: 1 })) {
    const ids =
      eventType === undefined
        ? rows
        : await outbox.distinct("_id", { _id: { $in: rows }, eventType });
    found += ids.length;
    if (found >= MAX_COUNT) break;
    if (dryRun || republished >= AT_ONCE || ids.length === 0) continue;
    const request = { $set: { waits: now, republish: { at: now, by } } };
    const { modifiedCount } = await outbox.updateMany({ _id: { $in: ids } }, request);
    // The rows leave the receipt last. Otherwise a crash could leave rows with neither receipt nor `waits`, which the sweep may
    // overlook.
    await receipts.updateOne({ _id }, { $pull: { rows: { $in: ids } } });
    republished += modifiedCount;
  }
  return { found: Math.min(found, MAX_COUNT), republished };
}
