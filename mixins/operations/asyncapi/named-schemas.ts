/** Gives every object of a schema a name, because code generators otherwise number their classes. */
import type { Json, JsonObject } from "./json-schema.ts";

/** `order.status_changed` -> `OrderStatusChanged` */
export const pascalCase = (text: string): string =>
  text.replace(/(?:^|[^a-zA-Z0-9])([a-zA-Z0-9]?)/g, (_, first: string) =>
    first.toUpperCase(),
  );

export const schemaRef = (name: string): JsonObject => ({
  $ref: `#/components/schemas/${name}`,
});

const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** @returns the schema and the objects inside it, each named after its path: `OrderCreatedV1Payload` */
export function namedSchemas(name: string, schema: JsonObject): [string, JsonObject][] {
  const found: [string, JsonObject][] = [];
  const visit = (path: string, part: Json): Json => {
    if (!isObject(part)) return part;
    const { properties, items, anyOf } = part;
    if (isObject(items)) return { ...part, items: visit(`${path}Item`, items) };
    if (Array.isArray(anyOf)) {
      // An object that may be null needs no number.
      const isOne =
        anyOf.filter((one) => isObject(one) && one.type !== "null").length < 2;
      return {
        ...part,
        anyOf: anyOf.map((one, at) => visit(isOne ? path : `${path}${at + 1}`, one)),
      };
    }
    if (!isObject(properties)) return part;
    const fields = Object.entries(properties).map(([field, inner]) => [
      field,
      visit(path + pascalCase(field), inner),
    ]);
    found.push([path, { title: path, ...part, properties: Object.fromEntries(fields) }]);
    return schemaRef(path);
  };
  visit(name, schema);
  return found.reverse();
}
