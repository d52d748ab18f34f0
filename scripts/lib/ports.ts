import { randomInt } from "node:crypto";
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

/**
 * A free port for a process that starts later. Parallel callers are unlikely to get the same one, and Linux gives
 * outgoing connections only ports from 32,768.
 */
export const randomPort = (): Promise<number> => freePort(randomInt(10_000, 20_000));

/** Returns several free ports. 0 lets the system choose any. */
export async function freePorts(
  count: number,
  wanted: number,
  taken: readonly number[] = [],
  host?: string,
): Promise<number[]> {
  if (wanted === 0) return Array.from({ length: count }, () => 0);
  const ports: number[] = [];
  while (ports.length < count)
    ports.push(await freePort((ports.at(-1) ?? wanted - 1) + 1, taken, host));
  return ports;
}
