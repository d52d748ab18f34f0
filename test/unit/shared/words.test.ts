/** Tests how search splits text into words in many scripts, and how it matches typos and compounds. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { computeEditDistance } from "#backbone/basics";
import { fold } from "#shared/text/fold";
import {
  getMinSharedTrigrams,
  isAlphabetic,
  isCompoundPart,
  listLetterSwaps,
  toTrigrams,
} from "#shared/text/typos";
import { extractWords, parseQueryWords, tokenize } from "#shared/text/words";

describe("case and accent folding", () => {
  it.each([
    ["Straße STRASSE ẞ", "strasse strasse ss"],
    ["IŞIĞI ışığı İstanbul", "isigi isigi istanbul"],
    ["Øl Ærø Łódź Đặng Þórður cœur Æ", "ol aero lodz dang thordur coeur ae"],
    ["ŋ ħ ŧ ə ɓ ƙ", "n h t e b k"],
    ["naïve Ångström ő ș ţ ơ ư ý", "naive angstrom o s t o u y"],
    ["ﬁre ①㈠ ｅｌｅｖａｔｏｒ", "fire 1(一) elevator"],
    ["ΟΔΥΣΣΕΥΣ Οδυσσεύς", "οδυσσευσ οδυσσευσ"],
    ["Ёлка їжак ґанок Й", "елка іжак ганок и"],
    [
      "Сім’я сімʼя сім`я сім´я сім＇я сім‘я сім‛я",
      "сім'я сім'я сім'я сім'я сім'я сім'я сім'я",
    ],
    ["Auf\u00adzug co\u200dop a\u200bb \u2066x\u2069 \ufeffy", "aufzug coop ab x y"],
    ["می\u200cخواهم كتاب علي مدرسة", "میخواهم کتاب علی مدرسه"],
    ["كَـتَـبَ שָׁלוֹם", "کتب שלום"],
    ["मीटर मूटर கதவு ลิฟต์ ไฟฟ้า", "मीटर मूटर கதவு ลิฟต์ ไฟฟ้า"],
    ["ｶﾞｽ ガス か\u3099", "ガス ガス が"],
    ["१२ ٣٤ ۵۶ ๗", "12 34 56 7"],
    ["고장 고장", "고장 고장"],
  ])('folds "%s" to "%s"', (text, expected) => expect(fold(text)).toBe(expected));

  it("folding is idempotent for every single character", () => {
    const folded = Array.from({ length: 0x20000 }, (_, code) =>
      fold(String.fromCodePoint(code)),
    );
    expect(folded.filter((text) => fold(text) !== text)).toEqual([]);
  });

  it("folding is idempotent for any text", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), (text) =>
        expect(fold(fold(text))).toBe(fold(text)),
      ),
    );
  });
});

describe("splitting into words", () => {
  it.each([
    ["Müller's CAFÉ, café! 42 Їжак", "mullers cafe 42 іжак"],
    ["O’Brien, l'ascenseur; 'quoted'", "obrien brien lascenseur ascenseur quoted"],
    ["Fuite d’eau, B 2.01, A\u00a01", "fuite deau eau b 2.01 b2.01 a 1 a1"],
    ["Комп\u02bcютерний подвір'я", "компютернии подвіря"],
    ["المصعد معطل", "المصعد مصعد معطل"],
    ["Wi-Fi B\u201112 030-123 a–b -c", "wi fi wifi b 12 b12 030 123 a c"],
    ["24.12.2026 3,14 18:30 1.", "24.12.2026 2026 3.14 18 30 1"],
    ["C++ C# F#m #61 № 7", "c++ c# f m 61 7"],
    ["エレベーターが", "エレ レベ ベー ータ ター ーが が"],
    ["1階 ①階", "1 階"],
    ["电梯坏了。水", "电梯 梯坏 坏了 了 水"],
    ["ลิฟต์เสีย", "ลิฟ ฟต์ ต์เ เสี สีย ย"],
    ["ຕຶກ ភ្លើង ရေ", "ຕຶກ ກ ភ្លើ លើង ង ရေ"],
    ["엘리베이터가 고장났어요", "엘리베이터가 고장났어요"],
    ["🔥🔥 grill 🇩🇪 ❤️ 👍🏽 ©", "🔥 grill 🇩🇪 ❤ 👍"],
    [`x${"y".repeat(200)}`, `x${"y".repeat(63)}`],
  ])('splits "%s" into the words "%s"', (text, expected) =>
    expect(extractWords(text).join(" ")).toBe(expected),
  );

  it("drops a query's stop words, unless it has no other words", () => {
    const significantWords = (query: string) =>
      parseQueryWords(query).map(({ word }) => word);
    expect(significantWords("When is the heating being repaired?")).toEqual([
      "heating",
      "being",
      "repaired",
    ]);
    expect(significantWords("the who")).toEqual(["the", "who"]);
    expect(significantWords("水")).toEqual(["水"]);
    expect(significantWords("故障")).toEqual(["故障"]);
    expect(significantWords("...")).toEqual([]);
  });

  it.each([
    ["Groesse", "groesse", "grosse"],
    ["Größe", "grosse", "groesse"],
    ["Muelltonne", "muelltonne", "mulltonne"],
    ["O'Brien", "obrien", "brien"],
    ["61", "61", "#61"],
    ["#61", "#61", "61"],
  ])('the query "%s" searches for "%s" and also "%s"', (query, word, alternative) => {
    expect(parseQueryWords(query)).toEqual([{ word, variants: [alternative] }]);
  });

  it.each(["neue", "blue", "Feuer", "value", "quer"])(
    'does not read "ue" or "oe" as an umlaut in "%s"',
    (query) => {
      expect(parseQueryWords(query)).toEqual([
        { word: query.toLowerCase(), variants: [] },
      ]);
    },
  );

  it("a prefix of one or two letters is also searched joined with the next word", () => {
    expect(parseQueryWords("o brien")).toEqual([
      { word: "o", variants: ["obrien"] },
      { word: "brien", variants: ["obrien"] },
    ]);
    expect(parseQueryWords("wi-fi").map(({ variants: also }) => also)).toEqual([
      ["wifi"],
      ["wifi"],
    ]);
  });

  it("each token's position points to its words in the text", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), (text) => {
        const tokens = tokenize(text);
        expect([...new Set(tokens.flatMap(({ words }) => words))]).toEqual(
          extractWords(text),
        );
        for (const { start, end, words } of tokens)
          expect(extractWords(text.slice(start, end))).toEqual(
            expect.arrayContaining(words),
          );
      }),
    );
  });
});

describe("typos and compounds", () => {
  it.each([
    ["leak", "leak", 0],
    ["leek", "leak", 1],
    ["laek", "leak", 1],
    ["lek", "leak", 1],
    ["leaks", "leak", 1],
    ["kitchn", "kitchen", 1],
    ["batery", "battery", 1],
    ["elavatr", "elevator", 2],
    ["tap", "roof", 3],
  ])('the edit distance between "%s" and "%s" is %i', (a, b, typos) => {
    expect(computeEditDistance(a, b, 2)).toBe(typos);
    expect(computeEditDistance(b, a, 2)).toBe(typos);
  });

  it("a word of five or more letters with one typo shares enough trigrams to be found", async () => {
    const letters = "abcdefghijklmnopqrstuvwxyz";
    await fc.assert(
      fc.property(
        fc.stringMatching(/^[a-z]{5,14}$/),
        fc.nat(),
        fc.nat(25),
        (word, offset, letter) => {
          const index = offset % word.length;
          const misspelt = word.slice(0, index) + letters[letter] + word.slice(index + 1);
          const trigrams = new Set(toTrigrams(word));
          const shared = toTrigrams(misspelt).filter((gram) => trigrams.has(gram)).length;
          expect(shared).toBeGreaterThanOrEqual(getMinSharedTrigrams(misspelt));
        },
      ),
      { numRuns: 500 },
    );
  });

  it("generates swaps of adjacent letters only for alphabetic words of four to seven letters", () => {
    expect(listLetterSwaps("lfit")).toEqual(["flit", "lift", "lfti"]);
    for (const word of ["tap", "2026", "b12", "मूटर", "電梯", "batteries"])
      expect(listLetterSwaps(word)).toEqual([]);
  });

  it("typo matching applies only to alphabetic words, not to numbers, symbols, or Chinese or Thai text", () => {
    expect(["lift", "ліфт", "मीटर", "고장"].filter(isAlphabetic)).toHaveLength(4);
    expect(
      ["2026", "b12", "3.14", "#61", "電梯", "สีย", "🔥", "c++"].filter(isAlphabetic),
    ).toEqual([]);
  });

  it.each([
    ["aufzug", "personenaufzug", true],
    ["aufzug", "personenaufzuge", true],
    ["aufzuge", "personenaufzug", true],
    ["rohr", "wasserrohr", true],
    ["rohre", "wasserrohr", true],
    ["ausfall", "heizungsausfall", true],
    ["щитова", "електрощитова", true],
    ["rent", "parent", false],
    ["ring", "during", false],
    ["tor", "garagentor", false],
    ["heizung", "heizungsausfall", false],
    ["rohr", "rohr", false],
  ])('"%s" is a part of the compound "%s": %s', (word, compound, expected) =>
    expect(isCompoundPart(word, compound)).toBe(expected),
  );

  it("a compound shares enough trigrams with its last part to be found by that part", async () => {
    const word = fc.stringMatching(/^[a-z]{4,10}$/);
    await fc.assert(
      fc.property(fc.stringMatching(/^[a-z]{3,10}$/), word, (prefix, part) => {
        const trigrams = new Set(toTrigrams(prefix + part));
        const shared = toTrigrams(part).filter((gram) => trigrams.has(gram)).length;
        expect(shared).toBeGreaterThanOrEqual(getMinSharedTrigrams(part));
      }),
    );
  });
});
