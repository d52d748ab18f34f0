/** What is logged and stored of a failed handler or job. */
import { codeOf, messageOfError } from "./failure.ts";
import { findSourceLocation } from "./source-location.ts";

const MAX_MESSAGE = 500;

export interface ErrorReport {
  code: string;
  message: string;
  /** File, line and column in the program. */
  place?: string;
}

/** A failure that was stored, maybe by another process. */
export class RecordedError extends Error {
  readonly code: string;
  readonly place: string | undefined;
  constructor({ code, message, place }: ErrorReport) {
    super(message);
    this.code = code;
    this.place = place;
  }
}

export function reportError(error: unknown): ErrorReport {
  const place = error instanceof RecordedError ? error.place : findSourceLocation(error);
  return {
    code: codeOf(error).slice(0, MAX_MESSAGE),
    message: messageOfError(error).slice(0, MAX_MESSAGE),
    ...(place && { place }),
  };
}

/** For logs, and so without the message, which may quote personal data. */
export function describeError(error: unknown): string {
  const { code, place } = reportError(error);
  return place ? `${code} at ${place}` : code;
}
