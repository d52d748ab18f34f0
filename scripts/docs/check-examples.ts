/**
 * Compiles the manual's TypeScript examples with `strict`, and prints each error with its page and line.
 * The client's types must exist, so run `npm run client -- --types` first.
 */
import { spawnSync } from "node:child_process";
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";

/**
 * The pages whose examples are compiled. The contributors' pages are left out, because their examples are only
 * fragments of the product's code.
 */
const PAGES = [
  "README.md",
  "docs/{developers,operators}/*.md",
  "mixins/{README.md,docs/*.md}",
];

/** The values that examples use without declaring them, because they come from the reader's own code. */
const PREDECLARED_VALUES = `
  declare const url: string, id: string, secret: string, body: string;
  declare const token: () => string;
  declare const session: { accessToken: string };
  declare const headers: Record<string, string>;`;

const COMPILER_OPTIONS = {
  strict: true,
  module: "nodenext",
  lib: ["esnext", "dom"],
  types: ["node"],
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  checkers: 1,
};

interface Example {
  page: string;
  /**
   * The example's code. Empty lines are put in front of it, so that the compiler reports the line numbers of the
   * Markdown page.
   */
  code: string;
}

/**
 * Returns the `ts` code blocks of a page that can be compiled. Blocks without an import are skipped, because they are
 * fragments. Blocks with a file name after `ts` are skipped too, because they belong to the library's tutorial, which
 * has its own test.
 */
function readExamples(page: string): Example[] {
  const text = readFileSync(join(ROOT, page), "utf8");
  return [...text.matchAll(/^ *```ts(\n.*?)^ *```$/gms)]
    .filter(([, code = ""]) => /^ *import /m.test(code))
    .map(({ 1: code, index }) => ({
      page,
      code: text.slice(0, index).replace(/[^\n]/g, "") + code,
    }));
}

// The scratch folder is inside the repository, so that the compiler finds the packages in `node_modules`.
mkdirSync(join(ROOT, ".data"), { recursive: true });
const scratchDir = mkdtempSync(join(ROOT, ".data/examples-"));

function runCompiler(include: readonly string[], options: object): void {
  const compilerOptions = { ...COMPILER_OPTIONS, ...options };
  writeFileSync(
    join(scratchDir, "tsconfig.json"),
    JSON.stringify({ compilerOptions, include }),
  );
  const { status, stdout, stderr } = spawnSync(
    join(ROOT, "node_modules/.bin/tsc"),
    ["--pretty", "false"],
    { cwd: scratchDir, encoding: "utf8" },
  );
  process.stdout.write(stdout.replace(/\.md\.\d+\.ts/g, ".md") + stderr);
  if (status !== 0) process.exitCode = 1;
}

/**
 * Generates the `.d.ts` files of the library and the client. The examples are compiled against these files, as a user's
 * code is, which is also much faster than checking the sources again.
 */
function emitDeclarations(): void {
  const entries = ["mixins/index.ts", "mixins/entries", "clients/typescript/src"];
  runCompiler(
    entries.map((entry) => join(ROOT, entry)),
    {
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      exactOptionalPropertyTypes: true,
      rootDir: ROOT,
      outDir: "types",
    },
  );
}

function compileExamples(examples: readonly Example[]): void {
  const files = examples.map(({ page, code }, index) => {
    const file = `${page}.${index}.ts`;
    mkdirSync(dirname(join(scratchDir, file)), { recursive: true });
    writeFileSync(join(scratchDir, file), code);
    return file;
  });
  runCompiler(["given.d.ts", ...files], {
    noEmit: true,
    paths: {
      "@residents/client": ["./types/clients/typescript/src/index.d.ts"],
      "@residents/backbone": ["./types/mixins/index.d.ts"],
      "@residents/backbone/*": ["./types/mixins/entries/*.d.ts"],
    },
  });
}

// An example that extends a module's types would change them for the other examples, so it is compiled separately.
const projects = Map.groupBy(
  globSync(PAGES, { cwd: ROOT }).flatMap(readExamples),
  ({ page, code }) => (/^ *(declare module|import ")/m.test(code) ? page : "all others"),
);
try {
  writeFileSync(join(scratchDir, "given.d.ts"), PREDECLARED_VALUES);
  emitDeclarations();
  for (const examples of projects.values()) compileExamples(examples);
} finally {
  rmSync(scratchDir, { recursive: true });
}
