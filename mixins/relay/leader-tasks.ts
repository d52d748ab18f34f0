/**
 * Starts periodic maintenance tasks. One node is enough for them, so they run only on the leader, the relay that
 * currently publishes.
 */

import { refuseSharded } from "../base/mongo/refuse-sharded.ts";
import { messageOfError } from "../base/util/errors/failure.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { DAY_MS, MINUTE_MS } from "../base/util/time/clock.ts";
import { deleteExpiredRows } from "../outbox/retention.ts";
import type { LeaderTaskContext } from "./resend-to-queue.ts";
import { SkippedResender } from "./skipped-resender.ts";
import { UNSHARDED_COLLECTIONS } from "./unsharded-collections.ts";

export function startLeaderTasks(options: LeaderTaskContext): NodeJS.Timeout[] {
  const { settings, connection } = options.backbone;
  const resender = new SkippedResender(options);
  return [
    repeat(settings.relay.sweepMs, () => resender.run()),
    repeat(MINUTE_MS, () => deleteExpiredEvents(options)),
    repeat(MINUTE_MS, () => logShardedCollections(options)),
    // Recreates missing queues and bindings, because RabbitMQ does not report that a binding or an unused queue was
    // deleted.
    setInterval(() => void connection.repair(), MINUTE_MS),
  ];
}

/** Runs `task` every `ms` milliseconds, unless its previous run is still in progress. `task` must not reject. */
function repeat(ms: number, task: () => Promise<void>): NodeJS.Timeout {
  let isRunning = false;
  return setInterval(async () => {
    if (isRunning) return;
    isRunning = true;
    await task();
    isRunning = false;
  }, ms);
}

/**
 * Deletes published events after their retention period. If this fails for a database, the next run tries that database
 * again.
 */
async function deleteExpiredEvents({
  backbone,
  databases,
  logger,
  shouldContinue,
}: LeaderTaskContext): Promise<void> {
  const { client, clock, settings } = backbone;
  const before = new Date(clock().getTime() - settings.retention.outboxDays * DAY_MS);
  for (const name of databases)
    await deleteExpiredRows(client.db(name), before, shouldContinue).catch(
      (error: unknown) =>
        logger.warn(
          `Relay: expired events of ${name} are deleted later (${messageOfError(error)}).`,
        ),
    );
}

/**
 * Logs an error if one of the library's collections is sharded. Nodes check this when they start, but an operator may
 * shard it later.
 */
async function logShardedCollections({
  backbone: { client },
  databases,
  logger,
}: LeaderTaskContext): Promise<void> {
  for (const name of databases)
    await refuseSharded(client, client.db(name), UNSHARDED_COLLECTIONS.service).catch(
      (error: unknown) => {
        if (error instanceof SetupError) logger.error(`Relay: ${error.message}`);
      },
    );
}
