/**
 * Creates users and residents by publishing events only. This is for buildings that are too large to fill through the
 * API.
 */
import type { ServiceBroker } from "moleculer";
import { newId } from "#backbone/basics";
import { settled } from "#backbone/testing";
import type { OwnEvent, PayloadOf } from "#shared/contract";

export interface FakeUser {
  id: string;
  email: string;
}

/** Publishes one event for each payload in the name of `service`, all in one transaction. */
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

/**
 * Creates users by publishing `user.updated` events. The consumers of these events then know the users, but the users
 * have no account and can't log in.
 */
export async function publishNewUsers(
  broker: ServiceBroker,
  count: number,
  extraFields: object = {},
): Promise<FakeUser[]> {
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
        ...extraFields,
      },
      version: 2,
    })),
  );
  return people;
}

/**
 * How long to wait for the move-ins. It is long because every consumer gets hundreds of events, possibly on slow cores.
 */
const MOVE_IN_DEADLINE_MS = 120_000;

/** Makes all the people residents of one unit, and waits until the broker's services have handled the events. */
export async function publishMoveIns(
  broker: ServiceBroker,
  people: readonly FakeUser[],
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
  await settled(broker, { deadlineMs: MOVE_IN_DEADLINE_MS });
}
