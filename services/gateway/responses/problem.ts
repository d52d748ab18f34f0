/**
 * Converts errors to problem responses (RFC 9457). Only an `AppError`, which is written for callers, keeps its message.
 * All other errors get a fixed text. Errors are recognised by status and code, because an error from another node has
 * lost its class.
 */

import { type FieldError, OverloadedError } from "#backbone/basics";
import { isInfrastructureFailure, isOverloaded } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";

export interface Problem {
  type: string;
  title: string;
  status: number;
  detail: string;
  code: string;
  requestId: string;
  /** The id of the request's trace. It is set only if tracing is enabled. */
  traceId?: string;
  errors?: FieldError[];
  /** With status 401: why the session was ended. */
  reason?: string;
  /** With status 409: the state transitions that are allowed (legal) from the resource's current status. */
  legal?: string[];
  /** With status 409: the resource's current version. */
  current?: number;
  /** With status 409: the items that the request conflicts with. */
  conflicts?: object[];
  /** With status 422: how an uploaded spreadsheet or CSV file was interpreted. */
  table?: object;
}

export interface ProblemResponse {
  problem: Problem;
  headers: Record<string, string>;
  /** True for an internal error (status 500). The code that sends the response must then log the error. */
  unexpected: boolean;
}

export const STATUS_TITLES: Readonly<Record<number, string>> = {
  400: "Bad Request",
  401: "Unauthorized",
  403: "Forbidden",
  404: "Not Found",
  405: "Method Not Allowed",
  409: "Conflict",
  412: "Precondition Failed",
  413: "Content Too Large",
  415: "Unsupported Media Type",
  416: "Range Not Satisfiable",
  422: "Unprocessable Content",
  429: "Too Many Requests",
  500: "Internal Server Error",
  503: "Service Unavailable",
};

/** The `Retry-After` of a 429 or 503 response whose error gives no time. */
const DEFAULT_RETRY_AFTER_S = 2;

const toProblemType = (code: string): string =>
  `urn:problem:${code.toLowerCase().replaceAll("_", "-")}`;

export function toProblemResponse(
  error: unknown,
  requestId: string,
  traceId?: string,
): ProblemResponse {
  const publicError = toPublicError(error);
  const { status, code, detail, data } = publicError;
  const problem: Problem = {
    type: toProblemType(code),
    title: STATUS_TITLES[status] ?? "Error",
    status,
    detail,
    code,
    requestId,
    ...(traceId !== undefined && { traceId }),
  };
  if (isFieldErrors(data.errors))
    problem.errors = data.errors.map(({ path, message, code, values }) => ({
      path,
      message,
      ...(code && { code }),
      ...(values && { values }),
    }));
  if (status === 401 && typeof data.reason === "string") problem.reason = data.reason;
  if (isStringArray(data.legal)) problem.legal = data.legal;
  if (typeof data.current === "number") problem.current = data.current;
  if (isObjectArray(data.conflicts)) problem.conflicts = data.conflicts;
  if (data.table && typeof data.table === "object") problem.table = data.table;
  return {
    problem,
    headers: buildProblemHeaders(status, data),
    unexpected: status === 500,
  };
}

interface PublicError {
  status: number;
  code: string;
  detail: string;
  data: Record<string, unknown>;
}

function toPublicError(error: unknown): PublicError {
  if (isAppError(error) && error.status !== 500) {
    const { status, code, message, data } = error;
    // The cause of an outage is hidden from clients, unless the error is meant for operators and sets `tellReason`.
    if (status === 503 && data?.tellReason !== true)
      return buildUnavailableError(data?.retryAfter);
    return { status, code, detail: message, data: data ?? {} };
  }
  if (isOverloaded(error)) return toPublicError(new OverloadedError());
  if (isUnavailable(error)) return buildUnavailableError();
  const { code, name } = (error ?? {}) as { code?: unknown; name?: unknown };
  // The following errors come from Moleculer and moleculer-web: invalid parameters of an internal action, a path that
  // can't be decoded, and an unknown path.
  if (name === "ValidationError" && code === 422)
    return {
      status: 422,
      code: "INVALID_INPUT",
      detail: "The input is invalid.",
      data: {},
    };
  if (name === "BadRequestError" && code === 400) {
    return {
      status: 400,
      code: "MALFORMED_REQUEST",
      detail: "The path contains an invalid percent encoding.",
      data: {},
    };
  }
  if (name === "NotFoundError" && code === 404)
    return {
      status: 404,
      code: "ROUTE_NOT_FOUND",
      detail: "There is no resource at this path.",
      data: {},
    };
  return {
    status: 500,
    code: "INTERNAL_ERROR",
    detail: "An internal error occurred. Please report the request id.",
    data: {},
  };
}

const buildUnavailableError = (retryAfter?: unknown): PublicError => ({
  status: 503,
  code: "UNAVAILABLE",
  detail:
    "The service is temporarily unavailable. The same request may succeed in a few seconds.",
  data: { retryAfter },
});

/**
 * Returns true if a service or MongoDB is down or too slow. Moleculer marks such errors as `retryable`, also across
 * nodes.
 */
const isUnavailable = (error: unknown): boolean =>
  isInfrastructureFailure(error) ||
  (error as { retryable?: unknown } | null)?.retryable === true;

function buildProblemHeaders(
  status: number,
  data: Record<string, unknown>,
): Record<string, string> {
  if (status === 401) return { "WWW-Authenticate": "Bearer" };
  if (status === 405 && isStringArray(data.allow))
    return { Allow: data.allow.join(", ") };
  const requestedSeconds =
    typeof data.retryAfter === "number" ? data.retryAfter : undefined;
  const seconds =
    requestedSeconds ??
    (status === 429 || status === 503 ? DEFAULT_RETRY_AFTER_S : undefined);
  if (seconds !== undefined)
    return { "Retry-After": String(Math.max(1, Math.ceil(seconds))) };
  // Closes the connection instead of reading the rest of an oversized body.
  return status === 413 ? { Connection: "close" } : {};
}

const isStringArray = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === "string");
const isObjectArray = (value: unknown): value is object[] =>
  Array.isArray(value) &&
  value.every((item) => typeof item === "object" && item !== null);
const isFieldErrors = (
  value: unknown,
): value is (FieldError & { code?: string; values?: object })[] =>
  Array.isArray(value) &&
  value.every(
    (item) => typeof item?.path === "string" && typeof item?.message === "string",
  );
