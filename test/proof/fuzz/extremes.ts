/**
 * Turns a valid request into requests whose fields are at or past their limits, and into requests with long, malformed
 * headers.
 */
import * as fc from "fast-check";
import type { Operation, Schema } from "./operations.ts";
import type { RequestDraft } from "./requests.ts";
import { validValues } from "./values.ts";

export interface ExtremeRequest {
  description: string;
  draft: RequestDraft;
  /** If set, these bytes are sent instead of the draft's body. */
  body?: { bytes: Buffer; type: string };
  /**
   * If set, this query is sent instead of the draft's query, however long it is. `headers` are added to the draft's
   * headers.
   */
  query?: Record<string, unknown>;
  headers?: Record<string, string>;
}

/**
 * A size just below the default `BODY_LIMIT`. `MAX_HEADER_BYTES` is below Node's limit for the request line and
 * headers.
 */
const MAX_BODY_BYTES = 100_000;
const MAX_HEADER_BYTES = 14_000;
const JSON_TYPE = "application/json";

const repeatToLength = (unit: string) => (length: number) =>
  unit.repeat(Math.ceil(length / unit.length)).slice(0, length);
/**
 * Returns a string of different Chinese characters. Such text is expensive, because each character needs another part
 * of a font, and is a separate word for the search.
 */
export const makeChineseText = (length: number, offset = 0): string =>
  Array.from({ length }, (_, n) =>
    String.fromCharCode(0x4e00 + (((offset + n) * 197) % 20_000)),
  ).join("");

const TEXT_GENERATORS: Record<string, (length: number) => string> = {
  "disguised letters": repeatToLength("p4$$w0rd1@|<"),
  Chinese: makeChineseText,
  "combining marks": (length) => `a${repeatToLength("\u0301\u0316")(length - 1)}`,
  "short words": (length) => `${repeatToLength("a b1 ")(length - 1)}c`,
};
/**
 * Strings that parsers split at. `makeSeparatorRun` repeats one of them and adds an invalid ending, to provoke slow
 * parsing.
 */
const SEPARATORS = [" ", "a ", "a,", "; a=b", '"', "1", "a@", "a-", "%", "1.", "W/", ":"];
const makeSeparatorRun = (n: number, length: number): string =>
  `a${repeatToLength(SEPARATORS[n % SEPARATORS.length] as string)(length - 2)}!`;

/** The headers that the gateway reads on every route. Each operation is tested with two of them. */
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
const FREE_TEXT_FORMATS = [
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

/**
 * Returns the largest valid value for each field that is free text with a maximum length, or an array with a maximum
 * size.
 */
async function buildLargestValues(
  fields: Fields,
  makeText: (length: number) => string,
  maxSize: number,
) {
  const values: Record<string, unknown> = {};
  for (const [name, schema] of Object.entries(fields)) {
    const { maxLength, maxItems, items, format, pattern } = withoutNull(schema);
    if (
      maxLength &&
      !pattern &&
      FREE_TEXT_FORMATS.includes(format) &&
      maxLength <= maxSize
    )
      values[name] = makeText(maxLength);
    if (maxItems && items && !items.enum)
      values[name] = await fc.sample(validValues(items, name), {
        seed: 1,
        numRuns: maxItems,
      });
  }
  return values;
}

/**
 * Returns an oversized value for a string or array field. A string is as long as it can be without being rejected for
 * its length alone, and an array fills most of `maxSize`.
 */
function buildOversizedValue(schema: Schema, variant: number, maxSize: number): unknown {
  const { type, maxLength = maxSize } = withoutNull(schema);
  if (type === "array") return Array(maxSize / 5).fill("x");
  return type === "string"
    ? makeSeparatorRun(variant, Math.min(maxSize / 2, 4 * maxLength + 1_000))
    : undefined;
}

/**
 * Generates the extreme requests for one operation from a valid request.
 * @param variant a number that varies the texts and headers between operations and seeds
 */
export async function* generateExtremes(
  operation: Operation,
  validDraft: RequestDraft,
  variant: number,
): AsyncGenerator<ExtremeRequest> {
  yield* generateBodyExtremes(operation, validDraft, variant);
  yield* generateQueryExtremes(operation, validDraft, variant);
  const names = [
    ...operation.parameters
      .filter((parameter) => parameter.in === "header")
      .map(({ name }) => name),
    ...[variant, variant + 5].map(
      (index) => COMMON_HEADERS[index % COMMON_HEADERS.length] as string,
    ),
  ];
  for (const [index, name] of names.entries())
    yield {
      description: `a long ${name.toLowerCase()} header`,
      draft: validDraft,
      headers: {
        [name.toLowerCase()]: makeSeparatorRun(variant + index, MAX_HEADER_BYTES),
      },
    };
  if (operation.body)
    yield {
      description: "a long content-type header",
      draft: validDraft,
      headers: {
        "content-type": `${JSON_TYPE}; ${makeSeparatorRun(variant, MAX_HEADER_BYTES)}`,
      },
    };
}

async function* generateBodyExtremes(
  { body }: Operation,
  validDraft: RequestDraft,
  variant: number,
): AsyncGenerator<ExtremeRequest> {
  const fields = body?.content.get(JSON_TYPE)?.schema.properties;
  if (!body || !fields) return;
  const contentType = [...body.content.keys()].indexOf(JSON_TYPE);
  const bodies = validDraft.body as object[];
  const withBodyFields = (values: object): RequestDraft => ({
    ...validDraft,
    contentType,
    body: bodies.with(contentType, { ...bodies[contentType], ...values }),
  });
  for (const [kind, makeText] of Object.entries(TEXT_GENERATORS)) {
    const values = await buildLargestValues(fields, makeText, MAX_BODY_BYTES);
    if (Object.keys(values).length > 0)
      yield {
        description: `a body at its limits, in ${kind}`,
        draft: withBodyFields(values),
      };
  }
  for (const [index, [name, schema]] of Object.entries(fields).entries()) {
    const value = buildOversizedValue(schema, variant + index, MAX_BODY_BYTES);
    if (value)
      yield {
        description: `${name} past its limit`,
        draft: withBodyFields({ [name]: value }),
      };
  }
  const [description, text] = [
    ["a body past its limit", `{"a":"${"x".repeat(2 * MAX_BODY_BYTES)}"}`],
    ["a body of empty lists", `{"a":[${"[],".repeat(MAX_BODY_BYTES / 3)}1]}`],
    ["a deep body", "[".repeat(MAX_BODY_BYTES / 2) + "]".repeat(MAX_BODY_BYTES / 2)],
  ][variant % 3] as [string, string];
  yield {
    description,
    draft: validDraft,
    body: { bytes: Buffer.from(text), type: JSON_TYPE },
  };
}

async function* generateQueryExtremes(
  { parameters }: Operation,
  validDraft: RequestDraft,
  variant: number,
): AsyncGenerator<ExtremeRequest> {
  const fields: Fields = Object.fromEntries(
    parameters
      .filter((parameter) => parameter.in === "query")
      .map(({ name, schema }) => [name, schema]),
  );
  const scalarFields = Object.fromEntries(
    Object.entries(fields).filter(([, schema]) => !schema.items),
  );
  const limit = fields.limit?.maximum && { limit: fields.limit.maximum };
  // The texts are limited to a ninth of the space, because a character takes up to 9 bytes in a URL.
  for (const [kind, makeText] of Object.entries(TEXT_GENERATORS)) {
    const values = await buildLargestValues(scalarFields, makeText, MAX_HEADER_BYTES / 9);
    if (Object.keys(values).length > 0)
      yield {
        description: `a query at its limits, in ${kind}`,
        draft: validDraft,
        query: { ...validDraft.query, ...values, ...limit },
      };
  }
  for (const [index, name] of Object.keys(fields).entries()) {
    // The text is limited to a third of the space, because an escaped ASCII character takes 3 bytes in a URL.
    const query = {
      ...validDraft.query,
      [name]: makeSeparatorRun(variant + index, Math.floor(MAX_HEADER_BYTES / 3)),
    };
    yield { description: `${name} past its limit`, draft: validDraft, query };
  }
}
