import type { VNode } from "preact";
import { ApiError } from "../api/problem.ts";
import { language } from "../language/language.ts";
import { errorMessages } from "./words.ts";

/**
 * Translated messages for the API errors that a view expects, by error code. Placeholders are filled from the fields of
 * the error response.
 */
export type Explanations = Readonly<Record<string, string | ((values: never) => string)>>;

/** An error that a view raises itself. Its message is already translated, and is shown as it is. */
export class InputError extends Error {}

/** For these HTTP statuses, only the portal's own message is shown, without the API's details. */
const SELF_EXPLANATORY_STATUSES = [0, 401, 404, 412, 429, 500];

export function ErrorAlert({
  error,
  explain,
}: {
  error: unknown;
  explain?: Explanations | undefined;
}): VNode | null {
  if (!error) return null;
  const [text, details] = describeError(error, explain);
  return (
    <div class="alert alert-danger" role="alert">
      {text}
      {details.map((detail) => (
        <div key={detail} class="small" lang="en">
          {detail}
        </div>
      ))}
    </div>
  );
}

/**
 * Returns the main message and the detail lines for an error. The API's messages are in English. So if the error code
 * has no translation, users of other languages get a general translated sentence, with the English message as a detail.
 */
function describeError(
  error: unknown,
  explain?: Explanations,
): [string | undefined, string[]] {
  if (error instanceof InputError) return [error.message, []];
  if (!(error instanceof ApiError)) return [errorMessages[500], [String(error)]];
  const translation = explain?.[error.code] ?? errorMessages[error.code];
  if (translation)
    return [
      typeof translation === "string" ? translation : translation(error.problem as never),
      [],
    ];
  const status = error.status in errorMessages ? error.status : 500;
  if (SELF_EXPLANATORY_STATUSES.includes(status)) return [errorMessages[status], []];
  const fields = error.errors
    .filter(({ message }) => !error.message.includes(message))
    .map(({ path, message }) => `${path.replace("/", "")} ${message}`);
  if (language() === "en") return [error.message, fields];
  return [errorMessages[status], [error.message, ...fields]];
}
