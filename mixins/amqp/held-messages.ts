/**
 * Messages that have expired in a retry queue, but that RabbitMQ has not moved on yet. After a crash it can hold them
 * for three minutes. AMQP does not count them; only the management API does, as `messages_dlx`.
 */

import type { Logger } from "../contracts/tools.ts";
import { type ManagementUrls, readVhost, request } from "./management.ts";

/** Their number by queue. Never rejects: what can't be found out is missing. */
export type HeldMessages = () => Promise<ReadonlyMap<string, number>>;

/** With an empty `managementUrl`, nothing is asked. */
export interface HeldMessagesOptions extends ManagementUrls {
  logger: Pick<Logger, "warn">;
}

const PATIENCE_MS = 2_000;
/** RabbitMQ refreshes its figures every 5 s. */
const FRESH_MS = 5_000;

export function heldMessages(options: HeldMessagesOptions): HeldMessages {
  let answer = Promise.resolve(new Map<string, number>());
  let askedAt = Number.NEGATIVE_INFINITY;
  return () => {
    if (!options.managementUrl || performance.now() - askedAt < FRESH_MS) return answer;
    askedAt = performance.now();
    answer = ask(options).catch((error: Error) => {
      options.logger.warn(
        `The queue lengths lack the retries that RabbitMQ holds: RABBITMQ_MANAGEMENT_URL ${error.message}.`,
      );
      return new Map();
    });
    return answer;
  };
}

async function ask(options: HeldMessagesOptions): Promise<Map<string, number>> {
  const path = `queues/${encodeURIComponent(readVhost(options))}?columns=name,messages_dlx`;
  const queues: { name: string; messages_dlx?: number }[] = JSON.parse(
    await request(options, "GET", path, PATIENCE_MS),
  );
  return new Map(queues.map(({ name, messages_dlx = 0 }) => [name, messages_dlx]));
}
