/** The two suites of test files. */
import { globSync } from "node:fs";
import { ROOT } from "../folders.ts";

export type Suite = "quick" | "system";

/** Relative to the root. */
export const testFiles = (): string[] =>
  globSync("test/**/*.test.ts", { cwd: ROOT }).sort();

export const suiteOf = (file: string): Suite =>
  file.startsWith("test/system/") ? "system" : "quick";
