/** The span of an API request, if tracing is enabled. */
import type { ServerResponse } from "node:http";
import { isId } from "#backbone/basics";
import { type Span, type Tracer, withSpan } from "#backbone/support";
import type { ApiRequest } from "./requests/api-request.ts";
import { traceparentOf } from "./requests/request.ts";

/**
 * A new trace uses the request id as its id. Clients know it from `X-Request-Id`, and operators from the correlation id
 * of every event.
 * @param route pattern of the path; the path itself, the query and the client's address are not recorded
 */
export function requestSpan(tracer: Tracer, route: string, req: ApiRequest): Span {
  const { method = "", headers, $ctx } = req;
  const { requestID } = $ctx;
  const isOurs = headers["x-request-id"] === undefined && isId(requestID);
  return tracer.start({
    service: "api",
    name: `${method} ${route}`,
    kind: "server",
    parent: traceparentOf(headers),
    traceId: isOurs ? requestID : undefined,
    attributes: {
      "http.request.method": method,
      "http.route": route,
      "residents.request.id": requestID,
    },
  });
}

/** `answer` returns errors as problems. Only our own failures count as errors of the span. */
export async function inRequestSpan(
  span: Span,
  res: ServerResponse,
  answer: () => Promise<void>,
): Promise<void> {
  await withSpan(span, answer);
  span.set({ "http.response.status_code": res.statusCode });
  if (res.statusCode >= 500) span.failed({ code: String(res.statusCode) });
  span.end();
}
