/** Sends a request verbatim, without a client library normalizing its path or headers. */
import { Agent, type IncomingHttpHeaders, request } from "node:http";
import { contracts } from "../../services/contracts.ts";
import { API_PREFIX, routesOf, takesFile } from "../../services/gateway/routes.ts";
import { FILE_REQUEST_MS } from "../../services/gateway/settings.ts";
import type { Operation } from "./operations.ts";
import type { WireRequest } from "./requests.ts";

export interface WireAnswer {
  status: number;
  headers: IncomingHttpHeaders;
  body: Buffer;
  /** Milliseconds. */
  took: number;
}

const USUAL_MS = 30_000;
export const agent = new Agent({ keepAlive: true, maxSockets: 16 });

const FILE_ROUTES = new Set(
  routesOf(contracts)
    .filter(takesFile)
    .map(({ method, path }) => `${method} ${API_PREFIX}${path}`),
);

/** @throws Error when no answer came */
export async function send(
  base: string,
  { method, path }: Operation,
  asked: WireRequest,
): Promise<WireAnswer> {
  const timeout = FILE_ROUTES.has(`${method} ${path}`) ? FILE_REQUEST_MS : USUAL_MS;
  try {
    return await sendOnce(base, asked, timeout);
  } catch (error) {
    // The server may close an idle connection just as we reuse it. A retry on a new one rules that out.
    if (!(error as { isReused?: boolean }).isReused) throw error;
    return sendOnce(base, asked, timeout, false);
  }
}

function sendOnce(
  base: string,
  { method, url, headers, body }: WireRequest,
  timeout: number,
  kept: Agent | false = agent,
): Promise<WireAnswer> {
  const since = performance.now();
  const { hostname, port } = new URL(base);
  return new Promise((resolve, reject) => {
    const length = body && { "content-length": String(body.length) };
    const options = {
      agent: kept,
      hostname,
      port,
      method,
      path: url,
      headers: { ...headers, ...length },
      timeout,
    };
    const outgoing = request(options, (answer) => {
      const chunks: Buffer[] = [];
      answer.on("data", (chunk: Buffer) => chunks.push(chunk));
      answer.on("error", reject);
      answer.on("end", () =>
        resolve({
          status: answer.statusCode ?? 0,
          headers: answer.headers,
          body: Buffer.concat(chunks),
          took: performance.now() - since,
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
export function asCurl(
  base: string,
  { method, url, headers, body }: WireRequest,
): string {
  const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const lines = Object.entries(headers).map(
    ([name, value]) => `-H ${quoted(`${name}: ${value}`)}`,
  );
  const data =
    body &&
    `--data-binary ${body.length > 2_000 ? `<${body.length} bytes>` : quoted(body.toString())}`;
  return [
    "curl -sS -i --path-as-is -X",
    method,
    ...lines,
    ...(data ? [data] : []),
    quoted(base + url),
  ].join(" ");
}
