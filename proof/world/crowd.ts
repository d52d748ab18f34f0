/** Creates users and residents through events alone, for buildings too large to populate through the API. */
import type { ServiceBroker } from "moleculer";
import { newId } from "#backbone/basics";
import { settled } from "#backbone/testing";
import type { OwnEvent, PayloadOf } from "#shared/contract";

export interface Neighbour {
  id: string;
  email: string;
}

/** Publishes events of a service, in one transaction. */
export const publishEvents = <O extends string, K extends OwnEvent<O>>(
  broker: ServiceBroker,
  service: O,
  eventType: K,
  payloads: readonly PayloadOf<K>[],
): Promise<string[]> =>
  broker.backbone
    .store<O>(service, { actorId: `system:${service}` })
    .inTransaction(async (tx) =>
      payloads.map((payload) => tx.publish(eventType, payload)),
    );

/** Creates users who have no account but are known to all consumers of iam's events. */
export async function neighbours(
  broker: ServiceBroker,
  count: number,
  more: object = {},
): Promise<Neighbour[]> {
  const people = Array.from({ length: count }, () => {
    const id = newId();
    return { id, email: `n-${id}@example.com` };
  });
  await publishEvents(
    broker,
    "iam",
    "user.updated",
    people.map(({ id, email }) => ({
      userId: id,
      changed: {
        email,
        displayName: "Neighbour",
        locale: "en",
        timeZone: "UTC",
        ...more,
      },
      version: 2,
    })),
  );
  return people;
}

/** For hundreds of events to every consumer, on slow cores. */
const MOVING_MS = 120_000;

/** Moves everybody into one unit of the building, and waits until the broker's services know. */
export async function moveAllIn(
  broker: ServiceBroker,
  people: readonly Neighbour[],
  buildingId: string,
  unitId = newId(),
): Promise<void> {
  await publishEvents(
    broker,
    "residency",
    "resident.verified",
    people.map(({ id: userId }) => ({
      residencyId: newId(),
      userId,
      unitId,
      buildingId,
      relation: "tenant" as const,
      method: "code" as const,
      actorId: userId,
      version: 2,
    })),
  );
  await settled(broker, { deadlineMs: MOVING_MS });
}
