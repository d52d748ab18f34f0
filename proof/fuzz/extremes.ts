/** Turns a valid request into requests at and past the limits of its fields, and into some with malformed headers. */
import fc from "fast-check";
import type { Operation, Schema } from "./operations.ts";
import type { Draft } from "./requests.ts";
import { fitting } from "./values.ts";

export interface Extreme {
  what: string;
  draft: Draft;
  /** Replaces the draft's body. */
  body?: { bytes: Buffer; type: string };
  /** Replace the draft's query and add to its headers, whatever their length. */
  query?: Record<string, unknown>;
  headers?: Record<string, string>;
}

/** Just below the default `BODY_LIMIT`, and below Node's limit for the request line and headers. */
const BODY_ROOM = 100_000;
const HEAD_ROOM = 14_000;
const JSON_TYPE = "application/json";

const repeated = (unit: string) => (length: number) =>
  unit.repeat(Math.ceil(length / unit.length)).slice(0, length);
/** Each needs another part of a font, and is a word for the search. */
export const chinese = (length: number, from = 0): string =>
  Array.from({ length }, (_, n) =>
    String.fromCharCode(0x4e00 + (((from + n) * 197) % 20_000)),
  ).join("");

const TEXTS: Record<string, (length: number) => string> = {
  "disguised letters": repeated("p4$$w0rd1@|<"),
  Chinese: chinese,
  "combining marks": (length) => `a${repeated("\u0301\u0316")(length - 1)}`,
  "short words": (length) => `${repeated("a b1 ")(length - 1)}c`,
};
/** Runs of what parsers split at, with an end that does not fit. */
const RUNS = [" ", "a ", "a,", "; a=b", '"', "1", "a@", "a-", "%", "1.", "W/", ":"];
const runOf = (n: number, length: number): string =>
  `a${repeated(RUNS[n % RUNS.length] as string)(length - 2)}!`;

/** Read on every route, so each operation gets some of them. */
const COMMON_HEADERS = [
  "accept",
  "accept-encoding",
  "accept-language",
  "authorization",
  "content-encoding",
  "cookie",
  "if-none-match",
  "origin",
  "range",
  "traceparent",
  "user-agent",
  "x-forwarded-for",
  "x-request-id",
];
const FREE_TEXT = [
  undefined,
  "line",
  "postal-address",
  "text",
  "query",
  "password",
  "file-name",
];

type Fields = Record<string, Schema>;
const withoutNull = (schema: Schema): Schema =>
  schema.anyOf?.find(({ type }) => type !== "null") ?? schema;

/** The largest valid values of the fields that have a size. */
function largest(fields: Fields, text: (length: number) => string, room: number) {
  const values: Record<string, unknown> = {};
  for (const [name, schema] of Object.entries(fields)) {
    const { maxLength, maxItems, items, format, pattern } = withoutNull(schema);
    if (maxLength && !pattern && FREE_TEXT.includes(format) && maxLength <= room)
      values[name] = text(maxLength);
    if (maxItems && items && !items.enum)
      values[name] = fc.sample(fitting(items, name), { seed: 1, numRuns: maxItems });
  }
  return values;
}

/** The longest text that is not refused for its length alone, or a list that fills the room. */
function tooLarge(schema: Schema, n: number, room: number): unknown {
  const { type, maxLength = room } = withoutNull(schema);
  if (type === "array") return Array(room / 5).fill("x");
  return type === "string"
    ? runOf(n, Math.min(room / 2, 4 * maxLength + 1_000))
    : undefined;
}

/** @param n varies the texts and headers between operations and seeds */
export function* extremesOf(
  operation: Operation,
  valid: Draft,
  n: number,
): Generator<Extreme> {
  yield* ofBody(operation, valid, n);
  yield* ofQuery(operation, valid, n);
  const names = [
    ...operation.parameters.filter((one) => one.in === "header").map(({ name }) => name),
    ...[n, n + 5].map((at) => COMMON_HEADERS[at % COMMON_HEADERS.length] as string),
  ];
  for (const [at, name] of names.entries())
    yield {
      what: `a long ${name.toLowerCase()} header`,
      draft: valid,
      headers: { [name.toLowerCase()]: runOf(n + at, HEAD_ROOM) },
    };
  if (operation.body)
    yield {
      what: "a long content-type header",
      draft: valid,
      headers: { "content-type": `${JSON_TYPE}; ${runOf(n, HEAD_ROOM)}` },
    };
}

function* ofBody({ body }: Operation, valid: Draft, n: number): Generator<Extreme> {
  const fields = body?.content.get(JSON_TYPE)?.schema.properties;
  if (!body || !fields) return;
  const contentType = [...body.content.keys()].indexOf(JSON_TYPE);
  const drawn = valid.body as object[];
  const changed = (values: object): Draft => ({
    ...valid,
    contentType,
    body: drawn.with(contentType, { ...drawn[contentType], ...values }),
  });
  for (const [kind, text] of Object.entries(TEXTS)) {
    const values = largest(fields, text, BODY_ROOM);
    if (Object.keys(values).length > 0)
      yield { what: `a body at its limits, in ${kind}`, draft: changed(values) };
  }
  for (const [at, [name, schema]] of Object.entries(fields).entries()) {
    const value = tooLarge(schema, n + at, BODY_ROOM);
    if (value)
      yield { what: `${name} past its limit`, draft: changed({ [name]: value }) };
  }
  const [what, text] = [
    ["a body past its limit", `{"a":"${"x".repeat(2 * BODY_ROOM)}"}`],
    ["a body of empty lists", `{"a":[${"[],".repeat(BODY_ROOM / 3)}1]}`],
    ["a deep body", "[".repeat(BODY_ROOM / 2) + "]".repeat(BODY_ROOM / 2)],
  ][n % 3] as [string, string];
  yield { what, draft: valid, body: { bytes: Buffer.from(text), type: JSON_TYPE } };
}

function* ofQuery(
  { parameters }: Operation,
  valid: Draft,
  n: number,
): Generator<Extreme> {
  const fields: Fields = Object.fromEntries(
    parameters
      .filter((one) => one.in === "query")
      .map(({ name, schema }) => [name, schema]),
  );
  const texts = Object.fromEntries(
    Object.entries(fields).filter(([, one]) => !one.items),
  );
  const limit = fields.limit?.maximum && { limit: fields.limit.maximum };
  // A character takes up to 9 bytes in a URL.
  for (const [kind, text] of Object.entries(TEXTS)) {
    const values = largest(texts, text, HEAD_ROOM / 9);
    if (Object.keys(values).length > 0)
      yield {
        what: `a query at its limits, in ${kind}`,
        draft: valid,
        query: { ...valid.query, ...values, ...limit },
      };
  }
  for (const [at, name] of Object.keys(fields).entries()) {
    // A character that must be escaped takes 3 bytes.
    const query = { ...valid.query, [name]: runOf(n + at, Math.floor(HEAD_ROOM / 3)) };
    yield { what: `${name} past its limit`, draft: valid, query };
  }
}
