/** The database of each service. Each records its own, because the active relay may run on a node that names it otherwise. */
import type { Db, MongoClient } from "mongodb";
import type { Subscriber } from "../amqp/topology.ts";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import { OUTBOX } from "../outbox/row.ts";
import { isUnauthorized } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";

export const SERVICES = "services";

/** Nodes of 1.0.0 write only the `_id`. */
interface ServiceDoc {
  /** The service's name. */
  _id: string;
  database?: string;
  /** The relay's database. In a copy under other names it differs, and `database` is the original's. */
  home?: string;
  /** It has had a schedule, so health reads its schedules. */
  hasSchedules?: true;
  /** What a pause of its consumer stops. */
  whilePaused?: string | null;
  /** What a pause of its kinds of jobs stops. */
  pauseEffects?: { kind: string; effect: string }[];
}

/** The part of the backbone that is needed. */
interface Node {
  readonly client: MongoClient;
  database(service: string): Db;
  services(): readonly Subscriber[];
}

/** @throws SetupError if the service has its outbox in another database */
export async function recordDatabase(node: Node, service: string): Promise<void> {
  const relay = node.database("relay");
  const services = ownCollection<ServiceDoc>(relay, SERVICES);
  const [home, database] = [relay.databaseName, node.database(service).databaseName];
  const known = (await services.findOne({ _id: service, home }))?.database;
  if (known === database) return;
  if (known && (await hasOutbox(node.client.db(known))))
    throw new SetupError(
      `By the record in ${home}, ${service} has the database ${known}, but this node gives it ${database}`,
      `correct the option \`database\`; if you have moved its data, delete { _id: "${service}" } from ${services.namespace}`,
    );
  await services.updateOne(
    { _id: service },
    { $set: { database, home } },
    { upsert: true },
  );
}

/** Stores what operators need to know even while the service is down. Call it after `recordDatabase`. */
export async function recordService(
  node: Node,
  _id: string,
  facts: Partial<ServiceDoc>,
): Promise<void> {
  const services = ownCollection<ServiceDoc>(node.database("relay"), SERVICES);
  await services.updateOne({ _id }, { $set: facts });
}

export const readServices = (node: Node): Promise<ServiceDoc[]> =>
  ownCollection<ServiceDoc>(node.database("relay"), SERVICES)
    .find({ _id: { $type: "string" } })
    .toArray();

async function hasOutbox(db: Db): Promise<boolean> {
  try {
    return await db
      .listCollections({ name: ownName(db, OUTBOX) }, { nameOnly: true })
      .hasNext();
  } catch (error) {
    if (isUnauthorized(error)) return true;
    throw error;
  }
}

/** By service: those that this node knows, and those that have ever started on another. */
export async function readDatabases(node: Node): Promise<Map<string, string>> {
  const relay = node.database("relay");
  const stored = await readServices(node);
  const all: ServiceDoc[] = [
    ...node.services().map(({ service }) => ({ _id: service })),
    ...stored,
  ];
  return new Map(
    all.map(({ _id, database, home }) => [
      _id,
      database && home === relay.databaseName
        ? database
        : node.database(_id).databaseName,
    ]),
  );
}
