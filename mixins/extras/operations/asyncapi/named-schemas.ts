/**
 * Gives a name to every object type within a schema. Without names, code generators would call their classes
 * `AnonymousSchema1` and so on.
 */
import type { Json, JsonObject } from "./json-schema.ts";

/** Converts a name such as `order.status_changed` to `OrderStatusChanged`. */
export const pascalCase = (text: string): string =>
  text.replace(/(?:^|[^a-zA-Z0-9])([a-zA-Z0-9]?)/g, (_, first: string) =>
    first.toUpperCase(),
  );

export const schemaRef = (name: string): JsonObject => ({
  $ref: `#/components/schemas/${name}`,
});

const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * Splits a schema into one named schema for each object in it, which refer to each other with `$ref`. A nested object
 * is named after its path, such as `OrderCreatedV1Payload`.
 */
export function extractNamedSchemas(
  name: string,
  schema: JsonObject,
): [string, JsonObject][] {
  const schemas: [string, JsonObject][] = [];
  const visit = (path: string, subschema: Json): Json => {
    if (!isObject(subschema)) return subschema;
    const { properties, items, anyOf } = subschema;
    if (isObject(items)) return { ...subschema, items: visit(`${path}Item`, items) };
    if (Array.isArray(anyOf)) {
      // The variants of a union get a number in their names, unless there is only one variant besides null.
      const hasSingleVariant =
        anyOf.filter((variant) => isObject(variant) && variant.type !== "null").length <
        2;
      return {
        ...subschema,
        anyOf: anyOf.map((variant, index) =>
          visit(hasSingleVariant ? path : `${path}${index + 1}`, variant),
        ),
      };
    }
    if (!isObject(properties)) return subschema;
    const fields = Object.entries(properties).map(([field, fieldSchema]) => [
      field,
      visit(path + pascalCase(field), fieldSchema),
    ]);
    schemas.push([
      path,
      { title: path, ...subschema, properties: Object.fromEntries(fields) },
    ]);
    return schemaRef(path);
  };
  visit(name, schema);
  return schemas.reverse();
}
