/**
 * Normalises the strings in a value according to their format in the schema. For example, UUIDs are converted to lower
 * case. The schema is compiled once. Objects are copied if they change, so the caller's value is not modified.
 */
import type { TSchema } from "typebox";
import { FORMATS } from "./formats.ts";

export type Decode = (value: unknown) => unknown;

interface SchemaNode {
  format?: string;
  properties?: Record<string, TSchema>;
  patternProperties?: Record<string, TSchema>;
  additionalProperties?: TSchema | boolean;
  items?: TSchema;
  anyOf?: TSchema[];
  allOf?: TSchema[];
}

const keepValue: Decode = (value) => value;
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export function compileDecode(schema: TSchema): Decode {
  const {
    format,
    properties,
    items,
    anyOf,
    allOf,
    patternProperties,
    additionalProperties,
  } = schema as SchemaNode;
  const decoders = [
    format === undefined ? keepValue : compileStringDecoder(format),
    properties ? compileFieldsDecoder(properties) : keepValue,
    items && !Array.isArray(items) ? compileArrayDecoder(items) : keepValue,
    compileRecordDecoder(
      [...Object.values(patternProperties ?? {}), additionalProperties],
      Object.keys(properties ?? {}),
    ),
    ...[...(anyOf ?? []), ...(allOf ?? [])].map(compileDecode),
  ].filter((decoder) => decoder !== keepValue);
  if (decoders.length < 2) return decoders[0] ?? keepValue;
  return (value) => decoders.reduce((decoded, decoder) => decoder(decoded), value);
}

function compileStringDecoder(format: string): Decode {
  const canonical = FORMATS[format]?.canonical;
  return canonical
    ? (value) => (typeof value === "string" ? canonical(value) : value)
    : keepValue;
}

function compileFieldsDecoder(properties: Record<string, TSchema>): Decode {
  const fields = Object.entries(properties)
    .map(([name, schema]) => [name, compileDecode(schema)] as const)
    .filter(([, decode]) => decode !== keepValue);
  if (fields.length === 0) return keepValue;
  return (value) => {
    if (!isObject(value)) return value;
    let result = value;
    for (const [name, decode] of fields) {
      const field = value[name];
      const decodedField = field === undefined ? field : decode(field);
      if (decodedField === field) continue;
      if (result === value) result = { ...value };
      result[name] = decodedField;
    }
    return result;
  };
}

/**
 * Returns a decoder for the properties of an object that are not in `declaredFields`, such as the entries of a record.
 */
function compileRecordDecoder(
  schemas: readonly (TSchema | boolean | undefined)[],
  declaredFields: readonly string[],
): Decode {
  const decoders = schemas
    .filter((schema): schema is TSchema => typeof schema === "object")
    .map(compileDecode)
    .filter((decode) => decode !== keepValue);
  if (decoders.length === 0) return keepValue;
  const decode: Decode = (value) =>
    decoders.reduce((decoded, decoder) => decoder(decoded), value);
  return (value) => {
    if (!isObject(value)) return value;
    const entries = Object.entries(value).map(([name, member]) => [
      name,
      declaredFields.includes(name) ? member : decode(member),
    ]);
    return entries.some(([name, member]) => value[name as string] !== member)
      ? Object.fromEntries(entries)
      : value;
  };
}

function compileArrayDecoder(items: TSchema): Decode {
  const decode = compileDecode(items);
  if (decode === keepValue) return keepValue;
  return (value) => {
    if (!Array.isArray(value)) return value;
    const decodedItems = value.map(decode);
    return decodedItems.some((member, index) => member !== value[index])
      ? decodedItems
      : value;
  };
}
