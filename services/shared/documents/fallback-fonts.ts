/**
 * Provides Noto fonts for the characters that the default font, DejaVu Sans, lacks. Each Noto font is split into files
 * of about 100 characters, and only the files that a document's text needs are read.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Font } from "fontkit";
import { loadFont } from "./fonts.ts";

/** The fallback font families, for Thai, Hindi, emoji, Chinese and Japanese (both `noto-sans-sc`), and Korean. */
const FAMILIES = [
  "noto-sans-thai",
  "noto-sans-devanagari",
  "noto-emoji",
  "noto-sans-sc",
  "noto-sans-kr",
];

interface FontSubset {
  file: string;
  /** Matches the characters in the file's Unicode ranges. The file may still lack a glyph for some of them. */
  characters: RegExp;
  /** The parsed font. It takes 30 ms to load but uses about 1 MB, so it is cached only until it is garbage-collected. */
  font?: WeakRef<Font>;
}

const { resolve } = createRequire(import.meta.url);
let subsets: FontSubset[] | undefined;

function listSubsets(family: string): FontSubset[] {
  const packageName = `@fontsource-variable/${family}`;
  /** Maps each subset's name to its Unicode ranges, such as `{ "[4]": "U+4e00-4e02,U+4e07" }`. */
  const ranges: Record<string, string> = JSON.parse(
    readFileSync(resolve(`${packageName}/unicode.json`), "utf8"),
  );
  return Object.entries(ranges).map(([subsetName, range]) => ({
    file: `${packageName}/files/${family}-${subsetName.replace(/[[\]]/g, "")}-wght-normal.woff2`,
    characters: new RegExp(
      `^[${range.replace(/[\da-f]+/gi, "\\u{$&}").replace(/U\+|,/g, "")}]+$`,
      "u",
    ),
  }));
}

export const hasGlyphs = (font: Font, text: string): boolean =>
  [...text].every(
    (character) =>
      /\s/.test(character) || font.hasGlyphForCodePoint(character.codePointAt(0) ?? 0),
  );

function loadSubsetFont(subset: FontSubset): Font {
  const font = subset.font?.deref() ?? loadFont(subset.file).getVariation({ wght: 400 });
  subset.font = new WeakRef(font);
  return font;
}

/**
 * Returns a fallback font that can print the character, or undefined if there is none.
 * @param text one visible character (a grapheme), which may consist of several code points
 */
export function findFallbackFont(text: string): Font | undefined {
  subsets ??= FAMILIES.flatMap(listSubsets);
  const subset = subsets.find(
    (candidate) =>
      candidate.characters.test(text) && hasGlyphs(loadSubsetFont(candidate), text),
  );
  return subset && loadSubsetFont(subset);
}
