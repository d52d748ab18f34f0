import type { VNode } from "preact";
import { ApiError } from "../api/problem.ts";
import { language } from "../language/language.ts";
import { refusals } from "./words.ts";

/** Texts by error code, for refusals that a view expects. Placeholders are fields of the refusal. */
export type Explanations = Readonly<Record<string, string | ((values: never) => string)>>;

/** A refusal by the view itself, with a text in the reader's language. */
export class InputError extends Error {}

/** Statuses whose own text says all. */
const PLAIN = [0, 401, 404, 412, 429, 500];

export function Problem({
  error,
  explain,
}: {
  error: unknown;
  explain?: Explanations | undefined;
}): VNode | null {
  if (!error) return null;
  const [text, details] = textsOf(error, explain);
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

/** The API explains in English only, so other readers get a general sentence first. */
function textsOf(error: unknown, explain?: Explanations): [string | undefined, string[]] {
  if (error instanceof InputError) return [error.message, []];
  if (!(error instanceof ApiError)) return [refusals[500], [String(error)]];
  const known = explain?.[error.code] ?? refusals[error.code];
  if (known)
    return [typeof known === "string" ? known : known(error.problem as never), []];
  const status = error.status in refusals ? error.status : 500;
  if (PLAIN.includes(status)) return [refusals[status], []];
  const fields = error.errors
    .filter(({ message }) => !error.message.includes(message))
    .map(({ path, message }) => `${path.replace("/", "")} ${message}`);
  if (language() === "en") return [error.message, fields];
  return [refusals[status], [error.message, ...fields]];
}
