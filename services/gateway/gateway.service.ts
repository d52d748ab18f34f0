/**
 * The gateway. moleculer-web provides the HTTP server and the routing; all paths have our own handlers, and nothing
 * else is routed.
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
import { type CounterDoc, RateLimiter } from "./access/rate-limit.ts";
import { type PathHandler, pathHandler } from "./api.ts";
import { drain, InFlight } from "./drain.ts";
import { logUnexpected } from "./log.ts";
import { pageHandler, pages } from "./pages/pages.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import { requestIdOf } from "./requests/request.ts";
import { setCommonHeaders } from "./responses/headers.ts";
import { sendProblem } from "./responses/respond.ts";
import { API_PREFIX, pathGroups, routesOf, toPattern } from "./routes.ts";
import {
  type GatewaySettings,
  gatewaySettings,
  IDLE_MS,
  RECEIVE_MS,
} from "./settings.ts";
import { createHub } from "./streams/create-hub.ts";
import { createOverview } from "./streams/create-overview.ts";
import type { StreamHub } from "./streams/hub.ts";
import type { OverviewHub } from "./streams/overview-hub.ts";
import { inRequestSpan, requestSpan } from "./trace.ts";

interface GatewayService extends Service {
  server: Server;
  gateway: GatewaySettings;
  limiter: RateLimiter;
  inFlight: InFlight;
  streams: StreamHub;
  overview: OverviewHub;
  endSamples: () => void;
  addRoute(route: object): void;
}

/** The only route of moleculer-web: our aliases, without its own body parsing, and case-sensitive. */
const CLOSED_ROUTE = {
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
    // With an empty list, moleculer-web would expose every action. Our route is added in created().
    routes: null,
    // Keeps our order: fixed segments before parameters.
    optimizeOrder: false,
    logRequest: null,
    logResponse: null,
    logRouteRegistration: null,
    requestTimeout: RECEIVE_MS,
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
      this.streams.check(params.userId);
      this.overview.check(params.userId);
    },
  },
  actions: { listAliases: false, addRoute: false, removeRoute: false },
  methods: {
    /** Our handlers parse the query strictly. moleculer-web would convert `a[b]=c` to an object. */
    parseQueryString(req: IncomingMessage) {
      return { query: {}, url: (req.url ?? "/").split("?", 1)[0] };
    },
    errorHandler(
      this: GatewayService,
      req: IncomingMessage,
      res: ServerResponse,
      error: unknown,
    ) {
      fail(this, req, res, error);
    },
    sendError(
      this: GatewayService,
      req: IncomingMessage,
      res: ServerResponse,
      error: unknown,
    ) {
      fail(this, req, res, error);
    },
  },
  created(this: GatewayService) {
    const { broker } = this;
    this.gateway = gatewaySettings(broker.backbone.env);
    Object.assign(this.settings, { port: this.gateway.port, ip: this.gateway.host });
    this.server.keepAliveTimeout = IDLE_MS;
    this.inFlight = new InFlight();
    const collection = broker.backbone
      .database("gateway")
      .collection<CounterDoc>("rate_limits");
    this.limiter = new RateLimiter({ collection, logger: this.logger });
    this.streams = createHub(broker, this.logger);
    this.overview = createOverview(broker, this.logger, () => this.inFlight.stopping);
    const { metrics } = broker.backbone;
    this.endSamples = metrics.sample(() =>
      metrics.set("http.streams.open", this.streams.size + this.overview.size, {}),
    );
    this.addRoute({ ...CLOSED_ROUTE, aliases: aliasesOf(this) });
    tellBusyPort(this);
    // Runs before any service of this node stops, because running requests still need them.
    broker.middlewares.add({ name: "GatewayDrain", stopping: () => drainOf(this) });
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
    this.endSamples();
    await drainOf(this);
    await this.limiter.stop();
  },
});

async function drainOf(service: GatewayService): Promise<void> {
  const { server, inFlight, gateway, logger, streams, overview } = service;
  const { noticeMs, drainMs } = gateway;
  inFlight.stop();
  if (server.listening) await delay(noticeMs);
  // Load balancers have switched to other gateways, so clients will reconnect there.
  streams.stop();
  overview.stop();
  const cut = await drain(server, inFlight, { noticeMs: 0, deadlineMs: drainMs });
  if (cut > 0)
    logger.warn(
      `Stopping: ${cut} requests were still running after ${drainMs} ms and are cut off.`,
    );
}

/** Compresses responses of at least 1 kB if the client supports it. */
const compress = compression({ threshold: 1024 });

/** Common to all requests: request id, response headers, and tracking for the shutdown. */
function beginRequest(
  service: GatewayService,
  options: CallingOptions,
  req: IncomingMessage,
  res: ServerResponse,
): void {
  options.requestID = requestIdOf(req.headers);
  res.setHeader("X-Request-Id", options.requestID);
  setCommonHeaders(req, res, service.gateway);
  service.inFlight.add(res);
  compress(req as never, res as never, () => {});
}

/** One alias per path for all methods, to distinguish a wrong method from a wrong path. */
function aliasesOf(
  service: GatewayService,
): Record<string, (req: ApiRequest, res: ServerResponse) => Promise<void>> {
  const { broker, gateway, limiter, inFlight, streams, overview } = service;
  const handlers: [string, PathHandler][] = [
    ...pages({ broker, isStopping: () => inFlight.stopping }),
  ].map(([path, page]) => [path, pageHandler(page, gateway) as PathHandler]);
  // The routes of omitted services say why they are refused.
  const { contracts, omitted } = broker.backbone.registry;
  for (const group of pathGroups(routesOf([...contracts, ...omitted]))) {
    handlers.push([
      API_PREFIX + toPattern(group.path),
      pathHandler(group, { settings: gateway, limiter, streams, overview }),
    ]);
  }
  return Object.fromEntries(
    handlers.map(([path, handler]) => [
      `* ${path}`,
      (req, res) => {
        const { tracer } = broker.backbone;
        const span =
          tracer && path.startsWith(API_PREFIX) && requestSpan(tracer, path, req);
        const answer = () => {
          timeRequest(service, path, req, res);
          return handler(req, res).catch((error) => fail(service, req, res, error));
        };
        const traceparent = span ? span.traceparent : undefined;
        return withLogContext({ requestId: req.$ctx.requestID, traceparent }, () =>
          span ? inRequestSpan(span, res, answer) : answer(),
        );
      },
    ]),
  );
}

/** Slower responses are always logged, in milliseconds. */
const SLOW_MS = 1_000;
/** As in nginx: the connection closed before the response began. */
const UNANSWERED = 499;

/** @param route the pattern, because ids would create a separate time series each */
function timeRequest(
  { broker, logger }: GatewayService,
  route: string,
  req: IncomingMessage,
  res: ServerResponse,
): void {
  const since = performance.now();
  const ended = () => {
    // Event streams stay open by design, so their duration is not measured.
    if (String(res.getHeader("Content-Type")).startsWith("text/event-stream")) return;
    const status = String(res.headersSent ? res.statusCode : UNANSWERED);
    const labels = { method: req.method ?? "", route, status };
    const ms = performance.now() - since;
    broker.backbone.metrics.observe("http.request.seconds", ms / 1000, labels);
    const line = `${labels.method} ${route} ${labels.status} in ${ms.toFixed(1)} ms`;
    if (ms < SLOW_MS) logger.debug(line);
    else logger.info(line);
  };
  // Bound to the request's async context, which socket events lack.
  res.once("close", AsyncResource.bind(ended));
}

function fail(
  service: GatewayService,
  req: IncomingMessage,
  res: ServerResponse,
  error: unknown,
): void {
  const requestId = String(res.getHeader("X-Request-Id") ?? "");
  const traceId = activeSpan()?.traceId;
  const { unexpected } = sendProblem(req, res, error, requestId, traceId);
  if (unexpected) logUnexpected(service.logger, requestId, req.method ?? "", error);
}

function tellBusyPort(service: GatewayService): void {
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
