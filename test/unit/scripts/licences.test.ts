/** Tests the third-party licence notices, and which dependencies have install scripts. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "../../../cli/installation/folders.ts";
import {
  findBundledPackages,
  renderLicences,
  renderProductLicences,
} from "../../../scripts/build/licences.ts";
import { VENDORED } from "../../../scripts/build/vendored.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const read = (path: string): string => readFileSync(join(ROOT, path), "utf8").trim();

it("the licence notices cover the production dependencies, including fonts, data and native libraries", () => {
  const notices = renderProductLicences(ROOT);
  const { dependencies } = JSON.parse(read("package.json"));
  const expectedTexts = [
    ...Object.entries(dependencies).map(([name, version]) => `\n${name} ${version}\n`),
    ...Object.keys(VENDORED).map((name) => `\n${name} `),
    read("LICENSE"),
    read("node_modules/dejavu-fonts-ttf/LICENSE"),
    read("node_modules/@fontsource-variable/noto-emoji/LICENSE"),
    read("node_modules/date-holidays/LICENSE"),
    read("node_modules/swagger-ui-dist/NOTICE"),
    "| librsvg",
    "GNU LESSER GENERAL PUBLIC LICENSE",
    "Contains PDF.js",
  ];
  expect(expectedTexts.filter((text) => !notices.includes(text))).toEqual([]);
  expect(notices.includes("\njest ")).toBe(false);
});

it("only known packages run a script when the product is installed", () => {
  const { packages } = JSON.parse(read("package-lock.json"));
  const withScript = Object.keys(packages).filter(
    (path) => path !== "" && packages[path].hasInstallScript && !packages[path].dev,
  );
  // es5-ext's script only prints a message, and the `node` package's script installs Node.
  expect(withScript).toEqual(["node_modules/es5-ext", "node_modules/node"]);
});

it("a bundled module is attributed to the innermost package in its path", () => {
  const modules = [
    "/a/node_modules/b/node_modules/@c/d/e/f.js",
    "/a/own.ts",
    "\0runtime",
  ];
  expect(findBundledPackages(modules)).toEqual(["/a/node_modules/b/node_modules/@c/d"]);
});

it("a package without a licence file gets its licence's standard text, and the build fails if there is none", () => {
  const folder = mkdtempSync(join(tmpdir(), "residents-licence-"));
  defer(() => rmSync(folder, { recursive: true }));
  function render(license: string): string {
    const manifest = { name: "bare", version: "1.0.0", author: "Ann", license };
    writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
    return renderLicences("", [folder]);
  }
  expect(render("MIT")).toMatch(/Author: Ann.*Permission is hereby granted/s);
  expect(() => render("UNLICENSED")).toThrow("bare has no licence file");
});
