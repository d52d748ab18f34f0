/**
 * Converts errors to problems (RFC 9457). Only errors made for callers (AppError) keep their message; all others get a
 * fixed text. The status and code decide, never the class, because errors can come from other nodes.
 */

import type { FieldError } from "#backbone/basics";
import { isInfrastructureFailure } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";

export interface Problem {
  type: string;
  title: string;
  status: number;
  detail: string;
  code: string;
  requestId: string;
  /** Set if tracing is enabled. */
  traceId?: string;
  errors?: FieldError[];
  /** 409: the permitted steps. */
  legal?: string[];
  /** 409: the current version. */
  current?: number;
  /** 409: the conflicting items. */
  conflicts?: object[];
  /** 422: how an uploaded table was read. */
  table?: object;
}

export interface ProblemAnswer {
  problem: Problem;
  headers: Record<string, string>;
  /** An unexpected error that must be logged. */
  unexpected: boolean;
}

export const TITLES: Readonly<Record<number, string>> = {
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

/** Default in seconds. */
const RETRY_AFTER_S = 2;

const problemTypeOf = (code: string): string =>
  `urn:problem:${code.toLowerCase().replaceAll("_", "-")}`;

export function problemOf(
  error: unknown,
  requestId: string,
  traceId?: string,
): ProblemAnswer {
  const told = tell(error);
  const { status, code, detail, data } = told;
  const problem: Problem = {
    type: problemTypeOf(code),
    title: TITLES[status] ?? "Error",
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
  if (isTexts(data.legal)) problem.legal = data.legal;
  if (typeof data.current === "number") problem.current = data.current;
  if (isObjects(data.conflicts)) problem.conflicts = data.conflicts;
  if (data.table && typeof data.table === "object") problem.table = data.table;
  return { problem, headers: headersOf(status, data), unexpected: status === 500 };
}

interface Told {
  status: number;
  code: string;
  detail: string;
  data: Record<string, unknown>;
}

function tell(error: unknown): Told {
  if (isAppError(error) && error.status !== 500) {
    const { status, code, message, data } = error;
    // The reason for an outage is internal, unless the error is intended for operators.
    if (status === 503 && data?.tellReason !== true) return unavailable(data?.retryAfter);
    return { status, code, detail: message, data: data ?? {} };
  }
  if (isUnavailable(error)) return unavailable();
  const { code, name } = (error ?? {}) as { code?: unknown; name?: unknown };
  // Errors of Moleculer and moleculer-web: invalid parameters of an internal action, undecodable paths.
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

const unavailable = (retryAfter?: unknown): Told => ({
  status: 503,
  code: "UNAVAILABLE",
  detail:
    "The service is temporarily unavailable. The same request may succeed in a few seconds.",
  data: { retryAfter },
});

/** A service or MongoDB is unavailable or too slow. Moleculer's errors carry `retryable` across nodes. */
const isUnavailable = (error: unknown): boolean =>
  isInfrastructureFailure(error) ||
  (error as { retryable?: unknown } | null)?.retryable === true;

function headersOf(
  status: number,
  data: Record<string, unknown>,
): Record<string, string> {
  if (status === 401) return { "WWW-Authenticate": "Bearer" };
  if (status === 405 && isTexts(data.allow)) return { Allow: data.allow.join(", ") };
  const told = typeof data.retryAfter === "number" ? data.retryAfter : undefined;
  const seconds = told ?? (status === 429 || status === 503 ? RETRY_AFTER_S : undefined);
  if (seconds !== undefined)
    return { "Retry-After": String(Math.max(1, Math.ceil(seconds))) };
  // Closes the connection instead of reading the rest of an oversized body.
  return status === 413 ? { Connection: "close" } : {};
}

const isTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((one) => typeof one === "string");
const isObjects = (value: unknown): value is object[] =>
  Array.isArray(value) && value.every((one) => typeof one === "object" && one !== null);
const isFieldErrors = (
  value: unknown,
): value is (FieldError & { code?: string; values?: object })[] =>
  Array.isArray(value) &&
  value.every((one) => typeof one?.path === "string" && typeof one?.message === "string");
