/** What the supervisor checks and records in MongoDB, before and after it starts the nodes. */
import { MongoClient } from "mongodb";
import { readIdentity } from "#backbone/operations";
import { loadMongoTlsFiles } from "#backbone/support";
import { assertNoUnfinishedRestore } from "#shared/mongo/unfinished-restore";
import type { Env } from "#shared/settings/env";
import { needsFirstAdmin } from "../../services/iam/accounts/first-admin.ts";
import { findChangeStreamProblem } from "../servers/mongo-check.ts";
import { recordQueueOwner, savePrivateName } from "../servers/queue-owner.ts";

const connect = (mongoUrl: string): MongoClient =>
  new MongoClient(mongoUrl, loadMongoTlsFiles(mongoUrl));

/**
 * Throws if a restore is unfinished, or if the first administrator is needed but can't be created. The nodes check this
 * too, but a failing node would be restarted again and again. Then records the owner of the queues.
 */
export async function prepareDatabases(
  mongoUrl: string,
  env: Env,
  services: string[],
  dataDir: string,
): Promise<void> {
  await using client = connect(mongoUrl);
  await assertNoUnfinishedRestore(client, env.DB_PREFIX);
  if (services.includes("iam"))
    await needsFirstAdmin(client.db(`${env.DB_PREFIX}_iam`), env);
  await recordQueueOwner(dataDir, client.db(`${env.DB_PREFIX}_relay`));
}

/** Saves the installation's name in the data directory. Call it once the start is ready, so that a rejected copy keeps no name. */
export async function keepName(
  mongoUrl: string,
  { DB_PREFIX }: Env,
  dataDir: string,
): Promise<void> {
  if (process.env.MONGO_URL) return;
  await using client = connect(mongoUrl);
  const relayDb = client.db(`${DB_PREFIX}_relay`);
  savePrivateName(dataDir, relayDb, (await readIdentity(relayDb)).name);
}

export async function findRelayFault(
  mongoUrl: string,
  services: string[],
): Promise<string | undefined> {
  if (!services.includes("relay")) return undefined;
  await using client = connect(mongoUrl);
  return await findChangeStreamProblem(client);
}
