/** A sharded MongoDB on loopback: a config server, shards that are replica sets, and a router. */
import { join } from "node:path";
import { type Document, MongoClient } from "mongodb";
import { BIN_DIR } from "../../cli/installation/folders.ts";
import { claimRandomPort } from "../../cli/system/ports.ts";
import { requirePid, startServer, stopProcess } from "../../cli/system/processes.ts";
import { MongoSet } from "./mongo-set.ts";
import { findMongos } from "./mongos.ts";

export interface ShardedMongo {
  readonly url: string;
  readonly shards: readonly MongoSet[];
  /** Runs a command in the router's database `admin`. */
  admin(command: Document): Promise<Document>;
  /** Creates a database on the shard with this index. */
  place(database: string, shard: number): Promise<unknown>;
  stop(): Promise<void>;
}

/** @param members of each shard */
export async function startShardedMongo(
  dataDir: string,
  members: readonly number[] = [1, 1],
): Promise<ShardedMongo> {
  const mongos = await findMongos(BIN_DIR);
  const startSet = (name: string, count: number, role: string): Promise<MongoSet> =>
    MongoSet.start({
      dataDir: join(dataDir, name),
      binDir: BIN_DIR,
      name,
      members: count,
      // A transaction across shards reads at a time in the past, for which a test's mongod keeps no history.
      forTests: false,
      extra: [role, "--setParameter", "diagnosticDataCollectionEnabled=false"],
    });
  const port = await claimRandomPort();
  const starting = [
    startSet("configs", 1, "--configsvr"),
    ...members.map((count, at) => startSet(`shard${at}`, count, "--shardsvr")),
  ] as const;
  const url = `mongodb://127.0.0.1:${port}/`;
  const client = new MongoClient(url, { serverSelectionTimeoutMS: 60_000 });
  const admin = (command: Document): Promise<Document> =>
    client.db("admin").command(command);
  let router: number | undefined;
  const stop = async (): Promise<void> => {
    await client.close();
    if (router) await stopProcess(router, 5_000, "SIGKILL");
    await Promise.allSettled(starting.map(async (set) => (await set).stop()));
  };
  try {
    const [configs, ...shards] = await Promise.all(starting);
    const args = [
      "--configdb",
      configs.seeds,
      "--bind_ip",
      "127.0.0.1",
      "--port",
      String(port),
      "--quiet",
    ];
    router = requirePid(
      startServer({ file: mongos, args, log: join(dataDir, "mongos.log") }),
    );
    for (const { seeds } of shards) await admin({ addShard: seeds });
    const place = (database: string, shard: number): Promise<Document> =>
      admin({ enableSharding: database, primaryShard: `shard${shard}` });
    return { url, shards, admin, place, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
