/**
 * Named schemas of the OpenAPI document. Each schema that a contract lists in `schemas` becomes a component and is
 * referenced elsewhere.
 */
import type { TSchema } from "typebox";
import type { Contract } from "#shared/contract";
import { type Json, type JsonObject, plainSchema } from "./json-schema.ts";

const REFERENCE = "#/components/schemas/";

export interface Components {
  /** Schemas by name, with references to each other. */
  readonly schemas: JsonObject;
  /** Replaces every named schema by a reference. */
  refer(schema: TSchema | JsonObject): JsonObject;
}

type Named = Pick<Contract, "service" | "schemas">;

/**
 * Schemas are compared by content, because copies of a contract lose their identity.
 * @throws Error if two contracts use the same name for different schemas
 */
export function componentsOf(contracts: readonly Named[]): Components {
  const names = new Map<string, string>();
  const plain = new Map<string, JsonObject>();
  for (const { service, schemas = {} } of contracts) {
    for (const [name, schema] of Object.entries(schemas)) {
      if (plain.has(name))
        throw new Error(`${service} and another contract both declare a schema ${name}.`);
      const content = plainSchema(schema);
      plain.set(name, content);
      names.set(JSON.stringify(content), name);
    }
  }
  const refer = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(refer);
    if (typeof value !== "object" || value === null) return value;
    const name = value.type === "object" ? names.get(JSON.stringify(value)) : undefined;
    return name === undefined ? inside(value) : { $ref: REFERENCE + name };
  };
  const inside = (schema: JsonObject): JsonObject =>
    Object.fromEntries(Object.entries(schema).map(([key, value]) => [key, refer(value)]));
  return {
    schemas: Object.fromEntries(
      [...plain].map(([name, schema]) => [name, inside(schema)]),
    ),
    refer: (schema) => refer(plainSchema(schema)) as JsonObject,
  };
}
