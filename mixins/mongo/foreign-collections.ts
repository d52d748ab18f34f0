/** Refuses to start if the application already has a collection of its own under a name that the backbone needs. */
import type { Db, Document, Filter } from "mongodb";
import { SetupError } from "../util/errors/setup-error.ts";
import { ownCollection, ownName } from "./own-collection.ts";

/** By the name of a collection: matches the documents that are not the backbone's. */
export type ForeignFilters = Readonly<Record<string, Filter<Document>>>;

export const lacking = (field: string): Filter<Document> => ({
  [field]: { $exists: false },
});

/** The expiry of an application's index would delete our documents, and a unique one would refuse them. */
async function isForeign(
  db: Db,
  name: string,
  filter: Filter<Document>,
): Promise<boolean> {
  const collection = ownCollection(db, name);
  if (await collection.findOne(filter, { projection: { _id: 1 } })) return true;
  return (await collection.indexes()).some(
    ({ unique, expireAfterSeconds, partialFilterExpression }) =>
      !partialFilterExpression && (unique || expireAfterSeconds !== undefined),
  );
}

/**
 * @param isInUse whether the backbone has worked with these collections before; they stay its own then
 * @throws SetupError
 */
export async function refuseForeignCollections(
  db: Db,
  filters: ForeignFilters,
  isInUse: (exists: (name: string) => boolean) => boolean | Promise<boolean>,
): Promise<void> {
  const present = await db.listCollections({}, { nameOnly: true }).toArray();
  const exists = (name: string): boolean =>
    present.some((one) => one.name === ownName(db, name));
  const suspects = Object.entries(filters).filter(([name]) => exists(name));
  if (suspects.length === 0 || (await isInUse(exists))) return;
  const taken: string[] = [];
  for (const [name, filter] of suspects)
    if (await isForeign(db, name, filter)) taken.push(ownName(db, name));
  if (taken.length > 0)
    throw new SetupError(
      `The database ${db.databaseName} has collections of its own whose names the backbone needs: ${taken.join(", ")}`,
      'give backbone() a collectionPrefix, such as "backbone_", on all nodes',
    );
}
