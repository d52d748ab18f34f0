/** A checkout with today's product, as it is on disk, and the tests and tools of an earlier release. */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative } from "node:path";
import { BIN_DIR, ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import { RENAMED, renameMembers } from "./renamed.ts";

/** The pages are among them because tests run their examples. */
const OF_THE_RELEASE = [
  "test",
  "proof",
  "scripts",
  "docs",
  "README.md",
  "jest.config.js",
];
const PRODUCT = ["{mixins,services,repl,cli,sandbox}/**/*.ts", "moleculer.config.ts"];

const NAMED_IMPORT = /^import \{([^}]*)\} from "(\.[^"]+\.ts|#shared\/[^"]+)";/gm;
const DECLARED = /^export (?:async |abstract )?(?:const|let|function\*?|class) (\w+)/gm;
const LISTED = /^export \{([^}]*)\}/gm;

const git = (...args: string[]): Buffer =>
  execFileSync("git", args, { cwd: ROOT, maxBuffer: 2 ** 30, stdio: "pipe" });

export function assembleCheckout(commit: string, folder: string): void {
  try {
    git("cat-file", "-e", commit);
  } catch {
    throw new StartError(`git does not have ${commit}`, "run git fetch --unshallow");
  }
  const others = OF_THE_RELEASE.map((path) => `:!${path}`);
  const today = git("ls-files", "-zco", "--exclude-standard", "--", ...others);
  for (const file of today.toString().split("\0"))
    if (file && existsSync(join(ROOT, file)))
      cpSync(join(ROOT, file), join(folder, file));
  const input = git("archive", commit, ...OF_THE_RELEASE);
  execFileSync("tar", ["-x", "-C", folder], { input });
  followMovedNames(folder);
  mkdirSync(join(folder, ".data"));
  symlinkSync(BIN_DIR, join(folder, ".data/bin"));
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
}

const findNames = (source: string, pattern: RegExp): string[] =>
  [...source.matchAll(pattern)].flatMap(([, names = ""]) => names.match(/\w+/g) ?? []);

/** The number of folders and file names that two paths have in common. */
const countShared = (a: string, b: string): number =>
  a.split("/").filter((part) => b.split("/").includes(part)).length;

/**
 * Tests also import the product's insides, which may move. Each such name is imported from where it is declared today. One that
 * is gone becomes undefined, so that only the tests fail that use it. The frozen surface guards the paths that are promised.
 */
function followMovedNames(folder: string): void {
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  const declared = globSync(PRODUCT, { cwd: folder }).map((file) => ({
    file,
    names: findNames(read(file), DECLARED),
  }));
  const findHome = (name: string, earlier: string): string | undefined => {
    const source = existsSync(join(folder, earlier)) ? read(earlier) : "";
    const names = [...findNames(source, DECLARED), ...findNames(source, LISTED)];
    if (names.includes(name) || /^export (\*|const [{[])/m.test(source)) return earlier;
    return declared
      .flatMap(({ file, names }) => (names.includes(name) ? file : []))
      .sort((a, b) => countShared(b, earlier) - countShared(a, earlier))[0];
  };
  for (const file of globSync(`{${OF_THE_RELEASE}}/**/*.ts`, { cwd: folder })) {
    const follow = (statement: string, list: string, specifier: string): string => {
      const earlier = specifier.startsWith("#")
        ? `services/${specifier.slice(1)}.ts`
        : join(dirname(file), specifier);
      if (OF_THE_RELEASE.includes(earlier.split("/")[0] ?? "")) return statement;
      const imports = [...list.matchAll(/(type )?(\w+)(?: as (\w+))?/g)].map(
        ([, isType, name = "", alias = name]) => {
          if (isType) return "";
          const today = RENAMED[earlier]?.[name] ?? name;
          const home = findHome(today, earlier);
          if (!home) return `const ${alias} = undefined;`;
          return `import { ${today} as ${alias} } from "./${relative(dirname(file), home)}";`;
        },
      );
      // Stack traces keep the line numbers of the release.
      return imports.join("") + "\n".repeat(statement.split("\n").length - 1);
    };
    writeFileSync(
      join(folder, file),
      renameMembers(read(file)).replace(NAMED_IMPORT, follow),
    );
  }
}
