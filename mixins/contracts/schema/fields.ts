/** Schema pieces for ids, times and texts. */
import Type, { type Static, type TSchema, type TUnsafe } from "typebox";

/** TypeBox is an ES module, which jest can't load without a transform. The package has a CommonJS copy of it. */
export { Type };

/** Other fields of an object in the parameters are refused. */
export const closed = { additionalProperties: false } as const;

/** Our ids are UUIDv7. Upper case is accepted and means the same id. */
export const Id = Type.String({ format: "uuid" });
/** ISO 8601, UTC in answers and events. */
export const Time = Type.String({ format: "date-time" });
/**
 * A field with its own description, such as `described(Time, "Until then ...")`. The result's type is written out, because the
 * inferred one names internals of TypeBox, which change between its patch versions.
 */
export const described = <S extends TSchema>(
  schema: S,
  description: string,
): TUnsafe<Static<S>> => Type.Unsafe<Static<S>>({ ...schema, description });
export const nullable = <S extends TSchema>(schema: S) =>
  Type.Union([schema, Type.Null()]);

/** Multi-line text written by people. `maxLength` counts UTF-16 units. */
export const text = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    format: "text",
    description:
      "Text of one or more lines. It must contain visible characters; control characters other than tab and line breaks are refused.",
  });

/** Free text that may contain a UUID, such as a correlation id or the id of a dead letter. */
export const reference = (minLength: number, maxLength: number) =>
  Type.String({
    minLength,
    maxLength,
    format: "reference",
    description: "UUIDs in it are not case-sensitive.",
  });

export const oneOf = <const T extends readonly [string, ...string[]]>(...words: T) =>
  oneOfThese<T[number]>(words);
/** The words come from a list that is declared elsewhere. */
export const oneOfThese = <T extends string>(words: readonly T[]) =>
  Type.Unsafe<T>(Type.Enum([...words]));
