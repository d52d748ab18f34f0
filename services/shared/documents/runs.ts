/** Which font prints which part of a line, and in which order. */
import anyAscii from "any-ascii";
import type { Bidi } from "bidi-js";
import type { Font } from "fontkit";
import { requirePackage } from "#shared/flow/lazy";
import { covers, fontFor } from "./more-fonts.ts";

export interface Run {
  text: string;
  font: Font;
}

/** Its types describe an ES module, but Node loads CommonJS. */
const bidi = requirePackage<() => Bidi>("bidi-js")();
/** Characters as people see them: an accent belongs to its letter. */
const characters = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/** A line may break beside these, so each is a run of its own. Then a line is exactly as wide as its words. */
const IS_ALONE =
  /^[\s\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Extended_Pictographic}]/u;
/** Joiners and the like, which have no shape. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}/gu;

/** A bracket opens to the other side when it is read from the right. */
const mirrored = (text: string): string =>
  text.replace(/./gu, (one) => bidi.getMirroredCharacter(one) ?? one);

/** Each font takes 30 ms to read, so a line of rare characters would block the process for seconds. */
const MOST_FONTS = 20;

/** @param used the line's fonts besides its own; may get another one */
function fontOf(text: string, own: Font, used: Set<Font>): Font | undefined {
  if (covers(own, text)) return own;
  const known = [...used].find((font) => covers(font, text));
  if (known || used.size === MOST_FONTS) return known;
  const font = fontFor(text);
  if (font) used.add(font);
  return font;
}

/** What no font has is written in Latin letters. */
function printable(character: string, own: Font, used: Set<Font>): Run {
  const font = fontOf(character.replace(INVISIBLE, ""), own, used);
  return font
    ? { text: character, font }
    : { text: anyAscii(character) || "?", font: own };
}

/**
 * From left to right, as printed: Hebrew and Arabic are read from right to left.
 *
 * @param own the document's font, used for all that it covers
 */
export function runsOf(line: string, own: Font): Run[] {
  const used = new Set<Font>();
  const parts = Array.from(characters.segment(line.normalize("NFC")), ({ segment }) =>
    printable(segment, own, used),
  );
  const text = parts.map((part) => part.text).join("");
  const directions = bidi.getEmbeddingLevels(text);
  const order = bidi.getReorderedIndices(text, directions);
  const runs: (Run & { level: number; place: number })[] = [];
  let start = 0;
  for (const { text, font } of parts) {
    const level = directions.levels[start] ?? 0;
    const last = runs.at(-1);
    const goesOn =
      last?.font === font &&
      last.level === level &&
      !IS_ALONE.test(last.text) &&
      !IS_ALONE.test(text);
    if (goesOn) last.text += text;
    else runs.push({ text, font, level, place: order.indexOf(start) });
    start += text.length;
  }
  return runs
    .toSorted((one, other) => one.place - other.place)
    .map(({ text, font, level }) => ({ text: level % 2 ? mirrored(text) : text, font }));
}
