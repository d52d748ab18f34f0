/**
 * Records which installation the queues in RabbitMQ belong to, if one of the servers is private. The library recognises
 * an installation by its MongoDB hosts, but a private MongoDB is at 127.0.0.1 on every machine, and its port may change.
 * So the data directory keeps the name from the first start.
 */
import { existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Db } from "mongodb";
import { readIdentity, saveIdentity } from "#backbone/operations";
import { rabbitFolder } from "./rabbitmq.ts";

const readIfExists = (file: string): string =>
  existsSync(file) ? readFileSync(file, "utf8") : "";

/** The file has the installation's name and the path of its data directory. No backup contains it. */
const getNameFile = (dataDir: string, relayDb: Db): string =>
  join(dataDir, `${relayDb.databaseName}.owner`);

/**
 * Returns the name with which this data directory has marked its queues. A directory that was moved keeps its name.
 * @returns undefined for a new directory, and for a copy whose original still exists
 */
export async function findPrivateName(
  dataDir: string,
  relayDb: Db,
): Promise<string | undefined> {
  const [name, savedPath] = readIfExists(getNameFile(dataDir, relayDb)).split("\n");
  // Releases up to 1.7.0 have stored the name only in MongoDB.
  if (!name || !savedPath) return (await readIdentity(relayDb, "")).name || undefined;
  const isCopy =
    savedPath !== realpathSync(dataDir) && existsSync(getNameFile(savedPath, relayDb));
  return isCopy ? undefined : name;
}

export const savePrivateName = (dataDir: string, relayDb: Db, name: string): void =>
  writeFileSync(getNameFile(dataDir, relayDb), `${name}\n${realpathSync(dataDir)}\n`, {
    flush: true,
  });

/** The file says which databases were last used with the private RabbitMQ. */
const getRabbitFile = (dataDir: string): string => join(rabbitFolder(dataDir), "owner");

const identifyDatabases = async (relayDb: Db): Promise<string> =>
  process.env.MONGO_URL ? (await readIdentity(relayDb)).name : relayDb.databaseName;

/**
 * Returns whether the private RabbitMQ holds the events of these databases. If no start has recorded that, it is
 * assumed only for the private MongoDB, because MONGO_URL may name the server of a copy.
 */
export async function ownsPrivateRabbit(dataDir: string, relayDb: Db): Promise<boolean> {
  const owner = readIfExists(getRabbitFile(dataDir));
  return owner ? owner === (await identifyDatabases(relayDb)) : !process.env.MONGO_URL;
}

/** Call it before the nodes start. They read the installation's name from MongoDB. */
export async function recordQueueOwner(dataDir: string, relayDb: Db): Promise<void> {
  const name = !process.env.MONGO_URL && (await findPrivateName(dataDir, relayDb));
  if (name) await saveIdentity(relayDb, { ...(await readIdentity(relayDb)), name });
  if (process.env.AMQP_URL) rmSync(getRabbitFile(dataDir), { force: true });
  else writeFileSync(getRabbitFile(dataDir), await identifyDatabases(relayDb));
}
