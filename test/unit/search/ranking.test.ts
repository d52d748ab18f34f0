/** Tests the ranking of search results and their snippets. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { newId } from "#backbone/basics";
import { listLetterSwaps } from "#shared/text/typos";
import { extractWords, parseQueryWords } from "#shared/text/words";
import { applyChange, type SearchDoc } from "../../../services/search/model.ts";
import {
  addTypoTerms,
  comparePositions,
  expandToCloseMatches,
  hasMeaningfulMatch,
  rank,
  toSortPosition,
} from "../../../services/search/ranking.ts";
import { buildSnippet } from "../../../services/search/snippet.ts";

describe("ranking", () => {
  const queryWord = (word: string) => ({ word, variants: [] });
  const at = new Date("2030-01-01");
  const doc = (title: string, body: string, when = at) => {
    const titleWords = extractWords(title);
    return {
      _id: newId(),
      titleWords,
      words: [...new Set([...titleWords, ...extractWords(body)])],
      at: when,
    };
  };

  it("ranks an exact word above an inflection, a prefix match, a typo and a compound part, in that order", () => {
    const candidates = ["lake", "leek", "rainleak", "roof"];
    const query = [
      addTypoTerms(
        expandToCloseMatches(queryWord("leak"), ["leaking"], ["leakproof"]),
        candidates,
      ),
    ];
    const wordsByRank = ["leak", "leaking", "leakproof", "leek", "rainleak", "roof"];
    const scores = wordsByRank.map((word) => rank(doc("", word), query).score);
    expect(scores).toEqual([...scores].sort((a, b) => b - a));
    expect(new Set(scores).size).toBe(6);
    expect(rank(doc("leak", ""), query).score).toBe(1);
  });

  it.each([
    ["lfit", "lift"],
    ["batery", "battery"],
    ["Aufzug", "Personenaufzug"],
    ["Aufzüge", "Personenaufzug"],
    ["Ausfall", "Heizungsausfall"],
    ["Rohr", "Wasserrohr"],
    ["Groesse", "Größe"],
    ["Größe", "Groesse"],
    ["wi-fi", "WiFi"],
    ["wi fi", "Wi-Fi"],
    ["o brien", "O’Brien"],
    ["OBrien", "O'Brien"],
  ])(
    'the query "%s" finds "%s", and ranks an exact match at least as high',
    (query, text) => {
      const candidates = extractWords(text);
      const widened = parseQueryWords(query).map((queryTerm) =>
        addTypoTerms(expandToCloseMatches(queryTerm, [], []), [
          ...candidates,
          ...listLetterSwaps(queryTerm.word),
        ]),
      );
      const scores = [query, text].map((title) => rank(doc(title, ""), widened).score);
      expect(scores[1]).toBeGreaterThan(0);
      expect(scores[0]).toBeGreaterThanOrEqual(scores[1] as number);
    },
  );

  it("in languages written without spaces, a text must match more than half of the query", () => {
    const matches = (query: string, text: string) => {
      const terms = parseQueryWords(query).map((queryTerm) =>
        expandToCloseMatches(queryTerm, [], []),
      );
      return hasMeaningfulMatch(terms, rank(doc(text, ""), terms).matches);
    };
    expect(matches("エスカレーター", "エレベーター")).toBe(false);
    expect(matches("电梯坏了", "电梯今天坏了")).toBe(true);
    expect(matches("lift cellar", "lift")).toBe(true);
  });

  it("searching for a ticket number ranks that ticket above a text that only mentions the number", () => {
    const about = { type: "ticket", refId: "t61", buildingId: "b", version: 1 } as const;
    const text = {
      ownerId: null,
      audience: "staff",
      title: "Lamp",
      body: "dark",
      status: "open",
      at,
    } as const;
    const ticket = applyChange(null, {
      ...about,
      text: { ...text, number: 61 },
    }) as SearchDoc;
    const mentioningTicket = applyChange(null, {
      ...about,
      text: { ...text, number: 7, body: "see 61" },
    }) as SearchDoc;
    for (const query of ["61", "#61"]) {
      const [ownScore = 0, mentionScore = 0] = [ticket, mentioningTicket].map(
        (candidate) =>
          rank(
            candidate,
            parseQueryWords(query).map((queryTerm) =>
              expandToCloseMatches(queryTerm, [], []),
            ),
          ).score,
      );
      expect(ownScore).toBeGreaterThan(mentionScore);
      expect(mentionScore).toBeGreaterThan(0);
    }
  });

  it("the sort order is total and deterministic, so a cursor identifies a position", async () => {
    const query = [expandToCloseMatches(queryWord("tap"), [], [])];
    const docs = Array.from({ length: 20 }, (_, n) =>
      doc(n % 3 === 0 ? "tap" : "", "tap", new Date(n % 4)),
    );
    const order = docs
      .map((candidate) => toSortPosition(rank(candidate, query)))
      .sort(comparePositions);
    await fc.assert(
      fc.property(fc.shuffledSubarray(docs, { minLength: 20 }), (shuffled) => {
        expect(
          shuffled
            .map((candidate) => toSortPosition(rank(candidate, query)))
            .sort(comparePositions),
        ).toEqual(order);
      }),
    );
    for (const [index, place] of order.entries())
      expect(order.filter((position) => comparePositions(place, position) < 0)).toEqual(
        order.slice(index + 1),
      );
  });
});

describe("snippets", () => {
  it("escapes HTML for any text and query, and marks the matches", async () => {
    const hostileText = fc.string({
      unit: fc.constantFrom(..."<>&\"' leakmrscipt/=()*+[]\\é😀".split("")),
      maxLength: 300,
    });
    await fc.assert(
      fc.property(hostileText, hostileText, (text, query) => {
        const withoutMarks = buildSnippet(text, extractWords(query))
          .replaceAll("<mark>", "")
          .replaceAll("</mark>", "");
        expect(withoutMarks).not.toMatch(/[<>"]/);
        expect(withoutMarks).not.toMatch(/&(?!amp;|lt;|gt;|quot;|#39;)/);
      }),
      { numRuns: 500 },
    );
    expect(buildSnippet("A <b>leak</b> here", ["leak"])).toBe(
      "A &lt;b&gt;<mark>leak</mark>&lt;/b&gt; here",
    );
    expect(buildSnippet("Bei Müller tropft es", ["muller"])).toBe(
      "Bei <mark>Müller</mark> tropft es",
    );
  });

  it.each(["💧", "🇩🇪", "e\u0301", "👨‍👩‍👧‍👦"])(
    "does not split the character %s at a snippet's edge",
    (character) => {
      for (let n = 100; n < 162; n++) {
        const text = `${"x".repeat(n)}${character} leak ${"x".repeat(n)}${character} tail`;
        const snippet = buildSnippet(text, ["leak"]).replace(/<.?mark>|…/g, "");
        expect(snippet.isWellFormed()).toBe(true);
        expect(snippet.replaceAll(character, "")).toMatch(/^x* leak x*[ tail]*$/);
      }
    },
  );

  it("marks words in their original spelling, and merges overlapping matches", () => {
    const highlight = (text: string, query: string) =>
      buildSnippet(
        text,
        parseQueryWords(query).map(({ word }) => word),
      );
    expect(highlight("Der Auf\u00adzug steht", "aufzug")).toBe(
      "Der <mark>Auf\u00adzug</mark> steht",
    );
    expect(highlight("Wi-Fi, O’Brien", "wifi obrien")).toBe(
      "<mark>Wi-Fi</mark>, <mark>O’Brien</mark>",
    );
    expect(highlight("今日エレベーターが故障", "エレベーター")).toBe(
      "今日<mark>エレベーター</mark>が故障",
    );
    expect(highlight("電".repeat(300), "電電")).toBe(`<mark>${"電".repeat(160)}</mark>…`);
  });

  it("shows the part of a long text around the first match", () => {
    const text = `${"words before it ".repeat(30)}the leak and ${"words after it ".repeat(30)}`;
    expect(buildSnippet(text, ["leak"])).toMatch(/^….{20,60}<mark>leak<\/mark>.*…$/);
  });
});
