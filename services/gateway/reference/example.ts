/** Creates deterministic example values for JSON schemas, used in the OpenAPI document and on the events page. */
import type { Json, JsonObject } from "./json-schema.ts";

const EXAMPLE_ID = "01932b6e-7c00-7000-8000-000000000001";
const EXAMPLE_TIME = "2026-01-31T09:30:00.000Z";
const EXAMPLES_BY_FORMAT: Readonly<Record<string, string>> = {
  uuid: EXAMPLE_ID,
  "date-time": EXAMPLE_TIME,
  date: "2026-01-31",
  email: "user@example.com",
  uri: "https://example.com/",
  "time-zone": "Europe/Berlin",
  line: "Leaking tap",
  text: "Water drips under the sink.",
  query: "leak",
  locale: "en",
  currency: "EUR",
};
/** Examples by field name. They are used for strings whose format is too general to suggest an example. */
const EXAMPLES_BY_FIELD: Readonly<Record<string, string>> = {
  address: "1 Lime Street, Berlin",
  code: "123456",
  currentPassword: "correct horse battery",
  displayName: "Ann Smith",
  email: "user@example.com",
  holder: "Ann Smith",
  iban: "DE89370400440532013000",
  name: "Lime House",
  newPassword: "another horse battery",
  password: "correct horse battery",
  question: "When is the sauna open?",
  reason: "Agreed by phone.",
  resolution: "The seal was replaced.",
  senderName: "Lime House",
  unitName: "A1",
};
const GENERIC_FORMATS = new Set<Json | undefined>([
  undefined,
  "line",
  "password",
  "text",
]);

/**
 * Returns an example value for the schema. A string's `pattern` is ignored, so such a schema needs its own `examples`.
 * @param name the name of the field that has this schema, which helps to choose a fitting string
 */
export function buildExample(schema: JsonObject, name = ""): Json {
  if (schema.const !== undefined) return schema.const;
  if (Array.isArray(schema.examples) && schema.examples[0] !== undefined)
    return schema.examples[0];
  if (schema.default !== undefined) return schema.default;
  const choices = schema.anyOf ?? schema.oneOf;
  if (Array.isArray(choices)) return buildExample((choices[0] ?? {}) as JsonObject, name);
  if (Array.isArray(schema.allOf))
    return Object.assign(
      {},
      ...schema.allOf.map((part) => buildExample(part as JsonObject)),
    );
  if (Array.isArray(schema.enum)) return schema.enum[0] ?? null;
  return buildExampleForType(schema, name);
}

function buildExampleForType(schema: JsonObject, name: string): Json {
  switch (schema.type) {
    case "object":
      return Object.fromEntries(
        Object.entries((schema.properties ?? {}) as JsonObject).map(([key, field]) => [
          key,
          buildExample(field as JsonObject, key),
        ]),
      );
    case "array": {
      const length = schema.items ? Number(schema.minItems) || 1 : 0;
      return Array.from({ length }, () => buildExample(schema.items as JsonObject));
    }
    case "integer":
    case "number":
      return typeof schema.minimum === "number" ? schema.minimum : 1;
    case "boolean":
      return true;
    case "string":
      return buildExampleString(schema, name);
    default:
      return null;
  }
}

function buildExampleString(
  { format, minLength = 0, maxLength = Number.POSITIVE_INFINITY }: JsonObject,
  name: string,
): string {
  const candidates = [
    GENERIC_FORMATS.has(format) && EXAMPLES_BY_FIELD[name],
    EXAMPLES_BY_FORMAT[String(format)],
  ];
  const example = candidates.find(
    (candidate) =>
      candidate &&
      candidate.length >= Number(minLength) &&
      candidate.length <= Number(maxLength),
  );
  return example || "text".padEnd(Number(minLength), " and text");
}
