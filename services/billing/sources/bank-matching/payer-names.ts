/** Finds the payers whose names appear in a bank transfer. The code is pure. */
import type { AccountDoc } from "../../books/payers/account.ts";
import { splitName } from "../../books/payers/name-words.ts";

/**
 * Words that can be surnames, but rarely mean a person in a payment's text. There, such a word alone is not taken as a
 * payer's name.
 */
const COMMON_WORDS = `march april may june july august märz mai juni juli jan winter summer sommer herbst
  fee rent house flat haus miete wohnung garage keller water wasser bank`;

export class PayerNames {
  readonly #byWord: Map<string, { id: string; surname: string | undefined }[]>;
  readonly #commonWords: ReadonlySet<string>;

  /**
   * Indexes the payer accounts by the words of their names.
   * @param buildingText the building's name and address. In a payment's text, these words alone don't identify a payer,
   * because anybody may write them.
   */
  constructor(accounts: readonly Pick<AccountDoc, "_id" | "name">[], buildingText = "") {
    const entries = accounts.flatMap(({ _id: id, name }) => {
      const surname = splitName(name.split(",")[0] ?? "").at(-1);
      return splitName(name).map((word) => ({ word, id, surname }));
    });
    this.#byWord = Map.groupBy(entries, ({ word }) => word);
    this.#commonWords = new Set(splitName(`${COMMON_WORDS} ${buildingText}`));
  }

  /**
   * Returns the ids of the payer accounts that a sender's name may refer to. For example, `B. Baker` may be Bob Baker,
   * but `Carol Baker` is not.
   */
  findSender(name: string): string[] {
    const words = splitName(name);
    return this.#find(words, () => words.length === 1).flat();
  }

  /** Returns, for each name in a payment's text, the ids of the payer accounts that the name may refer to. */
  findInText(text: string): string[][] {
    return this.#find(splitName(text), (word) => !this.#commonWords.has(word));
  }

  /**
   * Returns the ids of the payer accounts whose names are among the words, with one list for each name.
   * @param isSurnameEnough decides whether a surname counts as a match without any other word of the name
   */
  #find(
    words: readonly string[],
    isSurnameEnough: (surname: string) => boolean,
  ): string[][] {
    const matchedWords = new Map<string, string[]>();
    const surnames = new Set<string>();
    for (const word of words)
      for (const { id, surname } of this.#byWord.get(word) ?? []) {
        matchedWords.set(id, [...(matchedWords.get(id) ?? []), word]);
        if (word === surname && isSurnameEnough(word)) surnames.add(word);
      }
    const groups = Map.groupBy(
      matchedWords.keys(),
      (id) => matchedWords.get(id)?.join(" ") ?? "",
    );
    const usedWords = new Set<string>();
    // Handle the matches with the most words first, so that "Bob Baker" does not also match every other Baker.
    return [...groups]
      .map(([key, ids]) => ({ key, parts: key.split(" "), ids }))
      .sort((a, b) => b.parts.length - a.parts.length)
      .flatMap(({ key, parts, ids }) => {
        if (parts.length === 1 && !surnames.has(key)) return [];
        if (parts.every((part) => usedWords.has(part))) return [];
        for (const part of parts) usedWords.add(part);
        return [ids];
      });
  }
}
