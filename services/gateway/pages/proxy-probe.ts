/**
 * A test stream of two server-sent events. `residents doctor` requests it to check that a reverse proxy does not buffer
 * streams, and passes on the client's IP address.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { getClientIp } from "../requests/request.ts";

export const PROXY_PROBE_PATH = "/health/proxy";
/** The pause between the two events. If they still arrive together, the proxy buffers the stream. */
const PAUSE_MS = 3_000;

export function sendProxyProbe(
  req: IncomingMessage,
  res: ServerResponse,
  trustProxy: boolean,
): void {
  const address = getClientIp(req.socket.remoteAddress, req.headers, trustProxy);
  res.writeHead(200, {
    "Content-Type": "text/event-stream; charset=utf-8",
    "Cache-Control": "no-store, no-transform",
    "X-Accel-Buffering": "no",
  });
  res.write(`event: client\ndata: ${JSON.stringify({ address })}\n\n`);
  const timer = setTimeout(() => res.end("event: end\ndata: {}\n\n"), PAUSE_MS);
  res.once("close", () => clearTimeout(timer));
}
