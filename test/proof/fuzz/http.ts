/**
 * Sends an HTTP request exactly as given. It uses `node:http`, because a client library would normalize the path and
 * headers.
 */
import { Agent, type IncomingHttpHeaders, request } from "node:http";
import { contracts } from "../../../services/contracts.ts";
import { API_PREFIX, buildRoutes, takesFile } from "../../../services/gateway/routes.ts";
import { FILE_REQUEST_TIMEOUT_MS } from "../../../services/gateway/settings.ts";
import type { Operation } from "./operations.ts";
import type { RawRequest } from "./requests.ts";

export interface RawResponse {
  status: number;
  headers: IncomingHttpHeaders;
  body: Buffer;
  /** The time from sending the request until the end of the response, in milliseconds. */
  durationMs: number;
}

const DEFAULT_TIMEOUT_MS = 30_000;
export const agent = new Agent({ keepAlive: true, maxSockets: 16 });

const FILE_ROUTES = new Set(
  buildRoutes(contracts)
    .filter(takesFile)
    .map(({ method, path }) => `${method} ${API_PREFIX}${path}`),
);

/**
 * Sends a request, and returns the response with its whole body.
 * @throws if there is no response
 */
export async function send(
  baseUrl: string,
  { method, path }: Operation,
  rawRequest: RawRequest,
): Promise<RawResponse> {
  const timeout = FILE_ROUTES.has(`${method} ${path}`)
    ? FILE_REQUEST_TIMEOUT_MS
    : DEFAULT_TIMEOUT_MS;
  try {
    return await sendOnce(baseUrl, rawRequest, timeout);
  } catch (error) {
    // A reset of a reused connection is retried once on a new connection, because the server may have just closed it as
    // idle.
    if (!(error as { isReused?: boolean }).isReused) throw error;
    return sendOnce(baseUrl, rawRequest, timeout, false);
  }
}

function sendOnce(
  baseUrl: string,
  { method, url, headers, body }: RawRequest,
  timeout: number,
  httpAgent: Agent | false = agent,
): Promise<RawResponse> {
  const startedAt = performance.now();
  const { hostname, port } = new URL(baseUrl);
  return new Promise((resolve, reject) => {
    const length = body && { "content-length": String(body.length) };
    const options = {
      agent: httpAgent,
      hostname,
      port,
      method,
      path: url,
      headers: { ...headers, ...length },
      timeout,
    };
    const outgoing = request(options, (response) => {
      const chunks: Buffer[] = [];
      response.on("data", (chunk: Buffer) => chunks.push(chunk));
      response.on("error", reject);
      response.on("end", () =>
        resolve({
          status: response.statusCode ?? 0,
          headers: response.headers,
          body: Buffer.concat(chunks),
          durationMs: performance.now() - startedAt,
        }),
      );
    });
    outgoing.on("timeout", () =>
      outgoing.destroy(new Error(`no answer within ${timeout / 1000} s`)),
    );
    outgoing.on("error", (error: NodeJS.ErrnoException) =>
      reject(
        Object.assign(error, {
          isReused: outgoing.reusedSocket && error.code === "ECONNRESET",
        }),
      ),
    );
    outgoing.end(body);
  });
}

/** Formats a request as a curl command, to reproduce it by hand. */
export function formatAsCurl(
  baseUrl: string,
  { method, url, headers, body }: RawRequest,
): string {
  const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const headerArgs = Object.entries(headers).map(
    ([name, value]) => `-H ${shellQuote(`${name}: ${value}`)}`,
  );
  const data =
    body &&
    `--data-binary ${body.length > 2_000 ? `<${body.length} bytes>` : shellQuote(body.toString())}`;
  return [
    "curl -sS -i --path-as-is -X",
    method,
    ...headerArgs,
    ...(data ? [data] : []),
    shellQuote(baseUrl + url),
  ].join(" ");
}
