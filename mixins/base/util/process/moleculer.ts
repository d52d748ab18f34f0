/**
 * Casts our objects to Moleculer's types, where its declarations reject what it runs: a mixin whose `this` has
 * additional fields, the hook `merged`, a middleware that wraps `call` or `emit`, and JSON Schema in `params`.
 */
import type { ActionSchema, Middleware, ServiceSchema } from "moleculer";

export const asMixin = (schema: object): Partial<ServiceSchema> => schema;
export const asMiddleware = (schema: object): Middleware => schema;
export const asActionParams = (schema: object): NonNullable<ActionSchema["params"]> => ({
  ...schema,
});
export const asServiceSchema = (name: string, schema: object): ServiceSchema => ({
  name,
  ...schema,
});
/**
 * Casts a Moleculer class to one whose instances have the type `Base`, which can include fields that Moleculer's
 * declaration omits.
 */
export const asClass = <Base>(moleculerClass: object) =>
  moleculerClass as new (
    options: object,
  ) => Base;
