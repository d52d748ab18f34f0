/** A test file that outgrows the limit is split by topic, or moves its set-up to test/support/fixtures. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";

const MAX_LINES = 300;

it(`no test file has more than ${MAX_LINES} lines`, () => {
  const files = globSync("test/**/*.test.ts", { cwd: ROOT }).map((file) => ({
    file,
    lines: readFileSync(join(ROOT, file), "utf8").trimEnd().split("\n").length,
  }));
  expect(files).not.toEqual([]);
  expect(files.filter(({ lines }) => lines > MAX_LINES)).toEqual([]);
});

const indentOf = (line: string): number => line.search(/\S/);

/** Returns the line that opens the block around a line. It relies on the formatter's indentation. */
function openerOf(lines: readonly string[], index: number): string | undefined {
  const depth = indentOf(lines[index] ?? "");
  const at = lines
    .slice(0, index)
    .findLastIndex((line) => /^ *[\w(]/.test(line) && indentOf(line) < depth);
  const isCallback = /^ *(async )?\([^()]*\) => \{$/.test(lines[at] ?? "");
  return isCallback ? openerOf(lines, at) : lines[at];
}

/** Returns the `let`s at the top level or directly in a `describe`. */
const sharedLets = (source: string): string[] =>
  source.split("\n").filter((line, index, lines) => {
    if (!/^ *let /.test(line)) return false;
    const opener = openerOf(lines, index);
    return opener === undefined || /^ *(\(.* \? )?describe/.test(opener);
  });

it("no tests share a `let`: they get constants from `setUp`", () => {
  const found = globSync("test/**/*.test.ts", { cwd: ROOT }).flatMap((file) =>
    sharedLets(readFileSync(join(ROOT, file), "utf8")).map((line) => `${file}: ${line}`),
  );
  expect(found).toEqual([]);
});

it.each([
  ["let a;", 1],
  ['describe("x", () => {\n  let a;', 1],
  ['(isThere ? describe : describe.skip)("x", () => {\n  let a;', 1],
  ['describe.each([\n  1,\n])(\n  "x",\n  (n) => {\n    let a;', 1],
  ['describe("x", () => {\n  it("y", () => {\n    let a;', 0],
  ["function helper() {\n  let a;", 0],
])("the source %j has %i shared `let`s", (source, count) => {
  expect(sharedLets(source)).toHaveLength(count);
});
