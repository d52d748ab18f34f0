/** Serves the build of `portal/` at /app. */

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

const BUILT = new URL("../../../portal/built/", import.meta.url);
const TYPES: Readonly<Record<string, string>> = {
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".webp": "image/webp",
  ".txt": "text/plain; charset=utf-8",
  ".webmanifest": "application/manifest+json",
};
const FILE_NAME = /^\w[\w.-]{0,99}$/;
const HASHED = /\.[0-9a-f]{8}\.\w+$/;
/** Where links in earlier e-mails and on printed code sheets lead. Browsers keep the fragment with its token. */
const MOVED = ["/verify-email", "/reset-password", "/confirm-email", "/join"];

/** By path pattern; the more exact come first. */
export function portalPages(env: Env): [string, Page][] {
  const policy = policyOf(env);
  const readBranded = async (name: string) =>
    brandFile(await loadFirm(env), name, await read(name));
  const start: Page = async (req, res) => {
    const page = await readBranded("index.html");
    if (!page) throw new NotFoundError("The portal's build (`npm run portal` makes it)");
    res.setHeader("Content-Security-Policy", policy);
    res.setHeader("Cache-Control", "no-cache");
    sendBody(req, res, 200, HTML_TYPE, withOmitted(page, env));
  };
  const asset: Page = async (req, res) => {
    const name =
      new URL(req.url ?? "/", "http://gateway").pathname.split("/").at(-1) ?? "";
    const type = TYPES[extname(name)];
    const content = type && FILE_NAME.test(name) ? await readBranded(name) : undefined;
    if (!type || !content) throw new NotFoundError("A file with that name");
    res.setHeader("Content-Security-Policy", policy);
    res.setHeader("Service-Worker-Allowed", "/app/");
    res.setHeader(
      "Cache-Control",
      HASHED.test(name) ? "public, max-age=31536000, immutable" : "no-cache",
    );
    sendBody(req, res, 200, type, content);
  };
  return [
    ["/", redirect("/app/")],
    // Outside /app, where the service worker takes every page for the portal.
    ["/LICENSES.txt", asset],
    ...MOVED.map((path): [string, Page] => [path, redirect(`/app${path}`)]),
    ["/app/demo.json", (req, res) => sendJson(req, res, 200, listDemoLogins(env, req))],
    ["/app/assets/:name", asset],
    ["/app", start],
    ["/app/*view", start],
  ];
}

/** Tells the portal or the console what not to offer. */
export const withOmitted = (page: Buffer | string, env: Env): string =>
  String(page).replace(
    "</head>",
    `<meta name="omitted-services" content="${listOmitted(env).join()}"></head>`,
  );

const read = (name: string): Promise<Buffer | undefined> =>
  readFile(new URL(name, BUILT)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });

const redirect =
  (to: string): Page =>
  (_req, res) => {
    res.writeHead(302, { Location: to, "Content-Length": 0 }).end();
  };

/** Nothing inline, and nothing from other hosts but what Stripe.js needs. */
function policyOf({ STRIPE_SECRET_KEY, STRIPE_PUBLISHABLE_KEY }: Env): string {
  // A gateway that runs apart from billing needs no secret key.
  const hasStripe = STRIPE_SECRET_KEY || STRIPE_PUBLISHABLE_KEY;
  const stripe = (...hosts: string[]): string =>
    hasStripe ? hosts.map((host) => ` https://${host}`).join("") : "";
  // Link is Stripe's wallet. The payment form offers it if the Stripe account has it enabled.
  const link = ["link.com", "*.link.com"];
  return [
    "default-src 'none'",
    `script-src 'self'${stripe("js.stripe.com", "*.js.stripe.com")}`,
    `connect-src 'self'${stripe("api.stripe.com", ...link)}`,
    `frame-src 'self'${stripe("js.stripe.com", "*.js.stripe.com", "hooks.stripe.com", ...link)}`,
    "style-src 'self'",
    `img-src 'self' data: blob:${stripe("*.link.com")}`,
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ");
}
