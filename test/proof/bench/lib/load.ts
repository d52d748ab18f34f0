/**
 * Sends requests at a steady rate without waiting for the responses (an open loop), so that a late response doesn't
 * delay later requests.
 */
import { Agent, request } from "node:http";
import { setTimeout as delay } from "node:timers/promises";

export interface Reply {
  status: number;
  // biome-ignore lint/suspicious/noExplicitAny: whatever the server said
  body: any;
}

export const MAX_CONNECTIONS = 500;

const agent = new Agent({
  keepAlive: true,
  maxSockets: MAX_CONNECTIONS,
  maxFreeSockets: MAX_CONNECTIONS,
});

/** Sends a JSON POST request with as little overhead as possible, so that the load generator is not the bottleneck. */
export function post(url: string, token: string, payload: object): Promise<Reply> {
  const body = JSON.stringify(payload);
  const headers = {
    "content-type": "application/json",
    "content-length": Buffer.byteLength(body),
    authorization: `Bearer ${token}`,
  };
  return new Promise((resolve, reject) => {
    const req = request(url, { method: "POST", headers, agent }, (res) => {
      let text = "";
      res.setEncoding("utf8").on("data", (chunk: string) => {
        text += chunk;
      });
      res.on("end", () =>
        resolve({
          status: res.statusCode ?? 0,
          body: text === "" ? undefined : JSON.parse(text),
        }),
      );
      res.on("error", reject);
    });
    // ECONNRESET on a reused socket means that the server has closed an idle connection. The request is then sent
    // again, as Node's documentation recommends.
    req.on("error", (error: NodeJS.ErrnoException) =>
      req.reusedSocket && error.code === "ECONNRESET"
        ? resolve(post(url, token, payload))
        : reject(error),
    );
    req.end(body);
  });
}

/**
 * Opens all connections in advance, like the pool of a proxy. Node.js accepts only one connection in each turn of its
 * event loop, so under overload new connections would wait in the kernel, where the gateway can't reject their requests.
 */
export async function openConnections(origin: string): Promise<void> {
  const open = (): Promise<Reply> => post(`${origin}/api/v1/unknown`, "", {});
  await Promise.all(Array.from({ length: MAX_CONNECTIONS }, open));
}

/**
 * Calls `sendRequest` at the given rate for the given time, and resolves when all calls have finished. Rejects as soon
 * as one call fails.
 */
export async function runAtSteadyRate(
  perSecond: number,
  seconds: number,
  sendRequest: () => Promise<void>,
): Promise<void> {
  const total = Math.round(perSecond * seconds);
  const startedAt = performance.now();
  const failure = Promise.withResolvers<never>();
  const requests: Promise<void>[] = [];
  while (requests.length < total) {
    const dueInMs =
      (requests.length / perSecond) * 1_000 - (performance.now() - startedAt);
    if (dueInMs > 0) await Promise.race([delay(dueInMs), failure.promise]);
    else requests.push(sendRequest().catch(failure.reject));
  }
  await Promise.race([Promise.all(requests), failure.promise]);
}
