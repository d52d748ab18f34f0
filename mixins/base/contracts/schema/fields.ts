/** Reusable schemas for ids, times, strings and enums. */
import Type, { type Static, type TSchema, type TUnsafe } from "typebox";

/**
 * TypeBox's schema builder. It is re-exported because TypeBox is an ES module, which jest can't load without a
 * transform. This package includes a CommonJS copy.
 */
export { Type };

/** The option for `Type.Object` that rejects unknown fields. */
export const closed = { additionalProperties: false } as const;

/** The schema of an id, which is a UUID. The library generates UUIDv7. Upper case is accepted, and means the same id. */
export const Id = Type.String({ format: "uuid" });
/** The schema of an ISO 8601 date and time. Responses and events use UTC. */
export const Time = Type.String({ format: "date-time" });
/**
 * Returns a copy of a schema with a description, such as `described(Time, "When the order was paid.")`. The return type
 * is explicit, because the inferred type would name TypeBox internals that change between its patch versions.
 */
export const described = <S extends TSchema>(
  schema: S,
  description: string,
): TUnsafe<Static<S>> => Type.Unsafe<Static<S>>({ ...schema, description });
export const nullable = <S extends TSchema>(schema: S) =>
  Type.Union([schema, Type.Null()]);

/**
 * Returns the schema of a text that a person has written, which may have several lines. `maxLength` counts Unicode code
 * points, so a simple emoji counts as 1.
 */
export const text = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    format: "text",
    description:
      "Text of one or more lines. It must contain visible characters; control characters other than tab and line breaks are rejected.",
  });

/**
 * Returns the schema of an identifier that may contain UUIDs, such as a correlation id. Those UUIDs are converted to
 * lower case.
 */
export const reference = (minLength: number, maxLength: number, description?: string) =>
  Type.String({
    minLength,
    maxLength,
    format: "reference",
    ...(description !== undefined && { description }),
  });

export const oneOf = <const T extends readonly [string, ...string[]]>(...words: T) =>
  oneOfThese<T[number]>(words);
/** Returns the schema of a string that must be one of `words`. Unlike `oneOf`, it takes an existing array. */
export const oneOfThese = <T extends string>(words: readonly T[]) =>
  Type.Unsafe<T>(Type.Enum([...words]));
