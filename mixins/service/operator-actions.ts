/** Actions with which operators look into the outbox of a service, and follow an event through it. */
import type { Db } from "mongodb";
import Type from "typebox";
import {
  type ActionCall,
  type Actions,
  checkedAction,
  requireOperator,
} from "../contracts/schema/checked-action.ts";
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
import { ownCollection } from "../mongo/own-collection.ts";
import {
  type OutboxState,
  type Republish,
  type Republished,
  RepublishParams,
} from "../outbox/action-schemas.ts";
import { failedRowActions } from "../outbox/failed-row-actions.ts";
import { OPEN } from "../outbox/failed-rows.ts";
import { publicationTimes, RECEIPTS, type Receipt } from "../outbox/receipts.ts";
import { checkInterval, republish } from "../outbox/republish.ts";
import { OUTBOX, type OutboxRow, RETURNED } from "../outbox/row.ts";
import { countWaiting, oldestWaiting } from "../outbox/waiting-rows.ts";

/** An outbox row with the time of its publication. */
export type TracedRow = Omit<OutboxRow, "arrived" | "publishedAt"> & {
  publishedAt: Date | null;
};

/** What one service knows about the history of an event. */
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
  /** Returns what this service knows about an event: committed, published, handled, failed, dead, edited, replayed. */
  traceEvent: checkedAction(Type.Object({ eventId: Type.String() }), traceEvent),
  outboxState: checkedAction(Type.Object({}), outboxState),
  republishOutbox: checkedAction(RepublishParams, republishOf),
};

async function traceEvent(called: ActionCall<{ eventId: string }>): Promise<EventTrace> {
  const { self, service, params } = called;
  const { eventId } = params;
  const { backbone } = self.broker;
  const db = backbone.database(service);
  const key = inboxKey(service, eventId);
  const letters = ownCollection<DeadLetter>(db, DEAD_LETTERS);
  const found = await letters.findOne(
    { consumer: service, $or: [{ eventId }, { replayedAs: eventId }] },
    { projection: { _id: 1 } },
  );
  if (found) await resolveById({ backbone, db, service }, found._id);
  const [outbox, inbox, attempts, deadLetter, audit] = await Promise.all([
    traceRows(db, eventId),
    ownCollection<InboxEntry>(db, INBOX).findOne({ _id: key }),
    ownCollection<AttemptsEntry>(db, ATTEMPTS).findOne({ _id: key }),
    found ? letters.findOne({ _id: found._id }) : null,
    found
      ? ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
          .find({ deadLetterId: found._id })
          .sort({ _id: 1 })
          .limit(100)
          .toArray()
      : [],
  ]);
  return {
    service,
    outbox,
    inbox,
    failures: attempts?.failures ?? [],
    deadLetter,
    audit,
  };
}

async function traceRows(db: Db, eventId: string): Promise<TracedRow[]> {
  const rows = await ownCollection<OutboxRow>(db, OUTBOX)
    .find({ $or: [{ _id: eventId }, { eventId, target: { $exists: true } }] })
    .sort({ _id: 1 })
    .limit(100)
    .toArray();
  const times = await publicationTimes(
    db,
    rows.map(({ _id }) => _id),
  );
  return rows.map(({ arrived: _, publishedAt = null, ...row }) => ({
    ...row,
    // Requested again, it waits as if it had never been published.
    publishedAt: row.waits ? null : (times.get(row._id) ?? publishedAt),
  }));
}

async function republishOf(called: ActionCall<Republish>): Promise<Republished> {
  const { self, service, params, ctx } = called;
  const by = requireOperator(ctx, "Republishing requires an actor, who is recorded.");
  const { backbone } = self.broker;
  const now = backbone.clock();
  checkInterval(params, now, backbone.settings.retention.inboxDays);
  const answer = {
    service,
    ...(await republish(backbone.database(service), params, by, now)),
  };
  const { from, to, eventType = "any event" } = params;
  if (answer.republished > 0)
    self.logger.info(
      `${by} sends again ${answer.republished} of ${answer.found} rows (${eventType}, ${from} to ${to}).`,
    );
  return answer;
}

async function outboxState({ self, service }: ActionCall<unknown>): Promise<OutboxState> {
  const db = self.broker.backbone.database(service);
  const outbox = ownCollection<OutboxRow>(db, OUTBOX);
  const [pending, unroutable, failed, oldestPendingAt, last] = await Promise.all([
    countWaiting(db),
    outbox.countDocuments(RETURNED),
    outbox.countDocuments(OPEN),
    oldestWaiting(db),
    ownCollection<Receipt>(db, RECEIPTS).findOne(
      {},
      { sort: { at: -1 }, projection: { at: 1 } },
    ),
  ]);
  return {
    service,
    database: db.databaseName,
    pending,
    unroutable,
    failed,
    oldestPendingAt,
    lastPublishedAt: last?.at ?? null,
  };
}
