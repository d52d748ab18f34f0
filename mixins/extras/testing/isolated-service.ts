/** Lets a test inspect one isolated service, and run its handlers. */
import type { Service } from "moleculer";
import type { Db } from "mongodb";
import type { Backbone } from "../../backbone.ts";
import type { Envelope } from "../../base/amqp/envelope.ts";
import type { Untyped } from "../../base/contracts/contract.ts";
import { normalizeServiceName } from "../../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../../base/mongo/library-collection.ts";
import { loadContent } from "../../dead-letters/body.ts";
import { DEAD_LETTERS, type DeadLetter } from "../../dead-letters/dead-letter.ts";
import { parseEnvelopeFields } from "../../dead-letters/incoming.ts";
import { toItemView } from "../../dead-letters/views.ts";
import { OUTBOX, type OutboxRow } from "../../outbox/row.ts";
import {
  buildEvent,
  type DeliverOptions,
  type DeliveryResult,
  runHandler,
} from "./deliver.ts";

export interface IsolatedService {
  /** The service's database, which is new and empty. */
  readonly db: Db;
  /**
   * Runs the service's handler for an event once, without retries. To test a duplicate, deliver the same `eventId`
   * twice.
   * @throws the handler's error, or an error if the service does not consume this event type or the event is invalid
   */
  deliver(
    eventType: string,
    payload: object,
    options?: DeliverOptions,
  ): Promise<DeliveryResult>;
  /** Returns the events that the service has published, oldest first. A delayed event appears only once it is due. */
  published(): Promise<Envelope<Untyped>[]>;
}

/** A dead letter as operators see it in a list, with its event's payload. */
export type OpenDeadLetter = ReturnType<typeof toItemView> & { payload: Untyped };

export function openService(instance: Service): IsolatedService {
  const { backbone } = instance.broker;
  const service = normalizeServiceName(instance);
  return {
    db: backbone.database(service),
    deliver: async (...event) =>
      runHandler(instance, buildEvent(backbone, [service], ...event)),
    published: () => readPublished(backbone, [service]),
  };
}

export async function readPublished(
  { database }: Backbone,
  services: readonly string[],
): Promise<Envelope<Untyped>[]> {
  // A row with a `target` is the replay of a dead letter, which another service may have published.
  const rows = await Promise.all(
    services.map((service) =>
      libraryCollection<OutboxRow>(database(service), OUTBOX)
        .find({ target: { $exists: false } }, { sort: { arrived: 1, _id: 1 } })
        .toArray(),
    ),
  );
  return rows
    .flat()
    .sort((a, b) => a.arrived.compare(b.arrived))
    .map(({ body }) => JSON.parse(body) as Envelope<Untyped>);
}

export async function readDeadLetters(
  { database, registry }: Backbone,
  services: readonly string[],
): Promise<OpenDeadLetter[]> {
  const deadLetters: OpenDeadLetter[] = [];
  for (const db of services.map(database)) {
    const cursor = libraryCollection<DeadLetter>(db, DEAD_LETTERS).find(
      { status: "open" },
      { sort: { deadAt: 1, _id: 1 } },
    );
    for await (const deadLetter of cursor) {
      const { payload } = parseEnvelopeFields(await loadContent(db, deadLetter));
      deadLetters.push({
        ...toItemView(deadLetter, registry),
        payload: payload as Untyped,
      });
    }
  }
  return deadLetters;
}
