/** `Object.keys` and `Object.fromEntries` with precise types. */

export const namesOf = <T extends object>(table: T) =>
  Object.keys(table) as (keyof T & string)[];

/** Creates a table with a value for each name. */
export const tableOf = <N extends string, V>(names: readonly N[], make: (name: N) => V) =>
  Object.fromEntries(names.map((name) => [name, make(name)])) as Record<N, V>;
