/**
 * Counts the messages that have expired in a retry queue, but that RabbitMQ has not yet moved back to the main queue.
 * After a crash, RabbitMQ can hold them for three minutes. AMQP's message count omits them, so they are read from the
 * management API (`messages_dlx`).
 */

import type { Logger } from "../contracts/tools.ts";
import { type ManagementUrls, readVhost, request } from "./management.ts";

/**
 * Returns, for each retry queue, the number of messages whose delay is over, but that RabbitMQ has not yet moved back
 * to the main queue. Never rejects: if the numbers can't be read, the map is empty.
 */
export type HeldMessages = () => Promise<ReadonlyMap<string, number>>;

/**
 * The options for counting messages through RabbitMQ's management API. If `managementUrl` is empty, no request is made
 * and nothing is counted.
 */
export interface HeldMessagesOptions extends ManagementUrls {
  logger: Pick<Logger, "warn">;
}

const REQUEST_TIMEOUT_MS = 2_000;
/** How long the counts are cached. RabbitMQ updates its statistics only every 5 s. */
const CACHE_MS = 5_000;

export function createHeldMessageCounter(options: HeldMessagesOptions): HeldMessages {
  let cachedCounts = Promise.resolve(new Map<string, number>());
  let fetchedAt = Number.NEGATIVE_INFINITY;
  return () => {
    if (!options.managementUrl || performance.now() - fetchedAt < CACHE_MS)
      return cachedCounts;
    fetchedAt = performance.now();
    cachedCounts = fetchHeldCounts(options).catch((error: Error) => {
      options.logger.warn(
        `The queue lengths lack the retries that RabbitMQ holds: RABBITMQ_MANAGEMENT_URL ${error.message}.`,
      );
      return new Map();
    });
    return cachedCounts;
  };
}

async function fetchHeldCounts(
  options: HeldMessagesOptions,
): Promise<Map<string, number>> {
  const path = `queues/${encodeURIComponent(readVhost(options))}?columns=name,messages_dlx`;
  const queues: { name: string; messages_dlx?: number }[] = JSON.parse(
    await request(options, "GET", path, REQUEST_TIMEOUT_MS),
  );
  return new Map(queues.map(({ name, messages_dlx = 0 }) => [name, messages_dlx]));
}
