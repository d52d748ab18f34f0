/** The types of a catalogue's keys and placeholders, from its English file. */
import { type MessageFormatElement, TYPE } from "@formatjs/icu-messageformat-parser";
import { type Message, parseCatalog } from "#shared/catalog-files";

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

function toType(message: Message): string {
  if (typeof message === "string") return "string";
  const values = [...findPlaceholders(message)].map(([name, type]) => `${name}: ${type}`);
  return `(values: { ${values.join("; ")} }) => string`;
}

export const declareMessages = (folder: string): string =>
  [
    "// Generated from en.json by `npm run messages`.",
    "export type Messages = {",
    ...Object.entries(parseCatalog(folder, "en")).flatMap(([section, messages]) => [
      `  ${JSON.stringify(section)}: {`,
      ...Object.entries(messages).map(
        ([key, message]) => `    ${JSON.stringify(key)}: ${toType(message)};`,
      ),
      "  };",
    ]),
    "};\n",
  ].join("\n");
