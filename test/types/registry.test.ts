/** Runs the compiler to check the type registries of events and actions. */
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { compile, configFor, makeScratch } from "../support/compiler.ts";

const MARK = /@ts-expect-error (TS\d+)/;
const scratch = makeScratch();
afterAll(() => rmSync(scratch, { recursive: true }));

it("invalid event names, payloads, action names and params cause the expected compiler errors, and valid ones compile", () => {
  const cwd = import.meta.dirname;
  const expected: string[] = [];
  for (const name of globSync("*.ts", { cwd, exclude: ["*.test.ts"] })) {
    const lines = readFileSync(join(cwd, name), "utf8").split("\n");
    for (const [index, line] of lines.entries()) {
      const code = MARK.exec(line)?.[1];
      if (code) expected.push(`${name}:${index + 2} ${code}`);
    }
    writeFileSync(
      join(scratch, name),
      lines.map((line) => line.replace(MARK, "$1")).join("\n"),
    );
  }
  // The code that all domains share calls actions of these two services.
  const contracts = ["residency", "iam"].map((name) =>
    join(ROOT, `services/${name}/contract.ts`),
  );
  writeFileSync(join(scratch, "tsconfig.json"), configFor(["./*.ts", ...contracts]));
  const found = compile(scratch)
    .split(/\n(?! )/)
    .filter(Boolean)
    .map((error) =>
      error.replace(/^\S*\/([^/(]+)\((\d+),\d+\): error (TS\d+).*/s, "$1:$2 $3"),
    );
  expect(expected.length).toBeGreaterThan(10);
  expect(found.sort()).toEqual(expected.sort());
});
