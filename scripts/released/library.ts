/** Freezes the library, and finds what a program written against a frozen one would miss. */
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
import { surfaceBreaks } from "./breaks.ts";
import { HARMLESS } from "./harmless.ts";
import { librarySurface, readEntries, toSpecifier } from "./of-library.ts";
import type { Files, Surface } from "./offer.ts";
import { findExample, joinExamples, readManual } from "./readme-programs.ts";
import { LABEL, toTypeChecks } from "./type-checks.ts";

export interface FrozenLibrary {
  entries: string[];
  surface: Surface;
  /** By the path of their source. */
  declarations: Files;
  /** Those of the README, and the shop. */
  programs: Files;
}

const LIBRARY = join(ROOT, "mixins");

/** Inside the repository, so that packages are found. */
function openScratch(): ReturnType<typeof mkdtempDisposableSync> {
  mkdirSync(join(ROOT, ".data"), { recursive: true });
  return mkdtempDisposableSync(join(ROOT, ".data/library-"));
}

export function writeFiles(folder: string, files: Files): void {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}

/** @returns the compiler's errors */
function compile(cwd: string, ...args: string[]): string[] {
  const tsc = join(ROOT, "node_modules/.bin/tsc");
  const { status, stdout, stderr } = spawnSync(tsc, ["--pretty", "false", ...args], {
    cwd,
    encoding: "utf8",
  });
  if (status !== 0 && !stdout) throw new Error(`The compiler failed: ${stderr}`);
  return stdout.split(/\n(?! )/).filter(Boolean);
}

export async function readLibrary(folder = LIBRARY): Promise<FrozenLibrary> {
  const read = (...path: string[]): string => readFileSync(join(...path), "utf8");
  using scratch = openScratch();
  const errors = compile(folder, "--removeComments", "--outDir", scratch.path);
  if (errors.length > 0) throw new Error(errors.join("\n"));
  const declarations = globSync("**/*.d.ts", { cwd: scratch.path })
    .sort()
    .map((file) => [file.replace(".d.ts", ".ts"), read(scratch.path, file)]);
  const readme = readManual(folder);
  return {
    entries: readEntries(folder),
    surface: await librarySurface(folder),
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

/** @param folder the source of today's library. @returns one line for each break, which begins with its release */
export async function libraryBreaks(
  releases: readonly [string, FrozenLibrary][],
  folder = LIBRARY,
): Promise<string[]> {
  if (releases.length === 0) return [];
  const today = await librarySurface(folder);
  return [
    ...releases.flatMap(([release, { surface }]) =>
      surfaceBreaks(surface, today).map((line) => `${release} ${line}`),
    ),
    ...typeBreaks(releases, folder),
  ];
}

/** One program with a folder for each release, because most of the compiler's time goes to today's library. */
function typeBreaks(
  releases: readonly [string, FrozenLibrary][],
  folder: string,
): string[] {
  const checks: Files = Object.fromEntries(
    releases.flatMap(([release, { declarations, entries }]) =>
      Object.entries(toTypeChecks(declarations, entries)).map(([file, text]) => [
        join(release, file),
        text,
      ]),
    ),
  );
  const paths = Object.fromEntries(
    releases
      .flatMap(([, { entries }]) => entries)
      .map((entry) => [toSpecifier(entry), [join(folder, toEntryFile(entry))]]),
  );
  const config = {
    extends: join(ROOT, "tsconfig.json"),
    compilerOptions: { paths, verbatimModuleSyntax: false },
    include: ["**/*.ts"],
    exclude: [],
  };
  using scratch = openScratch();
  writeFiles(scratch.path, { ...checks, "tsconfig.json": JSON.stringify(config) });
  // TS2842 objects to a renamed parameter, as the compiler itself writes it into declarations.
  const errors = compile(scratch.path).filter((error) => !error.includes("TS2842"));
  const breaks = errors.flatMap((error) => {
    const [, file = "", line] = /^([^(]+)\((\d+),/.exec(error) ?? [];
    const name = checks[file]?.split("\n")[Number(line) - 1]?.split(LABEL)[1];
    // The last line of an error is its innermost cause.
    const cause = error
      .split(/\n|error TS\d+:/)
      .at(-1)
      ?.trim();
    if (!name) return error;
    const found = `type ${name}: ${cause}`;
    return Object.hasOwn(HARMLESS, found) ? [] : `${file.split("/")[0]} ${found}`;
  });
  return [...new Set(breaks)];
}
