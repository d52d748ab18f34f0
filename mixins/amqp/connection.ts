/**
 * A connection for events, which reconnects by itself. `setup` runs after every connect, before anybody gets a channel; it
 * asserts the topology in case the broker has lost it. amqplib's own recovery is not used, because Moleculer asks for
 * amqplib 0.10, which has none.
 */
import { type Channel, type ChannelModel, type ConfirmChannel, connect } from "amqplib";
import { messageOfError } from "../util/errors/failure.ts";
import { amqpUrls, tlsFilesOf } from "../util/servers/server-urls.ts";
import { AMQP_TLS, tlsFault } from "../util/servers/tls-fault.ts";
import { backOff } from "../util/time/back-off.ts";
import { inTime } from "../util/time/in-time.ts";
import { Pause } from "../util/time/pause.ts";
import { type Deferred, deferred } from "../util/values/deferred.ts";
import { CLOSE_TIMEOUT_MS } from "./close-channel.ts";
import { Deadlines, destroyConnection, REPLY_TIMEOUT_MS } from "./deadlines.ts";
import { watchMajority } from "./majority.ts";
import { targetOf } from "./url.ts";
import { writeTogether } from "./write-together.ts";

const CONNECT_TIMEOUT_MS = 5_000;

export interface ConnectionLogger {
  info(message: string, ...data: unknown[]): void;
  warn(message: string, ...data: unknown[]): void;
}

export interface EventConnectionOptions {
  /** The hosts of a cluster are tried in turn. */
  url: string;
  /** Shown in RabbitMQ's list of connections. */
  name: string;
  logger: ConnectionLogger;
  setup?: (model: ChannelModel) => Promise<void>;
  /** Errors of `setup` that a retry can't solve. `start` rejects with them. */
  isFinal?: (error: Error) => boolean;
  /** After a request has waited this long for its reply, the connection is replaced. */
  replyTimeoutMs?: number;
}

/** The time from a start to its stop. */
interface Run {
  /** The open connection, or the next one. Rejects at the stop. */
  next: Deferred<ChannelModel>;
  readonly pause: Pause;
}

export class EventConnection {
  #options: EventConnectionOptions;
  #run: Run | undefined;
  #blocked = false;
  #model: ChannelModel | undefined;
  #deadlines: Deadlines | undefined;
  #repairing: Promise<void> | undefined;

  constructor(options: EventConnectionOptions) {
    this.#options = options;
  }

  /** Resolves after the first successful connect and setup, however long the broker is unavailable. */
  async start(): Promise<void> {
    if (this.#run) return;
    const urls = amqpUrls(this.#options.url);
    const run: Run = { next: deferred(), pause: new Pause() };
    this.#run = run;
    const first = run.next.promise;
    void this.#keepConnected(run, urls);
    await first;
  }

  async stop(): Promise<void> {
    const model = this.#model;
    this.#end(new Error("The event connection was stopped."));
    if (model) await closed(model);
  }

  #end(reason: Error): void {
    const run = this.#run;
    this.#run = undefined;
    this.#model = undefined;
    // Maybe nobody waits for it.
    run?.next.promise.catch(() => {});
    run?.next.reject(reason);
    run?.pause.wake();
  }

  async #keepConnected(run: Run, urls: readonly string[]): Promise<void> {
    let hasConnected = false;
    for (let turn = 0, failures = 0; this.#run === run; turn++) {
      try {
        await this.#serve(run, urls[turn % urls.length] ?? "");
        hasConnected = true;
        failures = 0;
      } catch (error) {
        if (this.#run !== run) return;
        const final = hasConnected ? undefined : this.#finalOf(error as Error);
        if (final) return this.#end(final);
        this.#options.logger.warn(
          `RabbitMQ is not reachable or not ready (${explain(error, urls)}); trying again.`,
        );
      }
      // Spread a little, so that the nodes do not all return at once.
      if (this.#run === run)
        await run.pause.wait(backOff(failures++, 100, 2_000) * (1 - Math.random() / 4));
    }
  }

  /** The error that ends the start, if waiting can't help. */
  #finalOf(error: Error): Error | undefined {
    const fault = tlsFault(error, "AMQP_URL", AMQP_TLS);
    if (fault)
      return new Error(`${fault.reason}; remedy: ${fault.remedy}.`, { cause: error });
    return this.#options.isFinal?.(error) ? error : undefined;
  }

  /** Connects, and resolves when that connection has ended. @throws if it was never ready */
  async #serve(run: Run, url: string): Promise<void> {
    const { name, logger, setup, replyTimeoutMs = REPLY_TIMEOUT_MS } = this.#options;
    const urls = amqpUrls(this.#options.url);
    const [first = url] = urls;
    const model = await connect(targetOf(url) as never, {
      noDelay: true,
      timeout: CONNECT_TIMEOUT_MS,
      ...tlsFilesOf(first),
      clientProperties: { connection_name: name },
    });
    const ended = deferred<void>();
    let isOpen = true;
    // `close` follows, with the same error.
    model.on("error", () => {});
    model.once("close", (error?: Error) => {
      isOpen = false;
      ended.resolve();
      if (this.#model !== model) return;
      this.#model = undefined;
      run.next = deferred();
      logger.warn(
        `RabbitMQ: connection lost (${error?.message ?? "Connection closed"}).`,
      );
    });
    this.#watchAlarms(model);
    this.#deadlines = new Deadlines(model, replyTimeoutMs, () => this.#blocked);
    try {
      if (this.#run === run) await setup?.(model);
      if (this.#run !== run || !isOpen) throw new Error("Connection closed");
    } catch (error) {
      if (isOpen) await closed(model);
      throw error;
    }
    writeTogether(model);
    watchMajority(model, urls.length);
    this.#model = model;
    run.next.resolve(model);
    logger.info(`RabbitMQ: connected${setup ? ", topology asserted" : ""}.`);
    await ended.promise;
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
        `RabbitMQ: the topology could not be mended (${messageOfError(error)}).`,
      );
    }
  }

  get connected(): boolean {
    return this.#model !== undefined;
  }
  /** The broker refuses publishes because of a memory or disk alarm. This is back-pressure, not a failure. */
  get blocked(): boolean {
    return this.connected && this.#blocked;
  }
  /** The connection is open, but the broker has left a request unanswered for some seconds. */
  get stalled(): boolean {
    return this.connected && this.#deadlines?.stalled === true;
  }

  /** Waits for the connection. Rejects when stopped. */
  async createChannel(): Promise<Channel> {
    return (await this.#live()).createChannel();
  }
  /**
   * Waits for the connection and for a running repair: before all bindings exist, an event would reach only some of its
   * queues. Rejects when stopped.
   */
  async createConfirmChannel(): Promise<ConfirmChannel> {
    await this.#repairing;
    return (await this.#live()).createConfirmChannel();
  }

  #live(): Promise<ChannelModel> {
    if (!this.#run) throw new Error("The event connection is not started.");
    return this.#run.next.promise;
  }
}

/** amqplib's `close` never settles if the socket ends before the broker has answered, or if the broker no longer reads. */
async function closed(model: ChannelModel): Promise<void> {
  const closing = new Promise<void>((resolve) => {
    model.once("close", () => resolve());
    model.close().then(resolve, () => resolve());
  });
  const late = () => new Error("RabbitMQ did not confirm the close.");
  await inTime(CLOSE_TIMEOUT_MS, closing, late).catch((error: Error) =>
    destroyConnection(model, error),
  );
}

/** amqplib drops the broker's reason for closing a connection at this step, which is always the vhost. */
function explain(error: unknown, [url = ""]: readonly string[]): string {
  const message = messageOfError(error);
  if (!message.includes("Expected ConnectionOpenOk")) return message;
  const vhost = decodeURIComponent(targetOf(url).vhost) || "/";
  return `it refuses the vhost "${vhost}", which is missing, down, full, or closed to this login; remedy: check its spelling in the URL, or run rabbitmqctl add_vhost and set_permissions`;
}
