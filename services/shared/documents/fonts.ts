/**
 * DejaVu Sans is free and covers Latin, Cyrillic, Greek, Hebrew and Arabic. Parsing takes 100 ms, so it is done once per
 * process, for the first document. Documents embed only the glyphs they use.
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

/** @param file in a package, such as `dejavu-fonts-ttf/ttf/DejaVuSans.ttf` */
export function loadFont(file: string): Font {
  const font = create(readFileSync(resolve(file)));
  if (!font || "fonts" in font) throw new Error(`${file} must contain exactly one font.`);
  return font;
}

export const loadFonts = lazy<Fonts>(() => ({
  regular: loadFont("dejavu-fonts-ttf/ttf/DejaVuSans.ttf"),
  bold: loadFont("dejavu-fonts-ttf/ttf/DejaVuSans-Bold.ttf"),
}));
