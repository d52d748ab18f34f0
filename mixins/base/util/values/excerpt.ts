/**
 * Shortens strings without splitting what a reader sees as one character (a grapheme), such as a flag, an accented
 * letter or a family emoji.
 */

/** The segmenter is created on first use, because creating it loads Unicode's rules. */
let segmenter: Intl.Segmenter | undefined;

/**
 * The longest grapheme that is kept together, in UTF-16 units. A longer one is no real character, and may be split
 * between its code points.
 */
const MAX_GRAPHEME_LENGTH = 64;

/**
 * Shortens a string to at most `maxLength` UTF-16 units, including the ellipsis. That is the unit of a string's
 * `length`, so a simple emoji counts as 2.
 */
export function excerpt(text: string, maxLength: number, ellipsis = "…"): string {
  if (text.length <= maxLength) return text;
  const beginning = text.slice(0, characterStart(text, maxLength - ellipsis.length));
  return (ellipsis === "" ? beginning : beginning.trimEnd()) + ellipsis;
}

/**
 * Returns the highest index up to `position` at which the string can be cut without splitting a character. Both are in
 * UTF-16 units.
 */
export function characterStart(text: string, position: number): number {
  if (position <= 0) return 0;
  if (position >= text.length) return text.length;
  segmenter ??= new Intl.Segmenter("en", { granularity: "grapheme" });
  const start =
    segmenter.segment(text.slice(0, position + MAX_GRAPHEME_LENGTH)).containing(position)
      ?.index ?? position;
  if (position - start < MAX_GRAPHEME_LENGTH) return start;
  return /[\udc00-\udfff]/.test(text.charAt(position)) &&
    /[\ud800-\udbff]/.test(text.charAt(position - 1))
    ? position - 1
    : position;
}
