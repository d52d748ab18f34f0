import { join } from "node:path";

/** The source in `mixins/` of an entry of the package, such as `.` or `./testing`. */
export const toEntryFile = (entry: string): string =>
  entry === "." ? "index.ts" : join("entries", `${entry}.ts`);
