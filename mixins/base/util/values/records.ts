/** Returns an object's keys like `Object.keys`, but with their precise type. */

export const typedKeys = <T extends object>(record: T) =>
  Object.keys(record) as (keyof T & string)[];

/** Returns an object that has each of the names as a key, with the value that `createValue` returns for it. */
export const buildRecord = <N extends string, V>(
  names: readonly N[],
  createValue: (name: N) => V,
) => Object.fromEntries(names.map((name) => [name, createValue(name)])) as Record<N, V>;
