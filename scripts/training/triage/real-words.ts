/** Asks word lists which misspellings of the concepts' entries are in truth the beginnings of real words. */
import { readFileSync } from "node:fs";
import { findCorrections, isKnown, spellingsOf } from "#shared/danger/lexicon";
import { plainly } from "#shared/text/wording";

function readWords(file: string): Set<string> {
  // Without its apostrophe, "gas's" would make a real word of "gass".
  const list = readFileSync(file, "utf8").toLowerCase().replaceAll("'s\n", "\n");
  return new Set(plainly([...spellingsOf(list)].join("\n")).split(/\s+/));
}

/** @param files with one word a line */
export function findRealWords(files: readonly string[]): string {
  const found = new Set<string>();
  for (const file of files)
    for (const word of readWords(file))
      for (const { typed } of findCorrections(word))
        if (!found.has(typed) && !isKnown(word)) found.add(typed);
  return [...found]
    .sort()
    .join(" ")
    .replace(/(.{100,}?) /g, "$1\n");
}
