/**
 * Computes the name that marks RabbitMQ queues as belonging to this installation. The name is derived from the MongoDB
 * hosts and the relay's database. So a backup that is restored in place keeps the name, but a copy on other servers or
 * in other databases gets a new name. The name is stored, so that it survives the replacement of replica set members.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { readClusterMembers } from "../base/mongo/sharding.ts";

const IDENTITY_COLLECTION = "installation_identity";

export interface Identity {
  /** The name of the relay's database. */
  _id: string;
  name: string;
  /** The hosts of the replica set, or of all shards, when a node last started. */
  hosts: string[];
}

/**
 * Returns the name that marks RabbitMQ queues as belonging to this installation. It is the stored name if at least one
 * of the stored MongoDB hosts is still in the cluster. Otherwise the database is new or is a copy, and gets a new name.
 * Nothing is written.
 * @param db the relay's database
 * @param newName the name to return for a new database or a copy, instead of one that is derived from the hosts
 */
export async function readIdentity(db: Db, newName?: string): Promise<Identity> {
  const _id = db.databaseName;
  const { setName, hosts } = await readClusterMembers(db);
  const storedIdentity = await libraryCollection<Identity>(
    db,
    IDENTITY_COLLECTION,
  ).findOne({
    _id,
    hosts: { $in: hosts },
  });
  const location = JSON.stringify([
    setName,
    hosts.toSorted(),
    toPrefixedName(db, IDENTITY_COLLECTION),
  ]);
  const hash = createHash("sha256").update(location).digest("hex").slice(0, 8);
  return { _id, name: storedIdentity?.name ?? newName ?? `${_id}-${hash}`, hosts };
}

export async function saveIdentity(db: Db, { _id, ...fields }: Identity): Promise<void> {
  await libraryCollection<Identity>(db, IDENTITY_COLLECTION).updateOne(
    { _id },
    { $set: fields },
    { upsert: true },
  );
}
