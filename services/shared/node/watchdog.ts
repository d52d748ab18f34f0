/**
 * Exits the process if Moleculer's transporter has stopped working, so that the supervisor restarts it. We have
 * observed that the transporter can lose its channel without recovering. The watchdog therefore pings its own node
 * through the transporter, and exits if no packet arrives for `limitMs`.
 *
 * It doesn't exit if a restart would not help: RabbitMQ is unavailable, blocks publishers or still holds the node's
 * previous connection, or the process itself was suspended. The node then keeps serving the requests that need no other
 * node, and the transporter recovers by itself.
 */
import { type ChannelModel, connect } from "amqplib";
import type { Middleware, ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { asMiddleware, loadAmqpTlsFiles } from "#backbone/support";
import { parseLogin } from "./amqp-login.ts";

export interface WatchdogOptions {
  /** The time in milliseconds without any received packet after which the process exits. 0 turns the watchdog off. */
  limitMs: number;
  /** The transporter's RabbitMQ URLs, which are used to check whether RabbitMQ is available. */
  urls: readonly string[];
  isAvailable?: (urls: readonly string[]) => Promise<boolean>;
  exit?: (code: number) => void;
}

/** The exit code of a process that ends because its transporter has stopped working. */
export const WATCHDOG_EXIT_CODE = 70;
const CONNECT_TIMEOUT_MS = 2_000;
/** The number of times within `limitMs` that the watchdog checks how long no packet has arrived. */
const CHECKS_PER_LIMIT = 15;
const PINGS_PER_LIMIT = 5;
/**
 * The process exits this many check intervals before `limitMs`, so that it has ended by the time the limit is reached.
 */
const EARLY_EXIT_CHECKS = 2;
/**
 * The factor by which `limitMs` is extended while the transporter reconnects. Reconnecting takes a pause of 5 s and
 * about fifty round trips, which are slow on a busy node.
 */
const RECONNECT_LIMIT_FACTOR = 5;

interface Packet {
  payload?: { sender?: string };
}
/** The fields of Moleculer's AMQP transporter that the watchdog reads. */
interface Transporter {
  connected: boolean;
  connectionCount: number;
  waitsForQueues?: boolean;
  connection: ChannelModel | null;
}

export function watchdogMiddleware({
  limitMs,
  urls,
  isAvailable = isAnyReachable,
  exit = process.exit,
}: WatchdogOptions): Middleware {
  let watchdog: Watchdog | undefined;
  return asMiddleware({
    name: "Watchdog",
    created(broker: ServiceBroker) {
      if (limitMs > 0 && broker.transit)
        watchdog = new Watchdog(broker, { limitMs, urls, isAvailable, exit });
    },
    /**
     * Starts to watch the connection before each packet is published. RabbitMQ sends its "blocked" notification in
     * response to a publish, so the listener must be in place from the first packet on.
     */
    transitPublish(next: (packet: Packet) => unknown) {
      return (packet: Packet) => {
        watchdog?.watchConnection();
        return next(packet);
      };
    },
    /**
     * Resets the watchdog's timer for every packet that arrives through the transporter, including the node's own
     * pings.
     */
    transitMessageHandler(next: (command: string, packet: Packet) => unknown) {
      return (command: string, packet: Packet) => {
        watchdog?.resetSilence();
        return next(command, packet);
      };
    },
    async started() {
      watchdog?.start();
    },
    async stopping() {
      watchdog?.stop();
    },
  });
}

class Watchdog {
  readonly #broker: ServiceBroker;
  readonly #options: Required<WatchdogOptions>;
  #timer: NodeJS.Timeout | undefined;
  #silenceStartedAt = 0;
  /**
   * The transporter's `connectionCount` when the current silence (a period without received packets) began, or 0 if it
   * was disconnected then. A higher count means a new connection, which restarts the silence timer. This field then
   * becomes Infinity, so that further connections don't restart the timer again.
   */
  #connectionCountAtSilence = 0;
  #lastCheckAt = 0;
  #checkCount = 0;
  #isProbing = false;
  #connection: ChannelModel | null = null;
  #isBlocked = false;

  constructor(broker: ServiceBroker, options: Required<WatchdogOptions>) {
    this.#broker = broker;
    this.#options = options;
  }

  start(): void {
    this.resetSilence();
    this.#lastCheckAt = this.#silenceStartedAt;
    this.#timer = setInterval(
      () => void this.#check(),
      this.#options.limitMs / CHECKS_PER_LIMIT,
    );
  }
  resetSilence(): void {
    this.#silenceStartedAt = performance.now();
    const { connected, connectionCount } = this.#transporter;
    this.#connectionCountAtSilence = connected ? connectionCount : 0;
  }
  stop(): void {
    clearInterval(this.#timer);
  }

  get #transporter(): Transporter {
    return (this.#broker.transit as unknown as { tx: Transporter }).tx;
  }

  async #check(): Promise<void> {
    if (this.#isProbing) return;
    const { limitMs, urls, isAvailable } = this.#options;
    const now = performance.now();
    const wasSuspended = now - this.#lastCheckAt > limitMs / 2;
    this.#lastCheckAt = now;
    if (wasSuspended || this.#isBlocked || this.#transporter.waitsForQueues)
      this.resetSilence();
    const { connected, connectionCount } = this.#transporter;
    // A new connection restarts the timer that measures the silence (the time without received packets), but only once
    // until a packet arrives. Otherwise a series of connections that all fail would keep the process alive for ever.
    if (connected && connectionCount > this.#connectionCountAtSilence) {
      this.#silenceStartedAt = now;
      this.#connectionCountAtSilence = Number.POSITIVE_INFINITY;
    }
    if (connected) {
      if (this.#checkCount++ % (CHECKS_PER_LIMIT / PINGS_PER_LIMIT) === 0)
        void ping(this.#broker);
    } else {
      // The transporter is reconnecting by itself. The timer is reset as long as RabbitMQ is unreachable, because
      // restarting the process would not help then.
      this.#isProbing = true;
      if (!(await isAvailable(urls))) this.resetSilence();
      this.#isProbing = false;
    }
    const allowedMs = connected ? limitMs : RECONNECT_LIMIT_FACTOR * limitMs;
    if (
      performance.now() - this.#silenceStartedAt >=
      allowedMs - (EARLY_EXIT_CHECKS * limitMs) / CHECKS_PER_LIMIT
    )
      this.#exitProcess(allowedMs);
  }

  #exitProcess(limitMs: number): void {
    const { exit } = this.#options;
    const logger = this.#broker.getLogger("WATCHDOG") as Logger;
    logger.error(
      `Nothing was received through the transporter for ${limitMs} ms; this process exits to be restarted.`,
    );
    this.stop();
    exit(WATCHDOG_EXIT_CODE);
  }

  /**
   * Tracks whether RabbitMQ has blocked the current connection because of a memory or disk alarm. The watchdog doesn't
   * exit during such an alarm, because a restarted process could not publish either.
   */
  watchConnection(): void {
    const { connection } = this.#transporter;
    if (connection === this.#connection) return;
    this.#connection = connection;
    this.#isBlocked = false;
    const createBlockedListener = (isBlocked: boolean) => (): void => {
      if (connection === this.#connection) this.#isBlocked = isBlocked;
    };
    connection
      ?.on("blocked", createBlockedListener(true))
      .on("unblocked", createBlockedListener(false));
  }
}

/** Sends a PING packet to this node itself through the transporter. */
async function ping(broker: ServiceBroker): Promise<void> {
  // A send error is ignored here, because the watchdog notices that the ping doesn't arrive.
  await Promise.resolve()
    .then(() => broker.transit?.sendPing(broker.nodeID))
    .catch(() => {});
}

const isAnyReachable = async (urls: readonly string[]): Promise<boolean> =>
  (await Promise.all(urls.map(isReachable))).includes(true);

async function isReachable(url: string): Promise<boolean> {
  try {
    const connection = await connect(url, {
      timeout: CONNECT_TIMEOUT_MS,
      ...loadAmqpTlsFiles(url),
      ...parseLogin(url),
    });
    connection.on("error", () => {});
    await connection.close();
    return true;
  } catch {
    return false;
  }
}
