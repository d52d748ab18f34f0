/**
 * Messages that have expired in a retry queue, but that RabbitMQ has not moved on yet. After a crash it can hold them
 * for three minutes. AMQP does not count them; only the management API does, as `messages_dlx`.
 */

import type { Logger } from "../contracts/tools.ts";
import { amqpUrls } from "../servers/server-urls.ts";

/** Their number by queue. Never rejects: what can't be found out is missing. */
export type HeldMessages = () => Promise<ReadonlyMap<string, number>>;

export interface HeldMessagesOptions {
  /** Without a login of its own, that of `amqpUrl` is used. Empty: nothing is asked. */
  managementUrl: string;
  amqpUrl: string;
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

async function ask({
  managementUrl,
  amqpUrl,
}: HeldMessagesOptions): Promise<Map<string, number>> {
  const api = URL.parse(managementUrl);
  if (!api) throw new Error("is not a URL");
  const amqp = new URL(amqpUrls(amqpUrl)[0] as string);
  if (amqp.protocol === "amqps:" && api.protocol !== "https:")
    throw new Error("must use https, because AMQP_URL uses TLS");
  const { username, password } = api.username ? api : amqp;
  const login = decodeURIComponent(`${username}:${password}`);
  const base = `${api.origin}${api.pathname.replace(/\/$/, "")}`;
  const response = await fetch(
    `${base}/api/queues/${amqp.pathname.slice(1) || "%2F"}?columns=name,messages_dlx`,
    {
      headers: { authorization: `Basic ${Buffer.from(login).toString("base64")}` },
      signal: AbortSignal.timeout(PATIENCE_MS),
    },
  ).catch(() => {
    throw new Error("does not respond");
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`responds with ${response.status}`);
  const queues: { name: string; messages_dlx?: number }[] = JSON.parse(text);
  return new Map(queues.map(({ name, messages_dlx = 0 }) => [name, messages_dlx]));
}
