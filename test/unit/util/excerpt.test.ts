/** Tests that texts are shortened without splitting a character. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { characterStart, excerpt } from "#backbone/basics";

const CHARACTERS = [
  "a",
  " ",
  "é",
  "e\u0301",
  "💧",
  "🇩🇪",
  "👨‍👩‍👧‍👦",
  "❤️‍🔥",
  "👍🏽",
  "मी",
  "각",
  "1️⃣",
  "\r\n",
  "🏴󠁧󠁢󠁥󠁮󠁧󠁿",
];

describe("excerpt", () => {
  it.each([
    ["short", 5, "short"],
    ["much too long", 9, "much too…"],
    ["much too long", 10, "much too…"],
    ["🔥🔥🔥", 4, "🔥…"],
    ["🔥🔥🔥", 6, "🔥🔥🔥"],
    ["🇩🇪🇺🇦🇯🇵", 8, "🇩🇪…"],
    ["cafe\u0301 latte", 5, "caf…"],
    ["cafe\u0301 latte", 6, "cafe\u0301…"],
    ["👨‍👩‍👧‍👦 family", 10, "…"],
    ["मीटर कमरा", 3, "मी…"],
  ])("shortens %j to at most %i code units as %j", (text, length, expected) =>
    expect(excerpt(text, length)).toBe(expected),
  );

  it("with an empty ellipsis, returns only the start of the text", () => {
    expect(excerpt("🔥🔥🔥", 5, "")).toBe("🔥🔥");
  });

  it("never exceeds the length or splits a character, for any text", async () => {
    const text = fc
      .array(fc.constantFrom(...CHARACTERS), { maxLength: 60 })
      .map((characters) => characters.join(""));
    const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" });
    const splitCharacters = (text: string): string[] =>
      [...segmenter.segment(text)].map(({ segment }) => segment);
    await fc.assert(
      fc.property(text, fc.integer({ min: 1, max: 80 }), (text, length) => {
        const short = excerpt(text, length, "");
        expect(short.length).toBeLessThanOrEqual(length);
        expect(excerpt(text, length).length).toBeLessThanOrEqual(length);
        expect(splitCharacters(text).slice(0, splitCharacters(short).length)).toEqual(
          splitCharacters(short),
        );
      }),
      { numRuns: 500 },
    );
  });

  it("cuts an extremely long combined character between code points, and does so quickly", () => {
    const combiningMarks = `z${"\u0301".repeat(2_000_000)}`;
    expect(excerpt(combiningMarks, 200)).toHaveLength(200);
    const tags = `🏴${"\u{e0061}".repeat(500)}`;
    for (const length of [99, 100, 101, 102])
      expect(excerpt(tags, length).isWellFormed()).toBe(true);
    const cpuBefore = process.threadCpuUsage();
    for (let n = 0; n < 1_000; n++) excerpt(combiningMarks, 200);
    expect(process.threadCpuUsage(cpuBefore).user / 1_000).toBeLessThan(1_000);
  });

  it("characterStart moves an index to the start of its character, and clamps an index outside the text", () => {
    expect(
      [-1, 0, 1, 2, 3, 4, 5, 9].map((index) => characterStart("a🇩🇪", index)),
    ).toEqual([0, 0, 1, 1, 1, 1, 5, 5]);
  });
});
