/** Large packages and tables that many nodes never need are loaded at their first use. */
import { createRequire } from "node:module";

/** Unlike `import()` it is synchronous, so that pure functions can use it. `T`: what the package exports to `require`. */
export const requirePackage: <T>(name: string) => T = createRequire(import.meta.url);

/** Calls `make` at the first use, and keeps its result. */
export function lazy<T extends object>(make: () => T): () => T {
  let known: T | undefined;
  return () => {
    known ??= make();
    return known;
  };
}
