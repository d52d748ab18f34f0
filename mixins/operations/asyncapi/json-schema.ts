/** Converts TypeBox schemas to plain JSON Schema 2020-12 for the API documents. */
export type Json = null | boolean | number | string | Json[] | JsonObject;
export interface JsonObject {
  [key: string]: Json;
}

/** A copy without TypeBox's hidden properties. */
export const plainSchema = (schema: object): JsonObject =>
  JSON.parse(JSON.stringify(schema)) as JsonObject;
