/** Who may import whom. The folders are those of docs/contributors/architecture.md. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";
import { type Import, parseImports } from "../../scripts/testing/specifiers.ts";

function sourcesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/^(dist|node_modules)\//.test(name))
    .map((name) => join(folder, name));
}

const importsIn = (...folders: string[]): Import[] =>
  folders
    .flatMap(sourcesIn)
    .flatMap((file) => parseImports(file, readFileSync(join(ROOT, file), "utf8")));

/** Re-exports for the domains of earlier releases, which the library leaves out. */
const isOldPath = (file: string): boolean =>
  /^mixins\/(kit\/|domain\/|outbox\/transaction\.ts)/.test(file);
const isLibrary = (file: string): boolean =>
  file.startsWith("mixins/") && !isOldPath(file);
const isShared = (file: string): boolean => file.startsWith("services/shared/");

const imports = importsIn("services", "mixins", "repl").filter(
  ({ from }) => !isOldPath(from),
);

/** `tickets` of `services/tickets/actions/create.ts`; undefined outside of any domain (`services/contracts.ts`). */
const domainOf = (file: string): string | undefined =>
  /^services\/(?!shared\/)([^/]+)\//.exec(file)?.[1];
/** Pure data that a contract is made of; a large domain's is put together from those of its parts. */
const isPartOfContract = (file: string): boolean =>
  /^services\/[^/]+\/((schemas|states|topics|contract-[a-z-]+)|[^/]+\/(contract|schemas|states|money))\.ts$/.test(
    file,
  );
const isContract = (file: string): boolean =>
  /^services\/[^/]+\/contract\.ts$/.test(file);

/** Imports of another domain's inside. */
const crossDomain = (all: readonly Import[]): Import[] =>
  all.filter(
    ({ from, to }) =>
      domainOf(to) !== undefined && domainOf(from) !== domainOf(to) && !isContract(to),
  );

/** The library's rooms, from the bottom. */
const ROOMS =
  `util contracts mongo amqp telemetry outbox idempotency options.ts settings.ts installation backbone.ts
  jobs dead-letters consumer relay health service db operations testing compat index.ts entries internal`.split(
    /\s+/,
  );
/** The mixins and the middleware rank with their parts in `service/`, and `restore-input/` with the transactions that call it. */
const levelOf = (file: string): number =>
  ROOMS.indexOf(
    file
      .replace("/compat/restore-input/", "/outbox/")
      .split("/")[1]
      .replace(/^\w+\.(mixin|middleware)\.ts$/, "service"),
  );

/** A circle of places that import each other, as text; undefined: none. */
function circleOf(
  all: readonly Import[],
  placeOf: (file: string) => string | undefined,
): string | undefined {
  const edges = new Map<string, Set<string>>();
  for (const { from, to } of all) {
    const [a, b] = [placeOf(from), placeOf(to)];
    if (a && b && a !== b) edges.set(a, (edges.get(a) ?? new Set()).add(b));
  }
  /** Places that lead to no circle. Without them, every path among a thousand files would be walked. */
  const cleared = new Set<string>();
  const walk = (place: string, path: readonly string[]): string | undefined => {
    if (cleared.has(place)) return undefined;
    if (path.includes(place))
      return [...path.slice(path.indexOf(place)), place].join(" -> ");
    for (const next of edges.get(place) ?? []) {
      const found = walk(next, [...path, place]);
      if (found) return found;
    }
    cleared.add(place);
    return undefined;
  };
  for (const place of edges.keys()) {
    const found = walk(place, []);
    if (found) return found;
  }
  return undefined;
}

/** What proves the product stands above it; each house of `proof/` stands on the world that they share, on no other house. */
const FLOORS = [/^(?!test\/|proof\/)/, /^proof\/world\//, /^proof\//, /^test\//];
const floorOf = (file: string): number => FLOORS.findIndex((floor) => floor.test(file));
const houseOf = (file: string): string | undefined => /^proof\/([^/]+)/.exec(file)?.[1];

const upwards = (all: readonly Import[]): Import[] =>
  all.filter(({ from, to }) => {
    const [above, below] = [floorOf(from), floorOf(to)];
    const isNextDoor = above === 2 && below === 2 && houseOf(from) !== houseOf(to);
    return above < below || isNextDoor;
  });

const told = (found: readonly Import[]): string[] =>
  found.map(({ from, to }) => `${from} imports ${to}`);

describe("imports", () => {
  it("other folders import only a domain's contract.ts", () => {
    expect(told(crossDomain(imports))).toEqual([]);
  });

  it("the library imports nothing but itself", () => {
    expect(
      told(imports.filter(({ from, to }) => isLibrary(from) && !isLibrary(to))),
    ).toEqual([]);
  });

  it("the product enters the library and services/shared by their names", () => {
    const isDeep = ({ from, to, specifier }: Import): boolean =>
      to.startsWith("mixins/")
        ? !isLibrary(from) && !specifier.startsWith("#")
        : isShared(to) && !isShared(from) && !specifier.startsWith("#");
    expect(
      told([...imports, ...importsIn("cli", "scripts", "sandbox")].filter(isDeep)),
    ).toEqual([]);
  });

  it("what the domains share knows no domain", () => {
    expect(
      told(
        imports.filter(
          ({ from, to }) => isShared(from) && to.startsWith("services/") && !isShared(to),
        ),
      ),
    ).toEqual([]);
  });

  it("the library has no word of the application, and does not read the environment", () => {
    const words =
      /building|\broles?\b|\biam\b|\bops\b|(?<!@)resident|ticket|process\.env/i;
    const found = sourcesIn("mixins")
      .filter(isLibrary)
      .flatMap((file) =>
        readFileSync(join(ROOT, file), "utf8")
          .split("\n")
          .flatMap((line) => (words.test(line) ? `${file}: ${line.trim()}` : [])),
      );
    expect(found).toEqual([]);
  });

  it("no import in the library runs upwards", () => {
    const isWrong = ({ from, to }) =>
      isLibrary(from) && (levelOf(to) < 0 || levelOf(from) < levelOf(to));
    expect(told(imports.filter(isWrong))).toEqual([]);
  });

  it("domains form no circle", () => {
    expect(circleOf(imports, domainOf)).toBeUndefined();
  });

  it("a contract, and what it is made of, imports shared schemas and other contracts, nothing that runs", () => {
    const isData = ({ from, to }: Import): boolean =>
      isContract(to) ||
      /^mixins\/internal\/(contracts|basics|operations|support)\.ts$/.test(to) ||
      (isShared(to) &&
        !/^services\/shared\/(domain|node|mongo|documents|tracing|workers)\//.test(
          to.replace(/domain\/(or-stored|refusal)/, ""),
        )) ||
      (isPartOfContract(to) && domainOf(from) === domainOf(to));
    const running = imports.filter(
      (one) => (isContract(one.from) || isPartOfContract(one.from)) && !isData(one),
    );
    expect(told(running)).toEqual([]);
  });

  it("services import no command, and the product imports no tool of contributors", () => {
    expect(told(imports.filter(({ to }) => /^(cli|scripts)\//.test(to)))).toEqual([]);
    const ofCommands = importsIn("cli", "sandbox");
    expect(told(ofCommands.filter(({ to }) => to.startsWith("scripts/")))).toEqual([]);
  });

  it("no import in cli/ runs upwards", () => {
    const order =
      "terminal system installation servers demo model teams backup supervisor init doctor self-check commands";
    const rank = (file: string) => order.split(" ").indexOf(file.split("/")[1]);
    const isWrong = ({ from, to }) =>
      to.startsWith("cli/") && (rank(to) < 0 || rank(from) < rank(to));
    expect(told(importsIn("cli").filter(isWrong))).toEqual([]);
  });

  it("each command is also in scripts/, where units and jobs name it", () => {
    for (const name of readdirSync(join(ROOT, "cli/commands")))
      expect(readFileSync(join(ROOT, "scripts", name), "utf8")).toBe(
        `import "../cli/commands/${name}";\n`,
      );
  });

  it("tests stand on proof, proof on its world, the world on the product, never the other way", () => {
    const all = [...imports, ...importsIn("cli", "scripts", "sandbox", "proof", "test")];
    expect(told(upwards(all))).toEqual([]);
  });

  it("every import names a file that exists, with its extension", () => {
    // No compiler reads the tests. They also hold samples of code, so only imports at the start of a line count.
    const ofTests = sourcesIn("test")
      .filter((file) => !file.startsWith("test/support/earlier-version/"))
      .flatMap((file) => {
        const lines = readFileSync(join(ROOT, file), "utf8").match(/^(import|}) .*/gm);
        return parseImports(file, lines?.join("\n") ?? "");
      });
    const lost = [...imports, ...ofTests].filter(({ to }) => !existsSync(join(ROOT, to)));
    expect(told(lost)).toEqual([]);
  });
});

describe("the check itself", () => {
  it("finds all kinds of imports", () => {
    const source =
      'import a from "../x.ts";\nimport type { B } from "./b.ts";\nexport * from "./c.ts";\nawait import("./d.ts");\nimport "./e.ts";\nimport z from "zod";';
    expect(parseImports("services/a/model.ts", source).map(({ to }) => to)).toEqual([
      "services/x.ts",
      "services/a/b.ts",
      "services/a/c.ts",
      "services/a/d.ts",
      "services/a/e.ts",
    ]);
  });

  it("sees an import that goes up, or next door", () => {
    const some = [
      ...parseImports("services/a/x.ts", 'import "../../proof/world/waits.ts";'),
      ...parseImports("proof/world/x.ts", 'import "../bench/run.ts"; import "./y.ts";'),
      ...parseImports(
        "proof/fuzz/x.ts",
        'import "../bench/run.ts"; import "../world/y.ts";',
      ),
      ...parseImports("test/unit/x.ts", 'import "../../proof/bench/run.ts";'),
    ];
    expect(told(upwards(some))).toEqual([
      "services/a/x.ts imports proof/world/waits.ts",
      "proof/world/x.ts imports proof/bench/run.ts",
      "proof/fuzz/x.ts imports proof/bench/run.ts",
    ]);
  });

  it("sees a foreign inside and a circle", () => {
    const inside = parseImports(
      "services/search/model.ts",
      'import { x } from "../tickets/model.ts";',
    );
    expect(told(crossDomain(inside))).toEqual([
      "services/search/model.ts imports services/tickets/model.ts",
    ]);
    const circle = [
      ...parseImports("services/a/x.ts", 'import "../b/contract.ts";'),
      ...parseImports("services/b/x.ts", 'import "../a/contract.ts";'),
    ];
    expect(crossDomain(circle)).toEqual([]);
    expect(circleOf(circle, domainOf)).toBe("a -> b -> a");
  });
});

describe("circles of files, in which imports of types count too", () => {
  const FOLDERS = ["services", "mixins"];
  const itself = (file: string): string => file;

  it.each(FOLDERS)("%s has none", (folder) => {
    expect(circleOf(importsIn(folder), itself)).toBeUndefined();
  });

  it("are found through types and re-exports, and two ways to one file are none", () => {
    const twoWays = [
      ...parseImports("x/a.ts", 'import "./b.ts"; import "./c.ts";'),
      ...parseImports("x/b.ts", 'export * from "./c.ts";'),
    ];
    expect(circleOf(twoWays, itself)).toBeUndefined();
    const back = parseImports("x/c.ts", 'import type { A } from "./a.ts";');
    expect(circleOf([...twoWays, ...back], itself)).toBe(
      "x/a.ts -> x/b.ts -> x/c.ts -> x/a.ts",
    );
  });
});
