/**
 * Finds the files of the repository that a source file imports. This is used to select the tests that a change affects,
 * and to check the architecture's rules about imports.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";

const { imports } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  imports: Record<string, string>;
};

/**
 * Matches the path in an import, a type import, a re-export, or the `new URL(…)` of a worker. Imports of npm packages
 * are not matched.
 */
const SPECIFIER =
  /(?:\bfrom|\bimport\s*\(?|\bnew URL\()\s*"(\.{1,2}\/[^"]+\.tsx?|#[^"]+)"/g;

export interface Import {
  /** The importing file. Both `from` and `to` are relative to the repository's root. */
  from: string;
  to: string;
  /** The import path as it is written in the source, such as `#shared/contract`. */
  specifier: string;
}

export const parseImports = (from: string, source: string): Import[] =>
  [...source.matchAll(SPECIFIER)].map(([, specifier = ""]) => ({
    from,
    to: specifier.startsWith("#")
      ? resolveSubpathImport(specifier)
      : join(dirname(from), specifier),
    specifier,
  }));

/** Returns the file for an import path that begins with `#`, according to the field `imports` in package.json. */
export function resolveSubpathImport(specifier: string): string {
  const [name, ...rest] = specifier.split("/");
  const target = imports[specifier] ?? imports[`${name}/*`] ?? specifier;
  return join(target.replace("*", rest.join("/")));
}
