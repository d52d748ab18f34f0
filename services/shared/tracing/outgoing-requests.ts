/**
 * Creates a span for each request to an external server (payments, text messages, push services, AI, webhooks). Node
 * publishes these requests on diagnostics channels, so callers need no changes. Spans contain method, server and
 * status, but not the path, which may contain a secret. The trace id is not sent along.
 */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { getField } from "#backbone/basics";
import { activeSpan, type Span } from "#backbone/support";

const serverOf = (request: unknown): string => {
  const origin = getField(request, "origin");
  const host =
    origin === undefined ? getField(request, "host") : new URL(String(origin)).hostname;
  return String(host);
};

/** `node:http` and `fetch`. */
const CHANNELS = [
  [
    "http.client.request.start",
    "http.client.response.finish",
    "http.client.request.error",
  ],
  ["undici:request:create", "undici:request:headers", "undici:request:error"],
] as const;

/** @returns a function that ends it */
export function traceRequests(): () => void {
  const spans = new WeakMap<object, Span>();
  const begun = (message: unknown): void => {
    const request = getField(message, "request");
    const span = activeSpan();
    if (!span || typeof request !== "object" || request === null) return;
    const method = String(getField(request, "method"));
    const server = serverOf(request);
    const attributes = { "http.request.method": method, "server.address": server };
    spans.set(
      request,
      span.child({ name: `${method} ${server}`, kind: "client", attributes }),
    );
  };
  const ended = (message: unknown): void => {
    const request = Object(getField(message, "request"));
    const span = spans.get(request);
    if (!span) return;
    spans.delete(request);
    const status = getField(getField(message, "response"), "statusCode");
    if (typeof status === "number") span.set({ "http.response.status_code": status });
    const isRefused = typeof status === "number" && status >= 400;
    if (isRefused) span.failed({ code: String(status) });
    else if (status === undefined) span.failed(getField(message, "error"));
    span.end();
  };
  const listeners = CHANNELS.flatMap(([start, ...ends]) => [
    [start, begun] as const,
    ...ends.map((end) => [end, ended] as const),
  ]);
  for (const [channel, listener] of listeners) subscribe(channel, listener);
  return () => {
    for (const [channel, listener] of listeners) unsubscribe(channel, listener);
  };
}
