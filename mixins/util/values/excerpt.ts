/** Shortens texts without splitting what readers see as one character, such as flags, accents or family emoji. */

/** Made at its first use, which loads its rules. */
let graphemes: Intl.Segmenter | undefined;

/** Longer sequences, in UTF-16 units, are not real characters and may be split between code points. */
const LONGEST_CHARACTER = 64;

/**
 * Shortens a text to `maxLength` UTF-16 units including `more`. SMS, push services and our schemas count in the same
 * way.
 */
export function excerpt(text: string, maxLength: number, more = "…"): string {
  if (text.length <= maxLength) return text;
  const beginning = text.slice(0, characterStart(text, maxLength - more.length));
  return (more === "" ? beginning : beginning.trimEnd()) + more;
}

/** The last position up to `at`, in UTF-16 units, that does not split a character. */
export function characterStart(text: string, at: number): number {
  if (at <= 0) return 0;
  if (at >= text.length) return text.length;
  graphemes ??= new Intl.Segmenter("en", { granularity: "grapheme" });
  const start =
    graphemes.segment(text.slice(0, at + LONGEST_CHARACTER)).containing(at)?.index ?? at;
  if (at - start < LONGEST_CHARACTER) return start;
  return /[\udc00-\udfff]/.test(text.charAt(at)) &&
    /[\ud800-\udbff]/.test(text.charAt(at - 1))
    ? at - 1
    : at;
}
