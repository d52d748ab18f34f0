/** Tests how names are normalised for comparing and searching. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { nameKey, unitKey } from "#shared/text/name-key";
import { buildSpellingPatterns, parsePhoneDigits } from "#shared/text/spellings";

const EQUIVALENT_NAMES: [what: string, a: string, b: string][] = [
  ["case", "WE 1a", "we 1A"],
  ["no-break space", "WE 1", "WE\u00a01"],
  ["thin, ideographic and Braille spaces", "WE 1", "WE\u2009\u3000\u28001"],
  ["double space, tab, space around", "WE 1", " WE \t 1 "],
  ["a line separator and NEXT LINE", "WE 1", "WE\u2028\u00851"],
  ["NFC and NFD", "Käfig Š", "Ka\u0308fig S\u030c"],
  ["full width", "WE 1", "ＷＥ　１"],
  ["a ligature", "Office", "Oﬃce"],
  ["non-breaking hyphen", "A-1", "A\u20111"],
  ["en dash, em dash, minus, modifier minus", "A-1--2", "A\u20131\u2014\u22122"],
  ["full-width hyphen", "A-1", "A\uff0d1"],
  ["sharp s", "Schloßstraße", "SCHLOSSSTRASSE"],
  ["upper sharp s", "SCHLOẞ", "schloß"],
  ["the four i of Turkish", "IĞDIR iğdir", "ığdır İĞDİR"],
  ["final sigma", "ΟΔΟΣ", "οδος"],
  ["final sigma inside", "ΟΔΟΣ 1", "οδοσ 1"],
  ["iota below", "ᾳ", "ΑΙ"],
  ["soft hyphen", "Treppenhaus", "Treppen\u00adhaus"],
  ["zero-width space and BOM", "WE 1", "\ufeffWE 1\u200b"],
  ["a joiner", "می‌خواهم", "میخواهم"],
  ["a variation selector", "☎ 1", "☎\ufe0f 1"],
  ["directional marks", "WE 1", "\u200eWE 1\u200f"],
  ["a grapheme joiner between a letter and its accent", "ä", "a\u034f\u0308"],
  ["apostrophes", "Під'їзд O'Brien", "Підʼїзд O’Brien"],
  ["an accent that stands for an apostrophe", "O'Brien", "O´Brien"],
];

it.each(EQUIVALENT_NAMES)(
  "two names that differ only by %s have the same key",
  (_what, a, b) => {
    expect(nameKey(b)).toBe(nameKey(a));
  },
);

it.each([
  ["A 1", "A1"],
  ["A-1", "A1"],
  ["Muller", "Müller"],
  ["Haus 1", "Haus 11"],
  ["й", "и"],
  ["л", "l"],
])('"%s" and "%s" have different keys', (a, b) =>
  expect(nameKey(a)).not.toBe(nameKey(b)),
);

it.each([
  ["1 a", "1A", true],
  ["WE\u00a03 B", "we 3b", true],
  ["B 2.01", "B2.01", true],
  ["1 1", "11", false],
  ["A B", "AB", false],
  ["01A", "1A", false],
])('the flat names "%s" and "%s" are the same flat: %s', (a, b, same) =>
  expect(unitKey(a) === unitKey(b)).toBe(same),
);

it.each(["", " ", "\u200b", "\u3164", "\u115f", "\u2800", "\u00ad", "\u034f"])(
  "a name with only invisible characters has an empty key",
  (text) => expect(nameKey(text)).toBe(""),
);

it("nameKey is idempotent, and gives the same key for all Unicode normal forms", async () => {
  const text = fc.string({ unit: "binary" });
  await fc.assert(
    fc.property(text, (name) => {
      const key = nameKey(name);
      expect(nameKey(key)).toBe(key);
      expect(nameKey(name.normalize("NFD"))).toBe(key);
      expect(nameKey(name.normalize("NFKC"))).toBe(key);
    }),
    { numRuns: 2_000 },
  );
});

describe("searching for a person", () => {
  const matchesName = (typed: string, name: string): boolean =>
    buildSpellingPatterns(typed).every((word) => new RegExp(word, "iu").test(name));

  it.each([
    ["Doerfler", "Ingrid Dörfler"],
    ["Dörfler", "DOERFLER"],
    ["dorfler, ingrid", "Ingrid Dörfler"],
    ["Strauss", "Strauß"],
    ["Strauß", "Strauss"],
    ["lukasz", "Łukasz"],
    ["Soerensen", "Sørensen"],
    ["O'Neil", "O’Neil"],
    ["олена", "Олена"],
    ["a.(b]^\\-", "a.(b]^\\-"],
  ])("%s finds %s", (typed, name) => expect(matchesName(typed, name)).toBe(true));

  it.each([
    ["Doerfler", "Dürfler"],
    ["a.b", "axb"],
    ["Ingrid Roth", "Ingrid Dörfler"],
  ])("%s does not find %s", (typed, name) =>
    expect(matchesName(typed, name)).toBe(false),
  );

  it.each([
    ["030 / 23125-100", "3023125100"],
    ["+49 (0)30 23125100", "493023125100"],
    ["12", undefined],
    ["INV-2026-100", undefined],
  ])('parses the query "%s" as the phone digits %s', (typed, digits) =>
    expect(parsePhoneDigits(typed)).toBe(digits),
  );
});
