/**
 * Finds real words that the danger detection would mistake for typing errors of its keywords, by looking them up in
 * dictionaries. For example, the German "Schaden" must not be corrected to the keyword "Schwaden".
 */
import { readFileSync } from "node:fs";
import {
  findCorrections,
  isInVocabulary,
  listUmlautSpellings,
} from "#shared/danger/lexicon";
import { normalizeWord } from "#shared/text/phrase-finder";

function readWords(file: string): Set<string> {
  // The possessive "'s" is removed first. Otherwise "gas's" would lose its apostrophe, and the typing error "gass"
  // would count as a real word.
  const list = readFileSync(file, "utf8").toLowerCase().replaceAll("'s\n", "\n");
  return new Set(normalizeWord([...listUmlautSpellings(list)].join("\n")).split(/\s+/));
}

/**
 * Returns the beginnings of dictionary words that look like a mistyped keyword. They are sorted, and wrapped into lines
 * of about 100 characters.
 * @param files the paths of the dictionaries, each with one word per line
 */
export function findRealWords(files: readonly string[]): string {
  const realPrefixes = new Set<string>();
  for (const file of files)
    for (const word of readWords(file))
      for (const { typedText: typed } of findCorrections(word))
        if (!realPrefixes.has(typed) && !isInVocabulary(word)) realPrefixes.add(typed);
  return [...realPrefixes]
    .sort()
    .join(" ")
    .replace(/(.{100,}?) /g, "$1\n");
}
