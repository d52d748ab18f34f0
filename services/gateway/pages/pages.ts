/** The gateway's routes that need no authentication: health checks, API documents and web pages. */

import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import type { ServiceBroker } from "moleculer";
import { NotFoundError } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { type Health, listConsoleFiles } from "#backbone/operations";
import { createCall, parseAmqpUrls } from "#backbone/support";
import { LANGUAGE_CODES } from "#shared/languages";
import { checkNodeHealth } from "#shared/node/health";
import { isReady } from "#shared/node/readiness";
import type { Env } from "#shared/settings/env";
import { MethodNotAllowedError } from "../errors.ts";
import { buildAsyncApiDocument } from "../reference/asyncapi.ts";
import { renderEventsPage } from "../reference/events-page.ts";
import { buildOpenApiDocument } from "../reference/openapi.ts";
import { answerOptions, PAGE_CSP } from "../responses/headers.ts";
import { HTML_TYPE, sendBody, sendJson } from "../responses/respond.ts";
import { API_PREFIX } from "../routes.ts";
import type { GatewaySettings } from "../settings.ts";
import { addOmittedServicesTag, portalPages } from "./portal.ts";
import { PROXY_PROBE_PATH, sendProxyProbe } from "./proxy-probe.ts";

type Page = (req: IncomingMessage, res: ServerResponse) => void | Promise<void>;

export interface PagesOptions {
  broker: ServiceBroker;
  isStopping: () => boolean;
}

const CSS_TYPE = "text/css; charset=utf-8";
const SCRIPT_TYPE = "text/javascript; charset=utf-8";

/**
 * Returns whether the load balancer should keep sending requests to this node. It should not if the node is stopping or
 * unavailable. The exception is a `stalled` MongoDB (reachable, but confirming no writes) while at least one service is
 * up, because switching to another node would not help then.
 */
const isServing = ({ status, dependencies: { mongodb, services } }: Health): boolean =>
  status === "unavailable"
    ? mongodb.state === "stalled" &&
      Object.values(services).some(({ state }) => state === "up")
    : status !== "stopping";

/**
 * Returns a copy of the health report for the public endpoint. Where an operator has paused work, the copy leaves out
 * who did so and why, because only operators may see that.
 */
const toPublicHealth = (health: Health): Health => ({
  ...health,
  problems: health.problems.map((problem) =>
    problem.code === "paused"
      ? { ...problem, message: `An operator has paused ${problem.subject}` }
      : problem,
  ),
});

/** Returns the handler of each page, by its path. */
export function buildPages({ broker, isStopping }: PagesOptions): Map<string, Page> {
  const { registry, env } = broker.backbone;
  return new Map<string, Page>([
    ["/health/live", (req, res) => sendJson(req, res, 200, { status: "live" })],
    [PROXY_PROBE_PATH, (req, res) => sendProxyProbe(req, res, env.TRUST_PROXY)],
    [
      "/health/ready",
      async (req, res) => {
        const health = await checkNodeHealth(broker, isStopping());
        // A node that is still starting reports "unavailable", because it may not yet know the other nodes whose
        // services it must call.
        if (!isReady(broker) && health.status !== "stopping")
          health.status = "unavailable";
        sendJson(
          req,
          res,
          isReady(broker) && isServing(health) ? 200 : 503,
          toPublicHealth(health),
        );
      },
    ],
    [
      "/.well-known/jwks.json",
      async (req, res) => {
        const keys = await createCall(broker)("iam.jwks", {});
        res.setHeader("Cache-Control", "public, max-age=300");
        sendJson(req, res, 200, keys);
      },
    ],
    [
      `${API_PREFIX}/openapi.json`,
      cachedPage("application/json; charset=utf-8", () =>
        JSON.stringify(buildOpenApiDocument(registry.contracts)),
      ),
    ],
    [`${API_PREFIX}/asyncapi.json`, asyncApiPage(registry, env.AMQP_URL)],
    ["/docs", assetPage(HTML_TYPE, "docs.html")],
    ["/docs/assets/docs.js", assetPage(SCRIPT_TYPE, "docs.js")],
    ["/docs/assets/events.js", assetPage(SCRIPT_TYPE, "events.js")],
    ["/docs/assets/pages.css", assetPage(CSS_TYPE, "pages.css")],
    ["/docs/assets/swagger-ui.css", swaggerPage(CSS_TYPE, "swagger-ui.css")],
    [
      "/docs/assets/swagger-ui-bundle.js",
      swaggerPage(SCRIPT_TYPE, "swagger-ui-bundle.js"),
    ],
    ["/docs/mails", mailsPage(broker)],
    ["/docs/events", cachedPage(HTML_TYPE, () => renderEventsPage(registry.contracts))],
    ...consolePages(env),
    ...portalPages(env),
  ]);
}

/** The page that previews all notification texts, in the language given by `?locale=`. */
function mailsPage(broker: ServiceBroker): Page {
  const pagesByLocale = new Map<string, Page>(
    LANGUAGE_CODES.map((locale) => [
      locale,
      cachedPage(
        HTML_TYPE,
        async () =>
          (await createCall(broker)("notifications.showPreviews", { locale })).html,
      ),
    ]),
  );
  return (req, res) => {
    const { searchParams } = new URL(req.url ?? "/", "http://gateway");
    const page = pagesByLocale.get(searchParams.get("locale") ?? "en");
    if (!page) throw new NotFoundError("A page in that language");
    return page(req, res);
  };
}

/** Wraps a page so that it answers OPTIONS requests, and rejects all other methods except GET and HEAD. */
export const createPageHandler =
  (page: Page, settings: GatewaySettings): Page =>
  async (req, res) => {
    const allowedMethods = ["GET", "HEAD"];
    if (req.method === "OPTIONS")
      return answerOptions(req, res, allowedMethods, settings);
    if (!allowedMethods.includes(req.method ?? ""))
      throw new MethodNotAllowedError(req.method ?? "", allowedMethods);
    await page(req, res);
  };

/** Returns a page whose content is built on the first request and then kept in memory. */
function cachedPage(
  type: string,
  buildContent: () => string | Buffer | Promise<string | Buffer>,
): Page {
  let content: Promise<string | Buffer> | undefined;
  return async (req, res) => {
    content ??= Promise.resolve(buildContent()).catch((error: unknown) => {
      // A failure is not cached, so that the next request tries again.
      content = undefined;
      throw error;
    });
    const body = await content;
    if (!type.startsWith("application/json"))
      res.setHeader("Content-Security-Policy", PAGE_CSP);
    res.setHeader("Cache-Control", "no-cache");
    sendBody(req, res, 200, type, body);
  };
}

/**
 * Returns the static files of the operators' console. They need no login, because the console loads all its data from
 * the API with an administrator's or observer's token.
 */
function consolePages(env: Env): [string, Page][] {
  const files = [...listConsoleFiles(new URL("../console/", import.meta.url))].map(
    ([name, { type, path }]): [string, Page] =>
      name === "index.html"
        ? [
            "/console",
            cachedPage(type, async () =>
              addOmittedServicesTag(await readFile(path), env),
            ),
          ]
        : [`/console/${name}`, cachedPage(type, () => readFile(path))],
  );
  return [
    ["/console/uplot.js", packageFilePage(SCRIPT_TYPE, "uplot", "dist/uPlot.esm.js")],
    ["/console/uplot.css", packageFilePage(CSS_TYPE, "uplot", "dist/uPlot.min.css")],
    ...["parse.js", "errors.js"].map((name): [string, Page] => [
      `/console/eventsource-parser/${name}`,
      packageFilePage(SCRIPT_TYPE, "eventsource-parser", `dist/${name}`),
    ]),
    ...files,
  ];
}

const resolvePackageFile = (name: string, file: string): string =>
  join(dirname(findPackageJSON(name, import.meta.url) as string), file);

const assetPage = (type: string, name: string): Page =>
  cachedPage(type, () => readFile(new URL(`../assets/${name}`, import.meta.url)));
const packageFilePage = (type: string, name: string, file: string): Page =>
  cachedPage(type, () => readFile(resolvePackageFile(name, file)));
const swaggerPage = (type: string, name: string): Page =>
  packageFilePage(type, "swagger-ui-dist", name);

/** The page that serves the AsyncAPI document. With `?service=tickets`, it serves only the part about that service. */
function asyncApiPage({ contracts }: Registry, amqpUrl: string): Page {
  const [firstUrl = ""] = parseAmqpUrls(amqpUrl);
  const vhost = decodeURIComponent(new URL(firstUrl).pathname.slice(1)) || "/";
  const documentsByService = new Map<string, string>();
  return (req, res) => {
    const service = new URL(req.url ?? "/", "http://gateway").searchParams.get("service");
    if (service !== null && !contracts.some((contract) => contract.service === service))
      throw new NotFoundError("A service with that name");
    const body = documentsByService.getOrInsertComputed(service ?? "", () =>
      JSON.stringify(buildAsyncApiDocument(contracts, service ?? undefined, vhost)),
    );
    sendBody(req, res, 200, "application/json; charset=utf-8", body);
  };
}
