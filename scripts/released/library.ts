/**
 * Takes a snapshot of the library's public interface for a release ("freezes" it). Also finds the changes that would
 * break an application written for such a snapshot.
 */
import { spawnSync } from "node:child_process";
import {
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { toEntryFile } from "../build/library-entries.ts";
import { findSurfaceBreaks } from "./breaks.ts";
import { loadLibrarySurface, readEntries, toSpecifier } from "./library-surface.ts";
import { findExample, joinExamples, readManual } from "./readme-programs.ts";
import type { Files, Surface } from "./surface.ts";
import { CHECK_LABEL, toTypeChecks } from "./type-checks.ts";

export interface FrozenLibrary {
  entries: string[];
  surface: Surface;
  /** The text of each `.d.ts` file, by the path of its source file. */
  declarations: Files;
  /**
   * Example programs that must keep working with the next release, by file name. They come from the library's manual and
   * from examples/shop.
   */
  programs: Files;
}

const LIBRARY_DIR = join(ROOT, "mixins");

/** Creates a temporary folder. It is inside the repository, so that the compiler finds the packages in `node_modules`. */
function createScratchDir(): ReturnType<typeof mkdtempDisposableSync> {
  mkdirSync(join(ROOT, ".data"), { recursive: true });
  return mkdtempDisposableSync(join(ROOT, ".data/library-"));
}

export function writeFiles(folder: string, files: Files): void {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}

/** Runs the TypeScript compiler, and returns its error messages. */
function compile(cwd: string, ...args: string[]): string[] {
  const tsc = join(ROOT, "node_modules/.bin/tsc");
  const { status, stdout, stderr } = spawnSync(tsc, ["--pretty", "false", ...args], {
    cwd,
    encoding: "utf8",
  });
  if (status !== 0 && !stdout) throw new Error(`The compiler failed: ${stderr}`);
  return stdout.split(/\n(?! )/).filter(Boolean);
}

export async function readLibrary(folder = LIBRARY_DIR): Promise<FrozenLibrary> {
  const read = (...path: string[]): string => readFileSync(join(...path), "utf8");
  using scratch = createScratchDir();
  const errors = compile(folder, "--removeComments", "--outDir", scratch.path);
  if (errors.length > 0) throw new Error(errors.join("\n"));
  const declarations = globSync("**/*.d.ts", { cwd: scratch.path })
    .sort()
    .map((file) => [file.replace(".d.ts", ".ts"), read(scratch.path, file)]);
  const readme = readManual(folder);
  return {
    entries: readEntries(folder),
    surface: await loadLibrarySurface(folder),
    declarations: Object.fromEntries(declarations),
    programs: {
      "first.mts": findExample(readme, "await broker.start()"),
      "contract.mts": findExample(readme, "defineContract"),
      "all.mjs": joinExamples(readme),
      "shell.mjs": `import { ServiceBroker } from "moleculer";\n${findExample(readme, "shell.repl()")}`,
      "shop.mjs": read(folder, "../examples/shop/shop.mjs"),
    },
  };
}

/**
 * Compares the current library with the snapshot of a release.
 * @param folder the source folder of the current library
 * @returns one line for each breaking change
 */
export const findLibraryBreaks = async (
  released: FrozenLibrary,
  folder = LIBRARY_DIR,
): Promise<string[]> => [
  ...findSurfaceBreaks(released.surface, await loadLibrarySurface(folder)),
  ...findTypeBreaks(released, folder),
];

/** Finds breaking changes in the library's types, by compiling checks that are generated from a release's declarations. */
function findTypeBreaks(
  { declarations, entries }: FrozenLibrary,
  folder: string,
): string[] {
  const checks = toTypeChecks(declarations, entries);
  const paths = Object.fromEntries(
    entries.map((entry) => [toSpecifier(entry), [join(folder, toEntryFile(entry))]]),
  );
  const config = {
    extends: join(ROOT, "tsconfig.json"),
    compilerOptions: { paths, verbatimModuleSyntax: false },
    include: ["**/*.ts"],
    exclude: [],
  };
  using scratch = createScratchDir();
  writeFiles(scratch.path, { ...checks, "tsconfig.json": JSON.stringify(config) });
  // Error TS2842 (an unused renaming in a destructured parameter) is ignored, because the compiler itself writes such
  // parameters into declaration files.
  const errors = compile(scratch.path).filter((error) => !error.includes("TS2842"));
  const breaks = errors.map((error) => {
    const [, file = "", line] = /^([^(]+)\((\d+),/.exec(error) ?? [];
    const name = checks[file]?.split("\n")[Number(line) - 1]?.split(CHECK_LABEL)[1];
    // Only the last line of the error message is reported, because it names the innermost cause.
    const cause = error
      .split(/\n|error TS\d+:/)
      .at(-1)
      ?.trim();
    return name ? `type ${name}: ${cause}` : error;
  });
  return [...new Set(breaks)];
}
