/**
 * Handles a request to one path of the API. The steps are rate limiting, authentication, authorisation, parsing,
 * validation, calling the action, and sending the response.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { OverloadedError } from "#backbone/basics";
import { checkAccess } from "#shared/access/access";
import { markPrechecked } from "#shared/access/prechecked";
import type { Actor } from "#shared/actor";
import type { CallMeta } from "#shared/domain/action";
import type { FileInfo } from "#shared/domain/implement";
import { compileParamsValidator } from "#shared/domain/validator";
import { type Authenticators, authenticate } from "./access/auth.ts";
import { enforceIpLimits, enforceRouteLimit } from "./access/limits.ts";
import type { OverloadGuard } from "./access/overload.ts";
import type { RateLimiter } from "./access/rate-limit.ts";
import { addTokenFromCookie, moveTokenToCookie } from "./access/session-cookie.ts";
import { MethodNotAllowedError } from "./errors.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import { createInputReader, splitIntoChunks } from "./requests/read-input.ts";
import {
  getClientIp,
  parseIdempotencyKey,
  parseIfMatch,
  parseReplayOnly,
  parseTraceparent,
} from "./requests/request.ts";
import { answerOptions } from "./responses/headers.ts";
import { toProblemResponse } from "./responses/problem.ts";
import { sendResult, sendStream } from "./responses/respond.ts";
import {
  type PathGroup,
  type Route,
  supportsIdempotencyKey,
  takesFile,
} from "./routes.ts";
import type { Client, SecurityLog } from "./security-log.ts";
import { FILE_REQUEST_TIMEOUT_MS, type GatewaySettings } from "./settings.ts";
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
  overload: OverloadGuard;
  securityLog: SecurityLog;
  streams: StreamHub;
  overview: OverviewHub;
}

export function createPathHandler(
  group: PathGroup,
  { settings, limiter, overload, securityLog, streams, overview }: ApiOptions,
): PathHandler {
  const readers = new Map(
    [...group.byMethod.values()].map((route) => [
      route,
      {
        read: createInputReader(route, settings.bodyLimit),
        validate: compileParamsValidator(route.def.params),
      },
    ]),
  );
  const allowedMethods = listAllowedMethods(group);
  const authorizeCaller = async (
    req: ApiRequest,
    route: Route,
    client: Client,
  ): Promise<Caller> => {
    const { limits } = settings;
    const clientIp = client.ip;
    enforceIpLimits(limiter, settings, route, clientIp);
    const actor = await authenticate(req.headers, route, createAuthenticators(req));
    Object.assign(client, { userId: actor?.userId, keyId: actor?.keyId });
    if (actor) limiter.countRequest(`user:${actor.userId}`, limits.perAccount);
    enforceRouteLimit(limiter, settings, route, actor?.userId ?? clientIp);
    checkAccess(route.def.access, actor);
    return { actor, clientIp };
  };
  const handle = async (
    req: ApiRequest,
    res: ServerResponse,
    route: Route,
    client: Client,
  ): Promise<void> => {
    const caller = await authorizeCaller(req, route, client);
    const reader = readers.get(route) as RouteReader;
    // The headers are checked first, so that an invalid request is rejected before its possibly long body is read.
    const meta = buildCallMeta(req, route, caller);
    const { rawParams, file } = await reader.read(req, res);
    const { actor } = caller;
    if (route.eventStream === "overview" && actor)
      return openOverview(overview, req, res, {
        actor,
        params: reader.validate(rawParams),
      });
    if (route.eventStream === "changes" && actor) {
      const params = reader.validate(
        withLastEventId(rawParams, req.headers),
      ) as StreamParams;
      return openStream(streams, req, res, { actor, params });
    }
    const params = reader.validate(addTokenFromCookie(req, route, rawParams));
    markPrechecked(params, route.action);
    const result = await callAction(req, overload, route, params, meta, file);
    return respond(req, res, route, params, moveTokenToCookie(req, res, route, result));
  };
  return async (req, res) => {
    const method = req.method ?? "GET";
    if (method === "OPTIONS") return answerOptions(req, res, allowedMethods, settings);
    const route = findRoute(group, method);
    if (!route) throw new MethodNotAllowedError(method, allowedMethods);
    const { remoteAddress } = req.socket;
    const client: Client = {
      ip: getClientIp(remoteAddress, req.headers, settings.trustProxy),
    };
    const identifyClient = (): Client => ({
      ...client,
      userId: req.$ctx.meta.accountId ?? client.userId,
    });
    try {
      await handle(req, res, route, client);
      securityLog.recordSuccess(route, identifyClient());
    } catch (error) {
      const { problem } = toProblemResponse(error, req.$ctx.requestID);
      securityLog.recordFailure(route, identifyClient(), problem, error);
      throw error;
    }
  };
}

interface RouteReader {
  read: ReturnType<typeof createInputReader>;
  validate: ReturnType<typeof compileParamsValidator>;
}

/** @throws OverloadedError if the route's service can't keep up */
function callAction(
  { $ctx }: ApiRequest,
  overload: OverloadGuard,
  route: Route,
  params: Record<string, unknown>,
  meta: CallMeta,
  file: { content: Buffer } | undefined,
): Promise<unknown> {
  const call = (callMeta: CallMeta): Promise<unknown> =>
    $ctx.call(route.action, params, {
      meta: callMeta,
      ...(file && { stream: toStream(file) }),
      ...(takesFile(route) && { timeout: FILE_REQUEST_TIMEOUT_MS }),
    });
  if (!overload.mustReject(route, params)) return overload.track(route, call(meta));
  // Only the service knows whether a request with a key repeats one that has taken effect.
  if (meta.idempotency || meta.idempotencyOfSecret)
    return call({ isReplayOnly: true, ...meta });
  throw new OverloadedError();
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
  /** Undefined if the caller is not logged in. */
  actor: Actor | undefined;
  clientIp: string;
}

const createAuthenticators = ({ $ctx }: ApiRequest): Authenticators => ({
  byAccessToken: (token) => $ctx.call("iam.authenticate", { token }) as Promise<Actor>,
  byApiKey: (key) =>
    $ctx.call("integrations.authenticate", { key }) as ReturnType<
      Authenticators["byApiKey"]
    >,
});

/**
 * Builds the metadata for the action call from the caller and the request's headers.
 * @throws InvalidInputError if `If-Match`, `Idempotency-Key` or `Idempotency-Replay` is invalid
 */
function buildCallMeta(
  req: ApiRequest,
  route: Route,
  { actor, clientIp }: Caller,
): CallMeta {
  const ifMatch = parseIfMatch(req.headers);
  const key = supportsIdempotencyKey(route)
    ? parseIdempotencyKey(req.headers)
    : undefined;
  const keyName: keyof CallMeta = route.def.rest?.shownOnce
    ? "idempotencyOfSecret"
    : "idempotency";
  const traceparent = parseTraceparent(req.headers);
  return {
    correlationId: req.$ctx.requestID,
    clientIp,
    ...(actor && { actor }),
    ...(traceparent && { traceparent }),
    ...(ifMatch !== undefined && { ifMatch }),
    ...(route.download && getRange(req)),
    ...(key !== undefined && { [keyName]: { action: route.action, key } }),
    ...(parseReplayOnly(req.headers, key) && { isReplayOnly: "asked" }),
  };
}

/**
 * Returns the `Range` header of a GET request. It is ignored if `If-Range` is present, because the gateway doesn't
 * evaluate that condition. The whole file is then sent.
 */
function getRange({
  method,
  headers: { range, "if-range": ifRange },
}: IncomingMessage): Pick<CallMeta, "range"> {
  return method === "GET" && range !== undefined && ifRange === undefined
    ? { range }
    : {};
}

const findRoute = ({ byMethod }: PathGroup, method: string): Route | undefined =>
  byMethod.get(method === "HEAD" ? "GET" : method);

function listAllowedMethods({ byMethod }: PathGroup): string[] {
  const methods = [...byMethod.keys()];
  return methods.includes("GET") ? ["HEAD", ...methods].sort() : methods.sort();
}

const toStream = ({ content }: { content: Buffer }): Readable =>
  Readable.from(splitIntoChunks(content, 64 * 1024), { objectMode: false });
