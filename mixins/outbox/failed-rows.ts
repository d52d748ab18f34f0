/**
 * Lets operators handle outbox rows that can't be published. They can list these rows, send them again after fixing the
 * cause, or discard them with a reason. Each decision is stored in one transaction with its audit entry.
 */
import type { Db, Filter, MongoClient } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import { NotFoundError } from "../base/util/errors/errors.ts";
import { newId } from "../base/util/values/ids.ts";
import type { FailedRow, ListFailedRequest } from "./action-schemas.ts";
import { OutboxRowStateError } from "./errors.ts";
import { OUTBOX, type OutboxRow } from "./row.ts";

/** The collection that logs which operator has retried or discarded which failed row. Entries are only ever added. */
export const OUTBOX_AUDIT = "outbox_audit";
const DEFAULT_LIMIT = 50;

export interface OutboxAuditEntry {
  _id: string;
  rowId: string;
  eventType: string;
  step: "retried" | "discarded";
  at: Date;
  actorId: string;
  /** The reason why the row could not be published. */
  failure: string;
  /** The operator's reason for discarding the row. It is null for a retry. */
  reason: string | null;
}

export interface RowDecision {
  id: string;
  step: OutboxAuditEntry["step"];
  reason: string | null;
  actorId: string;
  now: Date;
}

/** Matches the failed rows that an operator has neither retried nor discarded yet. */
export const OPEN_FAILURE_FILTER: Filter<OutboxRow> = {
  failed: { $exists: true },
  discarded: { $exists: false },
};
const DISCARDED_FILTER: Filter<OutboxRow> = {
  failed: { $exists: true },
  discarded: { $exists: true },
};

/** Returns a service's failed outbox rows, oldest first. */
export async function listFailedRows(
  db: Db,
  service: string,
  { state, limit }: ListFailedRequest,
): Promise<FailedRow[]> {
  const filter = state === "discarded" ? DISCARDED_FILTER : OPEN_FAILURE_FILTER;
  const rows = await libraryCollection<OutboxRow>(db, OUTBOX)
    .find(filter, { projection: { body: 0 } })
    .sort({ _id: 1 })
    .limit(limit ?? DEFAULT_LIMIT)
    .toArray();
  return rows.map((row) => toFailedRow(service, row));
}

/**
 * Retries or discards a failed row, and writes the audit entry.
 * @throws NotFoundError if the row does not exist
 * @throws OutboxRowStateError if the row's state does not allow the decision
 */
export async function applyDecision(
  client: MongoClient,
  db: Db,
  service: string,
  decision: RowDecision,
): Promise<FailedRow> {
  return withTransaction(client, async (session) => {
    const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
    const rowBefore = await outbox.findOne(
      { _id: decision.id },
      { session, projection: { body: 0 } },
    );
    if (!rowBefore)
      throw new NotFoundError(`The row ${decision.id} in the outbox of ${service}`);
    checkDecision(rowBefore, decision.step);
    const at = decision.now;
    const by = decision.actorId;
    const change =
      decision.step === "retried"
        ? {
            $unset: { failed: "" as const, discarded: "" as const },
            $set: { waits: at, republish: { at, by } },
          }
        : { $set: { discarded: { at, by, reason: decision.reason ?? "" } } };
    const updateOptions = {
      session,
      projection: { body: 0 },
      returnDocument: "after",
    } as const;
    const rowAfter = await outbox.findOneAndUpdate(
      { _id: decision.id },
      change,
      updateOptions,
    );
    const entry: OutboxAuditEntry = {
      _id: newId(),
      rowId: decision.id,
      eventType: rowBefore.eventType,
      step: decision.step,
      at,
      actorId: by,
      failure: rowBefore.failed?.reason ?? "",
      reason: decision.reason,
    };
    await libraryCollection<OutboxAuditEntry>(db, OUTBOX_AUDIT).insertOne(entry, {
      session,
    });
    return toFailedRow(service, rowAfter ?? rowBefore);
  });
}

/**
 * Checks that a row may be retried or discarded. A discarded row can still be retried.
 * @throws OutboxRowStateError if the row has not failed, or would be discarded twice
 */
export function checkDecision(
  row: Pick<OutboxRow, "failed" | "discarded">,
  step: RowDecision["step"],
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

const toFailedRow = (service: string, row: Omit<OutboxRow, "body">): FailedRow => ({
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
