/**
 * Detects that the connected RabbitMQ server is cut off from the rest of its cluster. Such a server keeps its
 * connections and answers heartbeats and queries, but delivers no messages. Only a change of the cluster's metadata
 * reveals this, because it needs a majority of the servers (measured on RabbitMQ 4.2). So the probe deletes an exchange
 * that does not exist, which counts as such a change.
 */
import type { ChannelModel } from "amqplib";
import { getField } from "../util/values/get-field.ts";
import {
  type ChannelSource,
  REPLY_CODE,
  withTemporaryChannel,
} from "./temporary-channel.ts";

/**
 * The exchange that the probe deletes. The name ends with `.owner`, because our RabbitMQ user already needs permission
 * for such names.
 */
const PROBE_EXCHANGE = "majority-probe.owner";
/**
 * How often the probe runs. With one host in the URL it runs less often, because that host is usually a single server,
 * though it may be a load balancer.
 */
const PROBE_INTERVAL_MS = { oneHost: 45_000, severalHosts: 10_000 };

/**
 * Resolves when a majority of the RabbitMQ cluster has responded.
 * @param exchange the name of an unused exchange that the RabbitMQ user may configure
 */
export async function probeMajority(
  source: ChannelSource,
  exchange = PROBE_EXCHANGE,
): Promise<void> {
  await withTemporaryChannel(source, (channel) => channel.deleteExchange(exchange));
}

/**
 * Regularly checks that the connected server can reach a majority of its cluster. If a check gets no reply, the
 * connection's `ReplyDeadlines` close the connection, and the reconnect goes to the next host.
 */
export function watchMajority(model: ChannelModel, hostCount: number): void {
  const intervalMs =
    hostCount > 1 ? PROBE_INTERVAL_MS.severalHosts : PROBE_INTERVAL_MS.oneHost;
  const stop = repeatWhileOpen(model, intervalMs, () =>
    probeMajority(model).catch((error: unknown) => {
      if (getField(error, "code") === REPLY_CODE.accessRefused) stop();
    }),
  );
}

/**
 * Runs `request` repeatedly until the connection closes, with a pause of `pauseMs` before each run. `request` must not
 * reject.
 * @returns a function that stops the repetition
 */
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
