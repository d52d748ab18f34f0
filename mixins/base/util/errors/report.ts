/** Extracts the details that are logged and stored about the error of a handler or a job. */
import { getField } from "../values/get-field.ts";
import { getErrorCode, messageOfError } from "./failure.ts";
import { findSourceLocation } from "./source-location.ts";

const MAX_TEXT_LENGTH = 500;

export interface ErrorReport {
  code: string;
  message: string;
  /** The file, line and column of the application's code that threw the error. */
  place?: string;
}

/** An error that is recreated from a stored report, which another process may have written. */
export class RecordedError extends Error {
  readonly code: string;
  readonly place: string | undefined;
  constructor({ code, message, place }: ErrorReport) {
    super(message);
    this.code = code;
    this.place = place;
  }
}

export function toErrorReport(error: unknown): ErrorReport {
  const place = error instanceof RecordedError ? error.place : findSourceLocation(error);
  return {
    code: getErrorCode(error).slice(0, MAX_TEXT_LENGTH),
    message: messageOfError(error).slice(0, MAX_TEXT_LENGTH),
    ...(place && { place }),
  };
}

let hasMessages = false;

/**
 * Makes `describeError` include the errors' messages, and turns `logStack` on, in the whole process. Use it only for
 * development.
 */
export function includeErrorMessages(): void {
  hasMessages = true;
}

/**
 * Describes an error for the log by its code and source location. The message is left out by default, because it may
 * quote personal data.
 */
export function describeError(error: unknown): string {
  const { code, place, message } = toErrorReport(error);
  const description = place ? `${code} at ${place}` : code;
  return hasMessages ? `${description}: ${message}` : description;
}

/** Logs an error's stack in development. Otherwise it logs nothing, because a stack begins with the error's message. */
export function logStack(logger: { warn(line: string): void }, error: unknown): void {
  const stack = getField(error, "stack");
  if (hasMessages && typeof stack === "string") logger.warn(stack);
}
