/** Generators of values that satisfy a JSON Schema, and of hostile values that are likely to trigger bugs. */
import type { Arbitrary } from "fast-check";
import * as fc from "fast-check";
import { FORMATS as TEXTS } from "../../../mixins/base/contracts/schema/formats.ts";
import { IdPlaceholder, inferFieldType } from "./id-pool.ts";
import type { Schema } from "./operations.ts";

const hex = (length: number) => fc.stringMatching(new RegExp(`^[0-9a-f]{${length}}$`));
const unknownId = fc
  .tuple(hex(8), hex(4), hex(3), hex(3), hex(12))
  .map(([a, b, c, d, e]) => `${a}-${b}-7${c}-8${d}-${e}`);
const HOUR_MS = 3600_000;
/**
 * Generated times are whole hours within a few weeks of this date, so that they are plausible for bookings and tickets.
 */
const BASE_DATE = Date.UTC(2030, 0, 7);
const time = fc
  .integer({ min: -300, max: 900 })
  .map((hours) => new Date(BASE_DATE + hours * HOUR_MS).toISOString());

/** The first bytes of common file types, with one character per byte. */
const FILE_SIGNATURES = [
  "\x89PNG\r\n\x1a\n\0\0\0\rIHDR",
  "\xff\xd8\xff\xe0\0\x10JFIF\0",
  "%PDF-1.7\n",
  "GIF89a",
  "PK\x03\x04",
  "<svg xmlns='x'>",
];
const file = fc
  .tuple(fc.constantFrom("", ...FILE_SIGNATURES), fc.uint8Array({ maxLength: 300 }))
  .map(([head, rest]) => head + Buffer.from(rest).toString("latin1"));

const FORMATS: Record<string, Arbitrary<string>> = {
  "date-time": time,
  date: time.map((text) => text.slice(0, 10)),
  time: time.map((text) => text.slice(11, 16)),
  binary: file,
  email: fc.nat(30).map((n) => `fuzz-${n}@example.com`),
  "time-zone": fc.constantFrom(
    "Europe/Berlin",
    "America/New_York",
    "Asia/Kolkata",
    "UTC",
    "europe/kyiv",
  ),
  locale: fc.constantFrom("en", "de-AT", "uk", "zh-Hant-TW", "sr-latn-rs"),
  country: fc.constantFrom("DE", "GB", "JP", "UA", "US"),
  currency: fc.constantFrom("EUR", "USD", "JPY", "XOF", "UAH"),
  password: fc.constantFrom(
    "a long enough passphrase",
    "another quite long phrase",
    "noch ein ganz lan\u0308ger Satz",
  ),
  "postal-address": fc.constantFrom(
    "1 Elm Street, Berlin",
    "c/o Ann\nWeg 1\n10115 Berlin",
  ),
  "file-name": fc.constantFrom(
    "picture.png",
    "R\u00e9sum\u00e9 (2).pdf",
    "\u56f3\u9762.jpg",
    "a",
  ),
  uri: fc.constantFrom("https://push.example.com/v1/a", "https://example.com/x?y=z"),
  url: fc.constantFrom("https://push.example.com/v1/a", "https://example.com/x?y=z"),
};

const BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/**
 * Returns a generator of values that satisfy the schema.
 * @param name the field's name, from which the type of an id is inferred, such as a unit for `unitId`
 */
export function validValues(schema: Schema, name = ""): Arbitrary<unknown> {
  const { type, enum: enumValues, const: literal, anyOf, oneOf } = schema;
  if (literal !== undefined) return fc.constant(literal);
  if (enumValues) return fc.constantFrom(...enumValues);
  const choices = anyOf ?? oneOf;
  if (choices) return fc.oneof(...choices.map((choice) => validValues(choice, name)));
  if (Array.isArray(type))
    return fc.oneof(
      ...type.map((singleType) => validValues({ ...schema, type: singleType }, name)),
    );
  if (type === "string") return validStrings(schema, name);
  if (type === "integer" || type === "number") return validNumbers(schema);
  if (type === "boolean") return fc.boolean();
  if (type === "null") return fc.constant(null);
  if (type === "array") return validArrays(schema, name);
  if (type === "object" || schema.properties) return validObjects(schema);
  return fc.jsonValue({ maxDepth: 2 });
}

function validStrings(
  { format, pattern, minLength = 0, maxLength = 200 }: Schema,
  name: string,
): Arbitrary<unknown> {
  if (format === "uuid") {
    const placeholder = fc
      .nat(999)
      .map((n) => new IdPlaceholder(inferFieldType(name), n));
    return fc.oneof(
      { weight: 9, arbitrary: placeholder },
      { weight: 1, arbitrary: unknownId },
    );
  }
  const formatValues = format && FORMATS[format];
  if (formatValues) return formatValues;
  // base64url needs its own alphabet, because filtering random graphemes would never find a valid value.
  if (format === "base64url")
    return fc.string({ unit: fc.constantFrom(...BASE64), minLength, maxLength });
  if (/password/i.test(name))
    return fc.constantFrom("a long enough passphrase", "another quite long phrase");
  const findFormatError = format === undefined ? undefined : TEXTS[format]?.fault;
  const isValid = limitMisses(
    format ?? pattern ?? name,
    (value) =>
      [...value].length >= minLength &&
      value.length <= maxLength &&
      findFormatError?.(value) === undefined,
  );
  if (pattern) {
    const regex = new RegExp(pattern, "u");
    return fc
      .oneof(plainWords(minLength, maxLength), ...stringsMatching(regex))
      .filter((value) => isValid(value) && regex.test(value));
  }
  const graphemes = fc.string({
    unit: "grapheme",
    minLength,
    maxLength: Math.min(maxLength, minLength + 60),
  });
  return fc.oneof(
    plainWords(minLength, maxLength),
    graphemes.filter(isValid),
    multilingualText(maxLength).filter(isValid),
  );
}

/**
 * Wraps a filter so that it throws after too many rejections in a row, because a filter that matches nothing would loop
 * for ever.
 */
function limitMisses(label: string, isValid: (value: string) => boolean) {
  let misses = 0;
  return (value: string): boolean => {
    misses = isValid(value) ? 0 : misses + 1;
    if (misses > MAX_MISSES)
      throw new Error(`No generated text fits "${label}": add values for it to FORMATS.`);
    return misses === 0;
  };
}
const MAX_MISSES = 10_000;

/**
 * Pieces of realistic text in many scripts, with joiners, combining marks, right-to-left text and look-alike
 * characters.
 */
const TEXT_SAMPLES = [
  "Wohnung 3",
  "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645",
  "\u0915\u093f",
  "\ud83d\udc69\u200d\ud83d\udc67",
  "Trep\u00adpe",
  "\u00a0",
  "\uff21",
  "e\u0301",
  "\u2011",
  "'",
  "\u2019",
];
const multilingualText = (maxLength: number): Arbitrary<string> =>
  fc
    .array(fc.constantFrom(...TEXT_SAMPLES), { minLength: 1, maxLength: 4 })
    .map((pieces) => pieces.join("").slice(0, maxLength));

/**
 * Returns a generator of strings that match the pattern, or none if fast-check doesn't support the pattern (a
 * lookahead). The caller also generates plain words, which satisfy our patterns with lookaheads.
 */
function stringsMatching(pattern: RegExp): Arbitrary<string>[] {
  try {
    return [fc.stringMatching(pattern, { size: "medium" })];
  } catch {
    return [];
  }
}

const plainWords = (minLength: number, maxLength: number): Arbitrary<string> =>
  fc
    .string({
      unit: fc.constantFrom(..."abcdefgh ijklmnopqrstuvwxyz0123456789"),
      minLength,
      maxLength: Math.min(maxLength, minLength + 20),
    })
    .map((value) =>
      value.trim().length >= minLength ? value.trim() : value.replaceAll(" ", "x"),
    );

function validNumbers({
  type,
  minimum,
  exclusiveMinimum,
  maximum,
  multipleOf = 1,
}: Schema): Arbitrary<number> {
  const min = minimum ?? (exclusiveMinimum === undefined ? -1_000 : exclusiveMinimum + 1);
  const max = maximum ?? Math.max(min, 0) + 1_000_000;
  const edges = fc.constantFrom(min, max);
  const inRange =
    type === "integer"
      ? fc.integer({ min: Math.ceil(min), max: Math.floor(max) })
      : fc.double({ min, max, noNaN: true });
  const numbers = fc.oneof(
    { weight: 4, arbitrary: inRange },
    { weight: 1, arbitrary: edges },
  );
  return multipleOf === 1
    ? numbers
    : numbers
        .map((value) => Math.ceil(value / multipleOf) * multipleOf)
        .filter((value) => value <= max);
}

function validArrays(
  { items = {}, minItems = 0, maxItems = 8, uniqueItems }: Schema,
  name: string,
): Arbitrary<unknown> {
  const options = { minLength: minItems, maxLength: Math.min(maxItems, minItems + 4) };
  const itemValues = validValues(items, name);
  return uniqueItems
    ? fc.uniqueArray(itemValues, { ...options, comparator: "SameValue" })
    : fc.array(itemValues, options);
}

function validObjects({ properties = {}, required = [] }: Schema): Arbitrary<unknown> {
  const fields = Object.fromEntries(
    Object.entries(properties).map(([name, schema]) => [name, validValues(schema, name)]),
  );
  return fc.record(fields, {
    requiredKeys: required.filter((name) => name in fields),
    noNullPrototype: true,
  });
}

const HOSTILE_STRINGS = [
  "",
  " ",
  "\u0000",
  "\ud800",
  "\u202e",
  "e\u0301",
  "\u200b",
  "null",
  "undefined",
  "NaN",
  "true",
  "-1",
  "1e999",
  "0x10",
  "' OR '1'='1",
  "$gt",
  "$where",
  "__proto__",
  "constructor",
  "a.b",
  "../../etc/passwd",
  "%00",
  "%ff",
  "<script>",
  "{{7*7}}",
  "2030-02-31T00:00:00Z",
  "2030-01-01T00:00:00+25:00",
  "+275761-01-01T00:00:00Z",
  "0000-01-01T00:00:00Z",
  "00000000-0000-0000-0000-000000000000",
  "a@b",
  "a@b@c",
  "\ud83d\udc69\u200d\ud83d\udc69\u200d\ud83d\udc67",
  "\r\nx: y",
  "[object Object]",
  ".*",
  "(a+)+$",
  "\\",
];
export const hostileText: Arbitrary<string> = fc.oneof(
  fc.constantFrom(...HOSTILE_STRINGS),
  fc.string({ unit: "binary", maxLength: 40 }),
  fc
    .constantFrom("x", "\ud83e\uddea", "\u0301")
    .chain((unit) => fc.integer({ min: 100, max: 6_000 }).map((n) => unit.repeat(n))),
);

const deeplyNested = fc.integer({ min: 15, max: 60 }).map((depth) => {
  let value: unknown = 1;
  for (let level = 0; level < depth; level++)
    value = level % 2 === 0 ? [value] : { a: value };
  return value;
});
const operatorInjection = fc.constantFrom(
  { $gt: "" },
  { $ne: null },
  { $where: "sleep(1)" },
  { "a.b": 1 },
  [{ $in: [] }],
  {
    toString: 1,
  },
);

/** A generator of values of any type and size that are likely to trigger bugs. */
export const hostileValue: Arbitrary<unknown> = fc.oneof(
  hostileText,
  fc.constantFrom(null, true, 0, -1, 1.5, 1e308, -0, 2 ** 53, 2 ** 63, 1e-320, [], {}),
  fc.jsonValue({ maxDepth: 3 }),
  operatorInjection,
  deeplyNested,
  fc.integer({ min: 101, max: 3_000 }).map((length) => Array(length).fill("x")),
);

/** Returns a copy of a generated value in which each id placeholder is replaced with a real id. */
export function resolvePlaceholders(
  value: unknown,
  resolveId: (placeholder: IdPlaceholder) => string,
): unknown {
  if (value instanceof IdPlaceholder) return resolveId(value);
  // Duplicates are removed from a list of ids, because two placeholders may resolve to the same id.
  if (Array.isArray(value) && value.some((item) => item instanceof IdPlaceholder))
    return [...new Set(value.map((item) => resolvePlaceholders(item, resolveId)))];
  if (Array.isArray(value))
    return value.map((item) => resolvePlaceholders(item, resolveId));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      resolvePlaceholders(item, resolveId),
    ]),
  );
}
