import type { VNode } from "preact";
import { ApiError, SubmissionError } from "../api/problem.ts";
import { editing, errorMessages } from "./words.ts";

/**
 * Translated messages for the API errors that a view expects, by error code. Placeholders are filled from the fields of
 * the error response.
 */
export type Explanations = Readonly<Record<string, string | ((values: never) => string)>>;

/** An error that a view raises itself. Its message is already translated, and is shown as it is. */
export class InputError extends Error {}

export function ErrorAlert({
  error,
  explain,
}: {
  error: unknown;
  explain?: Explanations | undefined;
}): VNode | null {
  const message = error ? describeError(error, explain) : undefined;
  if (!message) return null;
  return (
    <div class="alert alert-danger" role="alert">
      {message}
    </div>
  );
}

/**
 * Returns the translated message for an error's code, or else for its HTTP status. The API's own message is never
 * shown, because it is written for developers.
 */
function describeError(error: unknown, explain?: Explanations): string | undefined {
  if (error instanceof InputError) return error.message;
  if (error instanceof SubmissionError) return editing[error.reason];
  if (!(error instanceof ApiError)) {
    console.warn(error);
    return errorMessages[500];
  }
  const message =
    explain?.[error.code] ??
    errorMessages[error.code] ??
    errorMessages[error.status] ??
    errorMessages[500];
  return typeof message === "function" ? message(error.problem as never) : message;
}
