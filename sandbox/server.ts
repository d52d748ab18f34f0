/**
 * A payment provider for development and tests: an HTTP server with an API, pages and signed webhooks, which
 * behaves like a real provider. It moves no money and is refused in production.
 */

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { isSame } from "#shared/access/signed";
import { answerApi, type Request } from "./api.ts";
import { Book } from "./book.ts";
import { checkOut } from "./checkout.ts";
import { dashboard } from "./dashboard.ts";
import { type Answer, Keys } from "./keys.ts";
import { onboard } from "./onboarding.ts";
import { homePage, type Shown } from "./page.ts";
import { Webhooks } from "./webhooks.ts";

export interface SandboxOptions {
  /** Default 0: any free port. */
  port?: number;
  host?: string;
  /** Authenticates the customer's server, and signs webhooks. */
  secret: string;
  /** Target of the webhooks; can be set later. */
  webhookUrl?: string;
  /** Stores the payments between two starts. */
  file?: string;
  /** Delay of late payments and disputes, in milliseconds. */
  lateMs?: number;
  /** Clock for its records, and for signing webhooks. */
  clock?: () => Date;
}

export interface Sandbox {
  url: string;
  book: Book;
  webhooks: Webhooks;
  /** Disturbs all later API responses. Default: none. */
  trouble: {
    status?: number;
    delayMs?: number;
    /** With either of these, only requests with an idempotency key fail: after their work, or repeatedly for that key. */
    afterwards?: boolean;
    isKept?: boolean;
    /** Requests wait for its end. */
    meanwhile?: () => Promise<unknown>;
  };
  close(): Promise<void>;
}

const LATE_MS = 20_000;
const MAX_BODY = 100_000;

/** @throws Error in production */
export async function startSandbox(options: SandboxOptions): Promise<Sandbox> {
  if (process.env.NODE_ENV === "production")
    throw new Error("The sandbox payment provider is refused in production.");
  const {
    port = 0,
    host = "127.0.0.1",
    secret,
    file,
    webhookUrl = "",
    lateMs = LATE_MS,
    clock = () => new Date(),
  } = options;
  const webhooks = new Webhooks(secret, clock);
  webhooks.url = webhookUrl;
  const kept =
    file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  const book = new Book(
    (event) => {
      keep();
      webhooks.tell(event);
    },
    kept,
    clock,
  );
  const keys = new Keys(clock);
  const keep = (): void => {
    if (file === undefined) return;
    writeFileSync(`${file}.new`, JSON.stringify(book), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  };
  const timers = new Set<NodeJS.Timeout>();
  const later = (work: () => void): void => {
    timers.add(setTimeout(work, lateMs).unref());
  };
  const sandbox: Sandbox = { url: "", book, webhooks, trouble: {}, close };
  const server = createServer((req, res) => {
    answer(req, res).catch((error: unknown) => {
      if (!res.headersSent)
        send(res, 500, { error: error instanceof Error ? error.message : "unknown" });
    });
  });

  async function answer(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const request = requestOf(req);
    const body = await bodyOf(req);
    const shown = await pageOf(
      request,
      req.method === "POST" ? new URLSearchParams(body) : undefined,
    );
    if (shown) return show(res, shown);
    if (!isAllowed(req, secret))
      return send(res, 401, { error: "The secret key is wrong." });
    const { delayMs = 0, meanwhile, ...trouble } = sandbox.trouble;
    await meanwhile?.();
    if (delayMs > 0) await delay(delayMs, undefined, { ref: false });
    const known = keys.find(request.key);
    if (known) res.setHeader("idempotent-replayed", "true");
    send(
      res,
      ...(known ??
        api({ ...request, sent: body === "" ? {} : JSON.parse(body) }, trouble)),
    );
  }

  function api(request: Request, trouble: Sandbox["trouble"]): Answer {
    const { afterwards, isKept } = trouble;
    const failure = failureOf(trouble, request);
    const done = failure && !afterwards ? failure : answerApi(book, sandbox.url, request);
    keep();
    if (failure && isKept) keys.keep(request.key, failure);
    // The book itself remembers the keys of new payments, also between two starts.
    else if (done[0] === 201 && (request.place !== "payments" || request.id !== ""))
      keys.keep(request.key, done);
    return failure ?? done;
  }

  function pageOf(
    { place, id, query }: Omit<Request, "sent">,
    form: URLSearchParams | undefined,
  ): Promise<Shown> | Shown | undefined {
    if (place === "pay")
      return checkOut({ book, webhooks, later }, id, form, query.get("return_url"));
    if (place === "onboard") return onboard(book.accounts, id, form);
    if (place === "dashboard") return dashboard(book, form);
    return place === "" ? { status: 200, html: homePage() } : undefined;
  }

  async function close(): Promise<void> {
    for (const timer of timers) clearTimeout(timer);
    webhooks.close();
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }

  await new Promise<void>((resolve, reject) =>
    server.once("error", reject).listen(port, host, resolve),
  );
  sandbox.url = `http://${host}:${(server.address() as AddressInfo).port}`;
  return sandbox;
}

function failureOf(
  { status, afterwards, isKept }: Sandbox["trouble"],
  { key }: Request,
): Answer | undefined {
  const isSpared = status === undefined || ((afterwards || isKept) && key === "");
  return isSpared ? undefined : [status, { error: "Trouble." }];
}

function requestOf({
  url = "/",
  method = "GET",
  headers,
}: IncomingMessage): Omit<Request, "sent"> {
  const { pathname, searchParams: query } = new URL(url, "http://sandbox");
  const [, place = "", id = "", verb = ""] = pathname.replace(/^\/v1/, "").split("/");
  const key = String(headers["idempotency-key"] ?? "");
  return {
    method,
    place,
    id,
    verb,
    query,
    key,
    account: headers["sandbox-account"]?.toString(),
  };
}

const isAllowed = ({ headers }: IncomingMessage, secret: string): boolean =>
  isSame(headers.authorization ?? "", `Bearer ${secret}`);

async function bodyOf(req: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of req.setEncoding("utf8")) {
    body += chunk;
    if (body.length > MAX_BODY) throw new Error("The body is too large.");
  }
  return body;
}

function send(res: ServerResponse, status: number, value: object): void {
  res
    .writeHead(status, { "content-type": "application/json" })
    .end(JSON.stringify(value));
}

function show(res: ServerResponse, shown: Shown): void {
  const headers = {
    "content-type": "text/html; charset=utf-8",
    "referrer-policy": "no-referrer",
    "cache-control": "no-store",
  };
  if ("to" in shown)
    res
      .writeHead(303, { ...headers, location: URL.parse(shown.to)?.href ?? shown.to })
      .end();
  else res.writeHead(shown.status, headers).end(shown.html);
}
