/**
 * Rebuilds the paragraphs of a PDF's text, because a PDF stores only separate lines. In doubtful cases two lines are
 * joined, because half a sentence can say the opposite of the whole sentence.
 */

/** A line of text on a PDF page. Positions and sizes are in points, measured along the direction of the text. */
export interface Line {
  text: string;
  left: number;
  right: number;
  /** The vertical position, which increases towards the bottom of the page. */
  y: number;
  size: number;
  /** Whether the line has wide gaps, which suggests that it is a row of a table. */
  hasCells: boolean;
}

/**
 * The minimum width of a column of running text, as a multiple of the font size. A narrower line is taken to be part of
 * an address or a list, and not a wrapped line.
 */
const MIN_COLUMN_WIDTH = 12;
/** The number of lines at the top of a page, and at its bottom, that may belong to a header or footer. */
const MAX_HEADER_LINES = 3;

const BULLET = /^[•◦▪‣●■*\uf0a7\uf0b7]\s*/u;
const ITEM_NUMBER = /^(?:[-–—]|\(?(?:\d{1,2}(?:\.\d{1,2})*|\p{L})[.)]|§ ?\d+)\s/u;
const SENTENCE_END = /[.!?:;。！？]['"’”“»)]?$/u;
const UNSPACED_SCRIPT = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;

const isSameSize = (a: number, b: number): boolean => Math.abs(a - b) < 0.08 * a;

/**
 * Joins the lines of all pages into a text with one paragraph per line. If there are several pages, their headers,
 * footers and footnotes are moved to the end, so that they don't interrupt a sentence.
 */
export function joinParagraphs(pages: readonly (readonly Line[])[]): string {
  const { body, marginalLines: headerFooterLines } = separateHeadersAndFooters(pages);
  return [...joinLines(body), ...new Set(joinLines(headerFooterLines))].join("\n");
}

/** Returns the value with the highest total weight, such as the font size that most characters have. */
function findDominantValue(
  weightedValues: readonly (readonly [value: number, weight: number])[],
): number {
  const sums = new Map<number, number>();
  for (const [value, weight] of weightedValues)
    sums.set(value, (sums.get(value) ?? 0) + weight);
  return [...sums].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0]?.[0] ?? 0;
}

function separateHeadersAndFooters(pages: readonly (readonly Line[])[]) {
  const allLines = pages.flat();
  if (pages.length < 2) return { body: allLines, marginalLines: [] };
  const size = findDominantValue(
    allLines.map((line) => [Math.round(line.size), line.text.length]),
  );
  const edgeLines = pages.flatMap((page) =>
    page
      .toSorted((a, b) => a.y - b.y)
      .filter(
        (_, index) => index < MAX_HEADER_LINES || index >= page.length - MAX_HEADER_LINES,
      ),
  );
  // Headers and footers repeat at the same height on several pages. Digits are ignored in the comparison, so that "Page
  // 2 of 7" matches "Page 3 of 7".
  const similarLines = Map.groupBy(
    edgeLines,
    ({ text, y }) => `${Math.round(y)} ${text.replace(/\d+/g, "0")}`,
  );
  const headerFooterLines = new Set([
    ...[...similarLines.values()].filter(({ length }) => length > 1).flat(),
    ...edgeLines.filter(({ text }) => /^[-– ]{0,2}\d{1,3}[-– ]{0,2}$/.test(text)),
  ]);
  for (const page of pages) {
    const isBodyText = (line: Line): boolean =>
      line.size > 0.92 * size && !headerFooterLines.has(line);
    const [first, last] = [page.findIndex(isBodyText), page.findLastIndex(isBodyText)];
    for (const line of first < 0
      ? []
      : [...page.slice(0, first), ...page.slice(last + 1)])
      headerFooterLines.add(line);
  }
  return {
    body: allLines.filter((line) => !headerFooterLines.has(line)),
    marginalLines: allLines.filter((line) => headerFooterLines.has(line)),
  };
}

/**
 * Estimates the line spacing within paragraphs, as a multiple of the font size. It takes the 20th percentile of the
 * distances between lines, which is the smallest spacing that occurs often.
 */
function measureLineSpacing(lines: readonly Line[]): number {
  const distances = lines
    .slice(1)
    .map((line, index) => (line.y - (lines[index] as Line).y) / line.size)
    .filter((distance) => distance > 0.9)
    .sort((a, b) => a - b);
  return distances[Math.floor(distances.length / 5)] ?? 1.2;
}

function joinLines(lines: readonly Line[]): string[] {
  const lineSpacing = measureLineSpacing(lines);
  const paragraphs: string[] = [];
  /**
   * The left edge of the line that introduced the current list with a colon. Lines that are indented further count as
   * list items, because many programs draw bullets as graphics and store no character for them.
   */
  let listIntroLeft: number | undefined;
  for (const [index, line] of lines.entries()) {
    const previous = lines[index - 1];
    const isIndented =
      line.left > (listIntroLeft ?? Number.POSITIVE_INFINITY) + line.size / 2;
    const wraps = previous && isWrapped(lines[index - 2], previous, line, lineSpacing);
    const isFirstItem = isIndented && previous?.text.endsWith(":");
    if (
      previous &&
      !isFirstItem &&
      continuesParagraph(previous, line, wraps === true, isIndented)
    )
      paragraphs.push(append(paragraphs.pop() ?? "", line.text));
    else {
      paragraphs.push(addBullet(line.text, isIndented));
      if (!isIndented) listIntroLeft = undefined;
    }
    if (line.text.endsWith(":")) listIntroLeft ??= line.left;
  }
  return paragraphs;
}

const addBullet = (text: string, isInList: boolean): string =>
  BULLET.test(text) || (isInList && !ITEM_NUMBER.test(text))
    ? `• ${text.replace(BULLET, "")}`
    : text;

/** Returns whether `line` was wrapped, which means that it ends because the first word of `next` didn't fit into it. */
function isWrapped(
  previous: Line | undefined,
  line: Line,
  next: Line,
  lineSpacing: number,
): boolean {
  const isBelow = (upper: Line, lower: Line): boolean =>
    lower.y > upper.y &&
    lower.y - upper.y < 1.2 * Math.max(lineSpacing, 1.3) * lower.size;
  const isNewColumn = next.y < line.y;
  if (!isBelow(line, next) && !isNewColumn) return false;
  const margin = Math.max(
    previous && isBelow(previous, line) ? previous.right : 0,
    isNewColumn ? line.left + next.right - next.left : next.right,
  );
  const [word = ""] = next.text.split(" ");
  const right = line.right + ((next.right - next.left) * word.length) / next.text.length;
  // The comparison allows a tolerance of three font sizes, because the word's width is only estimated, and because a
  // typesetter may wrap early to even out the lines.
  return (
    right - line.left > MIN_COLUMN_WIDTH * line.size && right + 3 * line.size > margin
  );
}

function continuesParagraph(
  line: Line,
  next: Line,
  wraps: boolean,
  isInList: boolean,
): boolean {
  if (!isSameSize(line.size, next.size) || BULLET.test(next.text)) return false;
  const endsSentence = SENTENCE_END.test(line.text);
  if (ITEM_NUMBER.test(next.text))
    return wraps && !endsSentence && !line.text.endsWith(",");
  const isMidSentence =
    line.text.endsWith(",") || (!endsSentence && /^\p{Ll}/u.test(next.text));
  if (isMidSentence && !isInList) return true;
  return wraps && !(line.hasCells && next.hasCells);
}

function append(paragraph: string, line: string): string {
  if (!/\p{L}[-\u00ad]$/u.test(paragraph.slice(-3)))
    return `${paragraph}${UNSPACED_SCRIPT.test(line) ? "" : " "}${line}`;
  // A hyphen before a lower-case letter only divides a word, so "Haus-" and "ordnung" become "Hausordnung". Before a
  // capital letter the hyphen is kept, as in "U-Bahn".
  const isHyphenated = /^\p{Ll}/u.test(line) || paragraph.endsWith("\u00ad");
  return (isHyphenated ? paragraph.slice(0, -1) : paragraph) + line;
}
