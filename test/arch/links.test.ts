/** Whatever a Markdown page points at is there: files, headings, and npm commands. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "../../proof/world/root.ts";
import { anchorsOf, codeSpansOf, linksOf } from "../support/markdown.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

/** Installed or built, so a new checkout lacks them. */
const MADE = /^(node_modules|dist|release|coverage|\.git|\.data|\.scratch)$/;

const pathsIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !MADE.test(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      return entry.isDirectory() ? [path, ...pathsIn(path)] : [path];
    });

const paths = pathsIn(".");
const known = new Set([".", ...paths]);
const pages = paths.filter((path) => path.endsWith(".md"));
const withoutSlash = (path: string): string => path.replace(/\/$/, "");

/** `page: item` for each item of each page that is not good. */
const wrong = (
  itemsOf: (text: string) => string[],
  isGood: (item: string, page: string) => boolean,
): string[] =>
  pages.flatMap((page) =>
    itemsOf(read(page))
      .filter((item) => !isGood(item, page))
      .map((item) => `${page}: ${item}`),
  );

function leadsSomewhere(link: string, page: string): boolean {
  const [path = "", anchor] = decodeURI(link).split("#");
  const file = path === "" ? page : withoutSlash(join(dirname(page), path));
  if (!known.has(file)) return false;
  return (
    anchor === undefined ||
    (file.endsWith(".md") && anchorsOf(read(file)).includes(anchor))
  );
}

/** Without a known first folder, only source files count: `run.json` or `text/csv` is not in the repository. */
function isPath(span: string): boolean {
  const [first = "", ...rest] = span.split("/");
  if (!/^[\w.*/-]+$/.test(span) || first === "" || MADE.test(first)) return false;
  return (rest.length > 0 && known.has(first)) || /\w\.(ts|mjs|py|md|ya?ml)$/.test(span);
}

/** A page may leave out the first folders (`consumer/work-item.ts`), and use `*` within a name. */
function exists(path: string): boolean {
  const parts = withoutSlash(path).split("*").map(RegExp.escape);
  const pattern = new RegExp(`(^|/)${parts.join("[^/]*")}$`);
  return paths.some((one) => pattern.test(one));
}

describe("every Markdown page", () => {
  it("is found", () =>
    expect(pages).toEqual(
      expect.arrayContaining([
        "README.md",
        "mixins/README.md",
        "docs/contributors/adr/README.md",
      ]),
    ));

  it("links to files and headings that exist", () =>
    expect(wrong(linksOf, leadsSomewhere)).toEqual([]));

  it("names paths that exist", () =>
    expect(wrong((text) => codeSpansOf(text).filter(isPath), exists)).toEqual([]));

  it("names npm commands that exist", () => {
    const scripts = paths
      .filter((path) => /(^|\/)package\.json$/.test(path))
      .flatMap((path) => Object.keys(JSON.parse(read(path)).scripts ?? {}));
    const named = (text: string): string[] =>
      [...text.matchAll(/npm run ([a-z:]+)/g)].map(([, name = ""]) => name);
    expect(wrong(named, (name) => scripts.includes(name))).toEqual([]);
  });
});

it.each([".", "mixins"])(
  "the package in %s has everything that its pages link to",
  (folder) => {
    const { files } = JSON.parse(read(join(folder, "package.json")));
    const isPacked = (path: string): boolean =>
      [...files, "README.md"].some((one) =>
        `${path}/`.startsWith(`${join(folder, one)}/`),
      );
    const isThere = (link: string, page: string): boolean => {
      const [path = ""] = link.split("#");
      return !isPacked(page) || path === "" || isPacked(join(dirname(page), path));
    };
    expect(wrong(linksOf, isThere)).toEqual([]);
  },
);

describe("the check", () => {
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

  it("reads links, but not those in code", () =>
    expect(linksOf(page)).toEqual(["a.md#b", "c.svg", "d/", "g.md"]));

  it("spells anchors as GitHub does", () =>
    expect(anchorsOf(page)).toEqual([
      "fuzz-tests-npm-run-fuzz",
      "rabbitmq-310-to-4",
      "twice",
      "twice-1",
    ]));

  it.each(["gone.md", "testing.md#gone", "#gone", "README.md", "../../../README.md"])(
    "refuses the link %s",
    (link) => expect(leadsSomewhere(link, "docs/contributors/testing.md")).toBe(false),
  );

  it.each(["mixins/gone", "gone.ts", "test/arch/gone*.test.ts", "inks.test.ts"])(
    "refuses the path %s",
    (path) => expect([isPath(path), exists(path)]).toEqual([true, false]),
  );
});
