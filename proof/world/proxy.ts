/**
 * An in-process TCP proxy that injects network faults between a real client and server. Use one per link (events,
 * transporter, MongoDB). With several targets it is a round-robin load balancer that skips unreachable ones.
 */
import { connect, createServer, type Server, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

export interface Target {
  host: string;
  port: number;
}

interface Pair {
  client: Socket;
  upstream: Socket;
  /** One side is gone and the other is not told. */
  halfOpen: boolean;
}

export interface Weather {
  /** The one-way latency. */
  latencyMs: number;
  /** The limit per direction and connection; 0 means unlimited. */
  bytesPerSecond: number;
}

const FAIR: Weather = { latencyMs: 0, bytesPerSecond: 0 };
/** A throttled link sends at most this many seconds' worth of data at a time. */
const SLICE_S = 0.1;
/** Backpressure starts above this many queued bytes in one direction. */
const MOST_QUEUED = 1024 * 1024;

export class TcpProxy {
  readonly #server: Server;
  readonly #targets: readonly Target[];
  readonly #pairs = new Set<Pair>();
  #turn = 0;
  #refusing = false;
  #silent = false;
  #weather: Weather = FAIR;

  private constructor(targets: readonly Target[]) {
    this.#targets = targets;
    this.#server = createServer({ allowHalfOpen: true }, (client) =>
      this.#accept(client),
    );
  }

  static async to(url: string | readonly Target[], defaultPort = 0): Promise<TcpProxy> {
    const proxy = new TcpProxy(
      typeof url === "string" ? [targetOf(url, defaultPort)] : url,
    );
    await new Promise<void>((resolve) => proxy.#server.listen(0, "127.0.0.1", resolve));
    return proxy;
  }

  get port(): number {
    return (this.#server.address() as { port: number }).port;
  }

  /** Connections that pass through at this moment. */
  get connections(): number {
    return this.#pairs.size;
  }

  /** The same URL, through the proxy. */
  through(url: string): string {
    const changed = new URL(url);
    changed.host = `127.0.0.1:${this.port}`;
    return changed.href;
  }

  /** Adds latency or a bandwidth limit to subsequent traffic in both directions. */
  slow(weather: Partial<Weather>): void {
    this.#weather = { ...FAIR, ...weather };
  }

  /** Every open connection gets an RST; new ones pass. */
  reset(): void {
    for (const { client, upstream } of this.#pairs) {
      client.resetAndDestroy();
      upstream.resetAndDestroy();
    }
  }

  /** Closes open connections and refuses new ones until `restore`. */
  cut(): void {
    this.#refusing = true;
    this.#destroyAll();
  }

  /** Silently stalls all traffic but keeps connections open. `restore` delivers the data held back. */
  swallow(): void {
    this.#silent = true;
    for (const { client, upstream } of this.#pairs) {
      client.pause();
      upstream.pause();
    }
  }

  /**
   * Closes the server side of every connection without notifying the client, whose data is discarded from then on. New
   * connections work. This mimics the restart of a router or peer.
   */
  halfOpen(): void {
    for (const pair of this.#pairs) {
      pair.halfOpen = true;
      pair.upstream.destroy();
      pair.client.resume();
    }
  }

  restore(): void {
    this.#refusing = false;
    this.#silent = false;
    this.#weather = FAIR;
    for (const { client, upstream } of this.#pairs) {
      client.resume();
      upstream.resume();
    }
  }

  async close(): Promise<void> {
    this.#destroyAll();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(client: Socket): void {
    client.on("error", () => {});
    if (this.#refusing) return void client.destroy();
    client.pause();
    void this.#dial().then((upstream) => {
      if (upstream && !client.destroyed && !this.#refusing)
        return this.#join(client, upstream);
      upstream?.destroy();
      client.destroy();
    });
  }

  async #dial(): Promise<Socket | undefined> {
    const first = this.#turn++ % this.#targets.length;
    const inTurn = [...this.#targets.slice(first), ...this.#targets.slice(0, first)];
    for (const { host, port } of inTurn) {
      const socket = connect({ host, port, allowHalfOpen: true });
      const isOpen = await new Promise<boolean>((resolve) => {
        socket.once("connect", () => resolve(true)).on("error", () => resolve(false));
      });
      if (isOpen) return socket;
    }
    return undefined;
  }

  #join(client: Socket, upstream: Socket): void {
    const pair: Pair = { client, upstream, halfOpen: false };
    this.#pairs.add(pair);
    this.#forward(client, upstream, pair);
    this.#forward(upstream, client, pair);
    client.once("close", () => {
      upstream.destroy();
      this.#pairs.delete(pair);
    });
    upstream.once("close", () => pair.halfOpen || client.destroy());
    for (const socket of [client, upstream])
      this.#silent ? socket.pause() : socket.resume();
  }

  #forward(from: Socket, to: Socket, pair: Pair): void {
    let queued = 0;
    let last: Promise<void> = Promise.resolve();
    from.setNoDelay(true);
    from.on("data", (chunk: Buffer) => {
      if (pair.halfOpen) return;
      const arrivesAt = performance.now() + this.#weather.latencyMs;
      queued += chunk.length;
      if (queued > MOST_QUEUED) from.pause();
      last = last
        .then(() => this.#deliver(to, chunk, arrivesAt))
        .then(() => {
          queued -= chunk.length;
          if (queued <= MOST_QUEUED && !this.#silent) from.resume();
        });
    });
    // A graceful close is forwarded after the data that preceded it.
    from.on(
      "end",
      () => void last.then(() => (pair.halfOpen ? from.destroy() : to.end())),
    );
  }

  async #deliver(to: Socket, chunk: Buffer, arrivesAt: number): Promise<void> {
    const wait = arrivesAt - performance.now();
    if (wait > 0) await delay(wait);
    const { bytesPerSecond } = this.#weather;
    const size =
      bytesPerSecond > 0 ? Math.max(1, bytesPerSecond * SLICE_S) : chunk.length;
    for (let at = 0; at < chunk.length; at += size) {
      const slice = chunk.subarray(at, at + size);
      // The callback fires when the data is flushed, and also if the socket is closed.
      await new Promise<void>((resolve) => to.write(slice, () => resolve()));
      if (bytesPerSecond > 0) await delay((slice.length / bytesPerSecond) * 1_000);
    }
  }

  #destroyAll(): void {
    for (const { client, upstream } of this.#pairs) {
      client.destroy();
      upstream.destroy();
    }
  }
}

function targetOf(url: string, defaultPort: number): Target {
  const { hostname, port } = new URL(url);
  return { host: hostname, port: Number(port || defaultPort) };
}
