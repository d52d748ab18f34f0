/** Creates deterministic example values for JSON schemas, used in the OpenAPI document and on the events page. */
import type { Json, JsonObject } from "./json-schema.ts";

const ID = "01932b6e-7c00-7000-8000-000000000001";
const TIME = "2026-01-31T09:30:00.000Z";
const FORMATS: Readonly<Record<string, string>> = {
  uuid: ID,
  "date-time": TIME,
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
/** Strings whose format does not tell what they contain, by the name of their field. */
const NAMED: Readonly<Record<string, string>> = {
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
const VAGUE = new Set<Json | undefined>([undefined, "line", "password", "text"]);

/** @param name of the field that has this schema */
export function exampleOf(schema: JsonObject, name = ""): Json {
  if (schema.const !== undefined) return schema.const;
  if (Array.isArray(schema.examples) && schema.examples[0] !== undefined)
    return schema.examples[0];
  if (schema.default !== undefined) return schema.default;
  const choices = schema.anyOf ?? schema.oneOf;
  if (Array.isArray(choices)) return exampleOf((choices[0] ?? {}) as JsonObject, name);
  if (Array.isArray(schema.allOf))
    return Object.assign(
      {},
      ...schema.allOf.map((part) => exampleOf(part as JsonObject)),
    );
  if (Array.isArray(schema.enum)) return schema.enum[0] ?? null;
  return byType(schema, name);
}

function byType(schema: JsonObject, name: string): Json {
  switch (schema.type) {
    case "object":
      return Object.fromEntries(
        Object.entries((schema.properties ?? {}) as JsonObject).map(([key, field]) => [
          key,
          exampleOf(field as JsonObject, key),
        ]),
      );
    case "array": {
      const length = schema.items ? Number(schema.minItems) || 1 : 0;
      return Array.from({ length }, () => exampleOf(schema.items as JsonObject));
    }
    case "integer":
    case "number":
      return typeof schema.minimum === "number" ? schema.minimum : 1;
    case "boolean":
      return true;
    case "string":
      return textOf(schema, name);
    default:
      return null;
  }
}

function textOf(
  { format, minLength = 0, maxLength = Number.POSITIVE_INFINITY }: JsonObject,
  name: string,
): string {
  const known = [VAGUE.has(format) && NAMED[name], FORMATS[String(format)]];
  const fitting = known.find(
    (one) => one && one.length >= Number(minLength) && one.length <= Number(maxLength),
  );
  return fitting || "text".padEnd(Number(minLength), " and text");
}
