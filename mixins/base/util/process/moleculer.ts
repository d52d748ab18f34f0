/**
 * Casts our objects to Moleculer's types. The casts are needed because Moleculer's declarations allow neither
 * additional fields on a service (`this`) nor JSON Schema in `params`.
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
