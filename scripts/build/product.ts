/**
 * Builds the product as JavaScript, because Node doesn't strip types from files under node_modules. The build keeps the
 * folder structure and all line and column numbers, so its stack traces match the source.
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

/** The files that are always built. Any other file is built only if a built file refers to it by a relative path. */
const INCLUDED_FILES = [
  "{mixins,services}/**",
  "portal/built/*",
  "deploy/*.mjs",
  "cli/residents.mjs",
  // Systemd units and Kubernetes jobs start the product's commands through these paths.
  "scripts/{residents.mjs,*.ts}",
  "moleculer.config.ts",
  "package.json",
];
const EXCLUDED_FILES = [
  "**/{node_modules,dist}",
  "**/*.{d,test}.ts",
  "**/tsconfig*.json",
  "scripts/build-portal.ts",
];

/** The fields of a package.json that the build keeps, because Node or our code reads them. */
const MANIFEST_FIELDS = ["name", "version", "type", "imports", "overrides"];

/**
 * Matches `.ts` at the end of a string literal that names a file: a path with a slash, a `.service.ts` or a
 * `.config.ts`. It doesn't match a MongoDB field such as "$a.ts".
 */
const TS_EXTENSION = /(?<=\/[^\s"'`]*|\.service|\.config)\.ts(?=["'`])/g;
const RELATIVE_PATH = /(?<=")\.{1,2}\/[^"\s]+(?=")/g;

const replaceTsExtensions = (text: string): string => text.replace(TS_EXTENSION, ".js");
const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() ?? false;

/** Builds the checkout `sourceDir` into `outDir`. Whatever that folder held before is deleted. */
export function build(sourceDir: string, outDir: string): void {
  rmSync(outDir, { recursive: true, force: true });
  const files = new Set(
    globSync(INCLUDED_FILES, { cwd: sourceDir, exclude: EXCLUDED_FILES }),
  );
  // The loop also visits the files that it adds to the set, so references are followed to any depth.
  for (const file of files) {
    if (!isFile(join(sourceDir, file))) continue;
    const { content, referencedFiles = [] } = buildFile(
      file,
      readFileSync(join(sourceDir, file)),
    );
    for (const referencedFile of referencedFiles) files.add(referencedFile);
    const target = join(outDir, file.replace(/\.ts$/, ".js"));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, content, { mode: statSync(join(sourceDir, file)).mode });
  }
}

/**
 * Returns the built content of one file. `referencedFiles` lists the files to which it refers by a relative path, as
 * paths from the checkout's root.
 */
function buildFile(
  file: string,
  source: Buffer,
): { content: string | Buffer; referencedFiles?: string[] } {
  if (basename(file) === "package.json")
    return { content: buildManifest(String(source)) };
  // All other files are copied unchanged. This includes `.js` files, which are scripts for the browser.
  if (!/\.(ts|mjs)$/.test(file)) return { content: source };
  const code = file.endsWith(".ts") ? stripTypes(file, String(source)) : String(source);
  const referencedFiles = (code.match(RELATIVE_PATH) ?? []).map((path) =>
    join(dirname(file), path),
  );
  const forbiddenFile = referencedFiles.find((path) => /^(test|scripts)\//.test(path));
  if (forbiddenFile)
    throw new Error(`${file} needs ${forbiddenFile}, which is no part of the product.`);
  return {
    content: replaceTsExtensions(code),
    referencedFiles: referencedFiles.filter((path) => !path.startsWith("..")),
  };
}

function stripTypes(file: string, source: string): string {
  try {
    return stripTypeScriptTypes(source);
  } catch (cause) {
    throw new Error(`${file} can't be built: ${(cause as Error).message}`, { cause });
  }
}

function buildManifest(source: string): string {
  const manifest = JSON.parse(source) as Record<string, unknown>;
  const keptFields = Object.fromEntries(
    MANIFEST_FIELDS.map((field) => [field, manifest[field]]),
  );
  return `${replaceTsExtensions(JSON.stringify(keptFields, null, 2))}\n`;
}
