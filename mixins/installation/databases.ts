/**
 * Stores which database each service uses, in the relay's database. Each service stores its own entry, because the
 * relay may run on a node whose configuration would give that service a different database.
 */
import type { Db, MongoClient } from "mongodb";
import type { Subscriber } from "../base/amqp/topology.ts";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { isUnauthorized } from "../base/util/errors/failure.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { OUTBOX } from "../outbox/row.ts";

export const SERVICES = "services";

/** The stored entry of one service. */
interface ServiceDoc {
  /** The service's name. */
  _id: string;
  database?: string;
  /**
   * The name of the relay's database at the time when this entry was written. If that database has another name now, a
   * backup was restored under new database names. The field `database` is then outdated, and is ignored.
   */
  home?: string;
  /** Set if the service has ever had a scheduled job, so that the health check knows to read its schedules. */
  hasSchedules?: true;
  /** A sentence that tells operators what stops working while the service's consumer is paused. */
  whilePaused?: string | null;
  /** For each job type (`kind`), a sentence that tells operators what stops working while those jobs are paused. */
  pauseEffects?: { kind: string; effect: string }[];
}

/** The parts of the node's shared state that are needed to store and look up the services' databases. */
interface NodeContext {
  readonly client: MongoClient;
  database(service: string): Db;
  services(): readonly Subscriber[];
}

/**
 * Stores the name of the service's database, so that the relay can find the service's outbox.
 * @throws SetupError if a different database is already stored for the service, and has an outbox
 */
export async function recordDatabase(node: NodeContext, service: string): Promise<void> {
  const relayDb = node.database("relay");
  const services = libraryCollection<ServiceDoc>(relayDb, SERVICES);
  const [relayDatabaseName, database] = [
    relayDb.databaseName,
    node.database(service).databaseName,
  ];
  const recordedDatabase = (
    await services.findOne({ _id: service, home: relayDatabaseName })
  )?.database;
  if (recordedDatabase === database) return;
  if (recordedDatabase && (await hasOutbox(node.client.db(recordedDatabase))))
    throw new SetupError(
      `By the record in ${relayDatabaseName}, ${service} has the database ${recordedDatabase}, but this node gives it ${database}`,
      `correct the option \`database\`; if you have moved its data, delete { _id: "${service}" } from ${services.namespace}`,
    );
  await services.updateOne(
    { _id: service },
    { $set: { database, home: relayDatabaseName } },
    { upsert: true },
  );
}

/**
 * Updates the service's stored entry with information that operators need even while the service is down. Call it after
 * `recordDatabase`.
 */
export async function recordService(
  node: NodeContext,
  _id: string,
  fields: Partial<ServiceDoc>,
): Promise<void> {
  const services = libraryCollection<ServiceDoc>(node.database("relay"), SERVICES);
  await services.updateOne({ _id }, { $set: fields });
}

export const readServices = (node: NodeContext): Promise<ServiceDoc[]> =>
  libraryCollection<ServiceDoc>(node.database("relay"), SERVICES)
    .find({ _id: { $type: "string" } })
    .toArray();

async function hasOutbox(db: Db): Promise<boolean> {
  try {
    return await db
      .listCollections({ name: toPrefixedName(db, OUTBOX) }, { nameOnly: true })
      .hasNext();
  } catch (error) {
    if (isUnauthorized(error)) return true;
    throw error;
  }
}

/**
 * Returns the database name of each service. It covers the services that this node knows, and all that have ever
 * started on another node.
 */
export async function readDatabases(node: NodeContext): Promise<Map<string, string>> {
  const relayDb = node.database("relay");
  const storedServices = await readServices(node);
  const allServices: ServiceDoc[] = [
    ...node.services().map(({ service }) => ({ _id: service })),
    ...storedServices,
  ];
  return new Map(
    allServices.map(({ _id, database, home }) => [
      _id,
      database && home === relayDb.databaseName
        ? database
        : node.database(_id).databaseName,
    ]),
  );
}
