/** Runs the TypeScript compiler, for tests of what must and must not compile. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "#harness/root";

/** Creates a temporary folder for generated sources. It is inside the repository, so that imports of packages resolve. */
export function makeScratch(): string {
  mkdirSync(join(ROOT, ".data"), { recursive: true });
  return mkdtempSync(join(ROOT, ".data/types-"));
}

/**
 * Returns a `tsconfig.json` for a temporary folder, which applies the project's compiler options to the files in
 * `include`.
 */
export const configFor = (include: readonly string[]): string =>
  JSON.stringify({ extends: join(ROOT, "tsconfig.json"), include, exclude: [] });

/** Type-checks the folder, and returns the compiler's error output, or an empty string if there are no errors. */
export function compile(folder: string): string {
  const args = ["--noEmit", "--pretty", "false", "-p", folder];
  try {
    return execFileSync(join(ROOT, "node_modules/.bin/tsc"), args, {
      encoding: "utf8",
      cwd: ROOT,
    });
  } catch (error) {
    return (error as { stdout: string }).stdout;
  }
}
