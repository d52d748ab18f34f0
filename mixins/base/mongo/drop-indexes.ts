import { type Collection, MongoServerError } from "mongodb";
import type { Doc } from "./session-collection.ts";

/**
 * Drops the named indexes if they exist, to remove the indexes of earlier releases. Several nodes may call it at the
 * same time.
 */
export async function dropIndexes<D extends Doc>(
  collection: Collection<D>,
  names: readonly string[],
): Promise<void> {
  const existingIndexes = await collection.indexes().catch(() => []);
  for (const { name } of existingIndexes)
    if (name !== undefined && names.includes(name))
      await collection.dropIndex(name).catch(ignoreIndexNotFound);
}

const ignoreIndexNotFound = (error: unknown): void => {
  if (!(error instanceof MongoServerError) || error.codeName !== "IndexNotFound")
    throw error;
};
