/**
 * Helps Moleculer's transporter to recover when a RabbitMQ cluster is split by a network partition, and when it joins
 * again.
 */
import { type ChannelModel, connect } from "amqplib";
import { getField, withTimeout } from "#backbone/basics";
import {
  destroyConnection,
  loadAmqpTlsFiles,
  probeMajority,
  repeatWhileOpen,
  withTemporaryChannel,
} from "#backbone/support";
import { parseLogin } from "./amqp-login.ts";

const PROBE_TIMEOUT_MS = 5_000;
const QUEUE_CHECK_INTERVAL_MS = 3_000;
const NOT_FOUND = 404;

/**
 * Returns the URL of a RabbitMQ host to switch to, if the current host is cut off from the majority of its cluster.
 * Returns undefined if the current host is in the majority. It also returns undefined if no host is, because this
 * Moleculer node can then at least call the other nodes on the same host.
 * @param urls the URLs of all hosts. The TLS files that the first URL names are used for every host.
 * @param exchange an unused exchange name that the RabbitMQ user may configure, for the probe
 */
export async function findMajorityHost(
  currentUrl: string,
  urls: readonly string[],
  exchange: string,
): Promise<string | undefined> {
  const hasMajority = async (url: string): Promise<boolean> => {
    let connection: ChannelModel | undefined;
    try {
      const options = { ...loadAmqpTlsFiles(urls[0] ?? url), ...parseLogin(url) };
      connection = await connect(url, { timeout: PROBE_TIMEOUT_MS, ...options });
      connection.on("error", () => {});
      await withTimeout(PROBE_TIMEOUT_MS, probeMajority(connection, exchange), Error);
      await withTimeout(PROBE_TIMEOUT_MS, connection.close(), Error);
      return true;
    } catch (error) {
      if (connection) destroyConnection(connection, error as Error);
      return false;
    }
  };
  if (await hasMajority(currentUrl)) return undefined;
  // The current host is probed again before switching. During a leader election no host responds, so its first probe
  // may have failed only for that reason.
  for (const url of urls.filter((candidate) => candidate !== currentUrl))
    if (await hasMajority(url)) return (await hasMajority(currentUrl)) ? undefined : url;
  return undefined;
}

/**
 * Checks the node's queues regularly, and calls `onMissing` if one of them has disappeared. When a RabbitMQ host
 * rejoins its cluster, it deletes its former queues by name. This also deletes queues that were recreated on another
 * host in the meantime, and RabbitMQ doesn't tell their consumers (measured on 4.2).
 */
export function watchQueues(
  connection: ChannelModel,
  queues: readonly string[],
  onMissing: () => void,
): void {
  repeatWhileOpen(connection, QUEUE_CHECK_INTERVAL_MS, () =>
    withTemporaryChannel(connection, async (channel) => {
      for (const queue of queues) await channel.checkQueue(queue);
    }).catch((error: unknown) => {
      if (getField(error, "code") === NOT_FOUND) onMissing();
    }),
  );
}
