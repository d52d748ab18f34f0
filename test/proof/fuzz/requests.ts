/** Generates requests for one API operation. Most are valid, and the rest are corrupted in one or two places. */
import type { Arbitrary } from "fast-check";
import * as fc from "fast-check";
import { ACTORS } from "#harness/matrix";
import { IdPlaceholder, type IdPool, inferPathParameterType } from "./id-pool.ts";
import type { Operation, Parameter } from "./operations.ts";
import { hostileText, hostileValue, resolvePlaceholders, validValues } from "./values.ts";

/** A generated request that still has placeholders instead of ids. They are replaced with known ids when it is sent. */
export interface RequestDraft {
  caller: string;
  path: Record<string, unknown>;
  query: Record<string, unknown>;
  body: unknown;
  /** Selects the content type, as an index into those that the operation documents. */
  contentType: number;
  headers: Record<string, string>;
  corruptions: Corruption[];
}

type Corruption =
  | { kind: "field" | "drop" | "extra"; fieldIndex: number; name: string; value: unknown }
  | { kind: "raw"; text: string; type: string }
  | { kind: "whole"; value: unknown }
  | { kind: "path"; fieldIndex: number; text: string }
  | { kind: "query"; name: string; text: string }
  | { kind: "twice"; fieldIndex: number }
  | { kind: "header"; name: string; text: string };

export interface RawRequest {
  method: string;
  /** The path and the query string, exactly as they are sent. */
  url: string;
  headers: Record<string, string>;
  body: Buffer | undefined;
  caller: string;
  /** The body before serialization, or undefined if the request has no JSON body. */
  json: { value: unknown } | undefined;
  corruptionKinds: readonly Corruption["kind"][];
}

const [, ...LOGGED_IN_ROLES] = ACTORS;

export function randomDrafts(operation: Operation): Arbitrary<RequestDraft> {
  const parametersIn = (location: Parameter["in"]) =>
    operation.parameters.filter((parameter) => parameter.in === location);
  const loggedInCallers = LOGGED_IN_ROLES.map((arbitrary) => ({
    weight: arbitrary === "admin" ? 4 : 2,
    arbitrary: fc.constant(arbitrary),
  }));
  const caller = fc.oneof(
    { weight: 1, arbitrary: fc.constantFrom("anonymous", "garbage") },
    ...loggedInCallers,
  );
  const media = [...(operation.body?.content.values() ?? [])];
  const bodies = media.map(({ schema }) => validValues(schema));
  return fc.record({
    caller: caller as Arbitrary<string>,
    path: fc.record(
      Object.fromEntries(
        parametersIn("path").map((parameter) => [
          parameter.name,
          randomPathValue(operation, parameter),
        ]),
      ),
    ),
    query: randomQuery(parametersIn("query")),
    body: bodies.length === 0 ? fc.constant(undefined) : fc.tuple(...bodies),
    contentType: fc.nat(Math.max(0, media.length - 1)),
    headers: fc.oneof(
      { weight: 3, arbitrary: fc.constant({}) },
      { weight: 1, arbitrary: randomHeaders(parametersIn("header")) },
    ),
    corruptions: fc.oneof(
      { weight: 5, arbitrary: fc.constant([]) },
      {
        weight: 4,
        arbitrary: fc.array(randomCorruption, { minLength: 1, maxLength: 2 }),
      },
    ),
  }) as Arbitrary<RequestDraft>;
}

function randomPathValue(
  { path }: Operation,
  { name, schema }: Parameter,
): Arbitrary<unknown> {
  if (schema.format !== "uuid") return validValues(schema, name);
  const placeholder = fc
    .nat(999)
    .map((n) => new IdPlaceholder(inferPathParameterType(path, name), n));
  return fc.oneof(
    { weight: 9, arbitrary: placeholder },
    { weight: 1, arbitrary: validValues(schema, name) },
  );
}

/**
 * Generates query parameters. Each optional parameter is set only a quarter of the time, because many filters at once
 * would match nothing.
 */
function randomQuery(parameters: Parameter[]): Arbitrary<Record<string, unknown>> {
  const fields = parameters.map(({ name, schema, required }) => {
    const value =
      name === "cursor"
        ? fc.nat(99).map((n) => new IdPlaceholder("cursor", n))
        : validValues(schema, name);
    const present = value.map((fieldValue): [string, unknown][] => [[name, fieldValue]]);
    return required
      ? present
      : fc.oneof(
          { weight: 3, arbitrary: fc.constant([]) },
          { weight: 1, arbitrary: present },
        );
  });
  return fc.tuple(...fields).map((pairs) => Object.fromEntries(pairs.flat()));
}

function randomHeaders(parameters: Parameter[]): Arbitrary<Record<string, string>> {
  const fields = parameters.map(({ name, schema }): [string, Arbitrary<unknown>] => [
    name,
    // If-Match and If-None-Match get a plausible version such as `"2"`, because their schema allows any string.
    /^If-/.test(name)
      ? fc.nat(3).map((version) => `"${version}"`)
      : validValues(schema, name),
  ]);
  return fc.record(Object.fromEntries(fields), { requiredKeys: [] }) as Arbitrary<
    Record<string, string>
  >;
}

const HEADER_NAMES = [
  "If-Match",
  "If-None-Match",
  "Idempotency-Key",
  "X-Request-Id",
  "Authorization",
  "traceparent",
  "Accept",
  "Accept-Encoding",
  "Content-Encoding",
  "X-Forwarded-For",
  "Origin",
  "Range",
];
const CONTENT_TYPES = [
  "text/plain",
  "application/xml",
  "application/x-www-form-urlencoded",
  "multipart/form-data; boundary=x",
  "application/json; charset=utf-16",
  "application/json",
  "",
  "application/merge-patch+json",
];
const rawText = fc.oneof(
  fc.constantFrom(
    "{",
    "[]",
    "null",
    '"text"',
    "1",
    "",
    "{}{}",
    '{"a":1,"a":2}',
    '{"__proto__":{"isAdmin":true}}',
    "\ufeff{}",
    `${"[".repeat(5_000)}`,
    `{"a":${"9".repeat(400)}}`,
    `{"x":"${"x".repeat(110_000)}"}`,
  ),
  fc.string({ unit: "binary", maxLength: 200 }),
);
const fieldIndex = fc.nat(30);
const randomCorruption: Arbitrary<Corruption> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("field" as const),
      fieldIndex,
      name: fc.constant(""),
      value: hostileValue,
    }),
  },
  fc.record({
    kind: fc.constant("drop" as const),
    fieldIndex,
    name: fc.constant(""),
    value: fc.constant(null),
  }),
  fc.record({
    kind: fc.constant("extra" as const),
    fieldIndex,
    name: fc.oneof(
      fc.constantFrom(
        "isAdmin",
        "id",
        "role",
        "_id",
        "version",
        "$set",
        "a.b",
        "__proto__",
      ),
      hostileText,
    ),
    value: hostileValue,
  }),
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("raw" as const),
      text: rawText,
      type: fc.constantFrom(...CONTENT_TYPES),
    }),
  },
  fc.record({ kind: fc.constant("whole" as const), value: hostileValue }),
  fc.record({ kind: fc.constant("path" as const), fieldIndex, text: hostileText }),
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("query" as const),
      name: fc.oneof(
        fc.constantFrom(
          "limit",
          "cursor",
          "q",
          "from",
          "to",
          "status",
          "a[$ne]",
          "isAdmin",
        ),
        hostileText,
      ),
      text: hostileText,
    }),
  },
  fc.record({ kind: fc.constant("twice" as const), fieldIndex }),
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("header" as const),
      name: fc.constantFrom(...HEADER_NAMES),
      text: hostileText,
    }),
  },
);

/**
 * Builds the HTTP request from a draft, by replacing its id placeholders and applying its corruptions.
 * @param getToken returns a caller's token, or undefined for an anonymous caller
 * @param maxQueryLength the length at which the query string is cut off
 */
export function buildRawRequest(
  operation: Operation,
  draft: RequestDraft,
  pool: IdPool,
  getToken: (caller: string) => string | undefined,
  maxQueryLength = 6_000,
): RawRequest {
  const resolveId = (placeholder: IdPlaceholder) =>
    pool.resolve(
      placeholder,
      `01900000-0000-7000-8000-${String(placeholder.n).padStart(12, "0")}`,
    );
  const corruptionsOfKind = <K extends Corruption["kind"]>(kind: K) =>
    draft.corruptions.filter((corruption) => corruption.kind === kind) as Extract<
      Corruption,
      { kind: K }
    >[];
  const token = getToken(draft.caller);
  const draftHeaders = Object.entries(draft.headers).map(([name, text]) => [
    name,
    toSafeHeaderValue(text),
  ]);
  const headers: Record<string, string> = {
    ...Object.fromEntries(draftHeaders),
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const json = buildBody(operation, resolvePlaceholders(draft.body, resolveId), draft);
  const [raw] = corruptionsOfKind("raw");
  const usesRawBody = raw && (operation.body || raw.text.length % 2 === 0);
  let body = json && encodeBody(json.value, json.type);
  if (body && json) headers["content-type"] = json.type;
  if (usesRawBody) {
    body = Buffer.from(raw.text);
    headers["content-type"] = raw.type;
  }
  for (const { name, text } of corruptionsOfKind("header"))
    headers[name.toLowerCase()] = toSafeHeaderValue(text);
  const path = resolvePlaceholders(draft.path, resolveId) as Record<string, unknown>;
  for (const { fieldIndex: n, text } of corruptionsOfKind("path")) {
    const names = Object.keys(path);
    const name = names[n % names.length];
    // An empty value is skipped, because it would turn the path into that of another operation.
    if (name && text !== "") path[name] = text;
  }
  const isJson = json !== undefined && !raw && json.type === "application/json";
  return {
    method: operation.method,
    url: buildUrl(
      operation,
      path,
      buildQuery(
        resolvePlaceholders(draft.query, resolveId) as Record<string, unknown>,
        draft,
        corruptionsOfKind("query"),
      ).slice(0, maxQueryLength),
    ),
    headers,
    body,
    caller: draft.caller,
    json: isJson ? { value: json.value } : undefined,
    corruptionKinds: draft.corruptions.map(({ kind }) => kind),
  };
}

function buildBody(
  { body }: Operation,
  bodies: unknown,
  { contentType, corruptions }: RequestDraft,
): { value: unknown; type: string } | undefined {
  if (!body) return undefined;
  const type = [...body.content.keys()][contentType] ?? "application/json";
  let value = (bodies as unknown[])[contentType];
  for (const corruption of corruptions) value = corruptBody(value, corruption);
  return { value, type };
}

function corruptBody(value: unknown, corruption: Corruption): unknown {
  if (corruption.kind === "whole") return corruption.value;
  if (!isRecord(value)) return value;
  const entries = Object.entries(value);
  const name =
    "fieldIndex" in corruption
      ? entries[corruption.fieldIndex % entries.length]?.[0]
      : undefined;
  if (corruption.kind === "field" && name) return { ...value, [name]: corruption.value };
  if (corruption.kind === "drop")
    return Object.fromEntries(entries.filter(([key]) => key !== name));
  return corruption.kind === "extra"
    ? withKey(value, corruption.name, corruption.value)
    : value;
}

/** Returns a copy of the object with an additional own property, even if the key is `__proto__`. */
const withKey = (value: object, key: string, keyValue: unknown): object =>
  Object.fromEntries([...Object.entries(value), [key, keyValue]]);

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function encodeBody(value: unknown, type: string): Buffer {
  if (type === "application/json" || typeof value !== "string")
    return Buffer.from(JSON.stringify(value) ?? "");
  return Buffer.from(value, type === "application/octet-stream" ? "latin1" : "utf8");
}

/** Replaces the characters that an HTTP client can't send in a header, and limits the value's length. */
const toSafeHeaderValue = (text: string): string =>
  text.replace(/[^\t\x20-\x7e\x80-\xff]/g, "?").slice(0, 3_000);

function buildQuery(
  fields: Record<string, unknown>,
  { corruptions }: RequestDraft,
  extraParameters: { name: string; text: string }[],
): string {
  const pairs = Object.entries(fields).map(([name, value]): [string, string] => [
    name,
    Array.isArray(value) ? value.join(",") : String(value),
  ]);
  for (const { name, text } of extraParameters) pairs.push([name, text]);
  for (const corruption of corruptions) {
    const pair =
      corruption.kind === "twice"
        ? pairs[corruption.fieldIndex % Math.max(1, pairs.length)]
        : undefined;
    if (pair) pairs.push(pair);
  }
  return pairs
    .map(([name, value]) => `${encodeUrlPart(name)}=${encodeUrlPart(value)}`)
    .join("&");
}

function buildUrl(
  { path }: Operation,
  values: Record<string, unknown>,
  query: string,
): string {
  const concretePath = path.replace(/\{(\w+)\}/g, (_, name: string) =>
    encodeUrlPart(String(values[name])).slice(0, 4_000),
  );
  return query === "" ? concretePath : `${concretePath}?${query}`;
}

/** Percent-encodes text for a URL. Lone surrogates can't be encoded, so they are replaced with U+FFFD first. */
const encodeUrlPart = (text: string): string => encodeURIComponent(text.toWellFormed());
