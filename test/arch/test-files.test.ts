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
