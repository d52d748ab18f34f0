/**
 * Rows that can't be published (`failed`). Operators can list them, send them again after fixing the cause, or discard
 * them with a reason. Each step and its audit entry share a transaction.
 */
import type { Db, Filter, MongoClient } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { NotFoundError } from "../util/errors/errors.ts";
import { newId } from "../util/values/ids.ts";
import type { FailedRow, ListFailed } from "./action-schemas.ts";
import { OutboxRowStateError } from "./errors.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/** Append-only record of who did what to which failed row. */
export const OUTBOX_AUDIT = "outbox_audit";
const DEFAULT_LIMIT = 50;

export interface OutboxAuditEntry {
  _id: string;
  rowId: string;
  eventType: string;
  step: "retried" | "discarded";
  at: Date;
  actorId: string;
  /** Why the row had failed. */
  failure: string;
  /** Set for discards. */
  reason: string | null;
}

export interface RowStep {
  id: string;
  step: OutboxAuditEntry["step"];
  reason: string | null;
  actorId: string;
  now: Date;
}

/** Rows that need a decision. */
export const OPEN: Filter<OutboxRow> = {
  failed: { $exists: true },
  discarded: { $exists: false },
};
const DISCARDED: Filter<OutboxRow> = {
  failed: { $exists: true },
  discarded: { $exists: true },
};

/** Oldest first. */
export async function listFailed(
  db: Db,
  service: string,
  { state, limit }: ListFailed,
): Promise<FailedRow[]> {
  const filter = state === "discarded" ? DISCARDED : OPEN;
  const rows = await ownCollection<OutboxRow>(db, OUTBOX)
    .find(filter, { projection: { body: 0 } })
    .sort({ _id: 1 })
    .limit(limit ?? DEFAULT_LIMIT)
    .toArray();
  return rows.map((row) => view(service, row));
}

/** @throws NotFoundError, OutboxRowStateError */
export async function takeStep(
  client: MongoClient,
  db: Db,
  service: string,
  taken: RowStep,
): Promise<FailedRow> {
  return withTransaction(client, async (session) => {
    const outbox = ownCollection<OutboxRow>(db, OUTBOX);
    const before = await outbox.findOne(
      { _id: taken.id },
      { session, projection: { body: 0 } },
    );
    if (!before)
      throw new NotFoundError(`The row ${taken.id} in the outbox of ${service}`);
    checkStep(before, taken.step);
    const at = taken.now;
    const by = taken.actorId;
    const change =
      taken.step === "retried"
        ? {
            $unset: { failed: "" as const, discarded: "" as const },
            $set: { waits: at, republish: { at, by } },
          }
        : { $set: { discarded: { at, by, reason: taken.reason ?? "" } } };
    const asIs = { session, projection: { body: 0 }, returnDocument: "after" } as const;
    const after = await outbox.findOneAndUpdate({ _id: taken.id }, change, asIs);
    const entry: OutboxAuditEntry = {
      _id: newId(),
      rowId: taken.id,
      eventType: before.eventType,
      step: taken.step,
      at,
      actorId: by,
      failure: before.failed?.reason ?? "",
      reason: taken.reason,
    };
    await ownCollection<OutboxAuditEntry>(db, OUTBOX_AUDIT).insertOne(entry, { session });
    return view(service, after ?? before);
  });
}

/** Discarded rows can still be sent again. @throws OutboxRowStateError */
export function checkStep(
  row: Pick<OutboxRow, "failed" | "discarded">,
  step: RowStep["step"],
): void {
  if (!row.failed)
    throw new OutboxRowStateError(
      "It has not failed. The relay has published it, or will do so.",
    );
  if (step === "discarded" && row.discarded)
    throw new OutboxRowStateError(
      "It has already been discarded. You can still send it again (retry).",
    );
}

const view = (service: string, row: Omit<OutboxRow, "body">): FailedRow => ({
  service,
  id: row._id,
  eventId: row.eventId,
  eventType: row.eventType,
  timestamp: row.timestamp.toISOString(),
  queue: row.target?.queue ?? null,
  failedAt: row.failed?.at.toISOString() ?? null,
  failure: row.failed?.reason ?? null,
  discarded: row.discarded
    ? { ...row.discarded, at: row.discarded.at.toISOString() }
    : null,
});
