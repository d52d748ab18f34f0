/**
 * Checks that the recipes and the template for new domains use no deprecated API.
 * test/system/processes/new-domain.test.ts tests that they work.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { listCodeSpans } from "../support/markdown.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const find = (...patterns: string[]): string[] => globSync(patterns, { cwd: ROOT });
const capture = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found = ""]) => found);

const deprecated = new Set(
  find("mixins/index.ts", "mixins/{entries,compat}/*.ts").flatMap((file) =>
    capture(read(file), /@deprecated \*\/ (?:type )?(\w+)/g),
  ),
);

/**
 * Returns the deprecated names and old paths in a text. It compares names, because `#backbone` and `#shared` re-export
 * the library without its deprecation tags.
 */
function findDeprecated(text: string): string[] {
  const names = [
    ...capture(text, /import (?:type )?\{([^}]*)\} from "#/g),
    ...capture(text, /interface (\w+) extends/g),
    // In prose, only names with a capital letter count, because a plain word such as `when` may be an option and not
    // the export of that name.
    ...listCodeSpans(text).flatMap((span) => /^\w*[A-Z]\w*/.exec(span) ?? []),
  ].flatMap((list) => list.split(",").map((name) => name.replace("type ", "").trim()));
  const oldPaths = capture(text, /\b(mixins\/(?:kit|domain)\/)/g);
  return [...names.filter((name) => deprecated.has(name)), ...oldPaths];
}

it.each(["docs/contributors/recipes.md", ...find("scripts/new-domain/template/**/*.ts")])(
  "%s uses no deprecated library export and no old import path",
  (file) => expect(findDeprecated(read(file))).toEqual([]),
);

it("the product imports no deprecated export of the library's internal entry points", () => {
  const replaced = find("mixins/internal/*.ts").flatMap((file) =>
    capture(read(file), /@deprecated \*\/ (?:type )?(?:\w+ as )?(\w+)/g),
  );
  expect(replaced).toEqual(expect.arrayContaining(["onTogether", "SLOW", "BRIEF"]));
  const found = find("{services,cli,repl}/**/*.ts").flatMap((file) =>
    capture(read(file), /import (?:type )?\{([^}]*)\} from "#backbone/g)
      .flatMap((list) => capture(list, /(\w+)/g))
      .filter((name) => replaced.includes(name))
      .map(
        (name) => `${file} imports ${name}; the library's source names its replacement`,
      ),
  );
  expect(found).toEqual([]);
});

it("the deprecation checker finds deprecated names in imports, interface declarations and prose", () => {
  const page = [
    '+import { type Handlers, type Tx } from "#backbone";',
    'import { newId } from "../../mixins/kit/ids.ts";',
    "interface ServiceDeps extends Own {}",
    "Use `onTogether(handleAll)` or `tx.publish`.",
  ].join("\n");
  expect(findDeprecated(page)).toEqual([
    "Handlers",
    "ServiceDeps",
    "onTogether",
    "mixins/kit/",
  ]);
});
