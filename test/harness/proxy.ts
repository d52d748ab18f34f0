/**
 * An in-process TCP proxy that injects network faults between a real client and server. Use a separate proxy for each
 * link: events, Moleculer's transporter, and MongoDB.
 * With several targets, it acts as a round-robin load balancer that skips unreachable targets.
 */
import { connect, createServer, type Server, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

export interface Target {
  host: string;
  port: number;
}

interface SocketPair {
  client: Socket;
  upstream: Socket;
  /** True if the proxy has closed the server's socket without notifying the client. */
  halfOpen: boolean;
}

export interface LinkQuality {
  /** The one-way latency. */
  latencyMs: number;
  /** The bandwidth limit for each direction of each connection. 0 means unlimited. */
  bytesPerSecond: number;
}

const UNTHROTTLED: LinkQuality = { latencyMs: 0, bytesPerSecond: 0 };
/** A throttled link sends at most this many seconds' worth of data at a time. */
const SLICE_SECONDS = 0.1;
/** When more than this many bytes are queued in one direction, the proxy stops reading from the sender. */
const MAX_QUEUED_BYTES = 1024 * 1024;

export class TcpProxy {
  readonly #server: Server;
  readonly #targets: readonly Target[];
  readonly #pairs = new Set<SocketPair>();
  #nextTargetIndex = 0;
  #isRefusing = false;
  #isStalled = false;
  #linkQuality: LinkQuality = UNTHROTTLED;

  private constructor(targets: readonly Target[]) {
    this.#targets = targets;
    this.#server = createServer({ allowHalfOpen: true }, (client) =>
      this.#accept(client),
    );
  }

  static async to(url: string | readonly Target[], defaultPort = 0): Promise<TcpProxy> {
    const proxy = new TcpProxy(
      typeof url === "string" ? [parseTarget(url, defaultPort)] : url,
    );
    await new Promise<void>((resolve) => proxy.#server.listen(0, "127.0.0.1", resolve));
    return proxy;
  }

  get port(): number {
    return (this.#server.address() as { port: number }).port;
  }

  /** The number of connections that are currently open through the proxy. */
  get connections(): number {
    return this.#pairs.size;
  }

  /** Returns the URL with its host and port replaced by the proxy's. */
  through(url: string): string {
    const proxiedUrl = new URL(url);
    proxiedUrl.host = `127.0.0.1:${this.port}`;
    return proxiedUrl.href;
  }

  /** Adds latency or a bandwidth limit to subsequent traffic in both directions. */
  slow(quality: Partial<LinkQuality>): void {
    this.#linkQuality = { ...UNTHROTTLED, ...quality };
  }

  /** Resets every open connection with a TCP RST. New connections are still accepted. */
  reset(): void {
    for (const { client, upstream } of this.#pairs) {
      client.resetAndDestroy();
      upstream.resetAndDestroy();
    }
  }

  /** Closes open connections and refuses new ones until `restore`. */
  cut(): void {
    this.#isRefusing = true;
    this.#destroyAll();
  }

  /** Silently stalls all traffic but keeps connections open. `restore` delivers the data held back. */
  swallow(): void {
    this.#isStalled = true;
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
    this.#isRefusing = false;
    this.#isStalled = false;
    this.#linkQuality = UNTHROTTLED;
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
    if (this.#isRefusing) return void client.destroy();
    client.pause();
    void this.#connectUpstream().then((upstream) => {
      if (upstream && !client.destroyed && !this.#isRefusing)
        return this.#join(client, upstream);
      upstream?.destroy();
      client.destroy();
    });
  }

  async #connectUpstream(): Promise<Socket | undefined> {
    const firstIndex = this.#nextTargetIndex++ % this.#targets.length;
    const orderedTargets = [
      ...this.#targets.slice(firstIndex),
      ...this.#targets.slice(0, firstIndex),
    ];
    for (const { host, port } of orderedTargets) {
      const socket = connect({ host, port, allowHalfOpen: true });
      const isOpen = await new Promise<boolean>((resolve) => {
        socket.once("connect", () => resolve(true)).on("error", () => resolve(false));
      });
      if (isOpen) return socket;
    }
    return undefined;
  }

  #join(client: Socket, upstream: Socket): void {
    const pair: SocketPair = { client, upstream, halfOpen: false };
    this.#pairs.add(pair);
    this.#forward(client, upstream, pair);
    this.#forward(upstream, client, pair);
    client.once("close", () => {
      upstream.destroy();
      this.#pairs.delete(pair);
    });
    upstream.once("close", () => pair.halfOpen || client.destroy());
    for (const socket of [client, upstream])
      this.#isStalled ? socket.pause() : socket.resume();
  }

  #forward(from: Socket, to: Socket, pair: SocketPair): void {
    let queuedBytes = 0;
    let lastDelivery: Promise<void> = Promise.resolve();
    from.setNoDelay(true);
    from.on("data", (chunk: Buffer) => {
      if (pair.halfOpen) return;
      const arrivesAt = performance.now() + this.#linkQuality.latencyMs;
      queuedBytes += chunk.length;
      if (queuedBytes > MAX_QUEUED_BYTES) from.pause();
      lastDelivery = lastDelivery
        .then(() => this.#deliver(to, chunk, arrivesAt))
        .then(() => {
          queuedBytes -= chunk.length;
          if (queuedBytes <= MAX_QUEUED_BYTES && !this.#isStalled) from.resume();
        });
    });
    // A graceful close is forwarded after the data that preceded it.
    from.on(
      "end",
      () => void lastDelivery.then(() => (pair.halfOpen ? from.destroy() : to.end())),
    );
  }

  async #deliver(to: Socket, chunk: Buffer, arrivesAt: number): Promise<void> {
    const waitMs = arrivesAt - performance.now();
    if (waitMs > 0) await delay(waitMs);
    const { bytesPerSecond } = this.#linkQuality;
    const size =
      bytesPerSecond > 0 ? Math.max(1, bytesPerSecond * SLICE_SECONDS) : chunk.length;
    for (let offset = 0; offset < chunk.length; offset += size) {
      const slice = chunk.subarray(offset, offset + size);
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

function parseTarget(url: string, defaultPort: number): Target {
  const { hostname, port } = new URL(url);
  return { host: hostname, port: Number(port || defaultPort) };
}
