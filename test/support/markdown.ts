/** Pure functions that list a Markdown page's links, its code spans, and the anchors that GitHub gives its headings. */

/** Returns the page's lines outside fenced code blocks, where brackets and `#` would not be Markdown. */
function listProseLines(page: string): string[] {
  let isFenced = false;
  return page.split("\n").filter((line) => {
    if (!line.trimStart().startsWith("```")) return !isFenced;
    isFenced = !isFenced;
    return false;
  });
}

/** Splits a line so that its code spans are at the odd indexes. */
const splitAtBackticks = (line: string): string[] => line.split("`");

export const listCodeSpans = (page: string): string[] =>
  listProseLines(page).flatMap((line) =>
    splitAtBackticks(line).filter((_, index) => index % 2 === 1),
  );

/** Returns the targets of links and images, except those with a scheme such as `https:`. */
export const listLinks = (page: string): string[] =>
  listProseLines(page)
    .map((line) =>
      splitAtBackticks(line)
        .filter((_, index) => index % 2 === 0)
        .join(""),
    )
    .flatMap((line) => [...line.matchAll(/\]\(([^()\s]+)[^()]*\)/g)])
    .map(([, target = ""]) => target)
    .filter((target) => !/^[a-z]+:/.test(target));

export function listAnchors(page: string): string[] {
  const slugs = listProseLines(page).flatMap((line) => {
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
