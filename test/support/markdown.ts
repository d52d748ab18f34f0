/** What a Markdown page points at, and the anchors that GitHub gives its headings. Pure. */

/** Without fenced blocks, in which brackets and `#` are code. */
function prose(page: string): string[] {
  let isFenced = false;
  return page.split("\n").filter((line) => {
    if (!line.trimStart().startsWith("```")) return !isFenced;
    isFenced = !isFenced;
    return false;
  });
}

/** Code spans are at the odd positions. */
const pieces = (line: string): string[] => line.split("`");

export const codeSpansOf = (page: string): string[] =>
  prose(page).flatMap((line) => pieces(line).filter((_, index) => index % 2 === 1));

/** The targets of links and pictures, except those with a scheme such as `https:`. */
export const linksOf = (page: string): string[] =>
  prose(page)
    .map((line) =>
      pieces(line)
        .filter((_, index) => index % 2 === 0)
        .join(""),
    )
    .flatMap((line) => [...line.matchAll(/\]\(([^()\s]+)[^()]*\)/g)])
    .map(([, target = ""]) => target)
    .filter((target) => !/^[a-z]+:/.test(target));

export function anchorsOf(page: string): string[] {
  const slugs = prose(page).flatMap((line) => {
    const heading = /^#{1,6} (.+)$/.exec(line)?.[1];
    if (heading === undefined) return [];
    return heading
      .trim()
      .toLowerCase()
      .replace(/\]\([^()]*\)/g, "")
      .replace(/[^\p{L}\p{M}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-");
  });
  return slugs.map((slug, index) => {
    const earlier = slugs.slice(0, index).filter((other) => other === slug).length;
    return earlier === 0 ? slug : `${slug}-${earlier}`;
  });
}
