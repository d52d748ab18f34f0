/**
 * The name by which RabbitMQ knows an installation. It is made of the place of its data, so a restore in place keeps it, and
 * a copy under other names or on other servers has another. It is stored, so that members of the replica set can change.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import { readMembers } from "../mongo/sharding.ts";

const IDENTITY = "installation_identity";

export interface Identity {
  /** The relay's database. */
  _id: string;
  name: string;
  /** The members of the replica set, or of all shards, at the last start. */
  hosts: string[];
}

/** Writes nothing. @param db the relay's */
export async function readIdentity(db: Db): Promise<Identity> {
  const _id = db.databaseName;
  const { setName, hosts } = await readMembers(db);
  const stored = await ownCollection<Identity>(db, IDENTITY).findOne({
    _id,
    hosts: { $in: hosts },
  });
  const place = JSON.stringify([setName, hosts.toSorted(), ownName(db, IDENTITY)]);
  const hash = createHash("sha256").update(place).digest("hex").slice(0, 8);
  return { _id, name: stored?.name ?? `${_id}-${hash}`, hosts };
}

export async function saveIdentity(db: Db, { _id, ...fields }: Identity): Promise<void> {
  await ownCollection<Identity>(db, IDENTITY).updateOne(
    { _id },
    { $set: fields },
    { upsert: true },
  );
}
