/** Tests the validation of invisible, control and directional characters in user input. */
import { describe, expect, it } from "@jest/globals";
import { checkSingleLine, checkSurrogates, normalizeLine } from "#backbone/basics";
import { checkMultiline, isBlank } from "../../../mixins/base/util/values/text.ts";

const INVISIBLE = [
  ["nothing", ""],
  ["spaces", " \u00a0\u3000\u2009"],
  ["zero-width spaces", "\u200b\u200b\u200b"],
  ["a joiner", "\u200d"],
  ["a word joiner", "\u2060"],
  ["the blank of Braille", "\u2800"],
  ["a Hangul filler", "\u3164"],
  ["a Hangul initial filler", "\u115f"],
  ["a half-width Hangul filler", "\uffa0"],
  ["a soft hyphen", "\u00ad"],
  ["a variation selector", "\ufe0f"],
  ["a byte order mark", "\ufeff"],
  ["a grapheme joiner", "\u034f"],
  ["a mark without its letter", "\u0300\u0301"],
  ["a vowel separator", "\u180e"],
  ["a null notehead", "\u{1d159}"],
  ["tags", "\u{e0041}\u{e007f}"],
] as const;

it.each(INVISIBLE)("a text of only %s is rejected as blank", (_, text) => {
  expect(isBlank(text)).toBe(true);
  expect([checkSingleLine(text), checkMultiline(text)]).toEqual(
    Array(2).fill("is blank: it contains no visible characters"),
  );
});

it.each([
  [
    "a family, held together by joiners",
    "\ud83d\udc69\u200d\ud83d\udc69\u200d\ud83d\udc67",
  ],
  ["an emoji with its selector", "\u260e\ufe0f"],
  ["a key", "1\ufe0f\u20e3"],
  [
    "a flag of tags",
    "\ud83c\udff4\u{e0067}\u{e0062}\u{e0065}\u{e006e}\u{e0067}\u{e007f}",
  ],
  ["Persian with its non-joiner", "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645"],
  ["Hindi with vowel signs", "\u0915\u093f\u0924\u093e\u092c"],
  ["a soft hyphen in a word", "Trep\u00adpen\u00adhaus"],
  ["letters of two halves", "\ud835\udc9c"],
  ["decomposed letters", "Ka\u0308fig"],
])("accepts %s in single-line and multi-line text", (_, text) =>
  expect([checkSingleLine(text), checkMultiline(text)]).toEqual([undefined, undefined]),
);

describe("single-line text", () => {
  it.each([
    ["a\nb", "U+000A LINE FEED"],
    ["a\tb", "U+0009 CHARACTER TABULATION"],
    ["a\u0000b", "U+0000 NULL"],
    ["a\u0007b", "U+0007, a control character"],
    ["a\u007fb", "U+007F DELETE"],
    ["a\u0085b", "U+0085 NEXT LINE"],
    ["a\u009bb", "U+009B, a control character"],
    ["a\u2028b", "U+2028 LINE SEPARATOR"],
    ["a\u2029", "U+2029 PARAGRAPH SEPARATOR"],
    ["a\u202egnp.exe", "U+202E RIGHT-TO-LEFT OVERRIDE"],
    ["a\u202ab\u202c", "U+202A LEFT-TO-RIGHT EMBEDDING"],
    ["a\u2066b\u2069", "U+2066 LEFT-TO-RIGHT ISOLATE"],
    ["a\u2068b\u2069", "U+2068 FIRST STRONG ISOLATE"],
    ["a\u061cb", "U+061C ARABIC LETTER MARK"],
    ["a\u200fb", "U+200F RIGHT-TO-LEFT MARK"],
    ["a\ufdd0b", "U+FDD0, an invalid character"],
    ["a\ufffeb", "U+FFFE, an invalid character"],
    ["a\u{1ffff}b", "U+1FFFF, an invalid character"],
  ])("rejects %j and names the character", (text, name) =>
    expect(checkSingleLine(text)).toBe(`contains ${name}; remove it`),
  );

  it("normalises to NFC and trims surrounding spaces", () => {
    expect(normalizeLine(" \u00a0Ka\u0308fig\u200b\u3000\ufeff")).toBe("K\u00e4fig");
    expect([normalizeLine("\u260e\ufe0f"), normalizeLine("a \n")]).toEqual([
      "\u260e\ufe0f",
      "a \n",
    ]);
  });

  it("normalises a line with a million inner spaces without hanging", () => {
    const long = `a${" ".repeat(1_000_000)}b`;
    expect(normalizeLine(` ${long}\u00a0`)).toBe(long);
  });
});

describe("multi-line text", () => {
  it("accepts tabs, all kinds of line breaks, and line and paragraph separators", () =>
    expect(checkMultiline("a\tb\r\nc\n\u2028d\u2029e")).toBeUndefined());

  it.each([
    ["a\u0085b", "contains U+0085 NEXT LINE; remove it"],
    ["a\u0000b", "contains U+0000 NULL; remove it"],
    ["a\fb", "contains U+000C, a control character; remove it"],
    ["a\uffffb", "contains U+FFFF, an invalid character; remove it"],
    ["a\u202eb\u202c", "contains U+202E RIGHT-TO-LEFT OVERRIDE; remove it"],
    [
      "a\u2067b\nc\u2069",
      "contains U+2067 RIGHT-TO-LEFT ISOLATE, which is not closed on its line; close or remove it",
    ],
    [
      "a\u2069b",
      "contains U+2069 POP DIRECTIONAL ISOLATE without an opening character; remove it",
    ],
    [
      "\u2067a\u202c",
      "contains U+202C POP DIRECTIONAL FORMATTING without an opening character; remove it",
    ],
  ])("rejects %j and names the character", (text, expectedMessage) =>
    expect(checkMultiline(text)).toBe(expectedMessage),
  );

  it("accepts directional marks, and directional formatting that is closed on the same line", () =>
    expect(
      checkMultiline("\u200f\u05d0 (\u2066A\u202ab\u202c\u2069)\u061c\n\u2068c\u2069"),
    ).toBeUndefined());
});

it("reports a lone surrogate with its code point", () => {
  expect(checkSurrogates("a\ud83d")).toMatch(/lone surrogate U\+D83D/);
  expect(checkSurrogates("\udc69\ud83d")).toMatch(/lone surrogate U\+DC69/);
  expect(checkSurrogates("\ud83d\udc69")).toBeUndefined();
});
