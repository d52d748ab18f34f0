/**
 * The product as JavaScript, because Node does not strip types under node_modules. The tree stays as it is, and so do
 * lines and columns: a stack trace of the build points into the source.
 */
import {
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { basename, dirname, join } from "node:path";

/** Any other file is built only if one of these names it by a relative path, directly or through others. */
const PRODUCT = [
  "{mixins,services,repl,sandbox}/**",
  "portal/built/*",
  "deploy/*.mjs",
  "cli/residents.mjs",
  // The paths by which units and jobs name the commands.
  "scripts/{residents.mjs,*.ts}",
  "moleculer.config.ts",
  "package.json",
];
const LEFT_OUT = [
  "**/{node_modules,dist}",
  "**/*.{d,test}.ts",
  "**/tsconfig*.json",
  // Import paths of earlier releases, for domains in a checkout.
  "mixins/{kit,domain}",
  "scripts/build-portal.ts",
];

/** What Node and our code read in a package.json. */
const MANIFEST = ["name", "version", "type", "imports", "overrides"];

/** The `.ts` that ends a string with a path, a service file or the configuration; not that of a field, as in "$a.ts". */
const EXTENSION = /(?<=\/[^\s"'`]*|\.service|\.config)\.ts(?=["'`])/g;
const RELATIVE = /(?<=")\.{1,2}\/[^"\s]+(?=")/g;

const withBuiltPaths = (text: string): string => text.replace(EXTENSION, ".js");
const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;

/** Replaces the folder `to` with the build of the checkout `from`. */
export function build(from: string, to: string): void {
  rmSync(to, { recursive: true, force: true });
  const files = new Set(globSync(PRODUCT, { cwd: from, exclude: LEFT_OUT }));
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!isFile(join(from, file))) continue;
    const { content, named = [] } = built(file, readFileSync(join(from, file)));
    for (const other of named) files.add(other);
    const target = join(to, file.replace(/\.ts$/, ".js"));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, content, { mode: statSync(join(from, file)).mode });
  }
}

/** `named`: the paths that the file names, from the root. */
function built(
  file: string,
  source: Buffer,
): { content: string | Buffer; named?: string[] } {
  if (basename(file) === "package.json") return { content: manifestOf(String(source)) };
  // Files ending in .js are for the browser.
  if (!/\.(ts|mjs)$/.test(file)) return { content: source };
  const code = file.endsWith(".ts") ? withoutTypes(file, String(source)) : String(source);
  const named = (code.match(RELATIVE) ?? []).map((path) => join(dirname(file), path));
  const foreign = named.find((path) => /^(test|proof|scripts)\//.test(path));
  if (foreign)
    throw new Error(`${file} needs ${foreign}, which is no part of the product.`);
  return {
    content: withBuiltPaths(code),
    named: named.filter((path) => !path.startsWith("..")),
  };
}

function withoutTypes(file: string, source: string): string {
  try {
    return stripTypeScriptTypes(source);
  } catch (cause) {
    throw new Error(`${file} can't be built: ${(cause as Error).message}`, { cause });
  }
}

function manifestOf(source: string): string {
  const all = JSON.parse(source) as Record<string, unknown>;
  const kept = Object.fromEntries(MANIFEST.map((field) => [field, all[field]]));
  return `${withBuiltPaths(JSON.stringify(kept, null, 2))}\n`;
}
