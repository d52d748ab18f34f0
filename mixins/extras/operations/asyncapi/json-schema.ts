/** Converts TypeBox schemas to plain JSON Schema 2020-12 for the API documents. */
export type Json = null | boolean | number | string | Json[] | JsonObject;
export interface JsonObject {
  [key: string]: Json;
}

/** Returns a copy of a schema as plain JSON, without the symbol properties that TypeBox adds. */
export const plainSchema = (schema: object): JsonObject =>
  JSON.parse(JSON.stringify(schema)) as JsonObject;
