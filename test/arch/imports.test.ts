/** Checks the rules for imports between the folders that docs/contributors/architecture.md describes. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { type Import, parseImports } from "../../scripts/testing/specifiers.ts";

function listSources(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name) && !/^(dist|node_modules)\//.test(name))
    .map((name) => join(folder, name));
}

const loadImports = (...folders: string[]): Import[] =>
  folders
    .flatMap(listSources)
    .flatMap((file) => parseImports(file, readFileSync(join(ROOT, file), "utf8")));

const isLibrary = (file: string): boolean => file.startsWith("mixins/");
const isShared = (file: string): boolean => file.startsWith("services/shared/");

const imports = loadImports("services", "mixins", "cli/repl");

/**
 * Returns a file's domain, such as `tickets` for `services/tickets/actions/create.ts`, or undefined for a file outside
 * all domains, such as `services/contracts.ts`.
 */
const getDomain = (file: string): string | undefined =>
  /^services\/(?!shared\/)([^/]+)\//.exec(file)?.[1];
/** Matches the data-only files that a contract may import, including the contracts of a large domain's features. */
const isPartOfContract = (file: string): boolean =>
  /^services\/[^/]+\/((schemas|states|topics|contract-[a-z-]+)|.+\/(contract|schemas|states|money))\.ts$/.test(
    file,
  );
const isContract = (file: string): boolean =>
  /^services\/[^/]+\/contract\.ts$/.test(file);

/** Returns the imports that reach into another domain's files other than its contract.ts. */
const findCrossDomainImports = (candidates: readonly Import[]): Import[] =>
  candidates.filter(
    ({ from, to }) =>
      getDomain(to) !== undefined && getDomain(from) !== getDomain(to) && !isContract(to),
  );

/** The library's layers, from bottom to top. */
const LIBRARY_LAYERS = `base/util base/contracts base/mongo base/amqp base/telemetry
  outbox idempotency options.ts settings.ts installation backbone.ts jobs dead-letters consumer relay health
  migrations service
  extras/db extras/operations extras/testing index.ts entries`.split(/\s+/);
/** Returns a library file's index in `LIBRARY_LAYERS`. Mixin and middleware files count as `service`. */
const getLibraryLayer = (file: string): number =>
  LIBRARY_LAYERS.findIndex((layer) =>
    file.replace(/\w+\.(mixin|middleware)\.ts$/, "service").startsWith(`mixins/${layer}`),
  );

/** Returns an import cycle as text, such as "a -> b -> a", or undefined if there is none. */
function findCycle(
  candidates: readonly Import[],
  toGraphNode: (file: string) => string | undefined,
): string | undefined {
  const edges = new Map<string, Set<string>>();
  for (const { from, to } of candidates) {
    const [a, b] = [toGraphNode(from), toGraphNode(to)];
    if (a && b && a !== b) edges.set(a, (edges.get(a) ?? new Set()).add(b));
  }
  /** The vertices from which no cycle is reachable. Remembering them avoids walking every path among a thousand files. */
  const acyclicVertices = new Set<string>();
  const walk = (vertex: string, path: readonly string[]): string | undefined => {
    if (acyclicVertices.has(vertex)) return undefined;
    if (path.includes(vertex))
      return [...path.slice(path.indexOf(vertex)), vertex].join(" -> ");
    for (const next of edges.get(vertex) ?? []) {
      const found = walk(next, [...path, vertex]);
      if (found) return found;
    }
    acyclicVertices.add(vertex);
    return undefined;
  };
  for (const vertex of edges.keys()) {
    const found = walk(vertex, []);
    if (found) return found;
  }
  return undefined;
}

/**
 * The repository's layers from bottom to top: the product, `test/harness`, the suites in `test/proof/`, and the tests.
 * A suite in `test/proof/` may import the harness, but no other suite.
 */
const REPO_LAYERS = [/^(?!test\/)/, /^test\/harness\//, /^test\/proof\//, /^test\//];
const getRepoLayer = (file: string): number =>
  REPO_LAYERS.findIndex((layer) => layer.test(file));
const getProofSuite = (file: string): string | undefined =>
  /^test\/proof\/([^/]+)/.exec(file)?.[1];

const findLayerViolations = (candidates: readonly Import[]): Import[] =>
  candidates.filter(({ from, to }) => {
    const [importerLayer, importedLayer] = [getRepoLayer(from), getRepoLayer(to)];
    const isOtherSuite =
      importerLayer === 2 &&
      importedLayer === 2 &&
      getProofSuite(from) !== getProofSuite(to);
    return importerLayer < importedLayer || isOtherSuite;
  });

const formatImports = (found: readonly Import[]): string[] =>
  found.map(({ from, to }) => `${from} imports ${to}`);

describe("import rules", () => {
  it("code outside a domain imports only that domain's contract.ts", () => {
    expect(formatImports(findCrossDomainImports(imports))).toEqual([]);
  });

  it("the library imports no file outside mixins/", () => {
    expect(
      formatImports(imports.filter(({ from, to }) => isLibrary(from) && !isLibrary(to))),
    ).toEqual([]);
  });

  it("the product imports the library and services/shared only through their # aliases", () => {
    const isDeep = ({ from, to, specifier }: Import): boolean =>
      to.startsWith("mixins/")
        ? !isLibrary(from) && !specifier.startsWith("#")
        : isShared(to) && !isShared(from) && !specifier.startsWith("#");
    expect(
      formatImports([...imports, ...loadImports("cli", "scripts")].filter(isDeep)),
    ).toEqual([]);
  });

  it("services/shared imports no domain", () => {
    expect(
      formatImports(
        imports.filter(
          ({ from, to }) => isShared(from) && to.startsWith("services/") && !isShared(to),
        ),
      ),
    ).toEqual([]);
  });

  it("the library contains no product terms and does not read process.env", () => {
    // `ops:` is a field of MongoDB's command `bulkWrite`.
    const words =
      /building|\broles?\b|\biam\b|\bops\b(?!: operations)|(?<!@)resident|ticket|process\.env/i;
    const found = listSources("mixins")
      .filter(isLibrary)
      .flatMap((file) =>
        readFileSync(join(ROOT, file), "utf8")
          .split("\n")
          .flatMap((line) => (words.test(line) ? `${file}: ${line.trim()}` : [])),
      );
    expect(found).toEqual([]);
  });

  it("no library file imports from a higher layer of the library", () => {
    const isWrong = ({ from, to }) =>
      isLibrary(from) &&
      (getLibraryLayer(to) < 0 || getLibraryLayer(from) < getLibraryLayer(to));
    expect(formatImports(imports.filter(isWrong))).toEqual([]);
  });

  it("there is no import cycle between domains", () => {
    expect(findCycle(imports, getDomain)).toBeUndefined();
  });

  it("contract files import only schemas and other contracts, and no runtime code", () => {
    const isData = ({ from, to }: Import): boolean =>
      isContract(to) ||
      /^mixins\/entries\/internal\/(contracts|basics|operations|support)\.ts$/.test(to) ||
      (isShared(to) &&
        !/^services\/shared\/(domain|node|mongo|documents|tracing|workers)\//.test(
          to.replace(/domain\/(or-stored|refusal)/, ""),
        )) ||
      (isPartOfContract(to) && getDomain(from) === getDomain(to));
    const runtimeImports = imports.filter(
      (entry) =>
        (isContract(entry.from) || isPartOfContract(entry.from)) && !isData(entry),
    );
    expect(formatImports(runtimeImports)).toEqual([]);
  });

  it("services import nothing from cli/ or scripts/, and cli/ imports nothing from scripts/", () => {
    expect(
      formatImports(
        loadImports("services").filter(({ to }) => /^(cli|scripts)\//.test(to)),
      ),
    ).toEqual([]);
    const commandImports = loadImports("cli");
    expect(
      formatImports(commandImports.filter(({ to }) => to.startsWith("scripts/"))),
    ).toEqual([]);
  });

  it("cli/ does not import moleculer.config.ts, which imports it", () => {
    const isConfig = ({ to }) => to === "moleculer.config.ts";
    expect(formatImports(loadImports("cli").filter(isConfig))).toEqual([]);
  });

  it("no file in cli/ imports from a higher layer of cli/", () => {
    const order =
      "repl sandbox terminal system installation servers demo model teams backup supervisor init doctor self-check commands";
    const rank = (file: string) => order.split(" ").indexOf(file.split("/")[1]);
    const isWrong = ({ from, to }) =>
      to.startsWith("cli/") && (rank(to) < 0 || rank(from) < rank(to));
    expect(formatImports(loadImports("cli").filter(isWrong))).toEqual([]);
  });

  it("the commands that Kubernetes runs have a one-line entry point in scripts/", () => {
    for (const name of ["backup.ts", "restore.ts", "repl.ts"])
      expect(readFileSync(join(ROOT, "scripts", name), "utf8")).toBe(
        `import "../cli/commands/${name}";\n`,
      );
  });

  it("imports go in one direction only: tests -> test/proof/ -> test harness -> product", () => {
    const allImports = [...imports, ...loadImports("cli", "scripts", "test")];
    expect(formatImports(findLayerViolations(allImports))).toEqual([]);
  });

  it("every import names an existing file, including its extension", () => {
    // The tests are not type-checked, so their imports are checked here too. Tests also contain code samples in
    // strings, so only imports at the start of a line count.
    const testImports = listSources("test")
      .filter((file) => !file.startsWith("test/support/earlier-version/"))
      .flatMap((file) => {
        const lines = readFileSync(join(ROOT, file), "utf8").match(/^(import|}) .*/gm);
        return parseImports(file, lines?.join("\n") ?? "");
      });
    const brokenImports = [...imports, ...testImports].filter(
      ({ to }) => !existsSync(join(ROOT, to)),
    );
    expect(formatImports(brokenImports)).toEqual([]);
  });
});

describe("the import checker", () => {
  it("parses default, type, dynamic and side-effect imports and re-exports, and skips packages", () => {
    const source =
      'import a from "../x.tsx";\nimport type { B } from "./b.ts";\nexport * from "./c.ts";\nawait import("./d.ts");\nimport "./e.ts";\nimport z from "zod";';
    expect(parseImports("services/a/model.ts", source).map(({ to }) => to)).toEqual([
      "services/x.tsx",
      "services/a/b.ts",
      "services/a/c.ts",
      "services/a/d.ts",
      "services/a/e.ts",
    ]);
  });

  it("detects an import from a higher layer or from another suite in test/proof/", () => {
    const sampleImports = [
      ...parseImports("services/a/x.ts", 'import "#harness/waits";'),
      ...parseImports(
        "test/harness/x.ts",
        'import "../proof/bench/run.ts"; import "./y.ts";',
      ),
      ...parseImports(
        "test/proof/fuzz/x.ts",
        'import "../bench/run.ts"; import "#harness/y";',
      ),
      ...parseImports("test/unit/x.ts", 'import "../proof/bench/run.ts";'),
    ];
    expect(formatImports(findLayerViolations(sampleImports))).toEqual([
      "services/a/x.ts imports test/harness/waits.ts",
      "test/harness/x.ts imports test/proof/bench/run.ts",
      "test/proof/fuzz/x.ts imports test/proof/bench/run.ts",
    ]);
  });

  it("detects an import of another domain's internals, and a cycle between domains", () => {
    const internalImports = parseImports(
      "services/search/model.ts",
      'import { x } from "../tickets/model.ts";',
    );
    expect(formatImports(findCrossDomainImports(internalImports))).toEqual([
      "services/search/model.ts imports services/tickets/model.ts",
    ]);
    const cycle = [
      ...parseImports("services/a/x.ts", 'import "../b/contract.ts";'),
      ...parseImports("services/b/x.ts", 'import "../a/contract.ts";'),
    ];
    expect(findCrossDomainImports(cycle)).toEqual([]);
    expect(findCycle(cycle, getDomain)).toBe("a -> b -> a");
  });
});

describe("import cycles between files, including type imports", () => {
  const FOLDERS = ["services", "mixins", "portal", "scripts/new-domain/template"];
  const identity = (file: string): string => file;

  it.each(FOLDERS)("%s/ has no import cycle", (folder) => {
    expect(findCycle(loadImports(folder), identity)).toBeUndefined();
  });

  it("detects a cycle through type imports and re-exports, but accepts two paths to the same file", () => {
    const twoPaths = [
      ...parseImports("x/a.ts", 'import "./b.ts"; import "./c.ts";'),
      ...parseImports("x/b.ts", 'export * from "./c.ts";'),
    ];
    expect(findCycle(twoPaths, identity)).toBeUndefined();
    const backImport = parseImports("x/c.ts", 'import type { A } from "./a.ts";');
    expect(findCycle([...twoPaths, ...backImport], identity)).toBe(
      "x/a.ts -> x/b.ts -> x/c.ts -> x/a.ts",
    );
  });
});
