import { randomInt } from "node:crypto";
import { createSocket } from "node:dgram";
import { connect, createServer } from "node:net";

/** True if nobody listens on this port. 0: any port. */
export function isFree(port: number, host = "127.0.0.1"): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}

/** True if somebody accepts connections on this port. */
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

/** True if it is an address of this machine. */
export const isOwnAddress = (host: string): Promise<boolean> => isFree(0, host);

/** Returns the requested port, or the next free one. */
export async function freePort(
  wanted: number,
  taken: readonly number[] = [],
  host?: string,
): Promise<number> {
  for (let port = wanted; port < wanted + 500; port++) {
    if (!taken.includes(port) && (await isFree(port, host))) return port;
  }
  throw new Error(`No free port from ${wanted} to ${wanted + 500}.`);
}

const claims = new Map<number, Promise<boolean>>();

/**
 * A server binds its port many seconds after it was chosen, and another start may choose the same one meanwhile. So a
 * start binds the UDP port of that number: the server is not hindered, and the system releases it when the process ends.
 * @returns false if another process has claimed the port
 */
export async function claim(port: number): Promise<boolean> {
  const attempt = claims.get(port) ?? bindUdp(port);
  claims.set(port, attempt);
  const isOurs = await attempt;
  if (!isOurs) claims.delete(port);
  return isOurs;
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

/** Like `freePort`, but no other process gets this port from `claimPort` as long as this one lives. */
export async function claimPort(
  wanted: number,
  taken: readonly number[] = [],
  host?: string,
): Promise<number> {
  const port = await freePort(wanted, taken, host);
  return (await claim(port)) ? port : claimPort(wanted, [...taken, port], host);
}

/** A port for a process that starts later, which no other caller gets. Linux gives outgoing connections ports from 32,768. */
export async function randomPort(): Promise<number> {
  for (;;) {
    const port = await freePort(randomInt(10_000, 20_000));
    if (!claims.has(port) && (await claim(port))) return port;
  }
}

/** Claims several free ports. 0: any. */
export async function freePorts(
  count: number,
  wanted: number,
  taken: readonly number[] = [],
  host?: string,
): Promise<number[]> {
  if (wanted === 0) return Promise.all(Array.from({ length: count }, randomPort));
  const ports: number[] = [];
  while (ports.length < count)
    ports.push(await claimPort((ports.at(-1) ?? wanted - 1) + 1, taken, host));
  return ports;
}
