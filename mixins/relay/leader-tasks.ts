/** What the holder of the lease does besides publishing, because one node is enough for it. */

import { refuseSharded } from "../mongo/refuse-sharded.ts";
import { expirePublished } from "../outbox/retention.ts";
import { messageOfError } from "../util/errors/failure.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { DAY_MS, MINUTE_MS } from "../util/time/clock.ts";
import type { Resending } from "./resend-to-queue.ts";
import { SkippedResender } from "./skipped-resender.ts";
import { UNSHARDED } from "./unsharded-collections.ts";

export function startLeaderTasks(options: Resending): NodeJS.Timeout[] {
  const { settings, connection } = options.backbone;
  const resender = new SkippedResender(options);
  return [
    repeat(settings.relay.sweepMs, () => resender.run()),
    repeat(MINUTE_MS, () => expire(options)),
    repeat(MINUTE_MS, () => reportSharded(options)),
    // RabbitMQ tells nobody that a binding, or a queue without a consumer, was deleted.
    setInterval(() => void connection.repair(), MINUTE_MS),
  ];
}

/** Skips a turn while the last run goes on. `task` must not reject. */
function repeat(ms: number, task: () => Promise<void>): NodeJS.Timeout {
  let isRunning = false;
  return setInterval(async () => {
    if (isRunning) return;
    isRunning = true;
    await task();
    isRunning = false;
  }, ms);
}

/** Deletes published events after their retention period. If a database refuses, the next run continues there. */
async function expire({
  backbone,
  databases,
  logger,
  mayGoOn,
}: Resending): Promise<void> {
  const { client, clock, settings } = backbone;
  const before = new Date(clock().getTime() - settings.retention.outboxDays * DAY_MS);
  for (const name of databases)
    await expirePublished(client.db(name), before, mayGoOn).catch((error: unknown) =>
      logger.warn(
        `Relay: expired events of ${name} are deleted later (${messageOfError(error)}).`,
      ),
    );
}

/** A node refuses to start if one of our collections is sharded, but an operator may shard one while the nodes run. */
async function reportSharded({
  backbone: { client },
  databases,
  logger,
}: Resending): Promise<void> {
  for (const name of databases)
    await refuseSharded(client, client.db(name), UNSHARDED.service).catch(
      (error: unknown) => {
        if (error instanceof SetupError) logger.error(`Relay: ${error.message}`);
      },
    );
}
