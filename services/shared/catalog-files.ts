/** Reads the translation catalogues in a `locales/` folder, which has one JSON file of ICU messages for each language. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  isLiteralElement,
  type MessageFormatElement,
  parse,
  TYPE,
} from "@formatjs/icu-messageformat-parser";

/** The messages of one language, indexed first by section and then by key. */
export type Catalog<T = string> = Record<string, Record<string, T>>;

/** A parsed ICU message. A message without placeholders is kept as a plain string. */
export type Message = string | MessageFormatElement[];

export const readCatalog = (folder: string, language: string): Catalog =>
  JSON.parse(readFileSync(join(folder, `${language}.json`), "utf8"));

/**
 * Reads and parses the catalogue of a language. The English catalogue determines the keys and their order, and its text
 * is used for any message that is not translated yet.
 */
export function parseCatalog(folder: string, language: string): Catalog<Message> {
  const translations = readCatalog(folder, language);
  return mapValues(readCatalog(folder, "en"), (messages, section) =>
    mapValues(messages, (english, key) => {
      try {
        const text = translations[section]?.[key] || english;
        return hasPlaceholders(english) ? parseMessage(text) : toText(text);
      } catch (cause) {
        const file = join(folder, `${language}.json`);
        throw new Error(`${file}: "${key}" in "${section}": ${cause}`, { cause });
      }
    }),
  );
}

/** Parses an ICU message. Tags are turned off, so `<` is an ordinary character. */
export const parseMessage = (text: string): MessageFormatElement[] =>
  parse(text, { ignoreTag: true });

const hasPlaceholders = (text: string): boolean =>
  text.includes("{") && !parseMessage(text).every(isLiteralElement);

function toText(text: string): string {
  const elements = parseMessage(text);
  if (!elements.every(isLiteralElement))
    throw new Error("The English message has no placeholder.");
  return elements.map(({ value }) => value).join("");
}

const VALUE_TYPES: Partial<Record<TYPE, string>> = {
  [TYPE.number]: "number",
  [TYPE.plural]: "number",
  [TYPE.select]: "string | boolean",
};

/** Returns the TypeScript type of each placeholder in a message, by the placeholder's name. */
export function findPlaceholders(
  message: MessageFormatElement[],
  placeholderTypes = new Map<string, string>(),
): Map<string, string> {
  for (const element of message) {
    if (element.type === TYPE.literal || element.type === TYPE.pound) continue;
    const { type, value } = element;
    placeholderTypes.set(
      value,
      VALUE_TYPES[type] ?? placeholderTypes.get(value) ?? "string | number",
    );
    if ("options" in element)
      for (const option of Object.values(element.options))
        findPlaceholders(option.value, placeholderTypes);
  }
  return placeholderTypes;
}

export const mapValues = <T, U>(
  record: Record<string, T>,
  map: (value: T, key: string) => U,
): Record<string, U> =>
  Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, map(value, key)]),
  );
