/** Creates the tracing span of an API request. */
import type { ServerResponse } from "node:http";
import { isId } from "#backbone/basics";
import { type Span, type Tracer, withSpan } from "#backbone/support";
import type { ApiRequest } from "./requests/api-request.ts";
import { parseTraceparent } from "./requests/request.ts";

/**
 * Starts the tracing span of a request. If the gateway generated the request id, a new trace uses that id as its trace
 * id. Clients can then find the trace by `X-Request-Id`, and operators by the correlation id of any event that the
 * request caused.
 * @param route the path's pattern. The real path, the query and the client's address are not recorded.
 */
export function startRequestSpan(tracer: Tracer, route: string, req: ApiRequest): Span {
  const { method = "", headers, $ctx } = req;
  const { requestID } = $ctx;
  const isGeneratedId = headers["x-request-id"] === undefined && isId(requestID);
  return tracer.start({
    service: "api",
    name: `${method} ${route}`,
    kind: "server",
    parent: parseTraceparent(headers),
    traceId: isGeneratedId ? requestID : undefined,
    attributes: {
      "http.request.method": method,
      "http.route": route,
      "residents.request.id": requestID,
    },
  });
}

/**
 * Handles a request inside its span, and ends the span. `handleRequest` sends errors as responses instead of throwing,
 * so the status decides: only 500 and above marks the span as failed.
 */
export async function runInRequestSpan(
  span: Span,
  res: ServerResponse,
  handleRequest: () => Promise<void>,
): Promise<void> {
  await withSpan(span, handleRequest);
  span.set({ "http.response.status_code": res.statusCode });
  if (res.statusCode >= 500) span.failed({ code: String(res.statusCode) });
  span.end();
}
