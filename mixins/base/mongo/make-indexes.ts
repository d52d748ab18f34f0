/**
 * Creates indexes whose TTL may change with a setting or a release. MongoDB rejects `createIndexes` if the index exists
 * with other options, which would fail the start. So the TTL of the existing index is modified instead.
 */
import type { Collection, Document, IndexDescription } from "mongodb";
import { isUnauthorized } from "../util/errors/failure.ts";
import { DAY_S } from "../util/time/clock.ts";
import { getField } from "../util/values/get-field.ts";

const INDEX_OPTIONS_CONFLICT = 85;
/**
 * The error codes IndexNotFound and IndexBuildAborted, which occur if another service or node is replacing the same
 * index.
 */
const CONCURRENT_CHANGE_CODES: readonly unknown[] = [27, 276];
const MAX_TRIES = 10;
/** The largest TTL that MongoDB allows, about 68 years. */
export const MAX_TTL_SECONDS = 2 ** 31 - 1;

/**
 * Converts a retention period in days to `expireAfterSeconds`. For 0 days, which means "for ever", it returns the
 * largest TTL. The index is kept in that case, because the query that previews deletions uses it.
 */
export const toTtlSeconds = (days: number): number =>
  days === 0 ? MAX_TTL_SECONDS : days * DAY_S;

/**
 * Creates a collection's indexes, and updates the TTL of existing ones. It is idempotent. It uses one command for all
 * indexes, because parallel index builds wait for each other.
 */
export async function makeIndexes<T extends Document>(
  collection: Collection<T>,
  indexes: readonly IndexDescription[],
): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      if (tries > 1) await updateTtls(collection, indexes);
      await collection.createIndexes([...indexes]);
      return;
    } catch (error) {
      const code = getField(error, "code");
      const isRetryable =
        code === INDEX_OPTIONS_CONFLICT || CONCURRENT_CHANGE_CODES.includes(code);
      if (!isRetryable || tries === MAX_TRIES) throw error;
    }
  }
}

async function updateTtls<T extends Document>(
  collection: Collection<T>,
  wantedIndexes: readonly IndexDescription[],
): Promise<void> {
  const existingIndexes = await collection.indexes();
  for (const { key, name, expireAfterSeconds } of wantedIndexes) {
    const index = existingIndexes.find((existingIndex) =>
      name
        ? existingIndex.name === name
        : formatKeyPattern(existingIndex.key) === formatKeyPattern(key),
    );
    if (
      !index ||
      expireAfterSeconds === undefined ||
      index.expireAfterSeconds === expireAfterSeconds
    )
      continue;
    try {
      await collection.db.command({
        collMod: collection.collectionName,
        index: { name: index.name, expireAfterSeconds },
      });
    } catch (error) {
      if (!isUnauthorized(error) || index.unique) throw error;
      // A MongoDB user with only `readWrite` may not run collMod. So the index is dropped, and the caller creates it
      // again with the new TTL.
      await collection.dropIndex(String(index.name));
    }
  }
}

const formatKeyPattern = (key: IndexDescription["key"]): string => JSON.stringify(key);
