/**
 * Combines path, query and body into the action's parameters. Each field has exactly one source, so the query can't set
 * a body field, and the body can't set a path field. Strings from the path and query are converted to the types in the
 * schema.
 */
import type { TSchema } from "typebox";
import { excerpt, type FieldError, InvalidInputError } from "#backbone/basics";
import { MAX_ERRORS } from "#backbone/contracts";
import type { Route } from "../routes.ts";
import { findKeyError } from "./json-guard.ts";

export interface RawInput {
  path: Readonly<Record<string, string>>;
  /** The query string, without the leading question mark. */
  search: string;
  body: unknown;
}

type Params = Record<string, unknown>;
type RouteParamSources = Pick<Route, "def" | "inPath" | "inQuery" | "inBody">;

/**
 * Returns the action's parameters from the path, the query and the body.
 * @throws InvalidInputError that lists the first few unknown, repeated or nested fields
 */
export function assembleParams(
  route: RouteParamSources,
  { path, search, body }: RawInput,
): Params {
  const { properties } = route.def.params;
  const errors: FieldError[] = [];
  const params: Params = {};
  for (const name of route.inPath)
    params[name] = convertUrlValue(properties[name], path[name] ?? "");
  addQuery(params, route, search, errors);
  addBody(params, route, body, errors);
  const [first] = errors;
  if (first)
    throw new InvalidInputError(`The input is invalid: ${first.path} ${first.message}.`, {
      errors,
    });
  return params;
}

function addQuery(
  params: Params,
  route: RouteParamSources,
  search: string,
  errors: FieldError[],
): void {
  const seenKeys = new Set<string>();
  for (const [key, text] of new URLSearchParams(search)) {
    if (errors.length >= MAX_ERRORS) return;
    const errorMessage =
      findQueryKeyError(key, route.inQuery, seenKeys) ?? findEncodingError(text);
    seenKeys.add(key);
    const schema = route.def.params.properties[key];
    if (errorMessage)
      errors.push({ path: `/${excerpt(key, 100)}`, message: errorMessage });
    else
      params[key] = convertUrlValue(
        schema,
        isFreeText(schema) ? text : restorePlus(text),
      );
  }
}

const FREE_TEXT_FORMATS = new Set(["line", "text", "query", "file-name"]);
const isFreeText = (schema: TSchema | undefined): boolean =>
  FREE_TEXT_FORMATS.has(String((schema as { format?: string } | undefined)?.format));
/** Matches a time with an offset, or an e-mail address, in which a "+" has been decoded as a space. */
const LOST_PLUS_PATTERN =
  /^\d{4}-\d\d-\d\dT\S+ \d\d:\d\d$|^[^\s/@]+( [^\s/@]+)+@[^\s/@]+$/;
/**
 * Restores the "+" in a time or an e-mail address, as in `from=2026-01-31T18:00:00+01:00` or
 * `email=ann+home@example.com`. In a query, "+" means a space unless it is encoded as %2B, which people often forget.
 */
const restorePlus = (text: string): string =>
  LOST_PLUS_PATTERN.test(text) ? text.replaceAll(" ", "+") : text;

/**
 * Rejects a value that was not encoded in UTF-8, whose invalid bytes arrive as U+FFFD. Accepting it could, for example,
 * store a file under a damaged name.
 */
const findEncodingError = (text: string): string | undefined =>
  text.includes("\ufffd") ? "must be encoded in UTF-8" : undefined;

function findQueryKeyError(
  key: string,
  knownKeys: readonly string[],
  seenKeys: ReadonlySet<string>,
): string | undefined {
  if (/[[\]]/.test(key))
    return "must be a single value; lists and objects are not supported in the query";
  const errorMessage = findKeyError(key);
  if (errorMessage) return errorMessage;
  if (!knownKeys.includes(key)) return "is not a known query parameter";
  return seenKeys.has(key) ? "occurs more than once" : undefined;
}

function addBody(
  params: Params,
  { inBody }: RouteParamSources,
  body: unknown,
  errors: FieldError[],
): void {
  if (body === undefined || errors.length >= MAX_ERRORS) return;
  if (typeof body !== "object" || body === null || Array.isArray(body)) {
    errors.push({ path: "/", message: "must be a JSON object" });
    return;
  }
  for (const [key, value] of Object.entries(body)) {
    if (errors.length >= MAX_ERRORS) return;
    if (inBody.includes(key)) params[key] = value;
    else
      errors.push({
        path: `/${excerpt(key, 100)}`,
        message: "is not a known field of the body",
      });
  }
}

const NUMBER = /^-?\d{1,16}(\.\d{1,16})?$/;

/**
 * Converts a string from the URL to the number, boolean or list that the schema expects. Any other string is returned
 * unchanged.
 */
function convertUrlValue(schema: TSchema | undefined, text: string): unknown {
  const types = schema ? collectTypes(schema) : new Set<string>();
  if (types.has("string")) return text;
  if ((types.has("integer") || types.has("number")) && NUMBER.test(text))
    return Number(text);
  if (types.has("boolean") && (text === "true" || text === "false"))
    return text === "true";
  if (types.has("array"))
    return text
      .split(",")
      .map((part) => convertUrlValue((schema as { items?: TSchema }).items, part));
  return text;
}

function collectTypes(schema: TSchema): Set<string> {
  const {
    type,
    const: literal,
    anyOf,
  } = schema as { type?: string; const?: unknown; anyOf?: TSchema[] };
  if (anyOf) return new Set(anyOf.flatMap((variant) => [...collectTypes(variant)]));
  if (type) return new Set([type]);
  return new Set(literal === undefined ? [] : [typeof literal]);
}
