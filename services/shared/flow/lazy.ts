/** Helpers that load large packages and lookup tables at their first use, because many nodes never need them. */
import { createRequire } from "node:module";

/**
 * Loads a package with `require`. Unlike `import()`, it is synchronous, so synchronous functions can load a package on
 * demand. `T` is the type of the package's CommonJS exports.
 */
export const requirePackage: <T>(name: string) => T = createRequire(import.meta.url);

/** Returns a getter that calls `create` at its first use, and returns the cached result afterwards. */
export function lazy<T extends object>(create: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= create();
    return value;
  };
}
