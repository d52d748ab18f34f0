/**
 * Rebuilds the paragraphs of a PDF, which stores only lines. In doubt it joins two lines, because half a sentence can
 * say the opposite of the whole.
 */

/** In points, along the direction of writing. */
export interface Line {
  text: string;
  left: number;
  right: number;
  /** Grows downwards. */
  y: number;
  size: number;
  /** It has wide gaps, like the row of a table. */
  hasCells: boolean;
}

/** In font sizes. A narrower line has not been wrapped, but is part of an address or a list. */
const NARROWEST_COLUMN = 12;
/** A page has at most this many lines in its header, and in its footer. */
const MARGIN_LINES = 3;

const BULLET = /^[•◦▪‣●■*\uf0a7\uf0b7]\s*/u;
const NUMBER = /^(?:[-–—]|\(?(?:\d{1,2}(?:\.\d{1,2})*|\p{L})[.)]|§ ?\d+)\s/u;
const ENDED = /[.!?:;。！？]['"’”“»)]?$/u;
const UNSPACED = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;

const isSameSize = (a: number, b: number): boolean => Math.abs(a - b) < 0.08 * a;

/** @returns one paragraph a line. Headers, footers and footnotes come last, so that they interrupt no sentence. */
export function joinParagraphs(pages: readonly (readonly Line[])[]): string {
  const { body, asides } = setMarginsAside(pages);
  return [...joinLines(body), ...new Set(joinLines(asides))].join("\n");
}

/** The value that most of the text has. */
function findUsual(
  weighted: readonly (readonly [value: number, weight: number])[],
): number {
  const sums = new Map<number, number>();
  for (const [value, weight] of weighted)
    sums.set(value, (sums.get(value) ?? 0) + weight);
  return [...sums].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0]?.[0] ?? 0;
}

function setMarginsAside(pages: readonly (readonly Line[])[]) {
  const all = pages.flat();
  if (pages.length < 2) return { body: all, asides: [] };
  const size = findUsual(all.map((line) => [Math.round(line.size), line.text.length]));
  const outermost = pages.flatMap((page) =>
    page
      .toSorted((a, b) => a.y - b.y)
      .filter((_, at) => at < MARGIN_LINES || at >= page.length - MARGIN_LINES),
  );
  // "Page 2 of 7" stands at the same height as "Page 3 of 7".
  const alike = Map.groupBy(
    outermost,
    ({ text, y }) => `${Math.round(y)} ${text.replace(/\d+/g, "0")}`,
  );
  const aside = new Set([
    ...[...alike.values()].filter(({ length }) => length > 1).flat(),
    ...outermost.filter(({ text }) => /^[-– ]{0,2}\d{1,3}[-– ]{0,2}$/.test(text)),
  ]);
  for (const page of pages) {
    const isMain = (line: Line): boolean => line.size > 0.92 * size && !aside.has(line);
    const [first, last] = [page.findIndex(isMain), page.findLastIndex(isMain)];
    for (const line of first < 0
      ? []
      : [...page.slice(0, first), ...page.slice(last + 1)])
      aside.add(line);
  }
  return {
    body: all.filter((line) => !aside.has(line)),
    asides: all.filter((line) => aside.has(line)),
  };
}

/** The distance between the lines of a paragraph, in font sizes: the smallest that is not rare. */
function measureLeading(lines: readonly Line[]): number {
  const steps = lines
    .slice(1)
    .map((line, at) => (line.y - (lines[at] as Line).y) / line.size)
    .filter((step) => step > 0.9)
    .sort((a, b) => a - b);
  return steps[Math.floor(steps.length / 5)] ?? 1.2;
}

function joinLines(lines: readonly Line[]): string[] {
  const leading = measureLeading(lines);
  const paragraphs: string[] = [];
  /** The indentation of the line that has announced a list. Many programs draw bullets, and store no sign for them. */
  let listLeft: number | undefined;
  for (const [at, line] of lines.entries()) {
    const previous = lines[at - 1];
    const isIndented = line.left > (listLeft ?? Number.POSITIVE_INFINITY) + line.size / 2;
    const wraps = previous && isWrapped(lines[at - 2], previous, line, leading);
    const isFirstItem = isIndented && previous?.text.endsWith(":");
    if (previous && !isFirstItem && goesOn(previous, line, wraps === true, isIndented))
      paragraphs.push(append(paragraphs.pop() ?? "", line.text));
    else {
      paragraphs.push(markItem(line.text, isIndented));
      if (!isIndented) listLeft = undefined;
    }
    if (line.text.endsWith(":")) listLeft ??= line.left;
  }
  return paragraphs;
}

const markItem = (text: string, isInList: boolean): string =>
  BULLET.test(text) || (isInList && !NUMBER.test(text))
    ? `• ${text.replace(BULLET, "")}`
    : text;

/** Whether `line` ends where it does because the first word of `next` had no room. */
function isWrapped(
  before: Line | undefined,
  line: Line,
  next: Line,
  leading: number,
): boolean {
  const isBelow = (upper: Line, lower: Line): boolean =>
    lower.y > upper.y && lower.y - upper.y < 1.2 * Math.max(leading, 1.3) * lower.size;
  const isNewColumn = next.y < line.y;
  if (!isBelow(line, next) && !isNewColumn) return false;
  const margin = Math.max(
    before && isBelow(before, line) ? before.right : 0,
    isNewColumn ? line.left + next.right - next.left : next.right,
  );
  const [word = ""] = next.text.split(" ");
  const right = line.right + ((next.right - next.left) * word.length) / next.text.length;
  // Letters differ in width, and a typesetter may wrap early to even out the lines.
  return (
    right - line.left > NARROWEST_COLUMN * line.size && right + 3 * line.size > margin
  );
}

function goesOn(line: Line, next: Line, wraps: boolean, isInList: boolean): boolean {
  if (!isSameSize(line.size, next.size) || BULLET.test(next.text)) return false;
  const isEnded = ENDED.test(line.text);
  if (NUMBER.test(next.text)) return wraps && !isEnded && !line.text.endsWith(",");
  const isOpen = line.text.endsWith(",") || (!isEnded && /^\p{Ll}/u.test(next.text));
  if (isOpen && !isInList) return true;
  return wraps && !(line.hasCells && next.hasCells);
}

function append(paragraph: string, line: string): string {
  if (!/\p{L}[-\u00ad]$/u.test(paragraph.slice(-3)))
    return `${paragraph}${UNSPACED.test(line) ? "" : " "}${line}`;
  // "Haus-" and "ordnung" are one word, and "U-" and "Bahn" keep their hyphen.
  const isDivided = /^\p{Ll}/u.test(line) || paragraph.endsWith("\u00ad");
  return (isDivided ? paragraph.slice(0, -1) : paragraph) + line;
}
