/** Checks that every domain lays out its action files as the template for new domains does. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { parseImports } from "../../scripts/testing/specifiers.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const importsFile = (from: string, file: string): boolean =>
  existsSync(join(ROOT, from)) &&
  parseImports(from, read(from)).some(({ to }) => to === file);
const getDomain = (file: string): string => file.split("/")[1] ?? "";
const getIndexPath = (domain: string): string => `services/${domain}/actions/index.ts`;

const files = readdirSync(join(ROOT, "services"), { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".ts") && !name.startsWith("shared/"))
  .map((name) => join("services", name))
  .filter((file) => read(file).includes("implement("));
const indexes = [...new Set(files.map((file) => join(dirname(file), "index.ts")))];

describe("layout of action files", () => {
  it("every action file is in an `actions` folder and is imported by that folder's index.ts", () => {
    const isIndexed = (file: string): boolean =>
      basename(dirname(file)) === "actions" &&
      importsFile(join(dirname(file), "index.ts"), file);
    expect(files.length).toBeGreaterThan(100);
    expect(files.filter((file) => !isIndexed(file))).toEqual([]);
  });

  it("a domain's actions/index.ts imports the action index of each of its features", () => {
    const isImportedByDomain = (index: string): boolean =>
      index === getIndexPath(getDomain(index)) ||
      importsFile(getIndexPath(getDomain(index)), index);
    expect(indexes.filter((index) => !isImportedByDomain(index))).toEqual([]);
  });

  it("every service file imports its domain's actions/index.ts", () => {
    const domains = [...new Set(files.map(getDomain))];
    expect(
      domains.filter(
        (domain) =>
          !importsFile(`services/${domain}/${domain}.service.ts`, getIndexPath(domain)),
      ),
    ).toEqual([]);
  });
});
