/**
 * Converts stored documents to results, based on the result schema. Fields with the same name are copied, `_id` becomes
 * `id`, and dates become strings. `rest` computes all other fields; the compiler reports missing ones.
 */
import type { Static, TObject } from "typebox";

type Stored<T> = T extends string
  ? string extends T
    ? T | Date
    : T
  : T extends readonly (infer Item)[]
    ? readonly Stored<Item>[]
    : T extends object
      ? { readonly [K in keyof T]: Stored<T[K]> }
      : T;

/** A document that contains all fields of the result. */
type Source<View> = {
  readonly [K in keyof View as K extends "id" ? "_id" : K]: K extends "id"
    ? View[K]
    : Stored<View[K]>;
};

/** Fields that are not stored, or stored in another form. */
type Rest<View, Doc> = {
  [K in keyof View as Doc extends Pick<
    Source<View>,
    (K extends "id" ? "_id" : K) & keyof Source<View>
  >
    ? never
    : K]: View[K];
} & Partial<View>;

export function viewOf<S extends TObject>(
  schema: S,
): (doc: Source<Static<S>>) => Static<S>;
export function viewOf<S extends TObject, Doc, About extends unknown[]>(
  schema: S,
  rest: (doc: Doc, ...about: About) => Rest<Static<S>, Doc>,
): (doc: Doc, ...about: About) => Static<S>;
export function viewOf(
  schema: TObject,
  rest?: (doc: object, ...about: unknown[]) => object,
) {
  const names = Object.keys(schema.properties);
  return (doc: object, ...about: unknown[]): object => {
    const view: Record<string, unknown> = { ...rest?.(doc, ...about) };
    for (const name of names)
      if (!(name in view))
        view[name] = shown(Reflect.get(doc, name === "id" ? "_id" : name));
    return view;
  };
}

function shown(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map(shown);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, shown(part)]),
  );
}
