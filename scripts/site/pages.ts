/** Turns the repository's Markdown pages, and the files that they link to, into the sources of the manual's website. */
import { existsSync, globSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path/posix";

/** The manual's index, which is the site's home page. */
export const INDEX = "docs/README.md";

const PICTURE = /\.(png|svg|jpe?g|gif|webp)$/;
/**
 * Matches the target of a Markdown link or image, or of an HTML `<img>`. It doesn't match URLs with a scheme, or
 * anchors within the same page.
 */
const LINK_TARGET = /(?<=\]\(|<img src=")(?![a-z]+:)[^\s"#()]+/g;

/**
 * Returns the path that a file of the repository gets in the site's sources. A source file or a folder becomes a
 * Markdown page, so that links to it work wherever the site is hosted. A name's leading dot is dropped, because web
 * servers hide such files.
 */
export function toSitePath(file: string): string {
  if (file === INDEX) return "index.md";
  if (file.endsWith(".md") || PICTURE.test(file)) return file;
  return `source/${file.replace(/(^|\/)\./g, "$1")}.md`;
}

/** Resolves a link on a page to a path in the repository. */
export const resolveLink = (page: string, target: string): string =>
  join(dirname(page), target).replace(/\/$/, "");

function renderSourceFile(file: string, text: string): string {
  const language = file.includes(".env") ? "dotenv" : extname(file).slice(1);
  const fence = "`".repeat(8);
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

function renderFolder(root: string, folder: string): string {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => `- [\`${name}\`](${basename(folder)}/${name})`)
    .join("\n");
}

/**
 * Collects the pages in `docs/` and `mixins/docs/`, and whatever they link to, directly or through other pages.
 * A link to a missing file is kept, so that the check of the built site reports it.
 * @returns the content of each file, by its path in the site's sources
 */
export function collectSources(root: string): Map<string, string | Buffer> {
  const files = new Set(globSync("{docs,mixins/docs}/**/*.md", { cwd: root }));

  const followLinks = (page: string, text: string): string =>
    text.replace(LINK_TARGET, (target) => {
      const file = resolveLink(page, target);
      if (file.startsWith("..") || !existsSync(join(root, file))) return target;
      files.add(file);
      return `/${toSitePath(file)}`;
    });

  function render(file: string): string | Buffer {
    const path = join(root, file);
    if (PICTURE.test(file)) return readFileSync(path);
    if (file.endsWith(".md")) return followLinks(file, readFileSync(path, "utf8"));
    const body = statSync(path).isDirectory()
      ? followLinks(file, renderFolder(root, file))
      : renderSourceFile(file, readFileSync(path, "utf8"));
    return `---\nsearch: false\naside: false\n---\n\n# \`${file}\`\n\n${body}\n`;
  }

  const sources = new Map<string, string | Buffer>();
  // The loop also visits the files that `followLinks` adds to the set.
  for (const file of files) sources.set(toSitePath(file), render(file));
  return sources;
}
