/**
 * Shuts the HTTP server down gracefully. First the readiness check fails while requests are still served, so that load
 * balancers can switch away. Then the server stops accepting connections and lets running requests finish. Requests
 * that exceed the deadline are cut off.
 */
import type { Server, ServerResponse } from "node:http";
import { Server as TcpServer } from "node:net";
import { setTimeout as delay, setImmediate } from "node:timers/promises";

/** How long the shutdown waits for a request on a connection that is open but idle. */
const REQUEST_GRACE_MS = 500;
const POLL_INTERVAL_MS = 20;

/** Tracks running requests. */
export class InFlightRequests {
  readonly #responses = new Set<ServerResponse>();
  #stopping = false;
  #onIdle: (() => void) | undefined;

  /** True once the shutdown has begun. The readiness check then returns 503. */
  get stopping(): boolean {
    return this.#stopping;
  }

  get size(): number {
    return this.#responses.size;
  }

  add(res: ServerResponse): void {
    this.#responses.add(res);
    // During a shutdown the connection is closed after the response, because a keep-alive connection could bring new
    // requests for ever.
    if (this.#stopping) res.setHeader("Connection", "close");
    res.once("close", () => {
      this.#responses.delete(res);
      if (this.size === 0) this.#onIdle?.();
    });
  }

  /** Begins the shutdown. From now on, each connection is closed after its response. */
  stop(): void {
    this.#stopping = true;
    for (const res of this.#responses)
      if (!res.headersSent) res.setHeader("Connection", "close");
  }

  /** Resolves when no request is running. */
  waitUntilIdle(): Promise<void> {
    if (this.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#onIdle = resolve;
    });
  }
}

/**
 * Shuts the server down gracefully. The server first keeps accepting connections for `noticeMs`, so that load balancers
 * can switch away. It then closes its port and answers the requests on all established connections, even if the event
 * loop is lagging. Requests that are still running after a further `deadlineMs` are cut off. Calling the function twice
 * is safe.
 * @returns the number of requests that were cut off
 */
export async function drain(
  server: Server,
  inFlight: InFlightRequests,
  { noticeMs, deadlineMs }: { noticeMs: number; deadlineMs: number },
): Promise<number> {
  inFlight.stop();
  if (server.listening && noticeMs > 0) await delay(noticeMs);
  const deadline = new AbortController();
  const deadlinePassed = delay(deadlineMs, undefined, { signal: deadline.signal }).catch(
    () => {},
  );
  await Promise.race([acceptPendingConnections(server, deadline.signal), deadlinePassed]);
  // This closes only the port. The HTTP server's own `close` also ends the connections whose request is on its way.
  TcpServer.prototype.close.call(server);
  await Promise.race([finishAllRequests(server, inFlight), deadlinePassed]);
  deadline.abort();
  const interruptedCount = inFlight.size;
  server.close().closeAllConnections();
  return interruptedCount;
}

async function finishAllRequests(
  server: Server,
  inFlight: InFlightRequests,
): Promise<void> {
  do await inFlight.waitUntilIdle();
  while (await waitForNewRequest(server, inFlight));
}

/**
 * Waits until a full turn of the event loop brings no new connection. Closing the server earlier would make the kernel
 * reset the connections that Node has not accepted yet.
 */
async function acceptPendingConnections(
  server: Server,
  deadline: AbortSignal,
): Promise<void> {
  let hasNewConnection = true;
  const onConnection = (): void => {
    hasNewConnection = true;
  };
  server.on("connection", onConnection);
  while (hasNewConnection && !deadline.aborted) {
    hasNewConnection = false;
    await waitForFullLoopTurn();
  }
  server.off("connection", onConnection);
}

/**
 * Waits briefly for a request on the connections that are still open, because a client may be about to send one, or
 * Node may not have read it yet. Returns true if a request has arrived.
 */
async function waitForNewRequest(
  server: Server,
  inFlight: InFlightRequests,
): Promise<boolean> {
  const graceEnd = performance.now() + REQUEST_GRACE_MS;
  do {
    await waitForFullLoopTurn();
    if (inFlight.size > 0) return true;
    if ((await countConnections(server)) === 0) return false;
    await delay(POLL_INTERVAL_MS);
  } while (performance.now() < graceEnd);
  return false;
}

const countConnections = (server: Server): Promise<number> =>
  new Promise((resolve) =>
    server.getConnections((error, count) => resolve(error ? 0 : count)),
  );

/** Waits for a complete turn of the event loop, which includes reading all sockets. */
async function waitForFullLoopTurn(): Promise<void> {
  await setImmediate();
  await setImmediate();
}
