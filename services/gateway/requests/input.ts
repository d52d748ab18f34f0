/**
 * Combines path, query and body into the action's parameters. Each field has exactly one source, so the query can't set
 * body fields, nor the body path fields. Texts from the path and query are converted to the types in the schema.
 */
import type { TSchema } from "typebox";
import { excerpt, type FieldError, InvalidInputError } from "#backbone/basics";
import { MAX_ERRORS } from "#backbone/contracts";
import type { Route } from "../routes.ts";
import { keyFault } from "./json-guard.ts";

export interface RawInput {
  path: Readonly<Record<string, string>>;
  /** Without the question mark. */
  search: string;
  body: unknown;
}

type Params = Record<string, unknown>;
type Placed = Pick<Route, "def" | "inPath" | "inQuery" | "inBody">;

/** @throws InvalidInputError naming the first unknown, repeated or nested fields */
export function assemble(route: Placed, { path, search, body }: RawInput): Params {
  const { properties } = route.def.params;
  const errors: FieldError[] = [];
  const params: Params = {};
  for (const name of route.inPath)
    params[name] = convert(properties[name], path[name] ?? "");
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
  route: Placed,
  search: string,
  errors: FieldError[],
): void {
  const seen = new Set<string>();
  for (const [key, text] of new URLSearchParams(search)) {
    if (errors.length >= MAX_ERRORS) return;
    const fault = queryFault(key, route.inQuery, seen) ?? encodingFault(text);
    seen.add(key);
    const schema = route.def.params.properties[key];
    if (fault) errors.push({ path: `/${excerpt(key, 100)}`, message: fault });
    else params[key] = convert(schema, isProse(schema) ? text : withPlus(text));
  }
}

const PROSE = new Set(["line", "text", "query", "file-name"]);
const isProse = (schema: TSchema | undefined): boolean =>
  PROSE.has(String((schema as { format?: string } | undefined)?.format));
/** A time with an offset, or an e-mail address, but for its plus. */
const WITHOUT_PLUS = /^\d{4}-\d\d-\d\dT\S+ \d\d:\d\d$|^[^\s/@]+( [^\s/@]+)+@[^\s/@]+$/;
/**
 * In a query, + means a space unless it is encoded as %2B, which people often forget: `from=2026-01-31T18:00:00+01:00`,
 * `email=ann+home@example.com`.
 */
const withPlus = (text: string): string =>
  WITHOUT_PLUS.test(text) ? text.replaceAll(" ", "+") : text;

/** Bytes that are not UTF-8 arrive as U+FFFD. Otherwise a file would be stored with a damaged name, for example. */
const encodingFault = (text: string): string | undefined =>
  text.includes("\ufffd") ? "must be encoded in UTF-8" : undefined;

function queryFault(
  key: string,
  known: readonly string[],
  seen: ReadonlySet<string>,
): string | undefined {
  if (/[[\]]/.test(key))
    return "must be a single value; lists and objects are not supported in the query";
  const fault = keyFault(key);
  if (fault) return fault;
  if (!known.includes(key)) return "is not a known query parameter";
  return seen.has(key) ? "occurs more than once" : undefined;
}

function addBody(
  params: Params,
  { inBody }: Placed,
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

/** Converts a text from the URL to the number, boolean, list or null in the schema. Otherwise returns it unchanged. */
function convert(schema: TSchema | undefined, text: string): unknown {
  const types = schema ? typesOf(schema) : new Set<string>();
  if (types.has("string")) return text;
  if ((types.has("integer") || types.has("number")) && NUMBER.test(text))
    return Number(text);
  if (types.has("boolean") && (text === "true" || text === "false"))
    return text === "true";
  if (types.has("array"))
    return text
      .split(",")
      .map((part) => convert((schema as { items?: TSchema }).items, part));
  return text;
}

function typesOf(schema: TSchema): Set<string> {
  const {
    type,
    const: literal,
    anyOf,
  } = schema as { type?: string; const?: unknown; anyOf?: TSchema[] };
  if (anyOf) return new Set(anyOf.flatMap((one) => [...typesOf(one)]));
  if (type) return new Set([type]);
  return new Set(literal === undefined ? [] : [typeof literal]);
}
