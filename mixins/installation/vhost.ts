/**
 * Keeps nodes that share the relay's database from using different vhosts. One relay publishes for all of them, so it
 * would send some nodes' events to the wrong vhost.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ConnectionLogger } from "../base/amqp/connection.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import type { NodeReports, Vhost } from "./reports.ts";

const POLL_MS = 250;

/**
 * Waits while a connected node reports another vhost. The report of a crashed node expires
 * without a new heartbeat, so a start after a move or a reset of RabbitMQ is only delayed.
 * @throws SetupError if that node sends a new heartbeat
 */
export async function refuseOtherVhost(
  reports: NodeReports,
  ownVhost: Vhost | undefined,
  logger: ConnectionLogger,
): Promise<void> {
  if (!ownVhost) return;
  const { stopSignal: signal } = reports;
  const firstHeartbeats = new Map<string, number>();
  for (;;) {
    const others = (await reports.read()).filter(
      ({ vhost, lacksRabbitmq }) =>
        vhost?.installation === ownVhost.installation &&
        vhost.id !== ownVhost.id &&
        !lacksRabbitmq,
    );
    if (others.length === 0) return;
    for (const { _id, node, at } of others) {
      if (!firstHeartbeats.has(_id))
        logger.warn(
          `The node ${node} has used another vhost; waiting to see whether it still runs.`,
        );
      if (firstHeartbeats.getOrInsert(_id, at.getTime()) < at.getTime())
        throw new SetupError(
          `The node ${node} uses the same MongoDB databases with another RabbitMQ or vhost, so events would go to the wrong one`,
          "give both the same amqpUrl, or give another application a `database` of its own. To move to another RabbitMQ, stop all nodes first",
        );
    }
    await delay(POLL_MS, undefined, { signal });
  }
}
