/**
 * Fails a test if the API responds with a 5xx status that the test has not allowed, even if all its assertions pass. It
 * watches the responses of gateways in this process, and the responses that `fetch` gets from other processes.
 */
import { subscribe } from "node:diagnostics_channel";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { DiagnosticsChannel } from "undici-types";

const unexpected = new Set<string>();
let allowedInFile: number[] = [];
let allowedInTest: number[] | undefined;

/**
 * Allows these 5xx statuses for the rest of the running test. If called outside a test, it allows them for the rest of
 * the file.
 */
export function allowServerErrors(...statuses: number[]): void {
  (allowedInTest ?? allowedInFile).push(...statuses);
}

function recordResponse(status: number, method = "", path = ""): void {
  if (status < 500 || !path.startsWith("/api/v1/")) return;
  if (allowedInFile.includes(status) || allowedInTest?.includes(status)) return;
  unexpected.add(`${method} ${path} answered ${status}`);
}

subscribe("http.server.response.finish", (message) => {
  const { request, response } = message as {
    request: IncomingMessage & { originalUrl?: string };
    response: ServerResponse;
  };
  // Prefers `originalUrl`, because moleculer-web removes the route's prefix from `url`.
  recordResponse(response.statusCode, request.method, request.originalUrl ?? request.url);
});

subscribe("undici:request:headers", (message) => {
  const { request, response } = message as DiagnosticsChannel.RequestHeadersMessage;
  recordResponse(response.statusCode, request.method, request.path);
});

/** A jest-circus event handler that fails a test after an unexpected 5xx. A 5xx during setup fails the next test. */
export function failOnServerErrors(event: {
  name: string;
  test?: { errors: unknown[] };
}): void {
  if (event.name === "setup") {
    allowedInFile = [];
    unexpected.clear();
  }
  if (event.name === "test_started") allowedInTest = [];
  if (event.name !== "test_done") return;
  if (unexpected.size > 0)
    event.test?.errors.push(
      new Error(
        `${[...unexpected].join("; ")}. If the test causes this on purpose, call allowServerErrors(status) in it.`,
      ),
    );
  unexpected.clear();
  allowedInTest = undefined;
}
