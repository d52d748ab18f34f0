/** Writes the responses: JSON results, files, HTML pages and errors. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { CommitUnknownError } from "#backbone";
import { getField } from "#backbone/basics";
import type { FileInfo } from "#shared/domain/implement";
import { normalizeEtag } from "../requests/request.ts";
import { buildLocation, type Route } from "../routes.ts";
import { PAGE_CSP } from "./headers.ts";
import { type Problem, toProblemResponse } from "./problem.ts";

export function sendBody(
  req: IncomingMessage,
  res: ServerResponse,
  status: number,
  type: string,
  body: string | Buffer,
): void {
  res.statusCode = status;
  res.setHeader("Content-Type", type);
  res.setHeader("Content-Length", Buffer.byteLength(body));
  res.end(req.method === "HEAD" ? undefined : body);
}

export const sendJson = (
  req: IncomingMessage,
  res: ServerResponse,
  status: number,
  value: unknown,
): void =>
  sendBody(req, res, status, "application/json; charset=utf-8", JSON.stringify(value));

/**
 * Returns true if the request's `If-None-Match` matches the ETag, which means that the client already has this version.
 */
const matchesIfNoneMatch = ({ headers }: IncomingMessage, tag: string): boolean =>
  (headers["if-none-match"] ?? "")
    .split(",")
    .some((clientTag) => [tag, "*"].includes(normalizeEtag(clientTag)));

/** Writes an action's result in the form declared by its route. */
export function sendResult(
  req: IncomingMessage,
  res: ServerResponse,
  route: Route,
  params: Readonly<Record<string, unknown>>,
  result: unknown,
): void {
  if (route.page)
    return sendPage(
      req,
      res,
      String((result as Record<string, unknown>)[route.page.field]),
    );
  if (route.file) return sendFile(req, res, route.file, result as Record<string, string>);
  const version = (result as { version?: unknown } | null | undefined)?.version;
  if (typeof version === "number") {
    const tag = `"${version}"`;
    res.setHeader("ETag", tag);
    if (route.method === "GET" && matchesIfNoneMatch(req, tag)) {
      res.statusCode = 304;
      return void res.end();
    }
  }
  if (route.status === 201) {
    // A dry run has created nothing, so it gets 200 instead of 201.
    if ((result as { dryRun?: unknown } | undefined)?.dryRun === true)
      return sendJson(req, res, 200, result);
    const location = buildLocation(route, result, params);
    if (location) res.setHeader("Location", location);
  }
  if (route.status !== 204 && result !== undefined && result !== null)
    return sendJson(req, res, route.status, result);
  res.statusCode = route.status;
  if (route.status !== 204) res.setHeader("Content-Length", 0);
  res.end();
}

export const HTML_TYPE = "text/html; charset=utf-8";

function sendPage(req: IncomingMessage, res: ServerResponse, html: string): void {
  res.setHeader("Content-Security-Policy", PAGE_CSP);
  sendBody(req, res, 200, HTML_TYPE, html);
}

function sendFile(
  req: IncomingMessage,
  res: ServerResponse,
  { type, field, name }: NonNullable<Route["file"]>,
  result: Record<string, string>,
): void {
  res.setHeader("Content-Disposition", `attachment; filename="${name}"`);
  if (result.omitted) res.setHeader("Omitted-Count", result.omitted);
  sendBody(req, res, 200, `${type}; charset=utf-8`, result[field] ?? "");
}

/** Percent-encodes a file name for `filename*` in the `Content-Disposition` header (RFC 5987). */
const encodeFilename = (name: string): string =>
  encodeURIComponent(name).replace(
    /['()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

/** Sends a file as a download. The headers keep a browser from displaying an uploaded file as a page of this server. */
export async function sendStream(
  req: IncomingMessage,
  res: ServerResponse,
  stream: Readable,
  { type, name, bytes, etag, part, omitted, shared: isEmbeddable = false }: FileInfo,
): Promise<void> {
  res.setHeader(
    "Content-Security-Policy",
    "default-src 'none'; frame-ancestors 'none'; sandbox",
  );
  if (isEmbeddable) {
    res.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
    res.setHeader("Cache-Control", "private, max-age=600");
  }
  if (etag !== undefined) {
    const tag = `"${etag}"`;
    res.setHeader("ETag", tag);
    if (matchesIfNoneMatch(req, tag)) {
      stream.destroy();
      res.statusCode = 304;
      return void res.end();
    }
    res.setHeader("Accept-Ranges", "bytes");
  }
  res.setHeader("Content-Type", type);
  res.setHeader(
    "Content-Disposition",
    `attachment; filename*=UTF-8''${encodeFilename(name)}`,
  );
  if (omitted) res.setHeader("Omitted-Count", omitted);
  res.setHeader("Content-Length", part ? part.end - part.start : bytes);
  if (part) {
    res.statusCode = 206;
    res.setHeader("Content-Range", `bytes ${part.start}-${part.end - 1}/${bytes}`);
  }
  if (req.method === "HEAD") {
    stream.destroy();
    return void res.end();
  }
  // The gateway, the compression middleware and `pipeline` together add eleven listeners to the response. Raising
  // Node's limit of ten avoids a false warning about a leak.
  res.setMaxListeners(20);
  await pipeline(stream, res);
}

/** The names of Moleculer's errors for a call that has timed out, or whose node has died. */
const NO_RESPONSE_ERRORS: readonly unknown[] = [
  "RequestTimeoutError",
  "RequestRejectedError",
];

/**
 * Returns true if the client must be told that its change may or may not have been saved. That is so if the action has
 * not responded, or an action that it has called, whose error's name is then in `data.cause`.
 */
const isOutcomeUnknown = ({ method }: IncomingMessage, error: unknown): boolean =>
  method !== "GET" &&
  method !== "HEAD" &&
  NO_RESPONSE_ERRORS.includes(
    getField(getField(error, "data"), "cause") ?? getField(error, "name"),
  );

/**
 * Sends an error as a problem response (RFC 9457). If the response has already begun, the connection is closed instead.
 * @returns the problem, and whether the error was unexpected and should be logged
 */
export function sendProblem(
  req: IncomingMessage,
  res: ServerResponse,
  error: unknown,
  requestId: string,
  traceId?: string,
): { problem: Problem; unexpected: boolean } {
  const reportedError = isOutcomeUnknown(req, error) ? new CommitUnknownError() : error;
  const { problem, headers, unexpected } = toProblemResponse(
    reportedError,
    requestId,
    traceId,
  );
  if (res.headersSent) {
    res.destroy();
    return { problem, unexpected };
  }
  for (const [name, value] of Object.entries(headers)) res.setHeader(name, value);
  sendBody(
    req,
    res,
    problem.status,
    "application/problem+json; charset=utf-8",
    JSON.stringify(problem),
  );
  // Discards the rest of the request, so that the client can read the response.
  req.resume();
  return { problem, unexpected };
}
