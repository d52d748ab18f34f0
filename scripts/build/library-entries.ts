import { join } from "node:path";

/**
 * Returns the source file of one of the library's entry points, relative to `mixins/`. For example, `.` is `index.ts`,
 * and `./testing` is `entries/testing.ts`.
 */
export const toEntryFile = (entry: string): string =>
  entry === "." ? "index.ts" : join("entries", `${entry}.ts`);
