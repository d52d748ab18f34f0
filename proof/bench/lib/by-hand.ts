/**
 * The ceiling of a journey replays its writes with the bare driver, transaction by transaction. A bare change stream
 * reads the outbox rows and publishes them with confirms, and a bare consumer of each queue acknowledges them. Nothing
 * is decided, checked, read or retried.
 */
import amqp from "amqplib";
import type {
  AnyBulkWriteOperation,
  ClientSession,
  Document,
  MongoClient,
  Timestamp,
} from "mongodb";
import { OUTBOX, QUORUM, topologyOf } from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { messageOf } from "../../../mixins/amqp/message.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { LOOKS_LIKE_A_ROW } from "../../../mixins/relay/live-path.ts";
import { contracts } from "../../../services/contracts.ts";
import type { World } from "../../world/cluster.ts";
import { RawPublisher } from "./raw-publish.ts";

/** An oplog entry, or one operation within a transaction's entry. */
interface Entry {
  op: "i" | "u" | "d" | "c" | "n";
  ns: string;
  o: Document;
  o2?: Document;
}

/** Writes that were committed together: a transaction, or a single command. */
export interface Step {
  readonly isTransaction: boolean;
  readonly writes: readonly Entry[];
}

const EXCHANGE = "bare.events";
const WINDOW = 1_000;

export const operationTime = async (client: MongoClient): Promise<Timestamp> =>
  (await client.db("admin").command({ ping: 1 })).operationTime as Timestamp;

/** Returns the writes to the prefix's databases after that time, in commit order. */
export async function writtenSince(
  client: MongoClient,
  prefix: string,
  since: Timestamp,
): Promise<Step[]> {
  const entries = client
    .db("local")
    .collection<Entry & Document>("oplog.rs")
    .find({ ts: { $gt: since }, op: { $ne: "n" } })
    .sort({ $natural: 1 });
  // The relay's lease and fences are written whether there is work or not, and a fence is no event.
  const isOurs = ({ ns }: Entry): boolean =>
    ns.startsWith(`${prefix}_`) && !ns.startsWith(`${prefix}_relay.`);
  const steps: Step[] = [];
  for await (const entry of entries) {
    const isTransaction = Array.isArray(entry.o.applyOps);
    const writes = (isTransaction ? entry.o.applyOps : [entry]) as Entry[];
    const ours = writes.filter((write) => isOurs(write) && write.op !== "c");
    if (ours.length > 0) steps.push({ isTransaction, writes: ours });
  }
  return steps;
}

/** Turns the field-by-field diff that MongoDB logs into an update for the driver. */
function updateOf({ o }: Pick<Entry, "o">): Document {
  const { diff } = o as { diff?: Document };
  if (!diff) return { $set: withoutId(o) };
  const change: { $set: Document; $unset: Document } = { $set: {}, $unset: {} };
  collect(diff, "", change);
  return Object.fromEntries(
    Object.entries(change).filter(([, fields]) => Object.keys(fields).length > 0),
  );
}

/** A diff lists set fields in `u` and `i`, removed ones in `d`, nested diffs in `s<field>`, array items in `u<index>`. */
function collect(
  diff: Document,
  path: string,
  change: { $set: Document; $unset: Document },
): void {
  for (const [key, value] of Object.entries(diff)) {
    if (key === "u" || key === "i") Object.assign(change.$set, below(path, value));
    else if (key === "d") Object.assign(change.$unset, below(path, value));
    else if (diff.a === true && key.startsWith("u"))
      change.$set[path + key.slice(1)] = value;
    else if (key.startsWith("s")) collect(value, `${path}${key.slice(1)}.`, change);
  }
}

const below = (path: string, fields: Document): Document =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [path + name, value]));

const withoutId = ({ _id, ...fields }: Document): Document => fields;

export class ByHand {
  readonly #world: World;
  constructor(world: World) {
    this.#world = world;
  }

  /** Creates separate databases and queues with the product's indexes and bindings. `run` replays the steps. */
  async open(steps: readonly Step[]): Promise<{
    run: () => Promise<void>;
    close: () => Promise<void>;
  }> {
    const { client, env } = this.#world;
    const nameOf = (ns: string): [string, string] => {
      const dot = ns.indexOf(".");
      return [
        `${env.DB_PREFIX}_bare${ns.slice(env.DB_PREFIX.length, dot)}`,
        ns.slice(dot + 1),
      ];
    };
    const places = new Set(steps.flatMap(({ writes }) => writes.map(({ ns }) => ns)));
    for (const ns of places) {
      const [database, collection] = nameOf(ns);
      const source = client.db(ns.slice(0, ns.indexOf("."))).collection(collection);
      const indexes = await source.indexes().catch(() => []);
      const own = indexes.flatMap(({ v, expireAfterSeconds, ...index }) =>
        index.name === "_id_" ? [] : [index],
      );
      await client.db(database).createCollection(collection);
      if (own.length > 0)
        await client.db(database).command({ createIndexes: collection, indexes: own });
    }
    const queues = await openQueues(env.AMQP_URL);
    const rows = countOf(steps);
    const stream = client.watch<OutboxRow>([{ $match: LOOKS_LIKE_A_ROW }], {
      batchSize: 1_000,
      maxAwaitTimeMS: 1_000,
    });
    const relay = async (): Promise<void> => {
      for (let sent = 0; sent < rows; ) {
        const change = await stream.next();
        if (change.operationType !== "insert" || change.ns.coll !== OUTBOX) continue;
        if (!change.ns.db.startsWith(`${env.DB_PREFIX}_bare`)) continue;
        await queues.publish(change.fullDocument);
        sent++;
      }
      await queues.drained();
    };
    // The first read opens the stream, so it must come before the writes.
    await stream.tryNext();
    return {
      run: async () => {
        const relaying = relay();
        for (const step of steps) await write(client, step, nameOf);
        await relaying;
      },
      close: async () => {
        await stream.close();
        await queues.close();
      },
    };
  }
}

const countOf = (steps: readonly Step[]): number =>
  steps
    .flatMap(({ writes }) => writes)
    .filter(({ op, ns, o }) => op === "i" && ns.endsWith(`.${OUTBOX}`) && "body" in o)
    .length;

async function write(
  client: MongoClient,
  { isTransaction, writes }: Step,
  nameOf: (ns: string) => [string, string],
): Promise<void> {
  const operations = Map.groupBy(writes, ({ ns }) => ns);
  const all = async (session?: ClientSession): Promise<void> => {
    for (const [ns, of] of operations) {
      const [database, collection] = nameOf(ns);
      await client
        .db(database)
        .collection(collection)
        .bulkWrite(of.map(operationOf), session ? { session } : {});
    }
  };
  if (!isTransaction) return all();
  await client.withSession((session) => session.withTransaction(() => all(session)));
}

function operationOf(entry: Entry): AnyBulkWriteOperation<Document> {
  const { op, o, o2 } = entry;
  if (op === "i") return { insertOne: { document: o } };
  if (op === "d") return { deleteOne: { filter: { _id: o._id } } };
  return {
    updateOne: { filter: { _id: o2?._id }, update: updateOf(entry), upsert: true },
  };
}

/** Copies each service's queue to a separate exchange, with a consumer that only acknowledges. */
async function openQueues(url: string) {
  const connection = await amqp.connect(url, { noDelay: true });
  const channel = await connection.createConfirmChannel();
  const { bindings } = topologyOf(createRegistry(contracts));
  const bareOf = (queue: string): string => `bare.${queue}`;
  await channel.assertExchange(EXCHANGE, "topic", { durable: true });
  for (const queue of new Set(bindings.map((binding) => binding.queue)))
    await channel.assertQueue(bareOf(queue), { arguments: QUORUM });
  for (const { queue, pattern } of bindings)
    await channel.bindQueue(bareOf(queue), EXCHANGE, pattern);
  await channel.prefetch(64);
  for (const queue of new Set(bindings.map((binding) => binding.queue)))
    await channel.consume(bareOf(queue), (message) => message && channel.ack(message));
  const publisher = new RawPublisher(channel, WINDOW);
  return {
    publish: (row: OutboxRow) =>
      publisher.publish({ ...messageOf(row), exchange: EXCHANGE }),
    drained: () => publisher.drained(),
    close: () => connection.close(),
  };
}
