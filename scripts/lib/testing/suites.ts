/** The two suites of test files. */
import { globSync } from "node:fs";
import { ROOT } from "../folders.ts";

export type Suite = "quick" | "system";

/** Match the paths of a suite's files, relative to the root. */
export const PATHS: Record<Suite, RegExp> = {
  quick: /^test\/(?!system\/)/,
  system: /^test\/system\//,
};

/** Relative to the root. */
export const testFiles = (): string[] =>
  globSync("test/**/*.test.ts", { cwd: ROOT }).sort();

export const suiteOf = (file: string): Suite =>
  PATHS.system.test(file) ? "system" : "quick";
