/**
 * Creates a span for each HTTP request that traced work sends to an external server (payments, text messages, push
 * services, AI, webhooks). Node.js publishes these requests on diagnostics channels, so the calling code needs no
 * changes. A span contains the method, host and status, but not the path, which may contain a secret. The trace id is
 * not sent to the external server.
 */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { getField } from "#backbone/basics";
import { activeSpan, type Span } from "#backbone/support";

const getHostname = (request: unknown): string => {
  const origin = getField(request, "origin");
  const host =
    origin === undefined ? getField(request, "host") : new URL(String(origin)).hostname;
  return String(host);
};

/** The diagnostics channels for the start, the response and the failure of a request, for `node:http` and for `fetch`. */
const CHANNELS = [
  [
    "http.client.request.start",
    "http.client.response.finish",
    "http.client.request.error",
  ],
  ["undici:request:create", "undici:request:headers", "undici:request:error"],
] as const;

/** Starts to trace outgoing HTTP requests, and returns a function that stops the tracing. */
export function traceRequests(): () => void {
  const spans = new WeakMap<object, Span>();
  const onRequestStart = (message: unknown): void => {
    const request = getField(message, "request");
    const span = activeSpan();
    if (!span || typeof request !== "object" || request === null) return;
    const method = String(getField(request, "method"));
    const server = getHostname(request);
    const attributes = { "http.request.method": method, "server.address": server };
    spans.set(
      request,
      span.child({ name: `${method} ${server}`, kind: "client", attributes }),
    );
  };
  const onRequestEnd = (message: unknown): void => {
    const request = Object(getField(message, "request"));
    const span = spans.get(request);
    if (!span) return;
    spans.delete(request);
    const status = getField(getField(message, "response"), "statusCode");
    if (typeof status === "number") span.set({ "http.response.status_code": status });
    const isErrorStatus = typeof status === "number" && status >= 400;
    if (isErrorStatus) span.failed({ code: String(status) });
    else if (status === undefined) span.failed(getField(message, "error"));
    span.end();
  };
  const listeners = CHANNELS.flatMap(([start, ...ends]) => [
    [start, onRequestStart] as const,
    ...ends.map((end) => [end, onRequestEnd] as const),
  ]);
  for (const [channel, listener] of listeners) subscribe(channel, listener);
  return () => {
    for (const [channel, listener] of listeners) unsubscribe(channel, listener);
  };
}
