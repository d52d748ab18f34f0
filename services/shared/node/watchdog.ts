/**
 * Moleculer's transporter can lose its channel without recovering (measured). A process that does not receive its own
 * pings through the transporter for `limitMs` therefore exits, and its supervisor restarts it.
 *
 * It does not exit if a restart would not help: the broker is unavailable or blocks publishers, it still holds the node's
 * previous connection, or the process itself was suspended. It then keeps serving what needs no other node, and the
 * transporter recovers by itself.
 */
import { type ChannelModel, connect } from "amqplib";
import type { Middleware, ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { asMiddleware, loadAmqpTlsFiles } from "#backbone/support";
import { parseLogin } from "./amqp-login.ts";

export interface WatchdogOptions {
  /** Milliseconds without any packet before the process exits. 0 disables it. */
  limitMs: number;
  /** The transporter's URLs, to check whether the broker is available. */
  urls: readonly string[];
  isAvailable?: (urls: readonly string[]) => Promise<boolean>;
  exit?: (code: number) => void;
}

/** Exit code if the transporter is dead. */
export const WATCHDOG_EXIT = 70;
const REACH_MS = 2_000;
/** Number of checks and pings within the limit. */
const LOOKS = 15;
const PINGS = 5;
/** Exits this many checks early, so that the process has ended when the limit is reached. */
const EARLY = 2;
/** Multiplies the limit while the transporter reconnects: a pause of 5 s and some fifty round trips, slow on a busy node. */
const RECONNECTING = 5;

interface Packet {
  payload?: { sender?: string };
}
/** The fields of Moleculer's AMQP transporter that are used. */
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
    /** The broker sends "blocked" as soon as something is published, so we must listen from the first packet on. */
    transitPublish(next: (packet: Packet) => unknown) {
      return (packet: Packet) => {
        watchdog?.watchConnection();
        return next(packet);
      };
    },
    /** Sees every packet that arrives through the transporter, including our own pings. */
    transitMessageHandler(next: (command: string, packet: Packet) => unknown) {
      return (command: string, packet: Packet) => {
        watchdog?.hear();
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
  #heardAt = 0;
  /** The number of the connection on which the silence began, or 0; infinite once a later one has got its own time. */
  #heardOn = 0;
  #lookedAt = 0;
  #looks = 0;
  #asking = false;
  #connection: ChannelModel | null = null;
  #blocked = false;

  constructor(broker: ServiceBroker, options: Required<WatchdogOptions>) {
    this.#broker = broker;
    this.#options = options;
  }

  start(): void {
    this.hear();
    this.#lookedAt = this.#heardAt;
    this.#timer = setInterval(() => void this.#look(), this.#options.limitMs / LOOKS);
  }
  hear(): void {
    this.#heardAt = performance.now();
    const { connected, connectionCount } = this.#transporter;
    this.#heardOn = connected ? connectionCount : 0;
  }
  stop(): void {
    clearInterval(this.#timer);
  }

  get #transporter(): Transporter {
    return (this.#broker.transit as unknown as { tx: Transporter }).tx;
  }

  async #look(): Promise<void> {
    if (this.#asking) return;
    const { limitMs, urls, isAvailable } = this.#options;
    const now = performance.now();
    const slept = now - this.#lookedAt > limitMs / 2;
    this.#lookedAt = now;
    if (slept || this.#blocked || this.#transporter.waitsForQueues) this.hear();
    const { connected, connectionCount } = this.#transporter;
    // Only the first new connection restarts the limit, or connections that keep failing would never end the process.
    if (connected && connectionCount > this.#heardOn) {
      this.#heardAt = now;
      this.#heardOn = Number.POSITIVE_INFINITY;
    }
    if (connected) {
      if (this.#looks++ % (LOOKS / PINGS) === 0) void ping(this.#broker);
    } else {
      // After a lost connection the transporter reconnects by itself. The limit starts again when the broker is
      // available.
      this.#asking = true;
      if (!(await isAvailable(urls))) this.hear();
      this.#asking = false;
    }
    const allowedMs = connected ? limitMs : RECONNECTING * limitMs;
    if (performance.now() - this.#heardAt >= allowedMs - (EARLY * limitMs) / LOOKS)
      this.#leave(allowedMs);
  }

  #leave(limitMs: number): void {
    const { exit } = this.#options;
    const logger = this.#broker.getLogger("WATCHDOG") as Logger;
    logger.error(
      `Nothing was received through the transporter for ${limitMs} ms; this process exits to be restarted.`,
    );
    this.stop();
    exit(WATCHDOG_EXIT);
  }

  /** During a memory or disk alarm nobody can publish, even after a restart. */
  watchConnection(): void {
    const { connection } = this.#transporter;
    if (connection === this.#connection) return;
    this.#connection = connection;
    this.#blocked = false;
    const set = (blocked: boolean) => (): void => {
      if (connection === this.#connection) this.#blocked = blocked;
    };
    connection?.on("blocked", set(true)).on("unblocked", set(false));
  }
}

/** Sends a PING packet to this node itself through the transporter. */
async function ping(broker: ServiceBroker): Promise<void> {
  // A failure to send is noticed as silence.
  await Promise.resolve()
    .then(() => broker.transit?.sendPing(broker.nodeID))
    .catch(() => {});
}

const isAnyReachable = async (urls: readonly string[]): Promise<boolean> =>
  (await Promise.all(urls.map(isReachable))).includes(true);

async function isReachable(url: string): Promise<boolean> {
  try {
    const connection = await connect(url, {
      timeout: REACH_MS,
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
