/** Reads a `locales/` folder, which has one file of ICU messages for each language. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  isLiteralElement,
  type MessageFormatElement,
  parse,
  TYPE,
} from "@formatjs/icu-messageformat-parser";

/** By section and key. */
export type Catalog<T = string> = Record<string, Record<string, T>>;

/** A message without placeholders is its text. */
export type Message = string | MessageFormatElement[];

export const readCatalog = (folder: string, language: string): Catalog =>
  JSON.parse(readFileSync(join(folder, `${language}.json`), "utf8"));

/** English decides the keys and their order, and stands in for what is not translated yet. */
export function parseCatalog(folder: string, language: string): Catalog<Message> {
  const translated = readCatalog(folder, language);
  return mapValues(readCatalog(folder, "en"), (messages, section) =>
    mapValues(messages, (english, key) => {
      try {
        const text = translated[section]?.[key] || english;
        return hasPlaceholders(english) ? parseMessage(text) : toText(text);
      } catch (cause) {
        const file = join(folder, `${language}.json`);
        throw new Error(`${file}: "${key}" in "${section}": ${cause}`, { cause });
      }
    }),
  );
}

/** `<` is a character like any other. */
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

/** @returns the type of each placeholder, by name */
export function findPlaceholders(
  message: MessageFormatElement[],
  found = new Map<string, string>(),
): Map<string, string> {
  for (const element of message) {
    if (element.type === TYPE.literal || element.type === TYPE.pound) continue;
    const { type, value } = element;
    found.set(value, VALUE_TYPES[type] ?? found.get(value) ?? "string | number");
    if ("options" in element)
      for (const option of Object.values(element.options))
        findPlaceholders(option.value, found);
  }
  return found;
}

export const mapValues = <T, U>(
  record: Record<string, T>,
  map: (value: T, key: string) => U,
): Record<string, U> =>
  Object.fromEntries(
    Object.entries(record).map(([key, value]) => [key, map(value, key)]),
  );
