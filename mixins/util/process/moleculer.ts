/**
 * Adapts our types to Moleculer's declarations, which do not support additional fields of a service (`this`) or JSON
 * Schema in `params`.
 */
import type { ActionSchema, Middleware, ServiceSchema } from "moleculer";

export const mixinOf = (schema: object): Partial<ServiceSchema> => schema;
export const middlewareOf = (schema: object): Middleware => schema;
export const paramsOf = (schema: object): NonNullable<ActionSchema["params"]> => ({
  ...schema,
});
export const serviceOf = (name: string, schema: object): ServiceSchema => ({
  name,
  ...schema,
});
/** Adds fields to the type of a Moleculer class that its declaration omits. */
export const classOf = <Base>(known: object) => known as new (options: object) => Base;
