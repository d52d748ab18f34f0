/**
 * Opens streams of server-sent events: checks the limits, writes the response headers, and hands the connection to a
 * hub.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { decodeJwt } from "jose";
import type { Actor } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { OVERVIEW_PARTS } from "../../ops/contract.ts";
import { parseBearerToken } from "../requests/request.ts";
import type { StreamHub } from "./hub.ts";
import type { StreamClient } from "./open-stream.ts";
import type { OverviewHub } from "./overview-hub.ts";
import { createStreamOutput } from "./stream-output.ts";

export type StreamParams = ParamsOf<"stream.missed">;

const STREAM_HEADERS = {
  "Content-Type": "text/event-stream; charset=utf-8",
  // Prevents proxies and our own compression from buffering events.
  "Cache-Control": "no-store, no-transform",
  "X-Accel-Buffering": "no",
} as const;

/** The kernel starts sending TCP keep-alive probes after this time without data, to detect dead connections. */
const KEEP_ALIVE_MS = 30_000;

export interface StreamRequest<Params> {
  actor: Actor;
  params: Params;
}

/**
 * Opens the stream of change events for a user.
 * @throws TooManyStreamsError if the user has too many open streams
 * @throws UnavailableError if the gateway is shutting down
 */
export async function openStream(
  hub: StreamHub,
  req: IncomingMessage,
  res: ServerResponse,
  { actor, params: { topics, after } }: StreamRequest<StreamParams>,
): Promise<void> {
  const startPosition = await hub.prepareOpen(actor.userId);
  // Checks the limit again, because the user may have opened other streams during the `await` above.
  hub.assertBelowStreamLimit(actor.userId);
  const client = startResponse(req, res, actor);
  if (client) hub.open({ ...client, topics }, after, startPosition);
}

/**
 * Opens the stream of figures for the Overview page of the operators' console.
 * @throws TooManyStreamsError if the user has too many open streams
 * @throws UnavailableError if the gateway is shutting down
 */
export function openOverview(
  hub: OverviewHub,
  req: IncomingMessage,
  res: ServerResponse,
  { actor, params }: StreamRequest<ParamsOf<"ops.overview">>,
): void {
  hub.assertCanOpen(actor.userId);
  const client = startResponse(req, res, actor);
  if (client) hub.open(client, ["health", ...(params.parts ?? OVERVIEW_PARTS)]);
}

/** Sends the stream's response headers. Returns undefined if the client has disconnected, or if it is a HEAD request. */
function startResponse(
  req: IncomingMessage,
  res: ServerResponse,
  actor: Actor,
): StreamClient | undefined {
  if (req.socket.destroyed) return undefined;
  req.socket.setKeepAlive(true, KEEP_ALIVE_MS);
  res.writeHead(200, STREAM_HEADERS);
  if (req.method === "HEAD") return void res.end();
  const token = parseBearerToken(req.headers) ?? "";
  const { exp } = decodeJwt(token);
  const expiresAt = exp === undefined ? Number.POSITIVE_INFINITY : exp * 1_000;
  return { output: createStreamOutput(req, res), actor, token, expiresAt };
}

/**
 * Sets the parameter `after` from the header `Last-Event-ID`, which clients send when they reconnect. The header
 * overrides the query, because clients repeat their original URL unchanged.
 */
export const withLastEventId = (
  rawParams: Record<string, unknown>,
  { "last-event-id": id }: IncomingMessage["headers"],
): Record<string, unknown> =>
  typeof id === "string" && id !== "" ? { ...rawParams, after: id } : rawParams;
