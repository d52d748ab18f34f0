/**
 * Converts stored documents to API results, guided by the result's schema. Fields with the same name are copied, `_id`
 * becomes `id`, and dates become strings. The optional `computeFields` supplies all other fields, and the compiler
 * reports any field that it omits.
 */
import type { Static, TObject } from "typebox";

type StoredValue<T> = T extends string
  ? string extends T
    ? T | Date
    : T
  : T extends readonly (infer Item)[]
    ? readonly StoredValue<Item>[]
    : T extends object
      ? { readonly [K in keyof T]: StoredValue<T[K]> }
      : T;

/** A stored document from which every field of the result `View` can be copied. */
type SourceDoc<View> = {
  readonly [K in keyof View as K extends "id" ? "_id" : K]: K extends "id"
    ? View[K]
    : StoredValue<View[K]>;
};

/** The fields of the result that must be computed, because the document lacks them or stores them in another form. */
type ComputedFields<View, Doc> = {
  [K in keyof View as Doc extends Pick<
    SourceDoc<View>,
    (K extends "id" ? "_id" : K) & keyof SourceDoc<View>
  >
    ? never
    : K]: View[K];
} & Partial<View>;

export function viewOf<S extends TObject>(
  schema: S,
): (doc: SourceDoc<Static<S>>) => Static<S>;
export function viewOf<S extends TObject, Doc, Args extends unknown[]>(
  schema: S,
  computeFields: (doc: Doc, ...args: Args) => ComputedFields<Static<S>, Doc>,
): (doc: Doc, ...args: Args) => Static<S>;
export function viewOf(
  schema: TObject,
  computeFields?: (doc: object, ...args: unknown[]) => object,
) {
  const names = Object.keys(schema.properties);
  return (doc: object, ...args: unknown[]): object => {
    const view: Record<string, unknown> = { ...computeFields?.(doc, ...args) };
    for (const name of names)
      if (!(name in view))
        view[name] = toJsonValue(Reflect.get(doc, name === "id" ? "_id" : name));
    return view;
  };
}

function toJsonValue(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map(toJsonValue);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, fieldValue]) => [name, toJsonValue(fieldValue)]),
  );
}
