/** Checks that the files, headings and npm commands mentioned in Markdown pages exist. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { listAnchors, listCodeSpans, listLinks } from "../support/markdown.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

/** Folders that are installed or generated. They are skipped, because a fresh checkout doesn't have them. */
const GENERATED_FOLDERS = /^(node_modules|dist|release|coverage|\.git|\.data|\.scratch)$/;

const listPaths = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !GENERATED_FOLDERS.test(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? [path, ...listPaths(path)] : [path];
    });

const paths = listPaths(".");
const knownPaths = new Set([".", ...paths]);
const pages = paths.filter((path) => path.endsWith(".md"));
const withoutSlash = (path: string): string => path.replace(/\/$/, "");

/** Checks the items of all Markdown pages, and returns `page: item` for each invalid item. */
const findInvalid = (
  extractItems: (text: string) => string[],
  isValid: (item: string, page: string) => boolean,
): string[] =>
  pages.flatMap((page) =>
    extractItems(read(page))
      .filter((item) => !isValid(item, page))
      .map((item) => `${page}: ${item}`),
  );

function isValidLink(link: string, page: string): boolean {
  const [path = "", anchor] = decodeURI(link).split("#");
  const file = path === "" ? page : withoutSlash(join(dirname(page), path));
  if (!knownPaths.has(file)) return false;
  return (
    anchor === undefined ||
    (file.endsWith(".md") && listAnchors(read(file)).includes(anchor))
  );
}

/**
 * Decides whether a code span is a repository path: it must start with an existing top-level folder, or name a source
 * file. This excludes spans such as `run.json` and `text/csv`.
 */
function isPath(span: string): boolean {
  const [first = "", ...rest] = span.split("/");
  if (!/^[\w.*/-]+$/.test(span) || first === "" || GENERATED_FOLDERS.test(first))
    return false;
  return (
    (rest.length > 0 && knownPaths.has(first)) || /\w\.(ts|mjs|py|md|ya?ml)$/.test(span)
  );
}

/**
 * Checks whether a path exists. The path may omit leading folders (`consumer/work-item.ts`) and use `*` within a name.
 */
function exists(path: string): boolean {
  const parts = withoutSlash(path).split("*").map(RegExp.escape);
  const pattern = new RegExp(`(^|/)${parts.join("[^/]*")}$`);
  return paths.some((candidate) => pattern.test(candidate));
}

describe("Markdown pages", () => {
  it("the check finds pages at the root and in nested folders", () =>
    expect(pages).toEqual(
      expect.arrayContaining([
        "README.md",
        "mixins/README.md",
        "docs/contributors/adr/README.md",
      ]),
    ));

  it("no page is empty", () =>
    expect(pages.filter((page) => read(page).trim() === "")).toEqual([]));

  it("every link points to an existing file and heading", () =>
    expect(findInvalid(listLinks, isValidLink)).toEqual([]));

  it("every path in a code span exists", () =>
    expect(findInvalid((text) => listCodeSpans(text).filter(isPath), exists)).toEqual(
      [],
    ));

  it("every mentioned npm script exists", () => {
    const scripts = paths
      .filter((path) => /(^|\/)package\.json$/.test(path))
      .flatMap((path) => Object.keys(JSON.parse(read(path)).scripts ?? {}));
    const extractScriptNames = (text: string): string[] =>
      [...text.matchAll(/npm run ([a-z][a-z:-]*)/g)].map(([, name = ""]) => name);
    expect(findInvalid(extractScriptNames, (name) => scripts.includes(name))).toEqual([]);
  });
});

it.each([".", "mixins"])(
  "the npm package in %s includes every file that its pages link to",
  (folder) => {
    const { files } = JSON.parse(read(join(folder, "package.json")));
    const isPacked = (path: string): boolean =>
      [...files, "README.md"].some((entry) =>
        `${path}/`.startsWith(`${join(folder, entry)}/`),
      );
    const isLinkPacked = (link: string, page: string): boolean => {
      const [path = ""] = link.split("#");
      return !isPacked(page) || path === "" || isPacked(join(dirname(page), path));
    };
    expect(findInvalid(listLinks, isLinkPacked)).toEqual([]);
  },
);

describe("the link checker", () => {
  const page = [
    "# Fuzz tests: `npm run fuzz`",
    '[a](a.md#b) ![c](c.svg "C") [`d`](d/) [web](https://example.com) `[e](e.md)`',
    "```",
    "# no heading [f](f.md)",
    "```",
    "## [RabbitMQ](g.md) 3.10 to 4",
    "## Twice",
    "## Twice",
  ].join("\n");

  it("extracts relative links, and ignores links inside code", () =>
    expect(listLinks(page)).toEqual(["a.md#b", "c.svg", "d/", "g.md"]));

  it("builds heading anchors as GitHub does", () =>
    expect(listAnchors(page)).toEqual([
      "fuzz-tests-npm-run-fuzz",
      "rabbitmq-310-to-4",
      "twice",
      "twice-1",
    ]));

  it.each(["gone.md", "testing.md#gone", "#gone", "README.md", "../../../README.md"])(
    "rejects the broken link %s",
    (link) => expect(isValidLink(link, "docs/contributors/testing.md")).toBe(false),
  );

  it.each(["mixins/gone", "gone.ts", "test/arch/gone*.test.ts", "inks.test.ts"])(
    "rejects the nonexistent path %s",
    (path) => expect([isPath(path), exists(path)]).toEqual([true, false]),
  );
});
