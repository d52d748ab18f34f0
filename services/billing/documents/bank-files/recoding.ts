/**
 * Compares texts that may have been decoded with different code pages. The same bytes are `Dvořák` in one code page and
 * `Dvoøák` in another, and the payment must not be booked once for each.
 */
import { lazy } from "#shared/flow/lazy";
import { CODE_PAGES } from "#shared/text/code-pages";

/** Returns the pairs of characters that stand for the same byte, such as `řø`. */
const getEquivalentPairs = lazy(() => {
  const decoders = Object.keys(CODE_PAGES).map((label) => new TextDecoder(label));
  return new Set(
    Array.from({ length: 128 }, (_, offset) =>
      decoders.map((decoder) => decoder.decode(Uint8Array.of(128 + offset))),
    ).flatMap((readings) => readings.flatMap((a) => readings.map((b) => a + b))),
  );
});

/** Replaces the characters that depend on the code page, so that all readings of the same bytes become equal. */
export const maskNonAscii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, "?");

/** Returns whether the text has these whole words at this index, in any code page. */
export function hasWordsAt(text: string, words: string, index: number): boolean {
  const isSameByte = (character: string, offset: number): boolean =>
    character === text[index + offset] ||
    getEquivalentPairs().has(character + text[index + offset]);
  return (
    (text[index - 1] ?? " ") === " " &&
    (text[index + words.length] ?? " ") === " " &&
    words.split("").every(isSameByte)
  );
}

export const isSameInAnyCodePage = (a: string, b: string): boolean =>
  a.length === b.length && hasWordsAt(a, b, 0);
