/** Fails the start if the application already has a collection with a name that the library needs, such as `inbox`. */
import type { Db, Document, Filter } from "mongodb";
import { SetupError } from "../util/errors/setup-error.ts";
import { libraryCollection, toPrefixedName } from "./library-collection.ts";

/** Maps the name of each library collection to a filter that matches documents which the library has not written. */
export type ApplicationDocumentFilters = Readonly<Record<string, Filter<Document>>>;

export const withoutField = (field: string): Filter<Document> => ({
  [field]: { $exists: false },
});

/**
 * Whether the collection has documents or indexes of the application. Indexes count too, because the application's TTL
 * index would delete the library's documents, and its unique index would reject them.
 */
async function belongsToApplication(
  db: Db,
  name: string,
  filter: Filter<Document>,
): Promise<boolean> {
  const collection = libraryCollection(db, name);
  if (await collection.findOne(filter, { projection: { _id: 1 } })) return true;
  return (await collection.indexes()).some(
    ({ unique, expireAfterSeconds, partialFilterExpression }) =>
      !partialFilterExpression && (unique || expireAfterSeconds !== undefined),
  );
}

/**
 * Checks that none of the collections in `filters` belongs to the application.
 * @param isUsedByLibrary returns whether the library has used these collections before. If so, the check is skipped
 * @throws SetupError that names the colliding collections
 */
export async function rejectNameCollisions(
  db: Db,
  filters: ApplicationDocumentFilters,
  isUsedByLibrary: (exists: (name: string) => boolean) => boolean | Promise<boolean>,
): Promise<void> {
  const collections = await db.listCollections({}, { nameOnly: true }).toArray();
  const exists = (name: string): boolean =>
    collections.some((collection) => collection.name === toPrefixedName(db, name));
  const existingEntries = Object.entries(filters).filter(([name]) => exists(name));
  if (existingEntries.length === 0 || (await isUsedByLibrary(exists))) return;
  const takenNames: string[] = [];
  for (const [name, filter] of existingEntries)
    if (await belongsToApplication(db, name, filter))
      takenNames.push(toPrefixedName(db, name));
  if (takenNames.length > 0)
    throw new SetupError(
      `The database ${db.databaseName} has collections of its own whose names the backbone needs: ${takenNames.join(", ")}`,
      'give backbone() a collectionPrefix, such as "backbone_", on all nodes',
    );
}
