/** Starts a sharded MongoDB on 127.0.0.1: a config server, one replica set for each shard, and a `mongos` router. */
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
  /** Runs a command in the `admin` database, through the router. */
  admin(command: Document): Promise<Document>;
  /** Creates a database on the shard with this index. */
  place(database: string, shard: number): Promise<unknown>;
  stop(): Promise<void>;
}

/**
 * Starts a sharded MongoDB.
 * @param members the number of replica set members of each shard. For example, `[1, 3]` starts two shards.
 */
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
      // The settings for tests are off because they keep no snapshot history. A transaction across shards needs that
      // history, since it reads at a timestamp in the past.
      forTests: false,
      extra: [role, "--setParameter", "diagnosticDataCollectionEnabled=false"],
    });
  const port = await claimRandomPort();
  const startingSets = [
    startSet("configs", 1, "--configsvr"),
    ...members.map((count, index) => startSet(`shard${index}`, count, "--shardsvr")),
  ] as const;
  const url = `mongodb://127.0.0.1:${port}/`;
  const client = new MongoClient(url, { serverSelectionTimeoutMS: 60_000 });
  const admin = (command: Document): Promise<Document> =>
    client.db("admin").command(command);
  let routerPid: number | undefined;
  const stop = async (): Promise<void> => {
    await client.close();
    if (routerPid) await stopProcess(routerPid, 5_000, "SIGKILL");
    await Promise.allSettled(startingSets.map(async (set) => (await set).stop()));
  };
  try {
    const [configServers, ...shards] = await Promise.all(startingSets);
    const args = [
      "--configdb",
      configServers.seeds,
      "--bind_ip",
      "127.0.0.1",
      "--port",
      String(port),
      "--quiet",
    ];
    routerPid = requirePid(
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
