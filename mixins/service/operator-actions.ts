/** Defines the actions with which operators inspect a service's outbox, publish its events again, and trace an event. */
import type { Db } from "mongodb";
import Type from "typebox";
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { hideConfidential } from "../dead-letters/confidential.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "../dead-letters/dead-letter.ts";
import { resolveById } from "../dead-letters/resolve.ts";
import { INBOX, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import {
  type OutboxState,
  type Republished,
  RepublishParams,
  type RepublishRequest,
} from "../outbox/action-schemas.ts";
import { failedRowActions } from "../outbox/failed-row-actions.ts";
import { OPEN_FAILURE_FILTER } from "../outbox/failed-rows.ts";
import { RECEIPTS, type Receipt, readPublicationTimes } from "../outbox/receipts.ts";
import { checkInterval, republish } from "../outbox/republish.ts";
import { OUTBOX, type OutboxRow, UNROUTABLE_ROWS } from "../outbox/row.ts";
import { countPendingRows, findOldestPendingTime } from "../outbox/waiting-rows.ts";

/** An outbox row together with the time at which it was published, or null if it still waits. */
export type TracedRow = Omit<OutboxRow, "arrived" | "publishedAt"> & {
  publishedAt: Date | null;
};

/** Everything that one service has stored about an event. */
export interface EventTrace {
  service: string;
  outbox: TracedRow[];
  inbox: InboxEntry | null;
  failures: AttemptsEntry["failures"];
  deadLetter: DeadLetter | null;
  audit: AuditEntry[];
}

export const outboxActions: Actions = {
  ...failedRowActions,
  /**
   * Returns what this service has stored about an event: its outbox rows, inbox entry, failed attempts, dead letter and
   * audit entries.
   */
  traceEvent: checkedAction(Type.Object({ eventId: Type.String() }), traceEvent),
  outboxState: checkedAction(Type.Object({}), readOutboxState),
  republishOutbox: checkedAction(RepublishParams, republishOutbox),
};

async function traceEvent(
  actionCall: ActionCall<{ eventId: string }>,
): Promise<EventTrace> {
  const { self, service, params } = actionCall;
  const { eventId } = params;
  const { backbone } = self.broker;
  const db = backbone.database(service);
  const key = inboxKey(service, eventId);
  const deadLetters = libraryCollection<DeadLetter>(db, DEAD_LETTERS);
  const deadLetterRef = await deadLetters.findOne(
    { consumer: service, $or: [{ eventId }, { replayedAs: eventId }] },
    { projection: { _id: 1 } },
  );
  if (deadLetterRef) await resolveById({ backbone, db, service }, deadLetterRef._id);
  const [outbox, inbox, attempts, deadLetter, audit] = await Promise.all([
    loadTracedRows(db, eventId),
    libraryCollection<InboxEntry>(db, INBOX).findOne({ _id: key }),
    libraryCollection<AttemptsEntry>(db, ATTEMPTS).findOne({ _id: key }),
    deadLetterRef ? deadLetters.findOne({ _id: deadLetterRef._id }) : null,
    deadLetterRef
      ? libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
          .find({ deadLetterId: deadLetterRef._id })
          .sort({ _id: 1 })
          .limit(100)
          .toArray()
      : [],
  ]);
  const hide = <T extends { eventType: string; body: string }>(record: T): T => ({
    ...record,
    body: hideConfidential(
      Buffer.from(record.body),
      record.eventType,
      backbone.registry,
    ).toString(),
  });
  return {
    service,
    outbox: outbox.map(hide),
    inbox,
    failures: attempts?.failures ?? [],
    deadLetter: deadLetter && hide(deadLetter),
    audit,
  };
}

async function loadTracedRows(db: Db, eventId: string): Promise<TracedRow[]> {
  const rows = await libraryCollection<OutboxRow>(db, OUTBOX)
    .find({ $or: [{ _id: eventId }, { eventId, target: { $exists: true } }] })
    .sort({ _id: 1 })
    .limit(100)
    .toArray();
  const times = await readPublicationTimes(
    db,
    rows.map(({ _id }) => _id),
  );
  return rows.map(({ arrived: _, publishedAt = null, ...row }) => ({
    ...row,
    // A row that waits to be sent again is shown as unpublished, even if it was published before.
    publishedAt: row.waits ? null : (times.get(row._id) ?? publishedAt),
  }));
}

async function republishOutbox(
  actionCall: ActionCall<RepublishRequest>,
): Promise<Republished> {
  const { self, service, params, ctx } = actionCall;
  const operatorId = requireOperator(
    ctx,
    "Republishing requires an actor, who is recorded.",
  );
  const { backbone } = self.broker;
  const now = backbone.clock();
  checkInterval(params, now, backbone.settings.retention.inboxDays);
  const result = {
    service,
    ...(await republish(backbone.database(service), params, operatorId, now)),
  };
  const { from, to, eventType = "any event" } = params;
  if (result.republished > 0)
    self.logger.info(
      `${operatorId} sends again ${result.republished} of ${result.found} rows (${eventType}, ${from} to ${to}).`,
    );
  return result;
}

async function readOutboxState({
  self,
  service,
}: ActionCall<unknown>): Promise<OutboxState> {
  const db = self.broker.backbone.database(service);
  const outbox = libraryCollection<OutboxRow>(db, OUTBOX);
  const [pending, unroutable, failed, oldestPendingAt, latestReceipt] = await Promise.all(
    [
      countPendingRows(db),
      outbox.countDocuments(UNROUTABLE_ROWS),
      outbox.countDocuments(OPEN_FAILURE_FILTER),
      findOldestPendingTime(db),
      libraryCollection<Receipt>(db, RECEIPTS).findOne(
        {},
        { sort: { at: -1 }, projection: { at: 1 } },
      ),
    ],
  );
  return {
    service,
    database: db.databaseName,
    pending,
    unroutable,
    failed,
    oldestPendingAt,
    lastPublishedAt: latestReceipt?.at ?? null,
  };
}
