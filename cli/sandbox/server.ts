/**
 * The sandbox: a simulated payment provider for development and tests. It is an HTTP server with an API, payment pages
 * and signed webhooks. It moves no real money, and refuses to start in production.
 */

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { isEqualInConstantTime } from "#shared/access/signed";
import { type ApiRequest, handleApiRequest } from "./api.ts";
import { PaymentBook } from "./book.ts";
import { handleCheckout } from "./checkout.ts";
import { handleDashboard } from "./dashboard.ts";
import { type ApiResponse, IdempotencyKeys } from "./keys.ts";
import { onboard } from "./onboarding.ts";
import { homePage, type PageResponse } from "./page.ts";
import { Webhooks } from "./webhooks.ts";

export interface SandboxOptions {
  /** The port to listen on. The default, 0, picks any free port. */
  port?: number;
  host?: string;
  /** The secret key that API requests must send as their bearer token. It also signs the webhooks. */
  secret: string;
  /** The URL to which webhooks are sent. It can also be set after the start, as `webhooks.url`. */
  webhookUrl?: string;
  /** The JSON file in which the sandbox saves its state, so that payments survive a restart. */
  file?: string;
  /** How long delayed test payments and disputes wait, in milliseconds. Default: 20 seconds. */
  lateMs?: number;
  /** The clock for the times in the sandbox's records and in webhook signatures. */
  clock?: () => Date;
}

export interface Sandbox {
  url: string;
  book: PaymentBook;
  webhooks: Webhooks;
  /** Lets tests inject faults into API responses, such as an error status or a delay. By default there are none. */
  trouble: {
    status?: number;
    delayMs?: number;
    /**
     * If true, a request is carried out first, and then fails with `status`. Only requests with an idempotency key fail
     * in this mode.
     */
    afterwards?: boolean;
    /**
     * If true, the failure is saved as the response for the request's idempotency key, so retries fail too. Only
     * requests with a key fail in this mode.
     */
    isKept?: boolean;
    /** A hook that every API request awaits before it is handled. */
    meanwhile?: () => Promise<unknown>;
  };
  close(): Promise<void>;
}

const DEFAULT_DELAY_MS = 20_000;
const MAX_BODY_LENGTH = 100_000;

/**
 * Starts the sandbox's HTTP server.
 * @throws Error if `NODE_ENV` is `production`
 */
export async function startSandbox(options: SandboxOptions): Promise<Sandbox> {
  if (process.env.NODE_ENV === "production")
    throw new Error("The sandbox payment provider is refused in production.");
  const {
    port = 0,
    host = "127.0.0.1",
    secret,
    file,
    webhookUrl = "",
    lateMs = DEFAULT_DELAY_MS,
    clock = () => new Date(),
  } = options;
  const webhooks = new Webhooks(secret, clock);
  webhooks.url = webhookUrl;
  const savedState =
    file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  const book = new PaymentBook(
    (event) => {
      saveState();
      webhooks.deliver(event);
    },
    savedState,
    clock,
  );
  const keys = new IdempotencyKeys(clock);
  const saveState = (): void => {
    if (file === undefined) return;
    writeFileSync(`${file}.new`, JSON.stringify(book), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  };
  const timers = new Set<NodeJS.Timeout>();
  const runDelayed = (work: () => void): void => {
    timers.add(setTimeout(work, lateMs).unref());
  };
  const sandbox: Sandbox = { url: "", book, webhooks, trouble: {}, close };
  const server = createServer((req, res) => {
    handleRequest(req, res).catch((error: unknown) => {
      if (!res.headersSent)
        sendJson(res, 500, { error: error instanceof Error ? error.message : "unknown" });
    });
  });

  async function handleRequest(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const request = parseRequest(req);
    const body = await readBody(req);
    const pageResponse = await routePage(
      request,
      req.method === "POST" ? new URLSearchParams(body) : undefined,
    );
    if (pageResponse) return sendPage(res, pageResponse);
    if (!isAuthorized(req, secret))
      return sendJson(res, 401, { error: "The secret key is wrong." });
    const { delayMs = 0, meanwhile, ...trouble } = sandbox.trouble;
    await meanwhile?.();
    if (delayMs > 0) await delay(delayMs, undefined, { ref: false });
    const savedResponse = keys.find(request.key);
    if (savedResponse) res.setHeader("idempotent-replayed", "true");
    sendJson(
      res,
      ...(savedResponse ??
        callApi({ ...request, body: body === "" ? {} : JSON.parse(body) }, trouble)),
    );
  }

  function callApi(request: ApiRequest, trouble: Sandbox["trouble"]): ApiResponse {
    const { afterwards, isKept } = trouble;
    const failure = simulateFailure(trouble, request);
    const response =
      failure && !afterwards ? failure : handleApiRequest(book, sandbox.url, request);
    saveState();
    if (failure && isKept) keys.save(request.key, failure);
    // Saves the response for its idempotency key, unless the request created a payment. `book` stores those keys
    // itself, so that they survive a restart.
    else if (
      response[0] === 201 &&
      (request.resource !== "payments" || request.id !== "")
    )
      keys.save(request.key, response);
    return failure ?? response;
  }

  function routePage(
    { resource, id, query }: Omit<ApiRequest, "body">,
    form: URLSearchParams | undefined,
  ): Promise<PageResponse> | PageResponse | undefined {
    if (resource === "pay")
      return handleCheckout(
        { book, webhooks, runDelayed },
        id,
        form,
        query.get("return_url"),
      );
    if (resource === "onboard") return onboard(book.accounts, id, form);
    if (resource === "dashboard") return handleDashboard(book, form);
    return resource === "" ? { status: 200, html: homePage() } : undefined;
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

function simulateFailure(
  { status, afterwards, isKept }: Sandbox["trouble"],
  { key }: ApiRequest,
): ApiResponse | undefined {
  const shouldSucceed = status === undefined || ((afterwards || isKept) && key === "");
  return shouldSucceed ? undefined : [status, { error: "Trouble." }];
}

function parseRequest({
  url = "/",
  method = "GET",
  headers,
}: IncomingMessage): Omit<ApiRequest, "body"> {
  const { pathname, searchParams: query } = new URL(url, "http://sandbox");
  const [, resource = "", id = "", action = ""] = pathname
    .replace(/^\/v1/, "")
    .split("/");
  const key = String(headers["idempotency-key"] ?? "");
  return {
    method,
    resource,
    id,
    action,
    query,
    key,
    account: headers["sandbox-account"]?.toString(),
  };
}

const isAuthorized = ({ headers }: IncomingMessage, secret: string): boolean =>
  isEqualInConstantTime(headers.authorization ?? "", `Bearer ${secret}`);

async function readBody(req: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of req.setEncoding("utf8")) {
    body += chunk;
    if (body.length > MAX_BODY_LENGTH) throw new Error("The body is too large.");
  }
  return body;
}

function sendJson(res: ServerResponse, status: number, value: object): void {
  res
    .writeHead(status, { "content-type": "application/json" })
    .end(JSON.stringify(value));
}

function sendPage(res: ServerResponse, pageResponse: PageResponse): void {
  const headers = {
    "content-type": "text/html; charset=utf-8",
    "referrer-policy": "no-referrer",
    "cache-control": "no-store",
  };
  if ("to" in pageResponse)
    res
      .writeHead(303, {
        ...headers,
        location: URL.parse(pageResponse.to)?.href ?? pageResponse.to,
      })
      .end();
  else res.writeHead(pageResponse.status, headers).end(pageResponse.html);
}
