/** `consoleRoute()`: the console as a route of moleculer-web. The gateway's node needs no backbone. */
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Context } from "moleculer";
import { buildOperatorMeta } from "../../contracts/schema/checked-action.ts";
import {
  ForbiddenError,
  NotFoundError,
  UnauthenticatedError,
} from "../../util/errors/errors.ts";
import { messageOfError } from "../../util/errors/failure.ts";
import { SetupError } from "../../util/errors/setup-error.ts";
import { formatId } from "../../util/values/ids.ts";
import { partOf } from "../../util/values/part-of.ts";
import { askCluster } from "../ask.ts";
import { findEndpoint } from "./endpoints.ts";
import { type ConsoleFile, listConsoleFiles } from "./files.ts";

interface Operator {
  /** The name in the audit. */
  id: string;
  readOnly?: boolean;
}
type Verdict = Operator | false | null | undefined;

export interface ConsoleOptions {
  /** Decides on every request. Nothing refuses it with 401, unless the function has answered it. */
  authorize(
    req: IncomingMessage,
    res: ServerResponse,
    ctx: Context,
  ): Verdict | Promise<Verdict>;
  /** Default: `/console`. */
  path?: string;
}

/** As moleculer-web passes it. Its `url` lacks the route's path. */
interface Request extends IncomingMessage {
  $ctx: Context;
  originalUrl: string;
  body?: object;
}

const HEADERS = {
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
  "Content-Security-Policy":
    "default-src 'self'; img-src 'self' data:; base-uri 'none'; frame-ancestors 'none'",
};
const AUTHORIZE =
  "let authorize(req, res, ctx) return { id } for an operator, and nothing for anybody else";

/**
 * @example { mixins: [ApiGateway], settings: { routes: [consoleRoute({ authorize })] } }
 * @throws SetupError without `authorize`
 */
export function consoleRoute(options: ConsoleOptions) {
  if (typeof options?.authorize !== "function")
    throw new SetupError(
      "consoleRoute() needs the function authorize, because it shows and changes events",
      AUTHORIZE,
    );
  const { authorize, path = "/console", ...others } = options;
  if (Object.keys(others).length > 0 || !/^(\/[\w.-]+)+$/.test(path))
    throw new SetupError(
      "consoleRoute() has wrong options",
      "give it authorize, and perhaps a path such as /admin/events",
    );
  const files = listConsoleFiles();
  const handle = async (
    incoming: IncomingMessage,
    res: ServerResponse,
  ): Promise<void> => {
    const req = incoming as Request;
    let operator: Operator | undefined;
    try {
      const verdict = await authorize(req, res, req.$ctx);
      if (res.headersSent) return;
      operator = toOperator(verdict);
      if (req.url?.startsWith("/api/")) sendJson(res, 200, await answer(req, operator));
      else await sendFile(req, res, files);
    } catch (error) {
      sendError(req, res, error, operator !== undefined);
    }
  };
  // A corrected payload may have 256 KiB.
  return {
    path,
    mappingPolicy: "restrict" as const,
    bodyParsers: { json: { limit: "1MB" } },
    logging: false,
    use: [handle],
  };
}

function toOperator(verdict: Verdict): Operator {
  if (!verdict) throw new UnauthenticatedError("The console is for operators.");
  const id = formatId(verdict.id);
  if (!id)
    throw new SetupError("The console's authorize() has named no operator", AUTHORIZE);
  return { id, readOnly: Boolean(verdict.readOnly) };
}

async function answer(
  { url, method, headers, body, $ctx }: Request,
  operator: Operator,
): Promise<unknown> {
  const { pathname, searchParams } = new URL(`http://console${url}`);
  if (pathname === "/api/operator") return operator;
  const endpoint = findEndpoint(method, pathname.slice("/api".length));
  if (!endpoint) throw new NotFoundError("This route");
  if (method !== "GET") checkChange(headers, operator);
  const { limit, ...query } = Object.fromEntries(searchParams);
  const params =
    method === "GET" ? { ...query, ...(limit && { limit: Number(limit) }) } : body;
  const [, version] = /^"(\d{1,9})"$/.exec(headers["if-match"] ?? "") ?? [];
  const meta = {
    ...buildOperatorMeta(operator.id),
    ...(version && { ifMatch: Number(version) }),
  };
  return askCluster($ctx.broker, meta)(endpoint.question, {
    ...params,
    ...endpoint.params,
  });
}

/** Browsers send the login also with the requests of other sites. Their forms can't send JSON, and their scripts are marked. */
function checkChange(headers: Request["headers"], { readOnly }: Operator): void {
  if (readOnly) throw new ForbiddenError("You may only read.");
  const { "content-type": type = "", "sec-fetch-site": site = "same-origin" } = headers;
  if (!/^application\/json(;|$)/.test(type) || site !== "same-origin")
    throw new ForbiddenError(
      "A change must be sent as application/json, and not from another site.",
    );
}

async function sendFile(
  { url = "/", originalUrl }: Request,
  res: ServerResponse,
  files: ReadonlyMap<string, ConsoleFile>,
): Promise<void> {
  const [name] = url.slice(1).split("?");
  const file = files.get(name || "index.html");
  if (!file) throw new NotFoundError("This page");
  const last = originalUrl.split("?")[0]?.split("/").at(-1);
  // All addresses are relative, so that the console also works behind a proxy that adds a path.
  if (!name && last) return void res.writeHead(302, { Location: `./${last}/` }).end();
  const content = await readFile(file.path);
  res.writeHead(200, { ...HEADERS, "Content-Type": file.type }).end(content);
}

function sendJson(res: ServerResponse, status: number, value: unknown): void {
  const json = JSON.stringify(value);
  res.writeHead(status, { ...HEADERS, "Content-Type": "application/json" }).end(json);
}

/** @param isOperator others do not learn the cause of an internal error */
function sendError(
  { $ctx }: Request,
  res: ServerResponse,
  error: unknown,
  isOperator: boolean,
): void {
  const [code, data] = [partOf(error, "code"), partOf(error, "data")];
  // Our errors lose their status on the way from another node, and Moleculer's have it as their code.
  const given = Number(
    partOf(error, "status") ?? (typeof code === "string" && data ? 400 : code),
  );
  const status = given >= 400 && given < 600 ? given : 500;
  const detail = messageOfError(error);
  if (status >= 500) $ctx.broker.getLogger("CONSOLE").warn(detail);
  if (res.headersSent) return void res.end();
  const isShown = isOperator || status < 500;
  sendJson(
    res,
    status,
    isShown
      ? { code, detail, errors: partOf(data, "errors") }
      : { detail: "authorize() has failed. The log has the cause." },
  );
}
