/** The services that have an outbox. Each announces itself, because the active relay may run on a node without it. */

import type { Collection } from "mongodb";
import type { Backbone } from "../backbone.ts";
import { isDuplicateKey } from "../errors/failure.ts";
import { ownCollection } from "../mongo/own-collection.ts";

/** `_id`: the name of a service. */
const announced = (backbone: Backbone): Collection<{ _id: string }> =>
  ownCollection(backbone.database("relay"), "services");

export async function announce(backbone: Backbone, service: string): Promise<void> {
  if (await announced(backbone).findOne({ _id: service })) return;
  await announced(backbone)
    .insertOne({ _id: service })
    .catch((error: unknown) => {
      if (!isDuplicateKey(error)) throw error;
    });
}

/** Those of this node, and those that have ever started on another. */
export async function allServices(backbone: Backbone): Promise<string[]> {
  const stored = await announced(backbone).find().toArray();
  const services = [
    ...backbone.services().map(({ service }) => service),
    ...stored.map(({ _id }) => _id),
  ];
  return [...new Set(services)];
}

/** The names of their databases. */
export async function allOutboxes(backbone: Backbone): Promise<string[]> {
  return [
    ...new Set(
      (await allServices(backbone)).map(
        (service) => backbone.database(service).databaseName,
      ),
    ),
  ];
}
