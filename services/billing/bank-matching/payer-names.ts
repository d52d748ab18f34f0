/** Finds the payers whose names stand in a transfer. Pure. */
import type { AccountDoc } from "../payers/account.ts";
import { splitName } from "../payers/name-words.ts";

/** They are names too, but in a payment's text they rarely mean a person. */
const USUAL_WORDS = `march april may june july august märz mai juni juli jan winter summer sommer herbst
  fee rent house flat haus miete wohnung garage keller water wasser bank`;

export class PayerNames {
  readonly #byWord: Map<string, { id: string; surname: string | undefined }[]>;
  readonly #usual: ReadonlySet<string>;

  /** @param house the building's name and address, which anybody may write into a payment's text */
  constructor(accounts: readonly Pick<AccountDoc, "_id" | "name">[], house = "") {
    const entries = accounts.flatMap(({ _id: id, name }) => {
      const surname = splitName(name.split(",")[0] ?? "").at(-1);
      return splitName(name).map((word) => ({ word, id, surname }));
    });
    this.#byWord = Map.groupBy(entries, ({ word }) => word);
    this.#usual = new Set(splitName(`${USUAL_WORDS} ${house}`));
  }

  /** The accounts that the sender may be. `B. Baker` may be Bob Baker, but `Carol Baker` is not. */
  findSender(name: string): string[] {
    const words = splitName(name);
    return this.#find(words, () => words.length === 1).flat();
  }

  /** For each name in the text, the accounts that it may mean. */
  findInText(text: string): string[][] {
    return this.#find(splitName(text), (word) => !this.#usual.has(word));
  }

  /** @param isEnough whether a surname counts without another word of the name */
  #find(words: readonly string[], isEnough: (surname: string) => boolean): string[][] {
    const shared = new Map<string, string[]>();
    const surnames = new Set<string>();
    for (const word of words)
      for (const { id, surname } of this.#byWord.get(word) ?? []) {
        shared.set(id, [...(shared.get(id) ?? []), word]);
        if (word === surname && isEnough(word)) surnames.add(word);
      }
    const groups = Map.groupBy(shared.keys(), (id) => shared.get(id)?.join(" ") ?? "");
    const explained = new Set<string>();
    // The fullest names come first, so that "Bob Baker" does not also name every other Baker.
    return [...groups]
      .map(([key, ids]) => ({ key, parts: key.split(" "), ids }))
      .sort((a, b) => b.parts.length - a.parts.length)
      .flatMap(({ key, parts, ids }) => {
        if (parts.length === 1 && !surnames.has(key)) return [];
        if (parts.every((part) => explained.has(part))) return [];
        for (const part of parts) explained.add(part);
        return [ids];
      });
  }
}
