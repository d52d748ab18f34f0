/** Pages without authentication: health checks, API documents and web pages. */

import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { findPackageJSON } from "node:module";
import { dirname, join } from "node:path";
import type { ServiceBroker } from "moleculer";
import { NotFoundError } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import { checkHealth, type Health, listConsoleFiles } from "#backbone/operations";
import { createCall, parseAmqpUrls } from "#backbone/support";
import { LANGUAGE_CODES } from "#shared/languages";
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
import { portalPages, withOmitted } from "./portal.ts";
import { PROXY_PROBE_PATH, sendProxyProbe } from "./proxy-probe.ts";

type Page = (req: IncomingMessage, res: ServerResponse) => void | Promise<void>;

export interface PagesOptions {
  broker: ServiceBroker;
  isStopping: () => boolean;
}

const CSS = "text/css; charset=utf-8";
const SCRIPT = "text/javascript; charset=utf-8";

/**
 * 503 removes this node from the load balancer, so it is used only if the node can serve nothing. While MongoDB only
 * confirms no writes, all nodes are alike, so the others could do no better.
 */
const isServing = ({ status, dependencies: { mongodb, services } }: Health): boolean =>
  status === "unavailable"
    ? mongodb.state === "stalled" &&
      Object.values(services).some(({ state }) => state === "up")
    : status !== "stopping";

/** Who has paused something, and why, is for operators. */
const forAnybody = (health: Health): Health => ({
  ...health,
  problems: health.problems.map((one) =>
    one.code === "paused"
      ? { ...one, message: `An operator has paused ${one.subject}` }
      : one,
  ),
});

/** Pages by path, for GET and HEAD. */
export function pages({ broker, isStopping }: PagesOptions): Map<string, Page> {
  const { registry, env } = broker.backbone;
  return new Map<string, Page>([
    ["/health/live", (req, res) => sendJson(req, res, 200, { status: "live" })],
    [PROXY_PROBE_PATH, (req, res) => sendProxyProbe(req, res, env.TRUST_PROXY)],
    [
      "/health/ready",
      async (req, res) => {
        const state = await checkHealth(broker, isStopping());
        // Until then, it may not know the nodes that it has to call.
        if (!isReady(broker) && state.status !== "stopping") state.status = "unavailable";
        sendJson(
          req,
          res,
          isReady(broker) && isServing(state) ? 200 : 503,
          forAnybody(state),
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
      fixed("application/json; charset=utf-8", () =>
        JSON.stringify(buildOpenApiDocument(registry.contracts)),
      ),
    ],
    [`${API_PREFIX}/asyncapi.json`, asyncApiPage(registry, env.AMQP_URL)],
    ["/docs", asset(HTML_TYPE, "docs.html")],
    ["/docs/assets/docs.js", asset(SCRIPT, "docs.js")],
    ["/docs/assets/events.js", asset(SCRIPT, "events.js")],
    ["/docs/assets/pages.css", asset(CSS, "pages.css")],
    ["/docs/assets/swagger-ui.css", swagger(CSS, "swagger-ui.css")],
    ["/docs/assets/swagger-ui-bundle.js", swagger(SCRIPT, "swagger-ui-bundle.js")],
    ["/docs/mails", mailsPage(broker)],
    ["/docs/events", fixed(HTML_TYPE, () => renderEventsPage(registry.contracts))],
    ...consolePages(env),
    ...portalPages(env),
  ]);
}

/** Previews of all messages in the language of `?locale=`. */
const mailsPage =
  (broker: ServiceBroker): Page =>
  async (req, res) => {
    const asked =
      new URL(req.url ?? "/", "http://gateway").searchParams.get("locale") ?? "en";
    const locale = LANGUAGE_CODES.find((one) => one === asked);
    if (!locale) throw new NotFoundError("A page in that language");
    const { html } = await createCall(broker)("notifications.showPreviews", { locale });
    res.setHeader("Content-Security-Policy", PAGE_CSP);
    sendBody(req, res, 200, HTML_TYPE, html);
  };

/** Adds the common behaviour of all pages. */
export const pageHandler =
  (page: Page, settings: GatewaySettings): Page =>
  async (req, res) => {
    const allow = ["GET", "HEAD"];
    if (req.method === "OPTIONS") return answerOptions(req, res, allow, settings);
    if (!allow.includes(req.method ?? ""))
      throw new MethodNotAllowedError(req.method ?? "", allow);
    await page(req, res);
  };

/** Created at the first request, then cached. */
function fixed(
  type: string,
  make: () => string | Buffer | Promise<string | Buffer>,
): Page {
  let content: Promise<string | Buffer> | undefined;
  return async (req, res) => {
    content ??= Promise.resolve(make()).catch((error: unknown) => {
      // The next request tries again.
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

/** Static files of the console. It gets its data from the API with an administrator's or observer's token. */
function consolePages(env: Env): [string, Page][] {
  const files = [...listConsoleFiles(new URL("../console/", import.meta.url))].map(
    ([name, { type, path }]): [string, Page] =>
      name === "index.html"
        ? ["/console", fixed(type, async () => withOmitted(await readFile(path), env))]
        : [`/console/${name}`, fixed(type, () => readFile(path))],
  );
  return [
    ["/console/uplot.js", packaged(SCRIPT, "uplot", "dist/uPlot.esm.js")],
    ["/console/uplot.css", packaged(CSS, "uplot", "dist/uPlot.min.css")],
    ...files,
  ];
}

const packageFile = (name: string, file: string): string =>
  join(dirname(findPackageJSON(name, import.meta.url) as string), file);

const asset = (type: string, name: string): Page =>
  fixed(type, () => readFile(new URL(`../assets/${name}`, import.meta.url)));
const packaged = (type: string, name: string, file: string): Page =>
  fixed(type, () => readFile(packageFile(name, file)));
const swagger = (type: string, name: string): Page =>
  packaged(type, "swagger-ui-dist", name);

/** The complete document, or with `?service=` the part for one service. */
function asyncApiPage({ contracts }: Registry, amqpUrl: string): Page {
  const [first = ""] = parseAmqpUrls(amqpUrl);
  const vhost = decodeURIComponent(new URL(first).pathname.slice(1)) || "/";
  const made = new Map<string, string>();
  return (req, res) => {
    const service = new URL(req.url ?? "/", "http://gateway").searchParams.get("service");
    if (service !== null && !contracts.some((contract) => contract.service === service))
      throw new NotFoundError("A service with that name");
    const body =
      made.get(service ?? "") ??
      JSON.stringify(buildAsyncApiDocument(contracts, service ?? undefined, vhost));
    made.set(service ?? "", body);
    sendBody(req, res, 200, "application/json; charset=utf-8", body);
  };
}
