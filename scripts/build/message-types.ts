/** The types of a catalogue's keys and placeholders, from its English file. */
import { findPlaceholders, type Message, parseCatalog } from "#shared/catalog-files";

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
