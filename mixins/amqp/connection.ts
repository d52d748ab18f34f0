/**
 * The process's connection for events. amqplib reconnects automatically. `setup` runs after every connect, before
 * anybody gets a channel; it asserts the topology in case the broker has lost it.
 */
import {
  type Channel,
  type ChannelModel,
  type ConfirmChannel,
  connect,
  type RecoveringChannelModel,
} from "amqplib";
import { amqpUrls, tlsFilesOf } from "../servers/server-urls.ts";
import { AMQP_TLS, tlsFault } from "../servers/tls-fault.ts";
import { targetOf } from "./url.ts";
import { writeTogether } from "./write-together.ts";

const CONNECT_TIMEOUT_MS = 5_000;

export interface ConnectionLogger {
  info(message: string, ...data: unknown[]): void;
  warn(message: string, ...data: unknown[]): void;
}

export interface EventConnectionOptions {
  /** AMQP_URL. The hosts of a cluster are tried in turn. */
  url: string;
  /** Shown in RabbitMQ's list of connections. */
  name: string;
  logger: ConnectionLogger;
  setup?: (model: ChannelModel) => Promise<void>;
  /** Errors of `setup` that a retry can't solve. `start` rejects with them. */
  isFinal?: (error: Error) => boolean;
}

export class EventConnection {
  #options: EventConnectionOptions;
  #connection: RecoveringChannelModel | undefined;
  #blocked = false;
  #connected = false;
  #model: ChannelModel | undefined;
  #repairing: Promise<void> | undefined;

  constructor(options: EventConnectionOptions) {
    this.#options = options;
  }

  /** Resolves after the first successful connect and setup, however long the broker is unavailable. */
  async start(): Promise<void> {
    if (this.#connection) return;
    const { url, name, logger, setup, isFinal } = this.#options;
    const urls = amqpUrls(url);
    const [first = ""] = urls;
    const target = targetOf(first);
    let turn = 0;
    const tryNext = (): void =>
      void Object.assign(target, targetOf(urls[++turn % urls.length] ?? first));
    const connection = await connect(
      target as never,
      {
        noDelay: true,
        timeout: CONNECT_TIMEOUT_MS,
        ...tlsFilesOf(first),
        clientProperties: { connection_name: name },
        recovery: {
          initialDelay: 100,
          maxDelay: 2_000,
          waitForConnect: false,
          ...(setup && { setup }),
        },
      } as Parameters<typeof connect>[1] & { recovery: { waitForConnect: false } },
    );
    const model = connection as unknown as RecoveringChannelModel;
    this.#connection = model;
    const failed = new Promise<never>((_, reject) => {
      model.on("connect-failed", (error: Error) => {
        tryNext();
        logger.warn(
          `RabbitMQ is not reachable or not ready (${error.message}); trying again.`,
        );
        const fault = tlsFault(error, "AMQP_URL", AMQP_TLS);
        if (fault)
          reject(
            new Error(`${fault.reason}; remedy: ${fault.remedy}.`, { cause: error }),
          );
        else if (isFinal?.(error)) reject(error);
      });
    });
    model.on("connect", (open: ChannelModel) => {
      writeTogether(open);
      this.#model = open;
      this.#connected = true;
      this.#blocked = false;
      logger.info(`RabbitMQ: connected${setup ? ", topology asserted" : ""}.`);
    });
    model.on("disconnect", (error: Error) => {
      tryNext();
      this.#model = undefined;
      this.#connected = false;
      this.#blocked = false;
      logger.warn(`RabbitMQ: connection lost (${error.message}).`);
    });
    model.on("blocked", (reason: string) => {
      this.#blocked = true;
      logger.warn(`RabbitMQ blocks publishers: ${reason}.`);
    });
    model.on("unblocked", () => {
      this.#blocked = false;
      logger.info("RabbitMQ takes publishes again.");
    });
    model.on("error", () => {});
    try {
      await Promise.race([model.waitForConnect(), failed]);
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  async stop(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    this.#connected = false;
    await connection?.close();
  }

  /** Runs the setup again on the current connection, because something it declares was deleted. */
  repair(): Promise<void> {
    this.#repairing ??= this.#repair().finally(() => {
      this.#repairing = undefined;
    });
    return this.#repairing;
  }

  async #repair(): Promise<void> {
    const model = this.#model;
    if (!model) return;
    try {
      await this.#options.setup?.(model);
    } catch (error) {
      this.#options.logger.warn(
        `RabbitMQ: the topology could not be mended (${error instanceof Error ? error.message : String(error)}).`,
      );
    }
  }

  get connected(): boolean {
    return this.#connected;
  }
  /** The broker refuses publishes because of a memory or disk alarm. This is back-pressure, not a failure. */
  get blocked(): boolean {
    return this.#blocked;
  }

  /** Waits for the connection. Rejects when stopped. */
  createChannel(): Promise<Channel> {
    return this.#live().createChannel();
  }
  /**
   * Waits for the connection and for a running repair: before all bindings exist, an event would reach only some of its
   * queues. Rejects when stopped.
   */
  async createConfirmChannel(): Promise<ConfirmChannel> {
    await this.#repairing;
    return this.#live().createConfirmChannel();
  }

  #live(): RecoveringChannelModel {
    if (!this.#connection) throw new Error("The event connection is not started.");
    return this.#connection;
  }
}
