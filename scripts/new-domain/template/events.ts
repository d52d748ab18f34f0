/** Publishes the events about things. Each event is stored in the same transaction as the change that it reports. */
import type { Tx } from "#backbone";
import type { ThingDoc } from "./model.ts";

const head = ({ _id: thingId, buildingId, version }: ThingDoc) => ({
  thingId,
  buildingId,
  version,
});
const aggregate = ({ _id, version }: ThingDoc) => ({
  aggregateId: _id,
  aggregateVersion: version,
});

export function publishCreated(tx: Tx<"things">, thing: ThingDoc, ownerId: string): void {
  tx.publish(
    "thing.created",
    { ...head(thing), ownerId, title: thing.title },
    aggregate(thing),
  );
}

export function publishStep(
  tx: Tx<"things">,
  before: ThingDoc,
  after: ThingDoc,
  actorId: string,
): void {
  tx.publish(
    "thing.status_changed",
    { ...head(after), from: before.status, to: after.status, actorId },
    aggregate(after),
  );
}
