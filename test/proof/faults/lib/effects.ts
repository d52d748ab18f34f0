/**
 * Reads the effects of each consumer, which are the documents that its handlers have stored, so that the checker can
 * count them.
 */
import type { Db } from "mongodb";
import { ECHO_EVENT, PROBE_EVENT } from "../probe/contracts.ts";
import { EFFECTS, type EffectDoc } from "../probe/documents.ts";
import type { EffectFacts, RowFacts } from "./checker.ts";

export interface Effects {
  effects: EffectFacts[];
  /** Returns whether handling an event of this type must add an entry to `effects`. */
  hasEffect: (eventType: string) => boolean;
}

const createEffect = (
  eventId: string,
  part = "",
  buildingId: unknown = null,
): EffectFacts => ({
  eventId,
  part,
  buildingId: typeof buildingId === "string" ? buildingId : null,
});

const isTicketCreated = (eventType: string): boolean => eventType === "ticket.created";

type EffectReader = (db: Db, rows: readonly RowFacts[]) => Promise<Effects>;

const createProbeReader =
  (consumer: string): EffectReader =>
  async (db) => {
    const docs = await db.collection<EffectDoc>(EFFECTS).find({ consumer }).toArray();
    return {
      effects: docs.map(({ eventId }) => createEffect(eventId)),
      hasEffect: (eventType) => eventType === PROBE_EVENT || eventType === ECHO_EVENT,
    };
  };

const readers: Readonly<Record<string, EffectReader>> = {
  /** The test consumer `alpha` stores a document and publishes an echo event for each event. Both count as effects. */
  alpha: async (db, rows) => {
    const { effects, hasEffect } = await createProbeReader("alpha")(db, rows);
    const echoes = rows.filter(({ eventType }) => eventType === ECHO_EVENT);
    return {
      effects: [
        ...effects,
        ...echoes.map(({ causationId }) => createEffect(causationId ?? "", "echo")),
      ],
      hasEffect,
    };
  },
  beta: createProbeReader("beta"),
  /** Each notification is an effect. An event may cause one notification per user and channel. */
  notifications: async (db) => {
    const docs = await db.collection("notifications").find({}).toArray();
    return {
      effects: docs.map(({ causeEventId, userId, channel }) =>
        createEffect(causeEventId, `${userId}/${channel}`),
      ),
      hasEffect: isTicketCreated,
    };
  },
  /** A ticket's search document counts as the effect of its `ticket.created` event. */
  search: async (db, rows) => {
    const index = await db.collection("index").findOne({});
    const docs = await db
      .collection(`documents_${index?.live ?? 1}`)
      .find({ type: "ticket" })
      .toArray();
    const findCreationEventId = indexTicketCreations(rows);
    return {
      effects: docs.map(({ refId, buildingId }) =>
        createEffect(findCreationEventId(refId), "", buildingId),
      ),
      hasEffect: isTicketCreated,
    };
  },
  /** The AI results count as effects of `ticket.created`. There may be one per task and revision of the ticket's text. */
  ai: async (db, rows) => {
    const docs = await db
      .collection("results")
      .find({ "subject.type": "ticket" })
      .toArray();
    const findCreationEventId = indexTicketCreations(rows);
    return {
      effects: docs.map(({ subject, revision, task, buildingId }) =>
        createEffect(findCreationEventId(subject.id), `${revision}/${task}`, buildingId),
      ),
      hasEffect: isTicketCreated,
    };
  },
  /**
   * Analytics logs every event, and counts events by day, building and type. Each increment of a counter is an effect,
   * so each logged event must be counted exactly once.
   */
  analytics: async (db) => {
    const fields = { eventType: 1, buildingId: 1, timestamp: 1 };
    const [log, counts] = await Promise.all([
      db
        .collection<LoggedEvent>("events")
        .find({})
        .project<LoggedEvent>(fields)
        .toArray(),
      db.collection<{ _id: string; count: number }>("daily_counts").find({}).toArray(),
    ]);
    const eventsByCounter = Map.groupBy(
      log,
      ({ eventType, buildingId, timestamp }) =>
        `${timestamp.toISOString().slice(0, 10)}|${buildingId ?? ""}|${eventType}`,
    );
    return {
      effects: counts.flatMap(({ _id, count }) =>
        toCountedEffects(eventsByCounter.get(_id) ?? [], count, _id),
      ),
      hasEffect: () => true,
    };
  },
};

interface LoggedEvent {
  _id: string;
  eventType: string;
  buildingId: string | null;
  timestamp: Date;
}

/**
 * Turns a counter's value into one effect per counted event. If the value is too high, the last event is repeated, so
 * that the checker reports a duplicate. For example, events A and B with a count of 3 give A, B, B.
 */
export const toCountedEffects = (
  events: readonly Pick<LoggedEvent, "_id">[],
  count: number,
  counterId: string,
): EffectFacts[] =>
  Array.from({ length: count }, (_, index) =>
    createEffect((events[index] ?? events.at(-1))?._id ?? counterId),
  );

/**
 * Returns a function that finds the id of a ticket's `ticket.created` event. If there is no such event, that function
 * returns the ticket's id, which the checker then reports as an effect without an event.
 */
function indexTicketCreations(rows: readonly RowFacts[]): (ticketId: string) => string {
  const creationRows = rows.filter(({ eventType }) => isTicketCreated(eventType));
  const eventIdsByTicket = new Map(
    creationRows.map(({ aggregateId, eventId }) => [aggregateId, eventId]),
  );
  return (ticketId) => eventIdsByTicket.get(ticketId) ?? ticketId;
}

/** Reads a consumer's effects. Returns none for a consumer that is not in `readers`, so only its inbox is checked. */
export const readEffects = (
  consumer: string,
  db: Db,
  rows: readonly RowFacts[],
): Promise<Effects> =>
  (readers[consumer] ?? (async () => ({ effects: [], hasEffect: () => false })))(
    db,
    rows,
  );
