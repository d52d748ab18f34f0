import type { Db, MongoClient } from "mongodb";
import { SetupError } from "../util/errors/setup-error.ts";
import { ownName } from "./own-collection.ts";
import { isSharded } from "./sharding.ts";

/**
 * @param names without the `collectionPrefix`; undefined: all collections
 * @throws SetupError
 */
export async function refuseSharded(
  client: MongoClient,
  db: Db,
  names?: readonly string[],
): Promise<void> {
  if (!isSharded(client)) return;
  const isWanted = (name: string): boolean =>
    names?.some((one) => ownName(db, one) === name) ?? !name.startsWith("system.");
  const sharded: string[] = [];
  for await (const { name } of db.listCollections(
    { type: "collection" },
    { nameOnly: true },
  ))
    if (isWanted(name) && (await db.command({ collStats: name })).sharded)
      sharded.push(`${db.databaseName}.${name}`);
  if (sharded.length > 0)
    throw new SetupError(
      `${sharded.join(", ")} must not be sharded, because MongoDB keeps ids unique and rows in order only within one shard`,
      "undo it with unshardCollection (MongoDB 8) or by a dump and restore, and put whole databases on different shards instead",
    );
}
