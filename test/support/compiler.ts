/** Runs the TypeScript compiler, for tests of what must and must not compile. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../proof/world/root.ts";

/** A folder for generated sources, inside the repository, so that packages are found. */
export function makeScratch(): string {
  mkdirSync(join(ROOT, ".data"), { recursive: true });
  return mkdtempSync(join(ROOT, ".data/types-"));
}

/** `tsconfig.json` of a scratch folder: our own rules, for the files of `include`. */
export const configFor = (include: readonly string[]): string =>
  JSON.stringify({ extends: join(ROOT, "tsconfig.json"), include, exclude: [] });

/** @returns the compiler's output, empty when all is well */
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
