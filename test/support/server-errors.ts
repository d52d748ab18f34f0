/**
 * Fails a test during which the API answers with a 5xx that the test has not allowed, whatever its assertions say. It sees the
 * answers of gateways in this process, and those that `fetch` gets from other processes.
 */
import { subscribe } from "node:diagnostics_channel";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { DiagnosticsChannel } from "undici-types";

const unexpected = new Set<string>();
let allowedInFile: number[] = [];
let allowedInTest: number[] | undefined;

/** Holds for the rest of the running test. Outside a test, it holds for the rest of the file. */
export function allowServerErrors(...statuses: number[]): void {
  (allowedInTest ?? allowedInFile).push(...statuses);
}

function note(status: number, method = "", path = ""): void {
  if (status < 500 || !path.startsWith("/api/v1/")) return;
  if (allowedInFile.includes(status) || allowedInTest?.includes(status)) return;
  unexpected.add(`${method} ${path} answered ${status}`);
}

subscribe("http.server.response.finish", (message) => {
  const { request, response } = message as {
    request: IncomingMessage & { originalUrl?: string };
    response: ServerResponse;
  };
  // moleculer-web removes the route's prefix from `url`.
  note(response.statusCode, request.method, request.originalUrl ?? request.url);
});

subscribe("undici:request:headers", (message) => {
  const { request, response } = message as DiagnosticsChannel.RequestHeadersMessage;
  note(response.statusCode, request.method, request.path);
});

/** Takes the events of jest-circus. A 5xx during the set-up fails the test that follows it. */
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
