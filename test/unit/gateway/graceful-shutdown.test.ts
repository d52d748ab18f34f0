/** Tests which requests the HTTP server still answers during a graceful shutdown. */
import { once } from "node:events";
import { createServer, type Server, type ServerResponse } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { afterEach, describe, expect, it } from "@jest/globals";
import { drain, InFlightRequests } from "../../../services/gateway/drain.ts";

const REQUEST = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
const LONG_MS = 10_000;
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

async function serve(
  respond: (res: ServerResponse) => void,
): Promise<{ server: Server; inFlight: InFlightRequests; port: number }> {
  const inFlight = new InFlightRequests();
  const server = createServer((_, res) => {
    inFlight.add(res);
    respond(res);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  cleanups.push(() => server.closeAllConnections());
  return { server, inFlight, port: (server.address() as AddressInfo).port };
}

const respondSoon = (res: ServerResponse): void =>
  void setTimeout(() => res.end("done"), 20);

async function connectClient(
  port: number,
): Promise<{ socket: Socket; heard: Promise<string> }> {
  const socket = connect(port, "127.0.0.1");
  cleanups.push(() => socket.destroy());
  await once(socket, "connect");
  let text = "";
  socket.on("data", (chunk) => {
    text += chunk;
  });
  socket.on("error", ({ message }) => {
    text += message;
  });
  return {
    socket,
    heard: new Promise((resolve) => socket.once("close", () => resolve(text))),
  };
}

/**
 * A worker script. When it gets a message, it sends `count` requests on separate connections, and posts back their
 * status codes or errors.
 */
const CLIENTS_SCRIPT = `
  const { parentPort, workerData: { port, count, sent } } = require("node:worker_threads");
  const { request } = require("node:http");
  const one = () => new Promise((resolve) => {
    const req = request({ port, host: "127.0.0.1", agent: false }, (res) => res.resume().on("end", () => resolve(res.statusCode)));
    req.on("error", ({ code }) => resolve(code));
    req.end(() => { Atomics.add(sent, 0, 1); Atomics.notify(sent, 0); });
  });
  parentPort.once("message", async () => parentPort.postMessage(await Promise.all(Array.from({ length: count }, one))));
  parentPort.postMessage("here");
`;

describe("graceful shutdown of the HTTP server", () => {
  it("answers all clients that connected while the event loop was blocked, and rejects later connections", async () => {
    const { server, inFlight, port } = await serve(respondSoon);
    const sent = new Int32Array(new SharedArrayBuffer(4));
    const workerData = { port, count: 50, sent };
    const clients = new Worker(CLIENTS_SCRIPT, { eval: true, workerData });
    cleanups.push(() => clients.terminate());
    await once(clients, "message");
    const answers = once(clients, "message");
    clients.postMessage("go");
    // Blocks the event loop until all requests are sent.
    for (let count = 0; count < 50; count = Atomics.load(sent, 0))
      expect(Atomics.wait(sent, 0, count, 60_000)).not.toBe("timed-out");
    await drain(server, inFlight, { noticeMs: 0, deadlineMs: LONG_MS });
    const [statuses] = await answers;
    expect(statuses).toEqual(Array(50).fill(200));
    await expect(connectClient(port)).rejects.toThrow("ECONNREFUSED");
  });

  it("answers a client that is already connected and sends its request shortly afterwards", async () => {
    const { server, inFlight, port } = await serve(respondSoon);
    const { socket, heard } = await connectClient(port);
    const drained = drain(server, inFlight, { noticeMs: 0, deadlineMs: LONG_MS });
    await delay(100);
    socket.write(REQUEST);
    expect(await heard).toMatch(/^HTTP\/1.1 200 OK.*Connection: close.*done/s);
    await drained;
  });

  it("does not wait for a connection that sends nothing", async () => {
    const { server, inFlight, port } = await serve(respondSoon);
    const { heard } = await connectClient(port);
    const startedAt = performance.now();
    await drain(server, inFlight, { noticeMs: 0, deadlineMs: LONG_MS });
    expect(performance.now() - startedAt).toBeLessThan(LONG_MS / 2);
    expect(await heard).toBe("");
  });

  it("closes the requests that are still unanswered at the deadline, and returns their count", async () => {
    const { server, inFlight, port } = await serve(() => {});
    const { socket, heard } = await connectClient(port);
    socket.write(REQUEST);
    await once(server, "request");
    expect(await drain(server, inFlight, { noticeMs: 0, deadlineMs: 100 })).toBe(1);
    expect(await heard).toBe("");
    expect(await drain(server, inFlight, { noticeMs: 0, deadlineMs: 100 })).toBe(0);
  });
});
