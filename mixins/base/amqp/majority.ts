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
 * The name of an exchange that does not exist. Deleting it tests the cluster, because RabbitMQ replies only if a
 * majority of its servers is reachable. The name ends with `.owner`, because our RabbitMQ user already needs permission
 * for such names.
 */
const PROBE_EXCHANGE = "majority-probe.owner";
/**
 * How often to test that RabbitMQ's cluster has a majority. If the URL has only one host, the test runs less often,
 * because there is usually no cluster. It still runs, because that host may be a load balancer.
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
 * Regularly checks that the connected RabbitMQ server can reach a majority of its cluster. If it can't, the check gets
 * no reply. The timeout for replies then closes the connection, and the node reconnects to the next host.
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
