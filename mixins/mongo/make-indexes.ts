/**
 * Creates indexes whose TTL may change, because of a setting or a release. MongoDB refuses to create an existing index
 * with other options (85), which would prevent the start, so the existing one is modified.
 */
import type { Collection, Document, IndexDescription } from "mongodb";
import { isUnauthorized } from "../util/errors/failure.ts";
import { DAY_S } from "../util/time/clock.ts";
import { getField } from "../util/values/part-of.ts";

const INDEX_OPTIONS_CONFLICT = 85;
/** IndexNotFound, IndexBuildAborted: another service or node replaces the same index. */
const REPLACED_MEANWHILE: readonly unknown[] = [27, 276];
const MAX_TRIES = 10;
/** MongoDB's maximum, 68 years. */
export const FOR_EVER_S = 2 ** 31 - 1;

/** `expireAfterSeconds` for a setting in days. 0: for ever. The index exists even then, because previews use it. */
export const lifeOf = (days: number): number => (days === 0 ? FOR_EVER_S : days * DAY_S);

/** Creates all indexes of a collection with one command, because parallel builds wait for each other. Idempotent. */
export async function makeIndexes<T extends Document>(
  collection: Collection<T>,
  indexes: readonly IndexDescription[],
): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      if (tries > 1) await changeLives(collection, indexes);
      await collection.createIndexes([...indexes]);
      return;
    } catch (error) {
      const code = getField(error, "code");
      const mayPass =
        code === INDEX_OPTIONS_CONFLICT || REPLACED_MEANWHILE.includes(code);
      if (!mayPass || tries === MAX_TRIES) throw error;
    }
  }
}

async function changeLives<T extends Document>(
  collection: Collection<T>,
  wanted: readonly IndexDescription[],
): Promise<void> {
  const present = await collection.indexes();
  for (const { key, name, expireAfterSeconds } of wanted) {
    const index = present.find((one) =>
      name ? one.name === name : patternOf(one.key) === patternOf(key),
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
      // `readWrite` does not allow collMod, but it allows making the index again.
      await collection.dropIndex(String(index.name));
    }
  }
}

const patternOf = (key: IndexDescription["key"]): string => JSON.stringify(key);
