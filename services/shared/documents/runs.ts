/**
 * Splits a line of text into runs, each of which has one font and one writing direction, and orders them for printing.
 */
import anyAscii from "any-ascii";
import type { Bidi } from "bidi-js";
import type { Font } from "fontkit";
import { requirePackage } from "#shared/flow/lazy";
import { findFallbackFont, hasGlyphs } from "./fallback-fonts.ts";

export interface TextRun {
  text: string;
  font: Font;
}

/**
 * The Unicode bidirectional algorithm. It is loaded with `require`, because the package's types describe an ES module
 * while Node.js loads its CommonJS build.
 */
const bidi = requirePackage<() => Bidi>("bidi-js")();
/** Splits text into visible characters (graphemes), so that an accent stays with its letter. */
const graphemeSegmenter = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/**
 * Matches characters next to which a line may break: spaces, Chinese, Japanese and Korean characters, and emoji. Each
 * such character is measured and printed as a separate piece (run). pdfkit measures the words separately for wrapping,
 * so the printed line then has exactly the width that pdfkit calculated.
 */
const BREAKABLE_CHARACTER =
  /^[\s\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u;
/** Matches invisible characters, such as joiners, for which a font needs no glyph. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}/gu;

/** Replaces brackets by their mirror images, such as `(` by `)`, as right-to-left text requires. */
const mirrorBrackets = (text: string): string =>
  text.replace(/./gu, (character) => bidi.getMirroredCharacter(character) ?? character);

/**
 * The maximum number of fallback fonts in one line. Each font takes 30 ms to load, so without a limit a line of rare
 * characters could block the process for seconds.
 */
const MAX_FALLBACK_FONTS = 20;

/**
 * Returns a font that can print the character, and prefers the document's font. Returns undefined if there is none, or
 * if the line would need too many fallback fonts.
 * @param fallbackFonts the fallback fonts that the line already uses, to which a newly chosen font is added
 */
function chooseFont(
  text: string,
  documentFont: Font,
  fallbackFonts: Set<Font>,
): Font | undefined {
  if (hasGlyphs(documentFont, text)) return documentFont;
  const loadedFont = [...fallbackFonts].find((font) => hasGlyphs(font, text));
  if (loadedFont || fallbackFonts.size === MAX_FALLBACK_FONTS) return loadedFont;
  const font = findFallbackFont(text);
  if (font) fallbackFonts.add(font);
  return font;
}

/** Pairs a character with a font that can print it. If no font can, the character is transliterated to ASCII. */
function toPrintableRun(
  character: string,
  documentFont: Font,
  fallbackFonts: Set<Font>,
): TextRun {
  const font = chooseFont(character.replace(INVISIBLE, ""), documentFont, fallbackFonts);
  return font
    ? { text: character, font }
    : { text: anyAscii(character) || "?", font: documentFont };
}

/**
 * Splits a line into runs with one font and one direction each. The runs are returned in printing order from left to
 * right, so Hebrew and Arabic runs are reordered.
 * @param documentFont the font for all characters that it has glyphs for
 */
export function splitIntoRuns(line: string, documentFont: Font): TextRun[] {
  const fallbackFonts = new Set<Font>();
  const parts = Array.from(
    graphemeSegmenter.segment(line.normalize("NFC")),
    ({ segment }) => toPrintableRun(segment, documentFont, fallbackFonts),
  );
  const text = parts.map((part) => part.text).join("");
  const directions = bidi.getEmbeddingLevels(text);
  const order = bidi.getReorderedIndices(text, directions);
  const runs: (TextRun & { level: number; visualIndex: number })[] = [];
  let start = 0;
  for (const { text, font } of parts) {
    const level = directions.levels[start] ?? 0;
    const lastRun = runs.at(-1);
    const continuesRun =
      lastRun?.font === font &&
      lastRun.level === level &&
      !BREAKABLE_CHARACTER.test(lastRun.text) &&
      !BREAKABLE_CHARACTER.test(text);
    if (continuesRun) lastRun.text += text;
    else runs.push({ text, font, level, visualIndex: order.indexOf(start) });
    start += text.length;
  }
  return runs
    .toSorted((a, b) => a.visualIndex - b.visualIndex)
    .map(({ text, font, level }) => ({
      text: level % 2 ? mirrorBrackets(text) : text,
      font,
    }));
}
