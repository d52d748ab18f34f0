/**
 * Moleculer's AMQP transporter with TLS, and requests that run at most once.
 *
 * A node's queues end with its connection and are made anew with the next one, so a restarted process never receives a
 * request whose caller has given up.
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
import { findBetterMember, watchQueues } from "./partitions.ts";

interface Topic {
  cmd: string;
}
interface Meta {
  packet: { type?: string; target?: string | null };
}
interface Base {
  broker: ServiceBroker;
  logger: Logger;
  nodeID: string;
  transit: { disconnecting: boolean };
  connection: ChannelModel | null;
  channel: Channel | null;
  connectionCount: number;
  /** Moleculer chooses the next URL by it. */
  connectAttempt?: number;
  opts: { url: string[]; socketOptions: object; queueOptions: Options.AssertQueue };
  init(...given: unknown[]): void;
  connect(onError: (error: Error) => void): Promise<void>;
  disconnect(): Promise<void> | undefined;
  getTopicName(command: string, nodeID: string): string;
  makeSubscriptions(topics: Topic[]): Promise<unknown>;
  send(topic: string, data: Buffer, meta: Meta): Promise<void>;
}

const AmqpTransporter = asClass<Base>(Transporters.AMQP);

/** RabbitMQ needs up to three heartbeats of 4 s to notice that a connection is dead. */
const TAKEN_MS = 30_000;
const ASK_AGAIN_MS = 250;
const CLOSE_MS = 2_000;
/** Moleculer's pause before it connects again. */
const PAUSE_MS = 5_000;
/** The queue is exclusive to another connection (405), or has a consumer (406). */
const TAKEN_CODES = new Set<unknown>([405, 406]);

export const createTransporter = (env: Env): RequestsOnce =>
  new RequestsOnce({
    url: parseAmqpUrls(env.TRANSPORTER_URL).map(withHeartbeat),
    // The default of 1 gave 2 calls/s instead of 6,800 (measured).
    prefetch: 1_000,
    socketOptions: {
      noDelay: true,
      timeout: 5_000,
      clientProperties: { connection_name: `transporter ${env.NODE_ID}` },
    },
  });

export class RequestsOnce extends AmqpTransporter {
  /** Another connection still holds this node's queues. A restart would not help. */
  waitsForQueues = false;
  #isComparing = false;

  constructor(options: {
    url: string[];
    socketOptions: object;
    [option: string]: unknown;
  }) {
    super({
      ...options,
      // The hosts of a cluster are tried in turn with the same TLS files.
      socketOptions: {
        ...options.socketOptions,
        ...loadAmqpTlsFiles(options.url[0] ?? ""),
      },
    });
  }

  /** A node that disappears is the sign that the cluster may have split. */
  override init(...given: unknown[]): void {
    super.init(...given);
    if (this.opts.url.length > 1)
      this.broker.localBus.on("$node.disconnected", () => void this.#leaveMinority());
  }

  async #leaveMinority(): Promise<void> {
    const { connection, opts } = this;
    if (!connection || this.#isComparing) return;
    this.#isComparing = true;
    const current = opts.url[this.#hostIndex] as string;
    const better = await findBetterMember(
      current,
      opts.url,
      this.getTopicName("PROBE", this.nodeID),
    );
    this.#isComparing = false;
    if (better)
      this.#reconnect(
        connection,
        opts.url.indexOf(better),
        "its broker has lost the majority",
      );
  }

  get #hostIndex(): number {
    return ((this.connectAttempt ?? 1) - 1) % this.opts.url.length;
  }

  #reconnect(connection: ChannelModel, hostIndex: number, reason: string): void {
    // A stop deletes the node's queues too.
    if (connection !== this.connection || this.transit.disconnecting) return;
    this.connectAttempt = hostIndex;
    destroyConnection(
      connection,
      new Error(`The connection is replaced, because ${reason}.`),
    );
  }

  /** In a cluster, a lost connection is replaced without Moleculer's pause, unless it has not lasted that long. */
  override async connect(onError: (error: Error) => void): Promise<void> {
    let steadyAt = Number.POSITIVE_INFINITY;
    await this.#tryHosts((error) => {
      if (performance.now() < steadyAt || this.transit.disconnecting) onError(error);
      else this.connect(onError).catch(onError);
    });
    if (this.opts.url.length > 1) steadyAt = performance.now() + PAUSE_MS;
  }

  /** amqplib's `close` never ends if the connection is lost before RabbitMQ has answered. */
  override async disconnect(): Promise<void> {
    const closed = new Promise((resolve) => this.connection?.once("close", resolve));
    await Promise.race([super.disconnect(), closed]);
  }

  /** Tries every host once. A TLS error ends the start with an explanation. */
  async #tryHosts(onError: (error: Error) => void): Promise<void> {
    const { url: urls, socketOptions } = this.opts;
    for (let left = urls.length; ; left--) {
      const next = urls[(this.connectAttempt ?? 0) % urls.length] as string;
      Object.assign(socketOptions, parseLogin(next));
      try {
        return await super.connect(onError);
      } catch (error) {
        const fault =
          this.connectionCount === 0
            ? explainTlsError(error, "TRANSPORTER_URL", AMQP_TLS)
            : undefined;
        if (fault) this.broker.fatal(`${fault.reason}; remedy: ${fault.remedy}.`);
        // Moleculer leaves it open, and its consumers would lock out the next one.
        await Promise.race([
          this.connection?.close().catch(() => {}),
          delay(CLOSE_MS, undefined, { ref: false }),
        ]);
        if (left <= 1) throw error;
      }
    }
  }

  override async makeSubscriptions(topics: Topic[]): Promise<unknown> {
    const queues = topics.map(({ cmd }) => this.getTopicName(cmd, this.nodeID));
    const connection = this.connection as ChannelModel;
    await this.#waitForQueues(connection, new Set(queues));
    this.opts.queueOptions = queueOptionsFor(
      connection.connection.serverProperties.version,
    );
    // Moleculer's listener logs the whole message with its parameters.
    this.channel
      ?.removeAllListeners("return")
      .on("return", (message: Message) => this.#onReturn(message));
    const made = await super.makeSubscriptions(topics);
    if (this.opts.url.length > 1)
      watchQueues(connection, queues, () =>
        this.#reconnect(connection, this.#hostIndex, "its queues were deleted"),
      );
    return made;
  }

  /**
   * Requests are mandatory, so that their callers don't wait for a node that is gone.
   *
   * Sending on a closing channel throws synchronously, which would crash the process during a heartbeat. Being async
   * makes it reject instead.
   */
  override async send(topic: string, data: Buffer, meta: Meta): Promise<void> {
    if (meta.packet.type === "REQ" && meta.packet.target)
      this.channel?.sendToQueue(topic, data, { mandatory: true });
    else await super.send(topic, data, meta);
  }

  /** Fails the calls to that node and sends the next ones elsewhere, until it announces itself again. */
  #onReturn({ fields }: Message): void {
    const nodeID = fields.routingKey.slice(this.getTopicName("REQ", "?").length - 1);
    this.broker.registry.nodes.disconnected(nodeID, true);
  }

  async #waitForQueues(connection: ChannelModel, queues: Set<string>): Promise<void> {
    if (await areFree(connection, queues)) return;
    this.logger.warn(
      `Another connection holds the queues of the node ${this.nodeID}; waiting until RabbitMQ has closed it.`,
    );
    this.waitsForQueues = true;
    try {
      for (let asked = 0; asked < TAKEN_MS / ASK_AGAIN_MS; asked++) {
        await delay(ASK_AGAIN_MS);
        if (await areFree(connection, queues)) return;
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
 * RabbitMQ 4.3 refuses queues that are neither durable nor exclusive. When a member of its cluster is down, the nodes must
 * be able to make their queues again on another one. Mnesia permits that only for exclusive queues, and Khepri, the default
 * since 4.2, only for durable ones (both measured).
 */
export function queueOptionsFor(version: string): Options.AssertQueue {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  const hasKhepri = major > 4 || (major === 4 && minor >= 2);
  return {
    durable: hasKhepri,
    exclusive: !hasKhepri,
    autoDelete: true,
    // For those that a crash of RabbitMQ leaves without a consumer.
    expires: 120_000,
    arguments: { "x-queue-type": "classic" },
  };
}

/**
 * Deletes the queues unless they have a consumer. What is left under these names could not be declared again if it has
 * the options of an earlier release, or lies on a member of the cluster that is down.
 */
async function areFree(connection: ChannelModel, queues: Set<string>): Promise<boolean> {
  // A refusal closes the channel, so the transporter's own can't be used.
  const channel = await connection.createChannel();
  channel.on("error", () => {});
  try {
    for (const queue of queues) await channel.deleteQueue(queue, { ifUnused: true });
  } catch (error) {
    if (TAKEN_CODES.has((error as { code?: unknown }).code)) return false;
    throw error;
  }
  await closeChannel(channel);
  return true;
}
