import type { Db, MongoClient } from "mongodb";
import { SetupError } from "../util/errors/setup-error.ts";
import { toPrefixedName } from "./library-collection.ts";
import { isSharded } from "./sharding.ts";

/**
 * Checks that the given collections are not sharded.
 * @param names the names without the `collectionPrefix`. If it is undefined, all collections of the database are
 * checked
 * @throws SetupError that names the sharded collections
 */
export async function refuseSharded(
  client: MongoClient,
  db: Db,
  names?: readonly string[],
): Promise<void> {
  if (!isSharded(client)) return;
  const shouldCheck = (name: string): boolean =>
    names?.some((baseName) => toPrefixedName(db, baseName) === name) ??
    !name.startsWith("system.");
  const shardedNamespaces: string[] = [];
  for await (const { name } of db.listCollections(
    { type: "collection" },
    { nameOnly: true },
  ))
    if (shouldCheck(name) && (await db.command({ collStats: name })).sharded)
      shardedNamespaces.push(`${db.databaseName}.${name}`);
  if (shardedNamespaces.length > 0)
    throw new SetupError(
      `${shardedNamespaces.join(", ")} must not be sharded, because MongoDB keeps ids unique and rows in order only within one shard`,
      "undo it with unshardCollection (MongoDB 8) or by a dump and restore, and put whole databases on different shards instead",
    );
}
