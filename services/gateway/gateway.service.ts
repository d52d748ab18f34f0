/**
 * The gateway service, which receives all HTTP requests. moleculer-web provides only the HTTP server and the path
 * matching. Every path has our own handler, and no action is exposed automatically.
 */
import { AsyncResource } from "node:async_hooks";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import compression from "compression";
import type { CallingOptions, Context, Service } from "moleculer";
import ApiGateway from "moleculer-web";
import {
  activeSpan,
  asServiceSchema,
  startStep,
  withLogContext,
} from "#backbone/support";
import { loadFirm } from "#shared/firm";
import { getServerUrl } from "#shared/settings/addresses";
import { SESSION_CHANGED } from "../iam/contract.ts";
import { ENTRIES_ADDED } from "../stream/contract.ts";
import { watchListenQueue } from "./access/listen-queue.ts";
import { OverloadGuard } from "./access/overload.ts";
import { type CounterDoc, RateLimiter } from "./access/rate-limit.ts";
import { createPathHandler, type PathHandler } from "./api.ts";
import { drain, InFlightRequests } from "./drain.ts";
import { logUnexpected } from "./log.ts";
import { buildPages, createPageHandler } from "./pages/pages.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import { getOrCreateRequestId } from "./requests/request.ts";
import { setCommonHeaders } from "./responses/headers.ts";
import { sendProblem } from "./responses/respond.ts";
import { API_PREFIX, buildRoutes, groupByPath, toPathPattern } from "./routes.ts";
import { SecurityLog } from "./security-log.ts";
import {
  type GatewaySettings,
  KEEP_ALIVE_TIMEOUT_MS,
  RECEIVE_TIMEOUT_MS,
  readGatewaySettings,
} from "./settings.ts";
import { createHub } from "./streams/create-hub.ts";
import { createOverviewHub } from "./streams/create-overview.ts";
import type { StreamHub } from "./streams/hub.ts";
import type { OverviewHub } from "./streams/overview-hub.ts";
import { runInRequestSpan, startRequestSpan } from "./trace.ts";

interface GatewayService extends Service {
  server: Server;
  gateway: GatewaySettings;
  limiter: RateLimiter;
  securityLog: SecurityLog;
  inFlight: InFlightRequests;
  streams: StreamHub;
  overview: OverviewHub;
  stopSampling: () => void;
  addRoute(route: object): void;
}

/**
 * The options of our single moleculer-web route. It serves only the listed aliases, matches paths case-sensitively, and
 * leaves the parsing of bodies to our handlers.
 */
const ROUTE_OPTIONS = {
  path: "/",
  mappingPolicy: "restrict",
  bodyParsers: false,
  mergeParams: false,
  logging: false,
  pathToRegexpOptions: { sensitive: true },
};

export default asServiceSchema("api", {
  mixins: [ApiGateway],
  settings: {
    // `routes` must be null, because with an empty list moleculer-web would expose every action. Our route is added in
    // `created()`.
    routes: null,
    // Stops moleculer-web from reordering the paths, because `/users/me` must be matched before `/users/:id`.
    optimizeOrder: false,
    logRequest: null,
    logResponse: null,
    logRouteRegistration: null,
    requestTimeout: RECEIVE_TIMEOUT_MS,
    rootCallOptions(
      options: CallingOptions,
      req: IncomingMessage & { $service: GatewayService },
      res: ServerResponse,
    ) {
      beginRequest(req.$service, options, req, res);
    },
  },
  events: {
    [ENTRIES_ADDED](this: GatewayService) {
      this.streams.wake();
    },
    [SESSION_CHANGED](this: GatewayService, { params }: Context<{ userId: string }>) {
      this.streams.recheckUser(params.userId);
      this.overview.recheckUser(params.userId);
    },
  },
  actions: { listAliases: false, addRoute: false, removeRoute: false },
  methods: {
    /**
     * Turns off moleculer-web's query parser, which would convert `a[b]=c` to an object. Our handlers parse the query
     * strictly.
     */
    parseQueryString(req: IncomingMessage) {
      return { query: {}, url: (req.url ?? "/").split("?", 1)[0] };
    },
    errorHandler(
      this: GatewayService,
      req: IncomingMessage,
      res: ServerResponse,
      error: unknown,
    ) {
      sendFailure(this, req, res, error);
    },
    sendError(
      this: GatewayService,
      req: IncomingMessage,
      res: ServerResponse,
      error: unknown,
    ) {
      sendFailure(this, req, res, error);
    },
  },
  created(this: GatewayService) {
    const { broker } = this;
    this.gateway = readGatewaySettings(broker.backbone.env);
    Object.assign(this.settings, { port: this.gateway.port, ip: this.gateway.host });
    this.server.keepAliveTimeout = KEEP_ALIVE_TIMEOUT_MS;
    this.inFlight = new InFlightRequests();
    const collection = broker.backbone
      .database("gateway")
      .collection<CounterDoc>("rate_limits");
    this.limiter = new RateLimiter({ collection, logger: this.logger });
    this.securityLog = new SecurityLog(broker.getLogger("security"));
    this.streams = createHub(broker, this.logger);
    this.overview = createOverviewHub(broker, this.logger, () => this.inFlight.stopping);
    const { metrics } = broker.backbone;
    this.stopSampling = metrics.sample(() =>
      metrics.set("http.streams.open", this.streams.size + this.overview.size, {}),
    );
    const { slowWriteMs } = this.gateway;
    const isListenQueueLong = watchListenQueue(this.server, slowWriteMs);
    const overload = new OverloadGuard(slowWriteMs, isListenQueueLong);
    this.addRoute({ ...ROUTE_OPTIONS, aliases: buildAliases(this, overload) });
    reportListenErrors(this);
    // A middleware drains the requests before any service of this node stops, because running requests still need those
    // services.
    broker.middlewares.add({ name: "GatewayDrain", stopping: () => drainGateway(this) });
  },
  async started(this: GatewayService) {
    const { env } = this.broker.backbone;
    if (env.NODE_ENV === "production" && env.TRUST_PROXY && !env.PUBLIC_URL)
      this.logger.warn(
        `Links and passkeys lead to ${getServerUrl(env)}; remedy: set PUBLIC_URL to the address of the proxy.`,
      );
    await loadFirm(env);
    await startStep(this.broker, () => this.limiter.start());
  },
  async stopped(this: GatewayService) {
    this.stopSampling();
    await drainGateway(this);
    this.securityLog.flush();
    await this.limiter.stop();
  },
});

async function drainGateway(service: GatewayService): Promise<void> {
  const { server, inFlight, gateway, logger, streams, overview } = service;
  const { noticeMs, drainMs } = gateway;
  inFlight.stop();
  if (server.listening) await delay(noticeMs);
  // Event streams are ended only now, when load balancers have switched to other gateways, so that clients reconnect
  // there.
  streams.stop();
  overview.stop();
  const interruptedCount = await drain(server, inFlight, {
    noticeMs: 0,
    deadlineMs: drainMs,
  });
  if (interruptedCount > 0)
    logger.warn(
      `Stopping: ${interruptedCount} requests were still running after ${drainMs} ms and are cut off.`,
    );
}

/** Compresses responses of at least 1 kB if the client supports it. */
const compress = compression({ threshold: 1024 });

/**
 * Runs at the start of every request. It sets the request id and the common headers, tracks the request for the
 * shutdown, and enables compression.
 */
function beginRequest(
  service: GatewayService,
  options: CallingOptions,
  req: IncomingMessage,
  res: ServerResponse,
): void {
  options.requestID = getOrCreateRequestId(req.headers);
  res.setHeader("X-Request-Id", options.requestID);
  setCommonHeaders(req, res, service.gateway);
  service.inFlight.add(res);
  compress(req as never, res as never, () => {});
}

/**
 * Returns the handlers by moleculer-web alias. Each path has one alias for all methods, so that a wrong method gets 405
 * instead of 404.
 */
function buildAliases(
  service: GatewayService,
  overload: OverloadGuard,
): Record<string, (req: ApiRequest, res: ServerResponse) => Promise<void>> {
  const { broker, gateway, limiter, securityLog, inFlight, streams, overview } = service;
  const handlers: [string, PathHandler][] = [
    ...buildPages({ broker, isStopping: () => inFlight.stopping }),
  ].map(([path, page]) => [path, createPageHandler(page, gateway) as PathHandler]);
  // Optional services that are not installed (`omitted`) also get their routes. A request to them then gets the error
  // SERVICE_NOT_INSTALLED instead of a plain 404.
  const { contracts, omitted } = broker.backbone.registry;
  for (const group of groupByPath(buildRoutes([...contracts, ...omitted]))) {
    handlers.push([
      API_PREFIX + toPathPattern(group.path),
      createPathHandler(group, {
        settings: gateway,
        limiter,
        overload,
        securityLog,
        streams,
        overview,
      }),
    ]);
  }
  return Object.fromEntries(
    handlers.map(([path, handler]) => [
      `* ${path}`,
      (req, res) => {
        const { tracer } = broker.backbone;
        const span =
          tracer && path.startsWith(API_PREFIX) && startRequestSpan(tracer, path, req);
        const handleRequest = () => {
          timeRequest(service, path, req, res);
          return handler(req, res).catch((error) =>
            sendFailure(service, req, res, error),
          );
        };
        const traceparent = span ? span.traceparent : undefined;
        return withLogContext({ requestId: req.$ctx.requestID, traceparent }, () =>
          span ? runInRequestSpan(span, res, handleRequest) : handleRequest(),
        );
      },
    ]),
  );
}

/** Requests that take at least this long are logged at the level `info`, and faster ones at `debug`. */
const SLOW_REQUEST_MS = 1_000;
/** The status that is recorded if the connection closed before the response began. nginx uses the same number. */
const STATUS_CLIENT_CLOSED = 499;

/**
 * Records the request's duration in a metric and in the log when the response closes.
 * @param route the path's pattern. The real path is not used, because each id in it would create another time series.
 */
function timeRequest(
  { broker, logger }: GatewayService,
  route: string,
  req: IncomingMessage,
  res: ServerResponse,
): void {
  const startedAt = performance.now();
  const onClose = () => {
    // Event streams stay open by design, so their duration is not measured.
    if (String(res.getHeader("Content-Type")).startsWith("text/event-stream")) return;
    const status = String(res.headersSent ? res.statusCode : STATUS_CLIENT_CLOSED);
    const labels = { method: req.method ?? "", route, status };
    const ms = performance.now() - startedAt;
    broker.backbone.metrics.observe("http.request.seconds", ms / 1000, labels);
    const line = `${labels.method} ${route} ${labels.status} in ${ms.toFixed(1)} ms`;
    if (ms < SLOW_REQUEST_MS) logger.debug(line);
    else logger.info(line);
  };
  // Socket events run outside the request's async context, so the listener is bound to it. The log line then has the
  // request id.
  res.once("close", AsyncResource.bind(onClose));
}

function sendFailure(
  service: GatewayService,
  req: IncomingMessage,
  res: ServerResponse,
  error: unknown,
): void {
  const requestId = String(res.getHeader("X-Request-Id") ?? "");
  const traceId = activeSpan()?.traceId;
  const { unexpected } = sendProblem(req, res, error, requestId, traceId);
  const { LOG_ERROR_MESSAGES } = service.broker.backbone.env;
  if (unexpected)
    logUnexpected(service.logger, requestId, req.method ?? "", error, LOG_ERROR_MESSAGES);
}

function reportListenErrors(service: GatewayService): void {
  const { server, gateway, broker, logger } = service;
  server.removeAllListeners("error");
  server.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EADDRINUSE") return logger.error(`HTTP server: ${error.message}`);
    broker.fatal(
      `Port ${gateway.port} on ${gateway.host} is already in use. Remedy: stop the program that uses it, or set PORT to another one.`,
      error,
      true,
    );
  });
}
