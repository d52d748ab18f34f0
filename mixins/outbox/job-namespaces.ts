/**
 * Keeps the jobs of services that share a database apart. The first service that declares a job type (kind), such as
 * `mail`, stores its jobs under that name. Any other service with the same kind stores them as `{service}:mail`.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { warnOnce } from "../base/util/process/warnings.ts";

export const JOB_KINDS = "job_kinds";

interface KindDoc {
  _id: string;
  /** The services that have declared this job type, in the order of their first start. */
  services: string[];
}

/**
 * For each service, a map from its job types to the names under which they are stored. Every service has its own `Db`
 * object, even in a shared database, so that object serves as the key.
 */
const storedKinds = new WeakMap<Db, ReadonlyMap<string, string>>();
/** For each service, the stored names in its database that contain a slash, also those of other services. */
const kindsWithSlash = new WeakMap<Db, readonly string[]>();

export const toStoredKind = (db: Db, kind: string): string =>
  storedKinds.get(db)?.get(kind) ?? kind;

/** Whether a job's id also fits a longer job type, as `a/b/c` fits both `a` and `a/b`. */
export const isAmbiguousId = (db: Db, storedKind: string, id: string): boolean =>
  kindsWithSlash
    .get(db)
    ?.some((kind) => kind.length > storedKind.length && id.startsWith(`${kind}/`)) ??
  false;

/**
 * Prints a warning if no service has declared this job type. It does not throw, because a node that runs the type may
 * start later.
 */
export function warnOfUnknownKind(db: Db, kind: string): void {
  if (storedKinds.get(db)?.has(kind) === false)
    warnOnce(
      "BACKBONE_UNKNOWN_JOB",
      `The job ${kind} in ${db.databaseName} waits until a node runs that kind; remedy: check its spelling, and list it in jobsMixin({ kinds }).`,
    );
}

const readKinds = (db: Db): Promise<KindDoc[]> =>
  libraryCollection<KindDoc>(db, JOB_KINDS).find().sort({ _id: 1 }).toArray();

const buildStoredName = ({ _id, services }: KindDoc, service: string): string =>
  services.indexOf(service) > 0 ? `${service}:${_id}` : _id;

/**
 * Registers a service's job types, and loads the names under which its jobs are stored. Call it before the service
 * schedules or runs a job.
 * @param kinds the job types that this node runs
 */
export async function registerKinds(
  db: Db,
  service: string,
  kinds: readonly string[] = [],
): Promise<void> {
  let kindDocs = await readKinds(db);
  const newKinds = kinds.filter(
    (kind) =>
      !kindDocs.some(({ _id, services }) => _id === kind && services.includes(service)),
  );
  if (newKinds.length > 0) {
    const update = { $addToSet: { services: service } };
    await libraryCollection<KindDoc>(db, JOB_KINDS).bulkWrite(
      newKinds.map((_id) => ({ updateOne: { filter: { _id }, update, upsert: true } })),
    );
    kindDocs = await readKinds(db);
  }
  kindsWithSlash.set(
    db,
    kindDocs
      .filter(({ _id }) => _id.includes("/"))
      .flatMap((doc) => doc.services.map((owner) => buildStoredName(doc, owner))),
  );
  storedKinds.set(
    db,
    new Map(kindDocs.map((doc) => [doc._id, buildStoredName(doc, service)])),
  );
}

/** Returns all job types that the service has ever declared, without the prefix `{service}:`. */
export const listKinds = async (db: Db, service: string): Promise<string[]> =>
  (await readKinds(db)).flatMap(({ _id, services }) =>
    services.includes(service) ? _id : [],
  );

/**
 * Returns the stored name of each given job type, which has the prefix `{service}:` if another service declared the
 * type first.
 */
export async function listStoredKinds(
  db: Db,
  serviceKinds: readonly { service: string; kind: string | null }[],
): Promise<string[]> {
  const kindDocs = serviceKinds.length > 0 ? await readKinds(db) : [];
  return serviceKinds.flatMap(({ service, kind }) =>
    kindDocs.flatMap((doc) => (doc._id === kind ? buildStoredName(doc, service) : [])),
  );
}

/** Returns the stored names of the job types that belong to other services in the same database. */
export async function readKindsOfOtherServices(
  db: Db,
  service: string,
): Promise<string[]> {
  return (await readKinds(db)).flatMap((doc) =>
    doc.services
      .filter((otherService) => otherService !== service)
      .map((otherService) => buildStoredName(doc, otherService)),
  );
}
