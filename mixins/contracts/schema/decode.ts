/**
 * Converts all texts with a canonical form (formats.ts) in a value. The schema is compiled once. Changed objects are
 * copied, so the caller's value is not modified.
 */
import type { TSchema } from "typebox";
import { FORMATS } from "./formats.ts";

export type Decode = (value: unknown) => unknown;

interface Node {
  format?: string;
  properties?: Record<string, TSchema>;
  patternProperties?: Record<string, TSchema>;
  additionalProperties?: TSchema | boolean;
  items?: TSchema;
  anyOf?: TSchema[];
  allOf?: TSchema[];
}

const same: Decode = (value) => value;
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
  } = schema as Node;
  const parts = [
    format === undefined ? same : ofText(format),
    properties ? ofFields(properties) : same,
    items && !Array.isArray(items) ? ofItems(items) : same,
    ofEntries(
      [...Object.values(patternProperties ?? {}), additionalProperties],
      Object.keys(properties ?? {}),
    ),
    ...[...(anyOf ?? []), ...(allOf ?? [])].map(compileDecode),
  ].filter((part) => part !== same);
  if (parts.length < 2) return parts[0] ?? same;
  return (value) => parts.reduce((left, part) => part(left), value);
}

function ofText(format: string): Decode {
  const canonical = FORMATS[format]?.canonical;
  return canonical
    ? (value) => (typeof value === "string" ? canonical(value) : value)
    : same;
}

function ofFields(properties: Record<string, TSchema>): Decode {
  const fields = Object.entries(properties)
    .map(([name, schema]) => [name, compileDecode(schema)] as const)
    .filter(([, decode]) => decode !== same);
  if (fields.length === 0) return same;
  return (value) => {
    if (!isObject(value)) return value;
    let result = value;
    for (const [name, decode] of fields) {
      const field = value[name];
      const next = field === undefined ? field : decode(field);
      if (next === field) continue;
      if (result === value) result = { ...value };
      result[name] = next;
    }
    return result;
  };
}

/** All entries of a record except the named fields. */
function ofEntries(
  schemas: readonly (TSchema | boolean | undefined)[],
  named: readonly string[],
): Decode {
  const decodes = schemas
    .filter((schema): schema is TSchema => typeof schema === "object")
    .map(compileDecode)
    .filter((decode) => decode !== same);
  if (decodes.length === 0) return same;
  const decode: Decode = (value) => decodes.reduce((left, part) => part(left), value);
  return (value) => {
    if (!isObject(value)) return value;
    const entries = Object.entries(value).map(([name, one]) => [
      name,
      named.includes(name) ? one : decode(one),
    ]);
    return entries.some(([name, one]) => value[name as string] !== one)
      ? Object.fromEntries(entries)
      : value;
  };
}

function ofItems(items: TSchema): Decode {
  const decode = compileDecode(items);
  if (decode === same) return same;
  return (value) => {
    if (!Array.isArray(value)) return value;
    const list = value.map(decode);
    return list.some((one, index) => one !== value[index]) ? list : value;
  };
}
