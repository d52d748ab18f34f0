/**
 * Collects the named schemas of the OpenAPI document. Each schema that a contract lists in `schemas` becomes a
 * component. Other uses of such an object schema become a `$ref`.
 */
import type { TSchema } from "typebox";
import type { Contract } from "#shared/contract";
import { type Json, type JsonObject, plainSchema } from "./json-schema.ts";

const REF_PREFIX = "#/components/schemas/";

export interface Components {
  /** The named schemas, by name. A named schema that is nested in another schema is replaced by a `$ref`. */
  readonly schemas: JsonObject;
  /** Returns the schema with every named schema in it replaced by a `$ref`. */
  withRefs(schema: TSchema | JsonObject): JsonObject;
}

type ContractSchemas = Pick<Contract, "service" | "schemas">;

/**
 * Builds the components from the contracts' named schemas. Where a route uses a named schema, it is recognised by
 * comparing the JSON, because the route may hold a copy instead of the same object.
 * @throws Error if two contracts declare a schema with the same name
 */
export function buildComponents(contracts: readonly ContractSchemas[]): Components {
  const namesByContent = new Map<string, string>();
  const schemasByName = new Map<string, JsonObject>();
  for (const { service, schemas = {} } of contracts) {
    for (const [name, schema] of Object.entries(schemas)) {
      if (schemasByName.has(name))
        throw new Error(`${service} and another contract both declare a schema ${name}.`);
      const content = plainSchema(schema);
      schemasByName.set(name, content);
      namesByContent.set(JSON.stringify(content), name);
    }
  }
  const replaceWithRefs = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(replaceWithRefs);
    if (typeof value !== "object" || value === null) return value;
    const name =
      value.type === "object" ? namesByContent.get(JSON.stringify(value)) : undefined;
    return name === undefined ? replaceInChildren(value) : { $ref: REF_PREFIX + name };
  };
  const replaceInChildren = (schema: JsonObject): JsonObject =>
    Object.fromEntries(
      Object.entries(schema).map(([key, value]) => [key, replaceWithRefs(value)]),
    );
  return {
    schemas: Object.fromEntries(
      [...schemasByName].map(([name, schema]) => [name, replaceInChildren(schema)]),
    ),
    withRefs: (schema) => replaceWithRefs(plainSchema(schema)) as JsonObject,
  };
}
