/**
 * Keeps apart the jobs of services that share a database. The first service with a kind stores its jobs under that name;
 * every other one with the same kind stores them as `{service}:{kind}`.
 */
import type { Db } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { warnOnce } from "../util/process/warnings.ts";

export const JOB_KINDS = "job_kinds";

interface KindDoc {
  _id: string;
  /** In the order of their first start. */
  services: string[];
}

/** Maps each service's kinds to their stored names. The key is its `Db` object, which is its own even in a shared database. */
const storedKinds = new WeakMap<Db, ReadonlyMap<string, string>>();

export const storedKind = (db: Db, kind: string): string =>
  storedKinds.get(db)?.get(kind) ?? kind;

/** An unknown kind causes only a warning, because a node that runs it may start later. */
export function warnOfUnknownKind(db: Db, kind: string): void {
  if (storedKinds.get(db)?.has(kind) === false)
    warnOnce(
      "BACKBONE_UNKNOWN_JOB",
      `The job ${kind} in ${db.databaseName} waits until a node runs that kind; remedy: check its spelling, and list it in jobsMixin({ kinds }).`,
    );
}

const readKinds = (db: Db): Promise<KindDoc[]> =>
  ownCollection<KindDoc>(db, JOB_KINDS).find().sort({ _id: 1 }).toArray();

const nameFor = ({ _id, services }: KindDoc, service: string): string =>
  services.indexOf(service) > 0 ? `${service}:${_id}` : _id;

/** Call it before the service schedules or runs a job. @param kinds those that this node runs */
export async function registerKinds(
  db: Db,
  service: string,
  kinds: readonly string[] = [],
): Promise<void> {
  let known = await readKinds(db);
  const added = kinds.filter(
    (kind) =>
      !known.some(({ _id, services }) => _id === kind && services.includes(service)),
  );
  if (added.length > 0) {
    const update = { $addToSet: { services: service } };
    await ownCollection<KindDoc>(db, JOB_KINDS).bulkWrite(
      added.map((_id) => ({ updateOne: { filter: { _id }, update, upsert: true } })),
    );
    known = await readKinds(db);
  }
  storedKinds.set(db, new Map(known.map((doc) => [doc._id, nameFor(doc, service)])));
}

/** Lists all kinds that the service has ever declared, without the prefix `{service}:`. */
export const listKinds = async (db: Db, service: string): Promise<string[]> =>
  (await readKinds(db)).flatMap(({ _id, services }) =>
    services.includes(service) ? _id : [],
  );

/** Returns the names under which these services store jobs of these kinds. */
export async function listStoredKinds(
  db: Db,
  wanted: readonly { service: string; kind: string | null }[],
): Promise<string[]> {
  const known = wanted.length > 0 ? await readKinds(db) : [];
  return wanted.flatMap(({ service, kind }) =>
    known.flatMap((doc) => (doc._id === kind ? nameFor(doc, service) : [])),
  );
}

/** The stored kinds that belong to the other services of the database. */
export async function readOthersKinds(db: Db, service: string): Promise<string[]> {
  return (await readKinds(db)).flatMap((doc) =>
    doc.services.filter((other) => other !== service).map((other) => nameFor(doc, other)),
  );
}
