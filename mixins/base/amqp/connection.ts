/**
 * A connection to RabbitMQ that reconnects automatically. After every connect, `setup` runs before any channel is
 * handed out. It declares the queues and exchanges again, in case RabbitMQ has lost them.
 */
import { type Channel, type ChannelModel, type ConfirmChannel, connect } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { loadAmqpTlsFiles, parseAmqpUrls } from "../util/servers/server-urls.ts";
import { AMQP_TLS, explainTlsError } from "../util/servers/tls-fault.ts";
import { backOff } from "../util/time/back-off.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { Pause } from "../util/time/pause.ts";
import { CLOSE_TIMEOUT_MS } from "./close-channel.ts";
import { coalesceWrites } from "./coalesce-writes.ts";
import { destroyConnection, REPLY_TIMEOUT_MS, ReplyDeadlines } from "./deadlines.ts";
import { watchMajority } from "./majority.ts";
import { toConnectOptions } from "./url.ts";

const CONNECT_TIMEOUT_MS = 5_000;

export interface ConnectionLogger {
  info(message: string, ...data: unknown[]): void;
  warn(message: string, ...data: unknown[]): void;
}

export interface EventConnectionOptions {
  /** The AMQP URL. If it lists several hosts of a cluster, they are tried in turn. */
  url: string;
  /** The name that RabbitMQ shows in its list of connections. */
  name: string;
  logger: ConnectionLogger;
  setup?: (model: ChannelModel) => Promise<void>;
  /**
   * Returns true for an error of `setup` that a retry can't fix. `start` then rejects with that error instead of
   * retrying.
   */
  isFinal?: (error: Error) => boolean;
  /** If RabbitMQ does not reply to a request within this time, the connection is closed and opened again. */
  replyTimeoutMs?: number;
}

/** The state of the reconnect loop, from one call of `start` until `stop`. */
interface ConnectLoop {
  /**
   * Resolves with the open connection, or with the next connection while there is none. Rejects when `stop` is called.
   */
  connection: PromiseWithResolvers<ChannelModel>;
  readonly pause: Pause;
}

export class EventConnection {
  #options: EventConnectionOptions;
  #loop: ConnectLoop | undefined;
  #blocked = false;
  #model: ChannelModel | undefined;
  #deadlines: ReplyDeadlines | undefined;
  #runningRepair: Promise<void> | undefined;

  constructor(options: EventConnectionOptions) {
    this.#options = options;
  }

  /**
   * Connects to RabbitMQ, and resolves after the first successful setup. It keeps trying for as long as RabbitMQ is
   * unavailable.
   */
  async start(): Promise<void> {
    if (this.#loop) return;
    const urls = parseAmqpUrls(this.#options.url);
    const loop: ConnectLoop = { connection: Promise.withResolvers(), pause: new Pause() };
    this.#loop = loop;
    const firstConnection = loop.connection.promise;
    void this.#keepConnected(loop, urls);
    await firstConnection;
  }

  async stop(): Promise<void> {
    const model = this.#model;
    this.#endLoop(new Error("The event connection was stopped."));
    if (model) await closeConnection(model);
  }

  #endLoop(reason: Error): void {
    const loop = this.#loop;
    this.#loop = undefined;
    this.#model = undefined;
    // Prevents an unhandled rejection if nobody is waiting for the connection.
    loop?.connection.promise.catch(() => {});
    loop?.connection.reject(reason);
    loop?.pause.wake();
  }

  async #keepConnected(loop: ConnectLoop, urls: readonly string[]): Promise<void> {
    let hasConnected = false;
    for (let attempt = 0, failureCount = 0; this.#loop === loop; attempt++) {
      const url = urls[attempt % urls.length] ?? "";
      try {
        await this.#connectUntilClosed(loop, url);
        hasConnected = true;
        failureCount = 0;
      } catch (error) {
        if (this.#loop !== loop) return;
        const fatalError = hasConnected
          ? undefined
          : this.#toFatalError(error as Error, url);
        if (fatalError) return this.#endLoop(fatalError);
        this.#options.logger.warn(
          `RabbitMQ is not reachable or not ready (${describeConnectError(error, urls)}); trying again.`,
        );
      }
      // The pause has random jitter, so that the nodes don't all reconnect at the same moment.
      if (this.#loop === loop)
        await loop.pause.wait(
          backOff(failureCount++, 100, 2_000) * (1 - Math.random() / 4),
        );
    }
  }

  /** Returns the error with which `start` must reject, or undefined if a later attempt to connect may succeed. */
  #toFatalError(error: Error, url: string): Error | undefined {
    const tlsError = explainTlsError(error, "AMQP_URL", AMQP_TLS);
    if (tlsError)
      return new Error(`${tlsError.reason}; remedy: ${tlsError.remedy}.`, {
        cause: error,
      });
    if (!this.#options.isFinal?.(error)) return undefined;
    if (/^Handshake .*ACCESS.REFUSED/.test(error.message)) {
      const { hostname, port, username } = toConnectOptions(url);
      error.message += ` The server is RabbitMQ at ${hostname}${port ? `:${port}` : ""}, and the user is ${username}; remedy: check the address and the login in the AMQP URL.`;
    }
    return error;
  }

  /**
   * Connects and runs the setup, and then resolves when that connection has closed.
   * @throws if connecting or the setup fails
   */
  async #connectUntilClosed(loop: ConnectLoop, url: string): Promise<void> {
    const { name, logger, setup, replyTimeoutMs = REPLY_TIMEOUT_MS } = this.#options;
    const urls = parseAmqpUrls(this.#options.url);
    const [firstUrl = url] = urls;
    const model = await connect(toConnectOptions(url) as never, {
      noDelay: true,
      timeout: CONNECT_TIMEOUT_MS,
      ...loadAmqpTlsFiles(firstUrl),
      clientProperties: { connection_name: name },
    });
    const connectionClosed = Promise.withResolvers<void>();
    let isOpen = true;
    // Errors are handled in the `close` listener, which receives the same error.
    model.on("error", () => {});
    model.once("close", (error?: Error) => {
      isOpen = false;
      connectionClosed.resolve();
      if (this.#model !== model) return;
      this.#model = undefined;
      loop.connection = Promise.withResolvers();
      logger.warn(
        `RabbitMQ: connection lost (${error?.message ?? "Connection closed"}).`,
      );
    });
    this.#watchAlarms(model);
    this.#deadlines = new ReplyDeadlines(model, replyTimeoutMs, () => this.#blocked);
    try {
      if (this.#loop === loop) await setup?.(model);
      if (this.#loop !== loop || !isOpen) throw new Error("Connection closed");
    } catch (error) {
      if (isOpen) await closeConnection(model);
      throw error;
    }
    coalesceWrites(model);
    watchMajority(model, urls.length);
    this.#model = model;
    loop.connection.resolve(model);
    logger.info(`RabbitMQ: connected${setup ? ", topology asserted" : ""}.`);
    await connectionClosed.promise;
  }

  #watchAlarms(model: ChannelModel): void {
    const { logger } = this.#options;
    this.#blocked = false;
    model.on("blocked", (reason: string) => {
      this.#blocked = true;
      logger.warn(`RabbitMQ blocks publishers: ${reason}.`);
    });
    model.on("unblocked", () => {
      this.#blocked = false;
      logger.info("RabbitMQ takes publishes again.");
    });
  }

  /**
   * Runs `setup` again on the current connection, to recreate deleted queues, exchanges or bindings. Concurrent callers
   * share one run.
   */
  repair(): Promise<void> {
    this.#runningRepair ??= this.#repair().finally(() => {
      this.#runningRepair = undefined;
    });
    return this.#runningRepair;
  }

  async #repair(): Promise<void> {
    const model = this.#model;
    if (!model) return;
    try {
      await this.#options.setup?.(model);
    } catch (error) {
      this.#options.logger.warn(
        `RabbitMQ: the topology could not be mended (${messageOfError(error)}).`,
      );
    }
  }

  get connected(): boolean {
    return this.#model !== undefined;
  }
  /** Whether RabbitMQ blocks publishers because of a memory or disk alarm. This is backpressure, not a failure. */
  get blocked(): boolean {
    return this.connected && this.#blocked;
  }
  /** Whether the connection is open, but RabbitMQ has not replied to a request for several seconds. */
  get stalled(): boolean {
    return this.connected && this.#deadlines?.stalled === true;
  }

  /** Opens a channel as soon as the connection is available. Rejects if `stop` is called first. */
  async createChannel(): Promise<Channel> {
    return (await this.#waitForConnection()).createChannel();
  }
  /**
   * Opens a confirm channel as soon as the connection is available. Rejects if `stop` is called first. If `repair` is
   * declaring the queues and bindings again, this waits for it, because an event that is published before all bindings
   * exist would reach only some of its queues.
   */
  async createConfirmChannel(): Promise<ConfirmChannel> {
    await this.#runningRepair;
    return (await this.#waitForConnection()).createConfirmChannel();
  }

  #waitForConnection(): Promise<ChannelModel> {
    if (!this.#loop) throw new Error("The event connection is not started.");
    return this.#loop.connection.promise;
  }
}

/**
 * Closes the connection, and destroys its socket if that takes too long. amqplib's `close` alone never settles if the
 * socket ends before RabbitMQ has replied, or if RabbitMQ has stopped reading.
 */
async function closeConnection(model: ChannelModel): Promise<void> {
  const closing = new Promise<void>((resolve) => {
    model.once("close", () => resolve());
    model.close().then(resolve, () => resolve());
  });
  const createTimeoutError = () => new Error("RabbitMQ did not confirm the close.");
  await withTimeout(CLOSE_TIMEOUT_MS, closing, createTimeoutError).catch((error: Error) =>
    destroyConnection(model, error),
  );
}

/**
 * Describes a connect error for the log. The error "Expected ConnectionOpenOk" means that RabbitMQ has rejected the
 * vhost. amqplib drops RabbitMQ's reason in that case, so the text lists the possible causes.
 */
function describeConnectError(error: unknown, [url = ""]: readonly string[]): string {
  const message = messageOfError(error);
  if (!message.includes("Expected ConnectionOpenOk")) return message;
  const vhost = decodeURIComponent(toConnectOptions(url).vhost) || "/";
  return `it refuses the vhost "${vhost}", which is missing, down, full, or closed to this login; remedy: check its spelling in the URL, or run rabbitmqctl add_vhost and set_permissions`;
}
