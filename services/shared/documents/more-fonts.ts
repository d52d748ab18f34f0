/**
 * Fonts for what DejaVu Sans lacks: Noto, split into files of about 100 characters. A document reads only the files that
 * its text needs.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Font } from "fontkit";
import { loadFont } from "./fonts.ts";

/** Thai, Hindi, emoji, Chinese and Japanese, Korean. */
const FAMILIES = [
  "noto-sans-thai",
  "noto-sans-devanagari",
  "noto-emoji",
  "noto-sans-sc",
  "noto-sans-kr",
];

interface Part {
  file: string;
  /** Those it may have. */
  characters: RegExp;
  /** About 1 MB and 30 ms, so it is kept while there is memory. */
  font?: WeakRef<Font>;
}

const { resolve } = createRequire(import.meta.url);
let parts: Part[] | undefined;

function partsOf(family: string): Part[] {
  const home = `@fontsource-variable/${family}`;
  /** Such as `{ "[4]": "U+4e00-4e02,U+4e07" }`. */
  const ranges: Record<string, string> = JSON.parse(
    readFileSync(resolve(`${home}/unicode.json`), "utf8"),
  );
  return Object.entries(ranges).map(([part, range]) => ({
    file: `${home}/files/${family}-${part.replace(/[[\]]/g, "")}-wght-normal.woff2`,
    characters: new RegExp(
      `^[${range.replace(/[\da-f]+/gi, "\\u{$&}").replace(/U\+|,/g, "")}]+$`,
      "u",
    ),
  }));
}

export const covers = (font: Font, text: string): boolean =>
  [...text].every(
    (one) => /\s/.test(one) || font.hasGlyphForCodePoint(one.codePointAt(0) ?? 0),
  );

function fontOf(part: Part): Font {
  const font = part.font?.deref() ?? loadFont(part.file).getVariation({ wght: 400 });
  part.font = new WeakRef(font);
  return font;
}

/** @param text one character as people see it, which may be several code points */
export function fontFor(text: string): Font | undefined {
  parts ??= FAMILIES.flatMap(partsOf);
  const part = parts.find(
    (one) => one.characters.test(text) && covers(fontOf(one), text),
  );
  return part && fontOf(part);
}
