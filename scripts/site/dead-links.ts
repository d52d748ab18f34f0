/**
 * Checks the links of the manual's built website. VitePress has its own check, but that doesn't cover links to headings
 * or the links in the sidebars.
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const ORIGIN = "https://manual.invalid";

const capture = (html: string, pattern: RegExp): Set<string> =>
  new Set([...html.matchAll(pattern)].map(([, value = ""]) => value));

/**
 * Returns one line for each link to a file or heading that doesn't exist in the built site.
 * @param base the path under which the site is served, such as `/residents/`
 */
export function findDeadLinks(folder: string, base: string): string[] {
  const pages = new Map(
    globSync("**/*.html", { cwd: folder }).map((page) => {
      const html = readFileSync(join(folder, page), "utf8");
      const links = capture(html, /<(?:a|img) [^<>]*?\b(?:href|src)="([^"]*)"/g);
      return [page, { links, ids: capture(html, / id="([^"]*)"/g) }];
    }),
  );

  function isDead(page: string, link: string): boolean {
    const { origin, pathname, hash } = new URL(link, ORIGIN + base + page);
    if (origin !== ORIGIN) return false;
    if (!pathname.startsWith(base)) return true;
    const path = pathname.endsWith("/") ? `${pathname}index.html` : pathname;
    const file = decodeURIComponent(path.slice(base.length));
    if (hash === "") return !existsSync(join(folder, file));
    return !pages.get(file)?.ids.has(decodeURIComponent(hash.slice(1)));
  }

  return [...pages].flatMap(([page, { links }]) =>
    [...links].filter((link) => isDead(page, link)).map((link) => `${page}: ${link}`),
  );
}
