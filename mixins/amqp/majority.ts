/**
 * A member of RabbitMQ that has lost its peers keeps its clients, answers their heartbeats and questions, and delivers nothing.
 * Only a change of the cluster's metadata shows it, because that waits for a majority (measured on 4.2). Deleting an exchange
 * that does not exist counts as one.
 */
import type { ChannelModel } from "amqplib";
import { partOf } from "../util/values/part-of.ts";
import { type ChannelSource, onOwnChannel, REPLY } from "./own-channel.ts";

/** Logins may configure the names that end with `.owner`. */
const NO_EXCHANGE = "majority-probe.owner";
/** Milliseconds. A single host is usually a single broker, but may be a load balancer. */
const EVERY_MS = { oneHost: 45_000, severalHosts: 10_000 };

/** Resolves once a majority has answered. @param exchange a name that the login may configure, and that nobody uses */
export async function askMajority(
  source: ChannelSource,
  exchange = NO_EXCHANGE,
): Promise<void> {
  await onOwnChannel(source, (channel) => channel.deleteExchange(exchange));
}

/** Keeps asking until the connection ends. Without an answer, its `Deadlines` end it, and the next one goes to the next host. */
export function watchMajority(model: ChannelModel, hosts: number): void {
  const everyMs = hosts > 1 ? EVERY_MS.severalHosts : EVERY_MS.oneHost;
  const stop = repeatWhileOpen(model, everyMs, () =>
    askMajority(model).catch((error: unknown) => {
      if (partOf(error, "code") === REPLY.accessRefused) stop();
    }),
  );
}

/** @param request never rejects; the pause begins when it has ended @returns a function that stops it */
export function repeatWhileOpen(
  model: ChannelModel,
  pauseMs: number,
  request: () => Promise<void>,
): () => void {
  let isStopped = false;
  const timer: NodeJS.Timeout = setTimeout(async () => {
    await request();
    if (!isStopped) timer.refresh();
  }, pauseMs).unref();
  const stop = (): void => {
    isStopped = true;
    clearTimeout(timer);
  };
  model.once("close", stop);
  return stop;
}
