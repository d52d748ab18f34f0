/** Serves the portal, the web app that is built from `portal/`, at /app. */

import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { extname } from "node:path";
import { NotFoundError } from "#backbone/basics";
import { loadFirm } from "#shared/firm";
import { listOmitted } from "#shared/installation/optional-services";
import type { Env } from "#shared/settings/env";
import { HTML_TYPE, sendBody, sendJson } from "../responses/respond.ts";
import { brandFile } from "./branding.ts";
import { listDemoLogins } from "./demo-logins.ts";

type Page = (req: IncomingMessage, res: ServerResponse) => void | Promise<void>;

const BUILD_DIR = new URL("../../../portal/built/", import.meta.url);
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".webp": "image/webp",
  ".txt": "text/plain; charset=utf-8",
  ".webmanifest": "application/manifest+json",
};
const FILE_NAME_PATTERN = /^\w[\w.-]{0,99}$/;
const HASHED_NAME_PATTERN = /\.[0-9a-f]{8}\.\w+$/;
/**
 * Paths that e-mails and printed code sheets of earlier releases link to. They redirect to the same path under /app.
 * Browsers keep the URL's fragment, which holds the token, across the redirect.
 */
const LEGACY_PATHS = ["/verify-email", "/reset-password", "/confirm-email", "/join"];

/** Returns the portal's handlers by path pattern. More specific patterns come first. */
export function portalPages(env: Env): [string, Page][] {
  const policy = buildContentSecurityPolicy(env);
  const readBranded = async (name: string) =>
    brandFile(await loadFirm(env), name, await readBuiltFile(name));
  const serveIndex: Page = async (req, res) => {
    const page = await readBranded("index.html");
    if (!page) throw new NotFoundError("The portal's build (`npm run portal` makes it)");
    res.setHeader("Content-Security-Policy", policy);
    res.setHeader("Cache-Control", "no-cache");
    sendBody(req, res, 200, HTML_TYPE, addOmittedServicesTag(page, env));
  };
  const serveAsset: Page = async (req, res) => {
    const name =
      new URL(req.url ?? "/", "http://gateway").pathname.split("/").at(-1) ?? "";
    const type = CONTENT_TYPES[extname(name)];
    const content =
      type && FILE_NAME_PATTERN.test(name) ? await readBranded(name) : undefined;
    if (!type || !content) throw new NotFoundError("A file with that name");
    res.setHeader("Content-Security-Policy", policy);
    res.setHeader("Service-Worker-Allowed", "/app/");
    res.setHeader(
      "Cache-Control",
      HASHED_NAME_PATTERN.test(name) ? "public, max-age=31536000, immutable" : "no-cache",
    );
    sendBody(req, res, 200, type, content);
  };
  return [
    ["/", redirect("/app/")],
    // This file is served outside /app, because the portal's service worker answers every page request under /app with
    // the portal itself.
    ["/LICENSES.txt", serveAsset],
    ...LEGACY_PATHS.map((path): [string, Page] => [path, redirect(`/app${path}`)]),
    ["/app/demo.json", (req, res) => sendJson(req, res, 200, listDemoLogins(env, req))],
    ["/app/assets/:name", serveAsset],
    ["/app", serveIndex],
    ["/app/*view", serveIndex],
  ];
}

/**
 * Adds a meta tag that lists the optional services that this installation does not run, so that the portal or console
 * can hide their features.
 */
export const addOmittedServicesTag = (page: Buffer | string, env: Env): string =>
  String(page).replace(
    "</head>",
    `<meta name="omitted-services" content="${listOmitted(env).join()}"></head>`,
  );

const readBuiltFile = (name: string): Promise<Buffer | undefined> =>
  readFile(new URL(name, BUILD_DIR)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });

const redirect =
  (to: string): Page =>
  (_req, res) => {
    res.writeHead(302, { Location: to, "Content-Length": 0 }).end();
  };

/**
 * Returns the portal's Content-Security-Policy. It forbids inline code and all other hosts, except those that Stripe.js
 * needs if Stripe is configured.
 */
function buildContentSecurityPolicy({
  STRIPE_SECRET_KEY,
  STRIPE_PUBLISHABLE_KEY,
}: Env): string {
  // Both keys are checked, because a gateway that runs apart from the billing service may be configured with only the
  // publishable key.
  const hasStripe = STRIPE_SECRET_KEY || STRIPE_PUBLISHABLE_KEY;
  const stripeSources = (...hosts: string[]): string =>
    hasStripe ? hosts.map((host) => ` https://${host}`).join("") : "";
  // Link is Stripe's wallet. The payment form offers it if the Stripe account has it enabled.
  const linkHosts = ["link.com", "*.link.com"];
  return [
    "default-src 'none'",
    `script-src 'self'${stripeSources("js.stripe.com", "*.js.stripe.com")}`,
    `connect-src 'self'${stripeSources("api.stripe.com", ...linkHosts)}`,
    `frame-src 'self'${stripeSources("js.stripe.com", "*.js.stripe.com", "hooks.stripe.com", ...linkHosts)}`,
    "style-src 'self'",
    `img-src 'self' data: blob:${stripeSources("*.link.com")}`,
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ");
}
