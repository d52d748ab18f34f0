/**
 * Handles a request to one path of the API: rate limit, authentication, authorisation, parsing, validation, service
 * call, response.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { checkAccess } from "#shared/access/access";
import { markPrechecked } from "#shared/access/let-in";
import type { Actor } from "#shared/actor";
import type { CallMeta } from "#shared/domain/action";
import type { FileInfo } from "#shared/domain/implement";
import { compileParamsValidator } from "#shared/domain/validator";
import { type Askers, authenticate } from "./access/auth.ts";
import { limitAddress, limitRoute } from "./access/limits.ts";
import type { RateLimiter } from "./access/rate-limit.ts";
import { keepInCookie, withSessionCookie } from "./access/session-cookie.ts";
import { MethodNotAllowedError } from "./errors.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import { piecesOf, sentReader } from "./requests/read-sent.ts";
import {
  clientIpOf,
  idempotencyKeyOf,
  ifMatchOf,
  traceparentOf,
} from "./requests/request.ts";
import { answerOptions } from "./responses/headers.ts";
import { sendResult, sendStream } from "./responses/respond.ts";
import { isKeyed, type PathGroup, type Route, takesFile } from "./routes.ts";
import { FILE_REQUEST_MS, type GatewaySettings } from "./settings.ts";
import type { StreamHub } from "./streams/hub.ts";
import {
  openOverview,
  openStream,
  type StreamParams,
  withLastEventId,
} from "./streams/open.ts";
import type { OverviewHub } from "./streams/overview-hub.ts";

export type PathHandler = (req: ApiRequest, res: ServerResponse) => Promise<void>;

export interface ApiOptions {
  settings: GatewaySettings;
  limiter: RateLimiter;
  streams: StreamHub;
  overview: OverviewHub;
}

export function pathHandler(
  group: PathGroup,
  { settings, limiter, streams, overview }: ApiOptions,
): PathHandler {
  const readers = new Map(
    [...group.byMethod.values()].map((route) => [
      route,
      {
        read: sentReader(route, settings.bodyLimit),
        door: compileParamsValidator(route.def.params),
      },
    ]),
  );
  const allow = allowOf(group);
  const letIn = async (req: ApiRequest, route: Route): Promise<Caller> => {
    const { trustProxy, limits } = settings;
    const clientIp = clientIpOf(req.socket.remoteAddress, req.headers, trustProxy);
    limitAddress(limiter, settings, route, clientIp);
    const actor = await authenticate(req.headers, route, askersOf(req));
    if (actor) limiter.take(`user:${actor.userId}`, limits.perAccount);
    limitRoute(limiter, settings, route, actor?.userId ?? clientIp);
    checkAccess(route.def.access, actor);
    return { actor, clientIp };
  };
  return async (req, res) => {
    const method = req.method ?? "GET";
    if (method === "OPTIONS") return answerOptions(req, res, allow, settings);
    const route = routeFor(group, method);
    const reader = route && readers.get(route);
    if (!reader) throw new MethodNotAllowedError(method, allow);
    const caller = await letIn(req, route);
    // Headers are checked before a long body is read.
    const meta = metaOf(req, route, caller);
    const { sent, file } = await reader.read(req, res);
    const { actor } = caller;
    if (route.eventStream === "overview" && actor)
      return openOverview(overview, req, res, { actor, params: reader.door(sent) });
    if (route.eventStream === "changes" && actor) {
      const params = reader.door(withLastEventId(sent, req.headers)) as StreamParams;
      return openStream(streams, req, res, { actor, params });
    }
    const params = reader.door(withSessionCookie(req, route, sent));
    markPrechecked(params, route.action);
    const options = {
      meta,
      ...(file && { stream: streamOf(file) }),
      ...(takesFile(route) && { timeout: FILE_REQUEST_MS }),
    };
    const result = await req.$ctx.call(route.action, params, options);
    return respond(req, res, route, params, keepInCookie(req, res, route, result));
  };
}

function respond(
  req: ApiRequest,
  res: ServerResponse,
  route: Route,
  params: Record<string, unknown>,
  result: unknown,
): void | Promise<void> {
  const { idempotencyReplayed, file } = req.$ctx.meta;
  if (idempotencyReplayed) res.setHeader("Idempotency-Replayed", "true");
  if (route.download) return sendStream(req, res, result as Readable, file as FileInfo);
  sendResult(req, res, route, params, result);
}

interface Caller {
  /** undefined: not logged in. */
  actor: Actor | undefined;
  clientIp: string;
}

const askersOf = ({ $ctx }: ApiRequest): Askers => ({
  token: (token) => $ctx.call("iam.authenticate", { token }) as Promise<Actor>,
  key: (key) =>
    $ctx.call("integrations.authenticate", { key }) as ReturnType<Askers["key"]>,
});

/** Metadata for the action call. @throws an error for an invalid header */
function metaOf(req: ApiRequest, route: Route, { actor, clientIp }: Caller): CallMeta {
  const ifMatch = ifMatchOf(req.headers);
  const key = isKeyed(route) ? idempotencyKeyOf(req.headers) : undefined;
  const keyName: keyof CallMeta = route.def.rest?.shownOnce
    ? "idempotencyOfSecret"
    : "idempotency";
  const traceparent = traceparentOf(req.headers);
  return {
    correlationId: req.$ctx.requestID,
    clientIp,
    ...(actor && { actor }),
    ...(traceparent && { traceparent }),
    ...(ifMatch !== undefined && { ifMatch }),
    ...(route.download && rangeOf(req)),
    ...(key !== undefined && { [keyName]: { action: route.action, key } }),
  };
}

/** With `If-Range` the whole file is sent, because comparing its tag is not supported. */
function rangeOf({
  method,
  headers: { range, "if-range": condition },
}: IncomingMessage): Pick<CallMeta, "range"> {
  return method === "GET" && range !== undefined && condition === undefined
    ? { range }
    : {};
}

const routeFor = ({ byMethod }: PathGroup, method: string): Route | undefined =>
  byMethod.get(method === "HEAD" ? "GET" : method);

function allowOf({ byMethod }: PathGroup): string[] {
  const methods = [...byMethod.keys()];
  return methods.includes("GET") ? ["HEAD", ...methods].sort() : methods.sort();
}

const streamOf = ({ content }: { content: Buffer }): Readable =>
  Readable.from(piecesOf(content, 64 * 1024), { objectMode: false });
