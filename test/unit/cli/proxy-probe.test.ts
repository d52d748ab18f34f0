/** Tests how `doctor` tells a proxy that buffers streams from one that passes them on. */
import { once } from "node:events";
import { createServer } from "node:http";
import { expect, it } from "@jest/globals";
import { readProbe } from "../../../cli/doctor/proxy.ts";
import { sendProxyProbe } from "../../../services/gateway/pages/proxy-probe.ts";

async function probe(respond) {
  await using server = createServer(respond).listen(0, "127.0.0.1");
  await once(server, "listening");
  return await readProbe(`http://127.0.0.1:${server.address().port}`, {});
}

it("a stream that arrives as the gateway sends it is not buffered", async () => {
  const { isBuffered, text } = await probe((req, res) => sendProxyProbe(req, res, false));
  expect(isBuffered).toBe(false);
  expect(text).toContain('"address":"127.0.0.1"');
});

it("two events that arrive together are buffered, also if each has its own chunk", async () => {
  const { isBuffered } = await probe((_, res) => {
    res.writeHead(200, { "content-type": "text/event-stream" });
    res.write("event: client\ndata: {}\n\n");
    setTimeout(() => res.end("event: end\ndata: {}\n\n"), 20);
  });
  expect(isBuffered).toBe(true);
});

it("another server's page is not taken for the gateway", async () => {
  await expect(probe((_, res) => res.end("Welcome to nginx!"))).rejects.toThrow(
    "does not lead to the gateway",
  );
});
