/**
 * Does a restore's work in RabbitMQ, whose messages may be about changes that the restore undoes. MONGO_URL decides how
 * the installation is recognised, and AMQP_URL which RabbitMQ it uses.
 */
import { existsSync, rmSync } from "node:fs";
import { SetupError } from "#backbone";
import { newId } from "#backbone/basics";
import { QueueAccessError, readIdentity } from "#backbone/operations";
import { readEnv } from "../../services/settings.ts";
import { describeTeamRepair } from "../installation/command-line.ts";
import { BIN_DIR } from "../installation/folders.ts";
import { claimDataDir } from "../installation/run-file.ts";
import type { MongoConnection } from "../servers/connect.ts";
import {
  findPrivateName,
  ownsPrivateRabbit,
  savePrivateName,
} from "../servers/queue-owner.ts";
import { checkRabbit } from "../servers/rabbit-check.ts";
import { rabbitFolder, startRabbit } from "../servers/rabbitmq.ts";
import { stopLeftovers } from "../system/leftovers.ts";
import { StartError, say, warn } from "../terminal/say.ts";
import { claimForRestore, emptyQueues } from "./queues.ts";
import { assertServicesStopped } from "./refuse-running.ts";

const RABBIT_STOP_TIMEOUT_MS = 6_000;

/**
 * Checks that the services are stopped and, before a full restore, that the queues belong to this installation.
 * @returns a function that removes the waiting messages
 * @throws StartError if a check fails
 */
export async function prepareQueues(
  target: MongoConnection,
  services: readonly string[],
  isFullRestore: boolean,
): Promise<() => Promise<void>> {
  const { client, prefix, dataDir } = target;
  const relayDb = client.db(`${prefix}_relay`);
  const hasPrivateMongo = target.source !== "given";
  const { TAKE_OVER_QUEUES: takeOver } = readEnv({
    TAKE_OVER_QUEUES: process.env.TAKE_OVER_QUEUES,
  });
  const folder = rabbitFolder(dataDir);
  const usesPrivateRabbit =
    !process.env.AMQP_URL &&
    ((takeOver && existsSync(folder)) || (await ownsPrivateRabbit(dataDir, relayDb)));
  // The private RabbitMQ has a URL only while `start` is running.
  const amqpUrl = process.env.AMQP_URL || usesPrivateRabbit ? target.amqpUrl : undefined;
  if (amqpUrl) await checkRabbit(amqpUrl, "AMQP_URL", { waits: false });
  else if (usesPrivateRabbit) await claimDataDir(dataDir);
  else if (!hasPrivateMongo)
    warn(
      "AMQP_URL is not set, so only the relay can be detected; make sure that no other node runs these services",
    );
  await assertServicesStopped({ ...target, amqpUrl, services });

  // A new data directory gets a new name, because the name that MongoDB's address gives may be the original's.
  const privateName = hasPrivateMongo
    ? ((await findPrivateName(dataDir, relayDb)) ??
      `${relayDb.databaseName}-${newId().slice(-8)}`)
    : undefined;
  if (amqpUrl && isFullRestore)
    await assertOwnsQueues(
      amqpUrl,
      privateName ?? (await readIdentity(relayDb)).name,
      takeOver,
    );
  // The name is saved now, because the restore replaces the name in MongoDB with that of the backup's installation.
  if (privateName) savePrivateName(dataDir, relayDb, privateName);

  return async () => {
    if (amqpUrl)
      say(`RabbitMQ: ${await emptyQueues(amqpUrl, services)} messages removed`);
    else if (usesPrivateRabbit && hasPrivateMongo) await deletePrivateRabbit(folder);
    else if (usesPrivateRabbit) await emptyPrivateRabbit(dataDir, services);
    else if (existsSync(folder))
      warn(
        `The queues in ${folder} may belong to another installation, and were kept; if this one uses them, delete that folder before you start`,
      );
    else say("AMQP_URL is not set: empty the queues before you start a node");
  };
}

async function assertOwnsQueues(
  amqpUrl: string,
  owner: string,
  takeOver: boolean,
): Promise<void> {
  await claimForRestore(amqpUrl, owner, takeOver).catch((error: unknown) => {
    if (!(error instanceof SetupError) || error instanceof QueueAccessError) throw error;
    throw new StartError(
      "The queues of AMQP_URL belong to another installation; nothing was restored",
      "give a copy its own vhost; if it replaces the other installation, set TAKE_OVER_QUEUES=true",
    );
  });
}

async function deletePrivateRabbit(folder: string): Promise<void> {
  await stopLeftovers(folder, RABBIT_STOP_TIMEOUT_MS);
  rmSync(folder, { recursive: true, force: true });
  say(
    `RabbitMQ starts with empty queues, because its messages were newer than the backup. After the start, ${describeTeamRepair()}`,
  );
}

/** Starts the private RabbitMQ only to empty the product's queues, so that other teams keep their logins and messages. */
async function emptyPrivateRabbit(
  dataDir: string,
  services: readonly string[],
): Promise<void> {
  const server = await startRabbit({ dataDir, binDir: BIN_DIR, port: 5_672 });
  try {
    say(`RabbitMQ: ${await emptyQueues(server.url, services)} messages removed`);
  } finally {
    await server.stop();
  }
}
