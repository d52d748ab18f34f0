import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { connect, createServer } from "node:net";

/** Returns whether a server could listen on this port and host. Port 0 stands for any free port. */
export function isPortFree(port: number, host = "127.0.0.1"): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}

/** Returns whether a server accepts connections on this loopback port. */
export function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    socket.once("error", () => resolve(false));
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
  });
}

/** Returns whether `host` is an address of this machine. */
export const isOwnAddress = (host: string): Promise<boolean> => isPortFree(0, host);

/** Returns `firstPort` if it is free, and otherwise the next free port after it. */
export async function findFreePort(
  firstPort: number,
  excludedPorts: readonly number[] = [],
  host?: string,
): Promise<number> {
  for (let port = firstPort; port < firstPort + 500; port++) {
    if (!excludedPorts.includes(port) && (await isPortFree(port, host))) return port;
  }
  throw new Error(`No free port from ${firstPort} to ${firstPort + 500}.`);
}

const portReservations = new Map<number, Promise<boolean>>();

/**
 * Reserves a TCP port number for this process by binding the UDP port with the same number. A server binds its TCP port
 * many seconds after we have chosen it, and another Residents process could choose the same port meanwhile. The UDP
 * socket doesn't hinder the server, and is released when this process ends.
 * @returns false if another process has reserved the port
 */
export async function tryClaimPort(port: number): Promise<boolean> {
  const attempt = portReservations.get(port) ?? bindUdp(port);
  portReservations.set(port, attempt);
  const isClaimed = await attempt;
  if (!isClaimed) portReservations.delete(port);
  return isClaimed;
}

function bindUdp(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket("udp4").unref();
    socket.once("error", (error: NodeJS.ErrnoException) =>
      socket.close(() => resolve(error.code !== "EADDRINUSE")),
    );
    socket.bind(port, "127.0.0.1", () => resolve(true));
  });
}

/**
 * Returns the first free port from `firstPort` on, and reserves it. No other process gets that port from `claimPort`
 * while this process is running.
 */
export async function claimPort(
  firstPort: number,
  excludedPorts: readonly number[] = [],
  host?: string,
): Promise<number> {
  const port = await findFreePort(firstPort, excludedPorts, host);
  return (await tryClaimPort(port))
    ? port
    : claimPort(firstPort, [...excludedPorts, port], host);
}

/**
 * Reserves and returns a random free port that no other caller gets. The range is well below 32,768, where Linux's
 * ports for outgoing connections begin, so the port stays free until its server starts.
 */
export async function claimRandomPort(): Promise<number> {
  for (;;) {
    const port = await findFreePort(randomInt(10_000, 20_000));
    if (!portReservations.has(port) && (await tryClaimPort(port))) return port;
  }
}

/** Reserves and returns `count` free ports from `firstPort` on, or random ports if `firstPort` is 0. */
export async function claimPorts(
  count: number,
  firstPort: number,
  excludedPorts: readonly number[] = [],
  host?: string,
): Promise<number[]> {
  if (firstPort === 0) return Promise.all(Array.from({ length: count }, claimRandomPort));
  const ports: number[] = [];
  while (ports.length < count)
    ports.push(await claimPort((ports.at(-1) ?? firstPort - 1) + 1, excludedPorts, host));
  return ports;
}
