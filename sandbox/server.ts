/**
 * A payment provider for development and tests: an HTTP server with an API, a payment page and signed webhooks, which
 * behaves like a real provider. It moves no money and is refused in production.
 */

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { isSame } from "#shared/access/signed";
import { Book, type Payment, RefusedError } from "./book.ts";
import { type Outcome, outcomeOf } from "./cards.ts";
import { askPage, endPage, homePage, lostPage, payPage } from "./page.ts";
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
  /** Clock for signing webhooks. */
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
    afterwards?: boolean;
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
    clock,
  } = options;
  const webhooks = new Webhooks(secret, clock);
  webhooks.url = webhookUrl;
  const kept =
    file !== undefined && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  const book = new Book((event) => {
    keep();
    webhooks.tell(event);
  }, kept);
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
    const { place, id, verb } = pathOf(req);
    const body = await bodyOf(req);
    if (place === "pay")
      return pay(req, res, book.byToken(id), new URLSearchParams(body));
    if (place === "") return sendPage(res, 200, homePage());
    if (!isAllowed(req, secret))
      return send(res, 401, { error: "The secret key is wrong." });
    const { status, delayMs = 0, afterwards = false, meanwhile } = sandbox.trouble;
    await meanwhile?.();
    if (delayMs > 0) await delay(delayMs, undefined, { ref: false });
    if (status !== undefined && !afterwards)
      return send(res, status, { error: "Trouble." });
    const [code, value] = api(
      req,
      { place, id, verb },
      body === "" ? {} : JSON.parse(body),
    );
    keep();
    send(res, status ?? code, value);
  }

  function api(
    { method, headers }: IncomingMessage,
    { place, id, verb }: Path,
    // biome-ignore lint/suspicious/noExplicitAny: any JSON from the customer
    sent: any,
  ): [number, object] {
    const key = String(headers["idempotency-key"] ?? "");
    if (place !== "payments") return [404, { error: "This does not exist." }];
    if (id === "")
      return method === "POST"
        ? [201, view(book.create(sent, key))]
        : [200, { items: book.all.map(view) }];
    const payment = book.find(id);
    if (!payment) return [404, { error: "This payment does not exist." }];
    try {
      return act(payment, verb, sent, key);
    } catch (error) {
      if (error instanceof RefusedError) return [409, { error: error.message }];
      throw error;
    }
  }

  function act(
    payment: Payment,
    verb: string,
    sent: { amount: number; status: "won" | "lost" },
    key: string,
  ): [number, object] {
    if (verb === "refunds") return [201, book.refund(payment, sent.amount, key)];
    if (verb === "cancel") book.cancel(payment);
    if (verb === "dispute") book.decide(payment, sent.status);
    return [200, view(payment)];
  }

  /** Everybody with the link can pay while the payment is open. */
  const view = ({ token, keepsRefunds: _, ...payment }: Payment) => ({
    ...payment,
    payUrl: payment.status === "requires_action" ? `${sandbox.url}/pay/${token}` : null,
  });

  async function pay(
    req: IncomingMessage,
    res: ServerResponse,
    payment: Payment | undefined,
    form: URLSearchParams,
  ) {
    if (!payment) return sendPage(res, 404, lostPage());
    if (payment.status !== "requires_action") return sendPage(res, 410, endPage(payment));
    if (req.method !== "POST") return sendPage(res, 200, payPage(payment));
    return submit(res, payment, form);
  }

  async function submit(res: ServerResponse, payment: Payment, form: URLSearchParams) {
    const wanted = form.get("do") ?? "pay";
    if (wanted === "leave") return sendPage(res, 200, endPage(payment));
    const card = cardOf(wanted, form);
    if (!card)
      return sendPage(
        res,
        422,
        payPage(payment, "This is not a test card. Use one from the list."),
      );
    if (card.declined !== undefined) {
      book.decline(payment, card.declined);
      return sendPage(res, 402, payPage(payment));
    }
    if (wanted === "3ds" || card.asks) return sendPage(res, 200, askPage(payment));
    await charge(payment, card);
    return card.breaks
      ? sendPage(res, 500, lostPage())
      : sendPage(res, 200, endPage(payment));
  }

  /** Immediately or later, with webhooks as the card requires. */
  async function charge(payment: Payment, card: Outcome): Promise<void> {
    if (card.late) {
      book.process(payment);
      later(() => book.succeed(payment));
      return;
    }
    const isToldFirst = webhooks.url !== "" && card.webhook === "before the answer";
    const event = book.succeed(payment, card);
    if (card.webhook === "twice" && event) webhooks.tell(event);
    if (card.disputed) later(() => book.dispute(payment));
    if (isToldFirst) await delay(300);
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

interface Path {
  place: string;
  id: string;
  verb: string;
}

function pathOf({ url = "/" }: IncomingMessage): Path {
  const [path = ""] = url.split("?", 1);
  const [, place = "", id = "", verb = ""] = path.replace(/^\/v1/, "").split("/");
  return { place, id, verb };
}

/** The result of submitting the page. undefined: the number is not a test card. */
function cardOf(wanted: string, form: URLSearchParams): Outcome | undefined {
  if (wanted === "allow") return { says: "" };
  if (wanted === "decline") return { says: "", declined: "The cardholder has refused." };
  return outcomeOf(form.get("number") ?? "");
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

function sendPage(res: ServerResponse, status: number, html: string): void {
  const headers = {
    "content-type": "text/html; charset=utf-8",
    "referrer-policy": "no-referrer",
    "cache-control": "no-store",
  };
  res.writeHead(status, headers).end(html);
}
