/**
 * Serves the operators' web console as a route of moleculer-web. The gateway's node doesn't need the `backbone()`
 * middleware.
 */
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Context } from "moleculer";
import { buildOperatorMeta } from "../../../base/contracts/schema/checked-action.ts";
import {
  ForbiddenError,
  NotFoundError,
  UnauthenticatedError,
} from "../../../base/util/errors/errors.ts";
import { messageOfError } from "../../../base/util/errors/failure.ts";
import { SetupError } from "../../../base/util/errors/setup-error.ts";
import { getField } from "../../../base/util/values/get-field.ts";
import { formatId } from "../../../base/util/values/ids.ts";
import { askCluster } from "../ask.ts";
import { findEndpoint } from "./endpoints.ts";
import { type ConsoleFile, listConsoleFiles } from "./files.ts";

interface Operator {
  /** The operator's name in the audit log. */
  id: string;
  /** If true, the operator can look at everything, but change nothing. */
  readOnly?: boolean;
}
type AuthorizeResult = Operator | false | null | undefined;

export interface ConsoleOptions {
  /**
   * Called for every request. Return the operator to allow the request, or nothing to reject it with status 401. The
   * function may also send a response itself, such as a redirect to a login page.
   */
  authorize(
    req: IncomingMessage,
    res: ServerResponse,
    ctx: Context,
  ): AuthorizeResult | Promise<AuthorizeResult>;
  /** The path at which the console is served. Default: `/console`. */
  path?: string;
}

/** A request as moleculer-web passes it to a route. Its `url` doesn't include the route's own path. */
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
const AUTHORIZE_REMEDY =
  "let authorize(req, res, ctx) return { id } for an operator, and nothing for anybody else";

/**
 * Returns a route for moleculer-web that serves the operators' web console.
 * @example { mixins: [ApiGateway], settings: { routes: [consoleRoute({ authorize })] } }
 * @throws SetupError if `authorize` is missing, or another option is invalid
 */
export function consoleRoute(options: ConsoleOptions) {
  if (typeof options?.authorize !== "function")
    throw new SetupError(
      "consoleRoute() needs the function authorize, because it shows and changes events",
      AUTHORIZE_REMEDY,
    );
  const { authorize, path = "/console", ...unknownOptions } = options;
  if (Object.keys(unknownOptions).length > 0 || !/^(\/[\w.-]+)+$/.test(path))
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
      const authorization = await authorize(req, res, req.$ctx);
      if (res.headersSent) return;
      operator = toOperator(authorization);
      if (req.url?.startsWith("/api/"))
        sendJson(res, 200, await handleApiRequest(req, operator));
      else await sendFile(req, res, files);
    } catch (error) {
      sendError(req, res, error, operator !== undefined);
    }
  };
  // The body limit leaves room for an edited payload, which can be as large as 256 KiB.
  return {
    path,
    mappingPolicy: "restrict" as const,
    bodyParsers: { json: { limit: "1MB" } },
    logging: false,
    use: [handle],
  };
}

function toOperator(authorization: AuthorizeResult): Operator {
  if (!authorization) throw new UnauthenticatedError("The console is for operators.");
  const id = formatId(authorization.id);
  if (!id)
    throw new SetupError(
      "The console's authorize() has named no operator",
      AUTHORIZE_REMEDY,
    );
  return { id, readOnly: Boolean(authorization.readOnly) };
}

async function handleApiRequest(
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
  return askCluster($ctx.broker, meta)(endpoint.requestName, {
    ...params,
    ...endpoint.params,
  });
}

/**
 * Rejects a change by a read-only operator, and prevents cross-site request forgery. A form on another site can't send
 * the content type `application/json`. A request from another site's script is recognised by the header
 * `Sec-Fetch-Site`.
 */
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
  const lastSegment = originalUrl.split("?")[0]?.split("/").at(-1);
  // Redirect `/console` to `/console/`, because the pages use relative addresses. The redirect is relative too, so that
  // it works behind a proxy that adds a path.
  if (!name && lastSegment)
    return void res.writeHead(302, { Location: `./${lastSegment}/` }).end();
  const content = await readFile(file.path);
  res.writeHead(200, { ...HEADERS, "Content-Type": file.type }).end(content);
}

function sendJson(res: ServerResponse, status: number, value: unknown): void {
  const json = JSON.stringify(value);
  res.writeHead(status, { ...HEADERS, "Content-Type": "application/json" }).end(json);
}

/**
 * Sends an error as JSON.
 * @param isOperator whether the caller has been authorised. Other callers are not told the cause of an internal error.
 */
function sendError(
  { $ctx }: Request,
  res: ServerResponse,
  error: unknown,
  isOperator: boolean,
): void {
  const [code, data] = [getField(error, "code"), getField(error, "data")];
  // Find the HTTP status. Our own errors lose their `status` when they come from another node, so an error with a
  // string code and data counts as 400. Moleculer's errors have the status in `code`.
  const errorStatus = Number(
    getField(error, "status") ?? (typeof code === "string" && data ? 400 : code),
  );
  const status = errorStatus >= 400 && errorStatus < 600 ? errorStatus : 500;
  const detail = messageOfError(error);
  if (status >= 500) $ctx.broker.getLogger("CONSOLE").warn(detail);
  if (res.headersSent) return void res.end();
  const showsDetails = isOperator || status < 500;
  sendJson(
    res,
    status,
    showsDetails
      ? { code, detail, errors: getField(data, "errors") }
      : { detail: "authorize() has failed. The log has the cause." },
  );
}
