/** Tests Jest as an editor starts it: directly, and with the system's Node. */
import { execFile } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { delimiter, join, relative } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { makeScratch } from "../support/compiler.ts";

const scratch = makeScratch();
afterAll(() => rmSync(scratch, { recursive: true }));

const testSign = (n: number): string => `import { sign } from "./sign.ts";
test("sign", () => expect(sign(${n})).toBe(${n}));`;

const FILES = {
  "sign.ts": `export function sign(n: number): number {
  if (n > 0) {
    return 1;
  }
  if (n < 0) {
    return -1;
  }
  return 0;
}
export function unused(): number {
  return 2;
}`,
  "unloaded.ts": "export const one: number = 1;",
  "positive.test.ts": testSign(1),
  "negative.test.ts": testSign(-1),
};

it("Jest provides its globals, and its coverage report lists exactly the lines that no test file ran", async () => {
  for (const [name, text] of Object.entries(FILES))
    writeFileSync(join(scratch, name), text);
  const PATH = process.env.PATH?.split(delimiter)
    .filter((folder) => !folder.includes("node_modules"))
    .join(delimiter);
  const { stdout } = await promisify(execFile)(
    "node",
    [
      "node_modules/jest/bin/jest.js",
      "--runInBand",
      "--coverage",
      "--coverageReporters=text",
      `--roots=${scratch}`,
      "--testMatch=**/*.test.ts",
      `--collectCoverageFrom=${relative(ROOT, scratch)}/*.ts`,
    ],
    { cwd: ROOT, env: { ...process.env, PATH, FORCE_COLOR: "0" } },
  );
  const uncovered = [...stdout.matchAll(/(\w+\.ts) .*\| (\S*) *$/gm)];
  expect(uncovered.map((match) => match.slice(1))).toEqual([
    ["sign.ts", "8,11-12"],
    ["unloaded.ts", "1"],
  ]);
});
