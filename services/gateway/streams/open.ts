/** Opens a stream: parses the request and writes the response headers. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { decodeJwt } from "jose";
import type { Actor } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { OVERVIEW_PARTS } from "../../ops/contract.ts";
import { bearerOf } from "../requests/request.ts";
import type { StreamHub } from "./hub.ts";
import { lineOf } from "./line.ts";
import type { Client } from "./open-stream.ts";
import type { OverviewHub } from "./overview-hub.ts";

export type StreamParams = ParamsOf<"stream.missed">;

const HEADERS = {
  "Content-Type": "text/event-stream; charset=utf-8",
  // Prevents proxies and our own compression from buffering events.
  "Cache-Control": "no-store, no-transform",
  "X-Accel-Buffering": "no",
} as const;

/** The kernel checks the connection after this time without data, in milliseconds. */
const KEEP_ALIVE_MS = 30_000;

export interface StreamRequest<Params> {
  actor: Actor;
  params: Params;
}

/** @throws TooManyStreamsError, UnavailableError */
export async function openStream(
  hub: StreamHub,
  req: IncomingMessage,
  res: ServerResponse,
  { actor, params: { topics, after } }: StreamRequest<StreamParams>,
): Promise<void> {
  const from = await hub.admit(actor.userId);
  // Others may have been opened while this one waited for its position.
  hub.checkRoom(actor.userId);
  const client = accept(req, res, actor);
  if (client) hub.open({ ...client, topics }, after, from);
}

/** @throws TooManyStreamsError, UnavailableError */
export function openOverview(
  hub: OverviewHub,
  req: IncomingMessage,
  res: ServerResponse,
  { actor, params }: StreamRequest<ParamsOf<"ops.overview">>,
): void {
  hub.admit(actor.userId);
  const client = accept(req, res, actor);
  if (client) hub.open(client, ["health", ...(params.parts ?? OVERVIEW_PARTS)]);
}

/** @returns undefined if the client has left, or wants the headers only */
function accept(
  req: IncomingMessage,
  res: ServerResponse,
  actor: Actor,
): Client | undefined {
  if (req.socket.destroyed) return undefined;
  req.socket.setKeepAlive(true, KEEP_ALIVE_MS);
  res.writeHead(200, HEADERS);
  if (req.method === "HEAD") return void res.end();
  const token = bearerOf(req.headers) ?? "";
  const { exp } = decodeJwt(token);
  const expiresAt = exp === undefined ? Number.POSITIVE_INFINITY : exp * 1_000;
  return { line: lineOf(req, res), actor, token, expiresAt };
}

/** Clients send this header when they reconnect. It takes precedence over the query, which they repeat unchanged. */
export const withLastEventId = (
  sent: Record<string, unknown>,
  { "last-event-id": id }: IncomingMessage["headers"],
): Record<string, unknown> =>
  typeof id === "string" && id !== "" ? { ...sent, after: id } : sent;
