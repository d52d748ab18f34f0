/** Finds the files of the repository that a source imports, for the choice of tests and the rules of the architecture. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";

const { imports } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
  imports: Record<string, string>;
};

/** Imports, also of types, re-exports, and the URLs of workers. */
const SPECIFIER =
  /(?:\bfrom|\bimport\s*\(?|\bnew URL\()\s*"(\.{1,2}\/[^"]+\.ts|#[^"]+)"/g;

export interface Import {
  /** Paths from the root. */
  from: string;
  to: string;
  /** As it is written. */
  specifier: string;
}

export const importsOf = (from: string, source: string): Import[] =>
  [...source.matchAll(SPECIFIER)].map(([, specifier = ""]) => ({
    from,
    to: specifier.startsWith("#") ? mapped(specifier) : join(dirname(from), specifier),
    specifier,
  }));

/** Follows `imports` in package.json. */
function mapped(specifier: string): string {
  const [name, ...rest] = specifier.split("/");
  const target = imports[specifier] ?? imports[`${name}/*`] ?? specifier;
  return join(target.replace("*", rest.join("/")));
}
