/**
 * Loads the default fonts for PDFs. DejaVu Sans is free, and covers Latin, Cyrillic, Greek, Hebrew and Arabic. Parsing
 * it takes 100 ms, so that happens once per process, for the first document. A document embeds only the glyphs that it
 * uses.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { create, type Font } from "fontkit";
import { lazy } from "#shared/flow/lazy";

export interface Fonts {
  regular: Font;
  bold: Font;
}

const { resolve } = createRequire(import.meta.url);

/**
 * Reads and parses a font file.
 * @param file a path within an npm package, such as `dejavu-fonts-ttf/ttf/DejaVuSans.ttf`
 */
export function loadFont(file: string): Font {
  const font = create(readFileSync(resolve(file)));
  if (!font || "fonts" in font) throw new Error(`${file} must contain exactly one font.`);
  return font;
}

export const loadFonts = lazy<Fonts>(() => ({
  regular: loadFont("dejavu-fonts-ttf/ttf/DejaVuSans.ttf"),
  bold: loadFont("dejavu-fonts-ttf/ttf/DejaVuSans-Bold.ttf"),
}));
