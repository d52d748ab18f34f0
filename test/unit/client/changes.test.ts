/** Tests that the TypeScript client loses no change between opening a stream and reading it. */
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, it } from "@jest/globals";
import { changes } from "../../../clients/typescript/src/changes.ts";
import { eventFrame, readyFrame } from "../../../services/gateway/streams/frames.ts";

const CHANGE = { type: "ticket.created" };
const server = createServer();
let url: string;
let abort: AbortController;

beforeEach(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  url = `http://127.0.0.1:${server.address().port}`;
  abort = new AbortController();
});

afterEach(async () => {
  abort.abort();
  server.closeAllConnections();
  await once(server.close(), "close");
});

/** Waits for the client's next request, and sends the headers of a stream. */
async function accept(): Promise<ServerResponse> {
  const [, response] = await once(server, "request");
  response.writeHead(200, { "content-type": "text/event-stream" }).flushHeaders();
  return response;
}

async function open(options = {}) {
  const opening = changes({ url, signal: abort.signal, ...options });
  const response = await accept();
  response.write(readyFrame("1", 0));
  return { stream: await opening, response };
}

it("a stream that is read only after a garbage collection has its changes", async () => {
  const { stream, response } = await open();
  setFlagsFromString("--expose-gc");
  for (let round = 0; round < 3; round++) {
    await delay(10);
    runInNewContext("gc")();
  }
  await delay(10);
  expect(response.destroyed).toBe(false);
  response.write(eventFrame("2", CHANGE));
  expect((await stream.next()).value).toEqual(CHANGE);
});

it("a stream that is cut off before it is read continues where it was opened", async () => {
  const { stream, response } = await open();
  await once(response.destroy(), "close");
  await delay(10);
  const next = stream.next();
  const second = await accept();
  expect(second.req.headers["last-event-id"]).toBe("1");
  second.write(readyFrame("1", 0) + eventFrame("2", CHANGE));
  expect((await next).value).toEqual(CHANGE);
});

it("opening fails if the stream ends before the server has named its position", async () => {
  const opening = changes({ url, signal: abort.signal });
  (await accept()).end();
  await expect(opening).rejects.toThrow("ended before it was open");
});

it("the position passes a change only when the caller asks for the next one", async () => {
  const positions = [];
  const { stream, response } = await open({ onPosition: (id) => positions.push(id) });
  response.write(eventFrame("2", CHANGE) + eventFrame("3", CHANGE));
  await stream.next();
  expect(positions).toEqual(["1"]);
  await stream.next();
  expect(positions).toEqual(["1", "2"]);
});

it("a caller that stops reading closes the connection", async () => {
  const { stream, response } = await open();
  response.write(eventFrame("2", CHANGE));
  const closed = once(response, "close");
  for await (const change of stream) {
    expect(change).toEqual(CHANGE);
    break;
  }
  await closed;
});
