/**
 * Extends Moleculer's AMQP transporter with TLS, and makes sure that a request runs at most once.
 *
 * A node's queues are deleted when its connection ends, and are created again with the next connection. So a restarted
 * process never receives a request whose caller has already timed out.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Channel, ChannelModel, Message, Options } from "amqplib";
import { type ServiceBroker, Transporters } from "moleculer";
import type { Logger } from "#backbone";
import { closeChannel, withHeartbeat } from "#backbone/operations";
import {
  AMQP_TLS,
  asClass,
  destroyConnection,
  explainTlsError,
  loadAmqpTlsFiles,
  parseAmqpUrls,
} from "#backbone/support";
import type { Env } from "#shared/settings/env";
import { parseLogin } from "./amqp-login.ts";
import { omitServerName } from "./omit-server-name.ts";
import { findMajorityHost, watchQueues } from "./partitions.ts";

interface Topic {
  cmd: string;
}
interface Meta {
  packet: { type?: string; target?: string | null };
}
interface AmqpTransporterBase {
  broker: ServiceBroker;
  logger: Logger;
  nodeID: string;
  transit: { disconnecting: boolean };
  connection: ChannelModel | null;
  channel: Channel | null;
  connectionCount: number;
  /** The number of connection attempts so far. Moleculer uses it as the index of the next URL to try. */
  connectAttempt?: number;
  opts: { url: string[]; socketOptions: object; queueOptions: Options.AssertQueue };
  init(...args: unknown[]): void;
  connect(onError: (error: Error) => void): Promise<void>;
  disconnect(): Promise<void> | undefined;
  getTopicName(command: string, nodeID: string): string;
  makeSubscriptions(topics: Topic[]): Promise<unknown>;
  send(topic: string, data: Buffer, meta: Meta): Promise<void>;
}

const AmqpTransporter = asClass<AmqpTransporterBase>(Transporters.AMQP);

/**
 * How long a node waits for a previous connection to release its queues. RabbitMQ needs up to three heartbeats of 4 s
 * to notice that a connection is dead.
 */
const QUEUE_WAIT_TIMEOUT_MS = 30_000;
const QUEUE_POLL_INTERVAL_MS = 250;
const CLOSE_TIMEOUT_MS = 2_000;
/** The time for which Moleculer waits before it reconnects. */
const RECONNECT_PAUSE_MS = 5_000;
/**
 * The AMQP error codes for a queue that is still in use: it is exclusive to another connection (405), or has a consumer
 * (406).
 */
const QUEUE_IN_USE_CODES = new Set<unknown>([405, 406]);

export const createTransporter = (env: Env): AtMostOnceTransporter =>
  new AtMostOnceTransporter({
    url: parseAmqpUrls(env.TRANSPORTER_URL).map(withHeartbeat),
    // With Moleculer's default prefetch of 1, we measured only 2 calls per second. With 1,000, we measured 6,800.
    prefetch: 1_000,
    socketOptions: {
      noDelay: true,
      timeout: 5_000,
      clientProperties: { connection_name: `transporter ${env.NODE_ID}` },
    },
  });

export class AtMostOnceTransporter extends AmqpTransporter {
  /**
   * Whether the node is waiting for another connection to release its queues. The watchdog doesn't restart the process
   * during this wait, because a restart would not help.
   */
  waitsForQueues = false;
  #isProbing = false;

  constructor(options: {
    url: string[];
    socketOptions: object;
    [option: string]: unknown;
  }) {
    super({
      ...options,
      // The TLS files that the first URL names are used for all hosts of a cluster.
      socketOptions: {
        ...options.socketOptions,
        ...loadAmqpTlsFiles(options.url[0] ?? ""),
      },
    });
  }

  /**
   * Initialises the transporter. With several RabbitMQ hosts, it checks for a network partition whenever another node
   * disconnects, because that may be the first sign of a partition.
   */
  override init(...args: unknown[]): void {
    super.init(...args);
    if (this.opts.url.length > 1)
      this.broker.localBus.on(
        "$node.disconnected",
        () => void this.#switchToMajorityHost(),
      );
  }

  async #switchToMajorityHost(): Promise<void> {
    const { connection, opts } = this;
    if (!connection || this.#isProbing) return;
    this.#isProbing = true;
    const currentUrl = opts.url[this.#hostIndex] as string;
    const majorityUrl = await findMajorityHost(
      currentUrl,
      opts.url,
      this.getTopicName("PROBE", this.nodeID),
    );
    this.#isProbing = false;
    if (majorityUrl)
      this.#reconnect(
        connection,
        opts.url.indexOf(majorityUrl),
        "its broker has lost the majority",
      );
  }

  get #hostIndex(): number {
    return ((this.connectAttempt ?? 1) - 1) % this.opts.url.length;
  }

  #reconnect(connection: ChannelModel, hostIndex: number, reason: string): void {
    // Doesn't reconnect if the connection has already been replaced, or during a shutdown, in which the node's queues
    // are deleted on purpose.
    if (connection !== this.connection || this.transit.disconnecting) return;
    this.connectAttempt = hostIndex;
    destroyConnection(
      connection,
      new Error(`The connection is replaced, because ${reason}.`),
    );
  }

  /**
   * Connects to RabbitMQ. With several hosts, a lost connection is replaced immediately, without Moleculer's pause of 5
   * s. The pause still applies if the connection lasted less than 5 s.
   */
  override async connect(onError: (error: Error) => void): Promise<void> {
    let stableAt = Number.POSITIVE_INFINITY;
    await this.#tryHosts((error) => {
      if (performance.now() < stableAt || this.transit.disconnecting) onError(error);
      else this.connect(onError).catch(onError);
    });
    if (this.opts.url.length > 1) stableAt = performance.now() + RECONNECT_PAUSE_MS;
  }

  /**
   * Disconnects, and also returns if the connection closes by itself. amqplib's `close` never settles if the connection
   * is lost before RabbitMQ has replied.
   */
  override async disconnect(): Promise<void> {
    const closed = new Promise((resolve) => this.connection?.once("close", resolve));
    await Promise.race([super.disconnect(), closed]);
  }

  /**
   * Tries each RabbitMQ host once, until a connection succeeds. A TLS error before the first successful connection
   * stops the process with an explanation.
   */
  async #tryHosts(onError: (error: Error) => void): Promise<void> {
    const { url: urls, socketOptions } = this.opts;
    for (let remainingHosts = urls.length; ; remainingHosts--) {
      const nextUrl = urls[(this.connectAttempt ?? 0) % urls.length] as string;
      Object.assign(socketOptions, parseLogin(nextUrl));
      try {
        return await omitServerName(() => super.connect(onError));
      } catch (error) {
        const tlsProblem =
          this.connectionCount === 0
            ? explainTlsError(error, "TRANSPORTER_URL", AMQP_TLS)
            : undefined;
        if (tlsProblem)
          this.broker.fatal(`${tlsProblem.reason}; remedy: ${tlsProblem.remedy}.`);
        // Closes the failed connection, which Moleculer leaves open. Its consumers would otherwise keep the next
        // connection from using the node's queues.
        await Promise.race([
          this.connection?.close().catch(() => {}),
          delay(CLOSE_TIMEOUT_MS, undefined, { ref: false }),
        ]);
        if (remainingHosts <= 1) throw error;
      }
    }
  }

  override async makeSubscriptions(topics: Topic[]): Promise<unknown> {
    const queues = topics.map(({ cmd }) => this.getTopicName(cmd, this.nodeID));
    const connection = this.connection as ChannelModel;
    await this.#waitForQueues(connection, new Set(queues));
    this.opts.queueOptions = buildQueueOptions(
      connection.connection.serverProperties.version,
    );
    // Replaces Moleculer's listener for returned messages, because that listener logs the whole message, including the
    // call's parameters.
    this.channel
      ?.removeAllListeners("return")
      .on("return", (message: Message) => this.#onReturn(message));
    const result = await super.makeSubscriptions(topics);
    if (this.opts.url.length > 1)
      watchQueues(connection, queues, () =>
        this.#reconnect(connection, this.#hostIndex, "its queues were deleted"),
      );
    return result;
  }

  /**
   * Sends a packet. Requests are published as `mandatory`, so that RabbitMQ returns them if the target node is gone,
   * and the caller doesn't wait for a timeout.
   *
   * The method is async because sending on a closing channel throws synchronously, which would crash the process during
   * a heartbeat. An async method rejects instead.
   */
  override async send(topic: string, data: Buffer, meta: Meta): Promise<void> {
    if (meta.packet.type === "REQ" && meta.packet.target)
      this.channel?.sendToQueue(topic, data, { mandatory: true });
    else await super.send(topic, data, meta);
  }

  /**
   * Handles a request that RabbitMQ has returned, by marking its target node as disconnected. Moleculer then fails the
   * pending calls to that node, and avoids the node until it announces itself again.
   */
  #onReturn({ fields }: Message): void {
    const nodeID = fields.routingKey.slice(this.getTopicName("REQ", "?").length - 1);
    this.broker.registry.nodes.disconnected(nodeID, true);
  }

  async #waitForQueues(connection: ChannelModel, queues: Set<string>): Promise<void> {
    if (await tryDeleteQueues(connection, queues)) return;
    this.logger.warn(
      `Another connection holds the queues of the node ${this.nodeID}; waiting until RabbitMQ has closed it.`,
    );
    this.waitsForQueues = true;
    try {
      for (
        let attempt = 0;
        attempt < QUEUE_WAIT_TIMEOUT_MS / QUEUE_POLL_INTERVAL_MS;
        attempt++
      ) {
        await delay(QUEUE_POLL_INTERVAL_MS);
        if (await tryDeleteQueues(connection, queues)) return;
      }
    } finally {
      this.waitsForQueues = false;
    }
    const reason = `Another process runs as the node ${this.nodeID}; remedy: give each node its own NODE_ID.`;
    this.broker.fatal(reason);
    throw new Error(reason);
  }
}

/**
 * Returns the options of a node's queues for this version of RabbitMQ. The queues must be either durable or exclusive,
 * because RabbitMQ 4.3 rejects all others. When a RabbitMQ host is down, a node must also be able to recreate its
 * queues on another host. In our tests, RabbitMQ's metadata store Khepri (the default since 4.2) allows that only for
 * durable queues, and the older store Mnesia only for exclusive queues.
 */
export function buildQueueOptions(version: string): Options.AssertQueue {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  const hasKhepri = major > 4 || (major === 4 && minor >= 2);
  return {
    durable: hasKhepri,
    exclusive: !hasKhepri,
    autoDelete: true,
    // Deletes a queue that has been unused for two minutes, because a crash of RabbitMQ can leave it without a
    // consumer.
    expires: 120_000,
    arguments: { "x-queue-type": "classic" },
  };
}

/**
 * Deletes any leftover queues with these names, and returns false if one of them is still in use. A leftover queue
 * could not be declared again if it has other options, or if it is on a RabbitMQ host that is down.
 */
async function tryDeleteQueues(
  connection: ChannelModel,
  queues: Set<string>,
): Promise<boolean> {
  // A separate channel is used, because RabbitMQ closes the channel when it rejects a deletion.
  const channel = await connection.createChannel();
  channel.on("error", () => {});
  try {
    for (const queue of queues) await channel.deleteQueue(queue, { ifUnused: true });
  } catch (error) {
    if (QUEUE_IN_USE_CODES.has((error as { code?: unknown }).code)) return false;
    throw error;
  }
  await closeChannel(channel);
  return true;
}
