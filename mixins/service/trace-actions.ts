/** Defines the actions that tell operators what a service has stored about an event, or about the events of a request. */
import Type from "typebox";
import type { Backbone } from "../backbone.ts";
import {
  type ActionCall,
  type Actions,
  checkedAction,
} from "../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { matchesAny } from "../consumer/handler.ts";
import { hideConfidential } from "../dead-letters/confidential.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "../dead-letters/dead-letter.ts";
import { resolveByIds } from "../dead-letters/resolve.ts";
import { INBOX, type InboxEntry, inboxKey } from "../idempotency/inbox.ts";
import { MAX_REQUEST_EVENTS, TraceRequestParams } from "../outbox/action-schemas.ts";
import {
  findEventRows,
  findRequestRows,
  type RequestRows,
  type TracedRow,
} from "../outbox/find-rows.ts";

/** What one service has stored about its handling of an event. */
export interface Outcome {
  inbox: Pick<InboxEntry, "result"> | null;
  failures: readonly { code: string }[];
  deadLetter: Pick<DeadLetter, "status" | "code" | "replayedAs" | "compensatedAt"> | null;
}

/** For each event type, the services that subscribe to it, including those that are down. */
export type Subscribers = Record<string, string[]>;

/** Everything that one service has stored about an event. */
export interface EventTrace extends Outcome {
  service: string;
  outbox: TracedRow[];
  inbox: InboxEntry | null;
  failures: AttemptsEntry["failures"];
  deadLetter: DeadLetter | null;
  audit: AuditEntry[];
  /** It is missing in the response of a node of release 2.0.0. */
  subscribers?: Subscribers;
}

export interface RequestTrace extends RequestRows {
  subscribers: Subscribers;
}

const EventIds = Type.Array(Type.String(), { maxItems: MAX_REQUEST_EVENTS });

export const traceActions: Actions = {
  traceEvent: checkedAction(Type.Object({ eventId: Type.String() }), traceEvent),
  traceRequest: checkedAction(TraceRequestParams, async ({ self, service, params }) => {
    const { backbone } = self.broker;
    const result = await findRequestRows(backbone.database(service), params);
    return { ...result, subscribers: await findSubscribers(backbone, result.rows) };
  }),
  traceOutcomes: checkedAction(Type.Object({ eventIds: EventIds }), traceOutcomes),
};

async function findSubscribers(
  { record }: Backbone,
  events: readonly ({ eventType: string } | null)[],
): Promise<Subscribers> {
  const types = new Set(events.flatMap((event) => event?.eventType ?? []));
  if (types.size > 0) await record.refreshIfStale();
  const { subscribers } = record;
  return Object.fromEntries(
    [...types].map((type) => [
      type,
      subscribers.flatMap(({ service, consumes }) =>
        matchesAny(consumes, type) ? service : [],
      ),
    ]),
  );
}

/** Returns a filter for the service's dead letters of these events, after closing those whose replay has succeeded. */
async function selectDeadLetters(
  backbone: Backbone,
  service: string,
  eventIds: string[],
) {
  const db = backbone.database(service);
  const ids = await libraryCollection<DeadLetter>(db, DEAD_LETTERS).distinct("_id", {
    consumer: service,
    $or: [{ eventId: { $in: eventIds } }, { replayedAs: { $in: eventIds } }],
  });
  if (ids.length > 0) await resolveByIds({ backbone, db, service }, ids);
  return { $in: ids };
}

async function traceEvent({
  self,
  service,
  params: { eventId },
}: ActionCall<{ eventId: string }>): Promise<EventTrace> {
  const { backbone } = self.broker;
  const db = backbone.database(service);
  const key = inboxKey(service, eventId);
  const deadLetterId = await selectDeadLetters(backbone, service, [eventId]);
  const [outbox, inbox, attempts, deadLetter, audit] = await Promise.all([
    findEventRows(db, eventId),
    libraryCollection<InboxEntry>(db, INBOX).findOne({ _id: key }),
    libraryCollection<AttemptsEntry>(db, ATTEMPTS).findOne({ _id: key }),
    libraryCollection<DeadLetter>(db, DEAD_LETTERS).findOne({ _id: deadLetterId }),
    libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
      .find({ deadLetterId }, { sort: { _id: 1 }, limit: 100 })
      .toArray(),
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
    subscribers: await findSubscribers(backbone, [...outbox, inbox, deadLetter]),
  };
}

/** Returns one outcome for each event id, in the same order. The outcomes have no payloads and no error messages. */
async function traceOutcomes({
  self,
  service,
  params: { eventIds },
}: ActionCall<{ eventIds: string[] }>): Promise<Outcome[]> {
  const { backbone } = self.broker;
  const db = backbone.database(service);
  const keys = { _id: { $in: eventIds.map((eventId) => inboxKey(service, eventId)) } };
  const [inbox, attempts, deadLetters] = await Promise.all([
    libraryCollection<InboxEntry>(db, INBOX)
      .find(keys, { projection: { eventId: 1, result: 1 } })
      .toArray(),
    libraryCollection<AttemptsEntry>(db, ATTEMPTS)
      .find(keys, { projection: { eventId: 1, "failures.code": 1 } })
      .toArray(),
    libraryCollection<DeadLetter>(db, DEAD_LETTERS)
      .find(
        { _id: await selectDeadLetters(backbone, service, eventIds) },
        {
          projection: { eventId: 1, status: 1, code: 1, replayedAs: 1, compensatedAt: 1 },
        },
      )
      .toArray(),
  ]);
  return eventIds.map((id) => ({
    inbox: inbox.find(({ eventId }) => eventId === id) ?? null,
    failures: attempts.find(({ eventId }) => eventId === id)?.failures ?? [],
    deadLetter: deadLetters.find(({ eventId }) => eventId === id) ?? null,
  }));
}
