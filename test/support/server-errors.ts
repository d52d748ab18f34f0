/**
 * Fails a test if the API responds with a 5xx status that the test has not allowed, even if all its assertions pass. It
 * watches the responses of gateways in this process, and the responses that `fetch` gets from other processes.
 */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { DiagnosticsChannel } from "undici-types";

const unexpected = new Set<string>();
const allowedInFile: number[] = [];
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

const LISTENERS = Object.entries({
  "http.server.response.finish": (message: unknown) => {
    const { request, response } = message as {
      request: IncomingMessage & { originalUrl?: string };
      response: ServerResponse;
    };
    // Prefers `originalUrl`, because moleculer-web removes the route's prefix from `url`.
    recordResponse(
      response.statusCode,
      request.method,
      request.originalUrl ?? request.url,
    );
  },
  "undici:request:headers": (message: unknown) => {
    const { request, response } = message as DiagnosticsChannel.RequestHeadersMessage;
    recordResponse(response.statusCode, request.method, request.path);
  },
});

/** @returns a function that stops watching. The channels outlive a test file, and would keep its modules in memory. */
export function watchResponses(): () => void {
  for (const [channel, listener] of LISTENERS) subscribe(channel, listener);
  return () => {
    for (const [channel, listener] of LISTENERS) unsubscribe(channel, listener);
  };
}

export function beginTest(): void {
  allowedInTest = [];
}

/** @throws if there was an unexpected 5xx response since the last test ended, which includes the file's set-up */
export function endTest(): void {
  const responses = [...unexpected];
  unexpected.clear();
  allowedInTest = undefined;
  if (responses.length > 0)
    throw new Error(
      `${responses.join("; ")}. If the test causes this on purpose, call allowServerErrors(status) in it.`,
    );
}
