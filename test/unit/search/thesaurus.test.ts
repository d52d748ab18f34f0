/** Tests the search thesaurus: its data, word forms, compounds, phrases and a building's own synonyms. */
import { describe, expect, it } from "@jest/globals";
import { extractWords } from "#shared/text/words";
import { normaliseGroups } from "../../../services/search/building-synonyms.ts";
import {
  addSynonymTerms,
  expandToCloseMatches,
  rank,
} from "../../../services/search/ranking.ts";
import {
  parseSignificantWords,
  SynonymLookup,
} from "../../../services/search/thesaurus/meaning.ts";
import { CONCEPTS } from "../../../services/search/thesaurus/thesaurus.ts";

/** Checks whether every word of the query has a related word in the text. */
function matchesByMeaning(query: string, text: string, groups: string[][] = []): boolean {
  const meanings = new SynonymLookup(normaliseGroups(groups));
  const relatedTo = meanings.createMatcher(extractWords(text));
  return meanings
    .resolve(query, parseSignificantWords(query))
    .flat()
    .every(({ concepts }) => Object.values(relatedTo(concepts)).flat().length > 0);
}

describe("the thesaurus", () => {
  it("every synonym group has words in all three languages, in the normalised spelling of the index", () => {
    expect(CONCEPTS.length).toBeGreaterThan(250);
    for (const { words, phrases } of CONCEPTS) {
      const entries = [...words, ...phrases.flat()];
      expect([entries[0], new Set(entries.map(({ language }) => language)).size]).toEqual(
        [entries[0], 3],
      );
      for (const { word, language } of entries) {
        expect(extractWords(word)).toEqual([word]);
        expect(word).toMatch(language === "uk" ? /^\p{Script=Cyrillic}+$/u : /^[a-z]+$/);
      }
    }
  });

  it.each([
    ["elevators", "lift"],
    ["garbage", "bins"],
    ["Aufzüge", "ліфта"],
    ["ліфтом", "Lastenaufzug"],
    ["dripping", "протікає"],
    ["geheizt", "heating"],
    ["Kellerschlüssel", "key for the basement"],
    ["washing machines", "Waschküche"],
    ["Wi-Fi", "Glasfaser"],
    ["can anyone fix the tap", "Reparatur am Wasserhahn"],
  ])('the query "%s" matches "%s" by meaning', (query, text) =>
    expect(matchesByMeaning(query, text)).toBe(true),
  );

  it.each([
    ["Auto", "caring"],
    ["Maus", "rated"],
    ["rent", "Mieter"],
    ["Kellerschlüssel", "basement"],
    ["smoke alarm", "cigarette siren"],
  ])('the query "%s" does not match "%s"', (query, text) =>
    expect(matchesByMeaning(query, text)).toBe(false),
  );

  it("a synonym that a building adds also matches the built-in synonyms of the same word, in both directions", () => {
    const groups = [
      ["Dungeon", "cellar"],
      ["B-12", "Пентхаус"],
    ];
    for (const [query, text] of [
      ["dungeons", "Keller"],
      ["підвал", "dungeon"],
      ["пентхаусі", "B12"],
    ] as const)
      expect([
        query,
        matchesByMeaning(query, text),
        matchesByMeaning(query, text, groups),
      ]).toEqual([query, false, true]);
  });

  it("a synonym in the title ranks below an inflection of the query word in the body", () => {
    const terms = expandToCloseMatches(
      { word: "elevator", variants: [] },
      ["elevators"],
      [],
    );
    const query = [
      addSynonymTerms(terms, {
        synonyms: ["lift", "elevator"],
        compounds: ["lastenaufzug"],
      }),
    ];
    const score = (title: string[], body: string[]) =>
      rank(
        { _id: "", titleWords: title, words: [...title, ...body], at: new Date(0) },
        query,
      ).score;
    const scores = [
      score([], ["elevator"]),
      score([], ["elevators"]),
      score(["lift"], []),
      score([], ["lift"]),
      score([], ["lastenaufzug"]),
      0,
    ];
    expect(scores).toEqual([...new Set(scores)].sort((a, b) => b - a));
  });
});
